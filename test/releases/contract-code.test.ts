import { readCompiler } from '@nexus/chain/compiler'
import { codeBook } from '@nexus/deploy/network/code'
import { matchReleased, type ReleasedContract, releasedContracts } from '@nexus/deploy/network/released-code'
import { ownArtifact } from '@nexus/runtime/chain/create2'
import { expect } from 'chai'
import { bytesToHex, hexToBytes, sha256 } from 'viem'
import { layoutOf } from './contract-code.ts'
import { ordinalOf, recorded, releases } from './releases.ts'

describe('the code of released contracts', () => {
  for (const release of releases)
    it(`is recorded for every contract of release ${release.name}`, () => {
      const withAbi = Object.keys(recorded<object>(release, 'surface/abis.json')).map(line => line.split(':')[0])
      const withCode = releasedContracts().filter(contract => contract.release === ordinalOf(release))
      expect(new Set(withCode.map(({ artifact }) => artifact))).to.deep.equal(new Set(withAbi))
    })

  it('has the layout that the compiler reports, also where it is read from a constructor', () => {
    for (const [name, { runtimeAt, runtimeBytes, immutables }] of Object.entries(readCompiler().contracts))
      expect(layoutOf(hexToBytes(ownArtifact(name).bytecode)), name).to.deep.equal({
        runtimeAt,
        runtimeBytes,
        immutables,
      })
  })

  it('is not named for code that a constructor of this package builds', () => {
    const parent = hexToBytes(ownArtifact('NexusValidationModule').bytecode)
    const { runtimeAt, runtimeBytes } = layoutOf(parent)
    const child = parent.subarray(runtimeAt + runtimeBytes)
    const layout = layoutOf(child)
    const deployed = child.slice(layout.runtimeAt, layout.runtimeAt + layout.runtimeBytes)
    for (const place of layout.immutables.flat()) deployed.fill(9, place, place + 32)
    expect(codeBook()(bytesToHex(deployed)))
      .to.include({ artifact: 'LostSeats', builtBy: 'NexusValidationModule' })
      .and.not.to.have.property('release')
  })

  it('matches with any value of an immutable, and with no other change', () => {
    const code = new Uint8Array(100).fill(7).fill(0, 10, 42).fill(0, 50, 82)
    const contract: ReleasedContract = {
      release: 'any',
      artifact: 'Any',
      runtimeBytes: 100,
      immutables: [[10, 50]],
      sha256: sha256(code),
    }
    const deployed = code.slice().fill(9, 10, 42).fill(9, 50, 82)
    expect(matchReleased(contract, deployed)).to.deep.equal([bytesToHex(new Uint8Array(32).fill(9))])
    for (const at of deployed.keys()) expect(matchReleased(contract, deployed.with(at, 1)), `byte ${at}`).to.equal(null)
    expect(matchReleased(contract, deployed.slice(0, -1))).to.equal(null)
  })
})
