import { mkdirSync } from 'node:fs'
import path from 'node:path'
import { readRelayerConfig } from '@nexus/evidence/relayer/config'
import { startRelayer } from '@nexus/evidence/relayer/relayer'
import { keeperSchema } from '@nexus/payout/keeper/config'
import { configurationOf } from '@nexus/payout/keeper/create'
import { startKeeper } from '@nexus/payout/keeper/keeper'
import { accounts } from '@nexus/practice/local/accounts'
import { writeKeystore } from '@nexus/practice/local/keys'
import { type Answer, passOnTo, startFaultyEndpoint } from '@nexus/practice/sandbox/faulty-endpoint'
import type { Clock } from '@nexus/runtime/clock'
import { silentLog } from '@nexus/runtime/log'
import { expect } from 'chai'
import { withMulticall3 } from '../../support/multicall3.ts'
import { manualClock } from '../runtime/support.ts'
import { type Cluster, startCluster } from './support/cluster.ts'

const BLOCK_SECONDS = 12
/** A service that is asked more often makes no more requests. */
const READY_SECONDS = 15
const STEP_SECONDS = 3
const HOURS = 1

/**
 * The limits of free plans in 30 days, and the cost of a request in their units; docs/operate.md has the result.
 * `maxBlocks`: they give the events of so many at once.
 */
const plans = {
  infura: { free: 90_000_000, maxBlocks: 10_000, each: 80, others: { eth_getLogs: 255, eth_chainId: 5 } },
  alchemy: {
    free: 30_000_000,
    maxBlocks: 10,
    each: 20,
    others: { eth_getLogs: 60, eth_call: 26, eth_blockNumber: 10, eth_chainId: 0 },
  },
  chainstack: { free: 3_000_000, maxBlocks: 100, each: 1, others: {} },
} as const
type Plan = keyof typeof plans
/** The tightest one; deep tests take all, and print the figures of docs/operate.md. */
const isDeep = process.env['NEXUS_DEEP'] !== undefined
const tested: readonly Plan[] = isDeep ? ['infura', 'alchemy', 'chainstack'] : ['alchemy']

describe('services while nothing happens (long)', () => {
  let cluster: Cluster
  let answer: Answer
  before(async () => {
    cluster = await startCluster('rest')
    answer = await withMulticall3(cluster.rpc, passOnTo(cluster.chain.url))
  })
  after(() => cluster?.stop())

  /**
   * Runs a service for some hours of its own time, with a block every 12 s, while a node asks whether it is ready.
   * @returns bytes and requests a day, and the part of the free plan
   * @param loops how many loops it has: when all sleep, it has done what there was to do
   */
  async function costOf(
    plan: Plan,
    loops: number,
    start: (rpcUrl: string, clock: Clock) => Promise<{ url: string; stop(): Promise<void> }>,
  ): Promise<{ requests: number; bytes: number; share: number }> {
    const { free, maxBlocks, each, others } = plans[plan]
    const prices: Readonly<Record<string, number>> = others
    const { clock } = cluster
    let bytes = 0
    const endpoint = await startFaultyEndpoint((method, params) => {
      bytes += JSON.stringify({ jsonrpc: '2.0', id: 1, method, params }).length
      return answer(method, params)
    })
    endpoint.fault = { kind: 'few-blocks', most: maxBlocks }
    const time = manualClock((await clock.nowSeconds()) * 1_000)
    const service = await start(endpoint.url, time.clock)
    const settled = async () => {
      while (time.sleeping() < loops) await new Promise(resolve => setImmediate(resolve))
    }
    let ready = {}
    const pass = async (seconds: number) => {
      for (let second = STEP_SECONDS; second <= seconds; second += STEP_SECONDS) {
        if (second % BLOCK_SECONDS === 0) await clock.moveBy(BLOCK_SECONDS)
        time.pass(STEP_SECONDS * 1_000)
        await settled()
        if (second % READY_SECONDS === 0) ready = (await (await fetch(`${service.url}/ready`)).json()) as object
      }
    }
    await settled()
    await pass(600) // what the start needs
    endpoint.asked.clear()
    bytes = 0
    await pass(HOURS * 3_600)
    await service.stop()
    await endpoint.close()
    expect(ready, 'the cost includes the check for unpaid covers').to.include({ oldestUnpaidSeconds: 0 })
    const aDay = (count: number) => Math.round((count * 24) / HOURS)
    const [requests, units] = [...endpoint.asked].reduce(
      ([all, sum], [method, count]) => [all + count, sum + count * (prices[method] ?? each)],
      [0, 0],
    )
    const cost = { requests: aDay(requests), bytes: aDay(bytes), share: (aDay(units) * 30) / free }
    if (isDeep) console.log(plan, JSON.stringify(cost))
    return cost
  }

  for (const plan of tested) {
    it(`a relayer costs less than two thirds of the free plan of ${plan}`, async () => {
      const config = readRelayerConfig(cluster.layout.operator(0).config)
      const cost = await costOf(plan, 8, (rpcUrl, clock) => {
        const { idleMs: _, ...chain } = { ...config.chain, rpcUrls: [rpcUrl], pollMs: 2_000, confirmations: 3 }
        return startRelayer({ ...config, chain }, { clock, log: silentLog })
      })
      expect(cost.share).to.be.below(2 / 3)
      expect(cost.bytes).to.be.below(10_000_000)
    })

    it(`a keeper of all that the manifest has fits the free plan of ${plan}`, async () => {
      const { layout, manifest } = cluster
      const { keystore, passphrase, folder } = layout.keeper
      mkdirSync(folder, { recursive: true })
      await writeKeystore(accounts.keeper, keystore, passphrase)
      const cost = await costOf(plan, 2, (rpcUrl, clock) => {
        const config = keeperSchema.parse({
          ...configurationOf({ rpcUrls: [rpcUrl], manifest, port: 0, relayers: [] }),
          account: { keystoreFile: keystore, passphraseFile: passphrase },
          drandUrls: [],
          databaseFile: path.join(folder, `${plan}.db`),
        })
        return startKeeper(config, { clock, log: silentLog })
      })
      expect(cost.share).to.be.below(1)
      expect(cost.bytes).to.be.below(16_000_000) // each request for logs names the events of all jobs
    })
  }
})
