import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { readManifest } from '@nexus/chain/manifest'
import { presetParameters } from '@nexus/cli/deploy/parameters'
import { settingsOf } from '@nexus/deploy/network/settings'
import { expect } from 'chai'
import { privateKeyToAccount } from 'viem/accounts'
import { type PlainNode, startPlainNode } from '../support/plain-node.ts'
import { eventually } from '../support/process.ts'

const MAX_KILLS = process.env['NEXUS_DEEP'] === '1' ? Number.POSITIVE_INFINITY : 5
const KEY = `0x${'11'.repeat(32)}` as const

describe('a deployment to a node without accounts', () => {
  let folder: string
  let node: PlainNode
  beforeEach(async () => {
    folder = await mkdtemp(path.join(tmpdir(), 'nexus-deploy-'))
  })
  afterEach(async () => {
    await node?.stop()
    await rm(folder, { recursive: true, force: true })
  })

  it('is complete, with every contract created once, although its process is killed again and again', async () => {
    const { address } = privateKeyToAccount(KEY)
    node = await startPlainNode({ rich: [address], blockTime: 0.5 })
    const count = () => node.client.getTransactionCount({ address })
    const manifest = path.join(folder, 'manifest.json')
    const start = (): ChildProcess =>
      spawn(
        process.execPath,
        [path.resolve('services/cli/src/main.ts'), 'deploy', '--preset', 'testnet', '--key-env', 'KEY', '--yes'],
        { cwd: folder, env: { ...process.env, KEY, NEXUS_RPC: node.url, NEXUS_MANIFEST: manifest }, stdio: 'ignore' },
      )
    let kills = 0
    for (let status: number | null = null; status !== 0; ) {
      const before = await count()
      const running = start()
      const exited = once(running, 'exit') as Promise<[number | null]>
      const moved = eventually('a transaction is mined', async () => (await count()) > before || undefined)
      const killed = moved.then(
        () => kills < MAX_KILLS && running.kill('SIGKILL'),
        () => {}, // the last run sends nothing
      )
      await Promise.race([exited, killed])
      status = (await exited)[0]
      if (status === null) kills++
      else expect(status).to.equal(0)
    }
    expect(kills).to.be.above(3)
    const sent = await count()
    const reverted: string[] = []
    const head = await node.client.getBlockNumber()
    for (let n = 0n; n <= head; n++)
      for (const hash of (await node.client.getBlock({ blockNumber: n })).transactions)
        if ((await node.client.getTransactionReceipt({ hash })).status !== 'success') reverted.push(hash)
    expect(reverted).to.deep.equal([])
    const { plan } = settingsOf(presetParameters('testnet'), address, null)
    expect(sent).to.equal(plan.contracts.length + 5) // two contracts of EAS, the schema, the roles, and ether for the signer of the factory
    expect(readManifest(manifest).deployedAtBlock).to.be.below(Number(head))
  })
})
