import { readFileSync, rmSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { readManifest } from '@nexus/chain/manifest'
import { readKeeperConfig } from '@nexus/payout/keeper/config'
import { startKeeper } from '@nexus/payout/keeper/keeper'
import { chainEvents } from '@nexus/practice/local/events'
import { localRpc } from '@nexus/practice/local/rpc'
import { chainClock } from '@nexus/runtime/localchain/clock'
import { spawnLocalChain } from '@nexus/runtime/localchain/spawn'
import { createLifecycle } from '@nexus/runtime/service/lifecycle'
import { silentLog } from '@nexus/runtime/service/log'
import { expect } from 'chai'
import { erc20Abi, keccak256 } from 'viem'
import { until } from '../support/process.ts'
import type { Outcome } from './kept/commands.ts'
import { inFolder } from './kept/workplace.ts'
import { releaseNamed } from './releases.ts'
import { layRunFolder } from './run-folder.ts'

describe("a pool of the fourth release, whose chain is cut off after a cover's evidence", () => {
  it("pays the holder the same amount through today's keeper", () =>
    inFolder({}, async folder => {
      await layRunFolder(releaseNamed('v4'), folder)
      const at = (name: string) => path.join(folder, name)
      const read = (name: string) => readFileSync(at(name), 'utf8')
      const { aeps, policies }: Outcome = JSON.parse(read('outcome.json'))
      const { aepId, asset, holder, paidAssets } = policies[0] ?? expect.fail('the run has no cover')
      const anchorTx = aeps.find(one => one.aepId === aepId)?.anchorTx
      const journal = read('chain.jsonl').trimEnd().split('\n')
      const anchored = journal
        .map(line => JSON.parse(line))
        .findIndex(({ method, params }) => method === 'eth_sendRawTransaction' && keccak256(params[0]) === anchorTx)
      writeFileSync(at('chain.jsonl'), `${journal.slice(0, anchored + 1).join('\n')}\n`)
      rmSync(at('keeper/keeper.db')) // it knows the blocks that were cut off

      const life = createLifecycle(silentLog)
      try {
        const chain = await spawnLocalChain({ journal: at('chain.jsonl'), port: JSON.parse(read('ports.json')).chain })
        life.add('chain', () => chain.stop())
        const rpc = localRpc(chain.url)
        const balance = () =>
          rpc.client.readContract({ address: asset, abi: erc20Abi, functionName: 'balanceOf', args: [holder] })
        const before = await balance()
        const anchors = await chainEvents(rpc, readManifest(at('manifest.json'))).anchors()
        await chainClock(rpc.request).moveTo(Math.max(...anchors.map(({ finalAt }) => finalAt)))
        const keeper = await startKeeper(readKeeperConfig(at('keeper/keeper.json')), { log: silentLog })
        life.add('keeper', () => keeper.stop())
        const paid = await until(async () => (await balance()) - before || undefined, {
          what: 'the payout',
          withinMs: 600_000,
        })
        expect(`${paid}`).to.equal(paidAssets)
      } finally {
        await life.stop()
      }
    }))
})
