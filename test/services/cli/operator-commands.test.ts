import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { expect } from 'chai'
import { nexus } from '../../support/nexus.ts'

const manifest = {
  chainId: 31337,
  genesis: `0x${'ab'.repeat(32)}`,
  deployedAtBlock: 7,
  accessManager: '0x5FbDB2315678afecb367f032d93F642f64180aa3',
  registry: '0xe7f1725E7734CE288F8367e1Bb143E90bb3F0512',
  termsStore: '0x9fE46736679d2D9a65F0992F2272dE9f3c7fa6e0',
  contracts: { CoverPools: '0xCf7Ed3AccA5a467e9e704C703E8D87F634fB0Fc9' },
  pools: {},
  assets: {},
}

/** These commands only write the URL into a file. None connects to it. */
const RPC = 'http://127.0.0.1:8545/from-the-environment'

describe('the commands of operators', () => {
  let folder: string
  const run = (...args: string[]) =>
    nexus(args, { cwd: folder, env: { PATH: process.env['PATH'], NEXUS_RPC: RPC, NEXUS_MANIFEST: 'manifest.json' } })
  const readRpcUrls = (file: string) => JSON.parse(readFileSync(path.resolve(folder, file), 'utf8')).chain.rpcUrls

  before(async () => {
    folder = mkdtempSync(path.join(tmpdir(), 'nexus-operator-'))
    writeFileSync(path.join(folder, 'manifest.json'), JSON.stringify(manifest))
    expect((await run('operator', 'init', '--url', 'http://127.0.0.1:7420')).stderr).to.equal('')
  })
  after(() => rmSync(folder, { recursive: true }))

  it('write NEXUS_RPC into the configuration of a relayer', () => {
    expect(readRpcUrls('operator/relayer.json')).to.deep.equal([RPC])
  })

  for (const [service, ...options] of [['observatory', '--operator', 'operator'], ['indexer']] as const)
    it(`write NEXUS_RPC into the configuration of an ${service}, and take --json although the group has it too`, async () => {
      const { stdout, stderr } = await run(service, 'init', ...options, '--json')
      expect(stderr).to.equal('')
      expect(readRpcUrls(JSON.parse(stdout).config)).to.deep.equal([RPC])
    })

  it('pass unknown options on to the service of a node, where --rpc overrides NEXUS_RPC', async () => {
    const typed = 'http://127.0.0.1:8545/typed'
    expect((await run('node', 'add', 'indexer')).stderr).to.equal('')
    expect((await run('node', 'add', 'indexer', '--rpc', typed, '--name', 'second', '--port', '7460')).stderr).to.equal(
      '',
    )
    expect(readRpcUrls('node/indexer/indexer.json')).to.deep.equal([RPC])
    expect(readRpcUrls('node/second/indexer.json')).to.deep.equal([typed])
  })

  it('refuse a committee that is no number', async () => {
    const { status, stderr } = await run('operator', 'leave', '--committee', 'last')
    expect([status, JSON.parse(stderr).message]).to.deep.equal([
      2,
      'invalid --committee "last": expected a whole number',
    ])
  })
})
