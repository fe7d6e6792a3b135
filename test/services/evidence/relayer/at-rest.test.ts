import { mkdirSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { readObservatoryConfig } from '@nexus/evidence/observatory/config'
import { startObservatory } from '@nexus/evidence/observatory/observatory'
import { openCollection } from '@nexus/evidence/packs/collection'
import { readRelayerConfig } from '@nexus/evidence/relayer/config'
import { startRelayer } from '@nexus/evidence/relayer/relayer'
import type { Hex } from '@nexus/kit/canonical'
import { feedIdOf } from '@nexus/kit/feed'
import { DAY, formatUtcSeconds } from '@nexus/kit/time'
import { keeperSchema } from '@nexus/payout/keeper/config'
import { configurationOf } from '@nexus/payout/keeper/create'
import { startKeeper } from '@nexus/payout/keeper/keeper'
import { accounts } from '@nexus/practice/local/accounts'
import { writeKeystore } from '@nexus/practice/local/keys'
import { coverPools } from '@nexus/practice/local/pools'
import { type Answer, passOnTo, startFaultyEndpoint } from '@nexus/practice/sandbox/faulty-endpoint'
import { type Clock, systemClock } from '@nexus/runtime/service/clock'
import { silentLog } from '@nexus/runtime/service/log'
import { expect } from 'chai'
import { FREE_PLANS, shareOfPlan } from '../../../support/free-plans.ts'
import { withMulticall3 } from '../../../support/multicall3.ts'
import { getJson, until } from '../../../support/process.ts'
import { manualClock } from '../../runtime/support.ts'
import { startForgettingGauge } from '../collecting/gauge.ts'
import { type Cluster, startCluster } from './support/cluster.ts'

const BLOCK_SECONDS = 12
/** A service that is asked more often makes no more requests. */
const READY_SECONDS = 15
const STEP_SECONDS = 3
const HOURS = 1

type Plan = keyof typeof FREE_PLANS
/** The tightest one; deep tests take all, and print the figures of docs/explanation/scaling.md. */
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
    const { maxBlocks } = FREE_PLANS[plan]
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
    const methods = new Map([...endpoint.asked].map(([method, count]) => [method, aDay(count)]))
    const requests = methods.values().reduce((sum, count) => sum + count, 0)
    const cost = { requests, bytes: aDay(bytes), share: shareOfPlan(FREE_PLANS[plan], methods) }
    if (isDeep) console.log(plan, JSON.stringify(cost))
    return cost
  }

  for (const plan of tested) {
    it(`a relayer costs less than two thirds of the free plan of ${plan}`, async () => {
      const config = readRelayerConfig(cluster.layout.operator(0).config)
      const cost = await costOf(plan, 10, (rpcUrl, clock) => {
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
      expect(cost.bytes).to.be.below(18_500_000) // each request for logs names the events of all jobs
    })
  }

  // It is last, because it sells a cover and moves the chain on by months.
  it('a relayer and an observatory collect from a source that forgets, across a restart, and agree after 90 days', async () => {
    const { rpc, manifest, layout, actions, clock: chainTime } = cluster
    const startsAt = (await chainTime.nowSeconds()) + DAY
    const from = (Math.ceil(startsAt / DAY) + 30) * DAY
    const gauge = await startForgettingGauge(from)
    const { feed, window, sources } = gauge
    const [first, last] = [formatUtcSeconds(from).slice(0, 10), formatUtcSeconds(window.to).slice(0, 10)]
    const cover = { ...cluster.scenario.covers.dry, feed, feedId: feedIdOf(feed), from: first, to: last }
    const pool = await coverPools(rpc, manifest, actions).open([cover], startsAt)
    await pool.deposit('junior', accounts.underwriter, 2n * cover.coverAssets)
    await chainTime.moveTo(startsAt)
    await pool.buy(cover, accounts.sponsor.address)

    const own = readRelayerConfig(layout.operator(0).config)
    const { chain } = own
    const relayer = { ...own, sources, peers: [], packs: { ...own.packs, pullMs: 100 } }
    const file = path.join(cluster.folder, 'collecting.json')
    const { chainId, rpcUrls, registry, confirmations, pollMs } = chain
    const url = cluster.nodes[0]?.url
    const stores = { storeDir: 'observed', databaseFile: 'observed.db' }
    const onChain = { chainId, rpcUrls, registry, confirmations, pollMs, coverPools: chain.coverPools }
    const settings = { chain: onChain, listen: { port: 0 }, relayers: [url], sources, sourceRetryMs: 100 }
    writeFileSync(file, JSON.stringify({ ...settings, ...stores }))
    const observatory = readObservatoryConfig(file)

    let shiftMs = 0
    const deps = { log: silentLog, clock: { ...systemClock, nowMs: () => Date.now() + shiftMs } }
    const moveTo = async (day: number) => {
      gauge.moveTo(day)
      shiftMs = gauge.nowSeconds() * 1_000 - Date.now()
      await chainTime.moveTo(gauge.nowSeconds())
    }
    const start = () => Promise.all([startRelayer(relayer, deps), startObservatory(observatory, deps)])
    const patient = { withinMs: 3_600_000, everyMs: 50 }
    const collected = (count: number) =>
      until(
        async () =>
          [relayer, observatory].every(({ storeDir }) => openCollection(storeDir).list(cover.feedId).length >= count) ||
          undefined,
        { what: `${count} collected answers`, ...patient },
      )
    let running: Awaited<ReturnType<typeof start>> | [] = []
    const stop = () => Promise.all(running.map(service => service.stop()))
    try {
      await moveTo(20)
      running = await start()
      await collected(1)
      await moveTo(45)
      await collected(2)
      await stop()
      running = []
      await moveTo(70)
      running = await start()
      await collected(3)
      await moveTo(92)
      const decided = await until(
        async () => {
          const status = await getJson<{ jobs: { outcome: { aepId?: Hex } }[] }>(`${running[1]?.url}/jobs`)
          const aepId = status?.jobs[0]?.outcome.aepId
          const outcome = aepId && (await cluster.nodes[0]?.outcome(aepId))
          return outcome && outcome.outcome !== 'pending' ? outcome : undefined
        },
        { what: 'the verdict of the relayer', ...patient },
      )
      expect(decided).to.include({ outcome: 'signed', value: `${gauge.expectedSum * 10}` })
    } finally {
      await stop()
      await gauge.stop()
    }
  })
})
