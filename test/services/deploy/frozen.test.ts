import { createHash } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { contracts, isFrozen } from '@nexus/chain/contracts'
import { compiledAs, standardInput } from '@nexus/deploy/network/sources'
import { ownArtifact } from '@nexus/runtime/chain/create2'
import { expect } from 'chai'

/** SHA-256 of the files in services/chain. They never change. */
const HASHES: Record<string, string> = {
  'frozen/compiler-input.json.br': 'cbad75918b95e7ec857708b86175c3879e895ed956762ef08946be7841e9ee6d',
  'generated/abi/CharterRegistry.ts': '32e4f7c3365d90356071b948e2f5c51f912fe463401508360f105219e0bd180e',
  'generated/artifacts/CharterRegistry.json': '2d86574464b84a139ec7313500000d0b2fd621606f21fcf80500ed752c351382',
  'generated/abi/CoverBook.ts': '7bc07ec1f00ebb2063f7962c677e70e8cc1d83997ee3f23d92cdda7a1750f0bb',
  'generated/artifacts/CoverBook.json': 'fbb5d29a8ec91d94443a724d1abe298cbe6d1915c0efb6eae06641373d3e2dde',
  'generated/abi/CoverLosses.ts': '801978eca26e079c1479b9dc9c0cfa61f7059b35fbfc3ce6bb6aaf3d29adabad',
  'generated/artifacts/CoverLosses.json': '36e097450a9965431cf0b4d2d8c956ff63391311637c6ac33e3fd14f573e5e1f',
  'generated/abi/CoverStore.ts': '550d4ca6514749df59f7937d8d722d230aa0424e9613f8120d6812cc2539ebb8',
  'generated/artifacts/CoverStore.json': 'a5757034e718bbd89273be1baac86d429860ac9c8548e573745d6483bb8b2c0d',
  'generated/abi/IdleCapital.ts': '2fefaa9523a3bfbcb1f7605cbbcf05c216e898e7da96dead3e026239c7c26ded',
  'generated/artifacts/IdleCapital.json': 'da5d1bb5e89f0bfa0421c02106eaa1da76c0f212f1c069d5374dffb8b8d20011',
  'generated/abi/JuniorShares.ts': '9cd487aaab57c5c4d01363259658722c4bb29a16bdf0a18330845b6fccd21768',
  'generated/artifacts/JuniorShares.json': '1c8cec9d264482372c51dddf9e2e827eca69f333e56ce79ec37675ccda0ea821',
  'generated/abi/MatchPosts.ts': '562901d489e362f55daaec41844bcd9eff5a021143e1e88a424b2ff0b2fc3ddd',
  'generated/artifacts/MatchPosts.json': '70d1b2773f9d2da3f5b423814f7a005dd5c815207787d7e4d1aad6c5a431a8dc',
  'generated/abi/NipRegistry.ts': '2ae994de37de91cffcd77e4f5d3436683bd8cd97630ca47e84cfa694ace68214',
  'generated/artifacts/NipRegistry.json': '48e5c57d2d44c2a138c23cc6b0aeb21744b40edab717dc45c3c536c6324e0d26',
  'generated/abi/OperatorBonds.ts': '3ef180f04d711f1c59b21562773deadc3f69a161c391aa4c07f742cc971ee025',
  'generated/artifacts/OperatorBonds.json': '988e3e7dbeb3146c56002d06206c0babbf997bc8fe4d28f65bb66f8e89717808',
  'generated/abi/PolicyBook.ts': '9aea07d49817e06b9c1f2d7841746b2d4c91d1fa618e59a03af4e7b9a40fe60f',
  'generated/artifacts/PolicyBook.json': '3c0f47c93fb2c4dfc18b95fd44e5243a9072325d84659f6b3e0ad5e71c73fef1',
  'generated/abi/PolicyCompensation.ts': '74d86f879c5118f333f031344802bf088c5aa4e212ae637a5f12534cf505084d',
  'generated/artifacts/PolicyCompensation.json': '72ad5f47091b4b275976e85187ea51b403b69284ffe1c8ce5d2ab363ba5dd026',
  'generated/abi/RiskPool.ts': 'd031c5c4a7a0ed78ee7c02c40f2f92d1b540d4da7e5bd0199c642812ce6596cc',
  'generated/artifacts/RiskPool.json': 'a22a0023de9eb1a29eaa0456baf3ad0e4db76fde27c8a7cd7850dabb97472dd5',
  'generated/abi/SeasonPool.ts': 'e7a67f9ff771c54a6c4e360c67c3cf351a83080669a232eff787fea45157faa8',
  'generated/artifacts/SeasonPool.json': 'aad15134f9f2a019c9989e3542b5c605f6abadb66c94d508e85f1a7457fa31d2',
}

const names = Object.keys(contracts).filter(isFrozen)

describe('the frozen contracts', () => {
  it('keep their ABI, bytecode and source, byte for byte', () => {
    const files = [
      'frozen/compiler-input.json.br',
      ...names.flatMap(name => [`generated/abi/${name}.ts`, `generated/artifacts/${name}.json`]),
    ]
    const hash = (file: string) =>
      createHash('sha256')
        .update(readFileSync(`services/chain/${file}`))
        .digest('hex')
    expect(Object.fromEntries(files.map(file => [file, hash(file)]))).to.deep.equal(HASHES)
  })

  // The quickest one in every run; all of them take about a minute.
  for (const name of process.env['NEXUS_DEEP'] ? names : ['CoverLosses'])
    it(`have a source that compiles to the artifact: ${name} (long)`, () => {
      const solc = createRequire(import.meta.url)('solc') as { compile(input: string): string; version(): string }
      const { contract, compiler } = compiledAs(name)
      expect(`v${solc.version()}`).to.contain(compiler)
      const [source = ''] = contract.split(':')
      const { abi, evm } = JSON.parse(solc.compile(JSON.stringify(standardInput(name)))).contracts[source][name]
      expect(`0x${evm.bytecode.object}`).to.equal(ownArtifact(name).bytecode)
      expect(abi).to.deep.equal(ownArtifact(name).abi)
    })
})
