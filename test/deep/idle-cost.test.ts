import { mkdirSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { readObservatoryConfig } from '@nexus/evidence/observatory/config'
import { startObservatory } from '@nexus/evidence/observatory/observatory'
import type { JobReport } from '@nexus/evidence/observatory/outcome'
import { readRelayerConfig } from '@nexus/evidence/relayer/config'
import { startRelayer } from '@nexus/evidence/relayer/relayer'
import { tryAgainError } from '@nexus/kit/errors'
import { DAY } from '@nexus/kit/time'
import { keeperSchema } from '@nexus/payout/keeper/config'
import { configurationOf } from '@nexus/payout/keeper/create'
import { startKeeper } from '@nexus/payout/keeper/keeper'
import { accounts } from '@nexus/practice/local/accounts'
import { writeKeystore } from '@nexus/practice/local/keys'
import { passOnTo, startFaultyEndpoint } from '@nexus/practice/sandbox/faulty-endpoint'
import { type Clock, systemClock } from '@nexus/runtime/service/clock'
import { silentLog as log } from '@nexus/runtime/service/log'
import { expect } from 'chai'
import { type Cluster, startCluster } from '../services/evidence/relayer/support/cluster.ts'
import { manualClock } from '../services/runtime/support.ts'
import { withMulticall3 } from '../support/multicall3.ts'
import { sellManyFeeds } from './support/many-feeds.ts'

const MANY = Number(process.env['NEXUS_FEEDS'] ?? 10_000)
const BLOCK_SECONDS = 12
/** Three checks of the keeper for unpaid covers, and one retry of each source. */
const SPAN_SECONDS = 900
/** Longer than the time between any two routine reads at this size. */
const ROUTINE_SECONDS = 5 * DAY
/** Of the relayer, the keeper and the observatory. When all sleep, they have done what there was to do. */
const LOOPS = 10 + 2 + 2
const TASKS_A_PASS = 50

type Feeds = Awaited<ReturnType<typeof sellManyFeeds>>
type Start = (rpcUrl: string, clock: Clock) => Promise<{ url: string; stop(): Promise<void> }>

/** The three services, with the default intervals. */
async function servicesOf({ layout, manifest, folder }: Cluster, feeds: Feeds): Promise<Record<string, Start>> {
  const relayer = readRelayerConfig(layout.operator(0).config)
  const { keystore, passphrase } = layout.keeper
  mkdirSync(layout.keeper.folder, { recursive: true })
  await writeKeystore(accounts.keeper, keystore, passphrase)
  return {
    relayer(rpcUrl, clock) {
      const { idleMs: _, ...chain } = { ...relayer.chain, rpcUrls: [rpcUrl], pollMs: 2_000, confirmations: 3 }
      return startRelayer({ ...relayer, chain, peers: [] }, { clock, log })
    },
    keeper(rpcUrl, clock) {
      const config = keeperSchema.parse({
        ...configurationOf({ rpcUrls: [rpcUrl], manifest, port: 0, relayers: [] }),
        account: { keystoreFile: keystore, passphraseFile: passphrase },
        drandUrls: [],
        databaseFile: path.join(layout.keeper.folder, 'keeper.db'),
      })
      return startKeeper(config, { clock, log })
    },
    observatory(rpcUrl, clock) {
      const { chainId, registry, coverPools, assets } = relayer.chain
      const file = path.join(folder, 'observatory.json')
      const settings = {
        chain: { chainId, rpcUrls: [rpcUrl], registry, coverPools, assets },
        listen: { port: 0 },
        relayers: [`http://127.0.0.1:${relayer.listen.port}`],
        storeDir: 'observed',
        databaseFile: 'observed.db',
      }
      writeFileSync(file, JSON.stringify(settings))
      // As jobs of the configuration, the covers that wait are not held back by the operators' daily limit.
      const jobs = feeds.groups[2].map(({ feed, feedId }) => ({ name: feedId, feed, feedId, window: feeds.window }))
      const obtain = () => Promise.reject(tryAgainError('source-unavailable', 'the source has not published yet'))
      return startObservatory(
        { ...readObservatoryConfig(file), sources: relayer.sources, jobs },
        { clock, log, obtain },
      )
    },
  }
}

/**
 * Runs the services on one simulated clock, each behind an endpoint that counts. Every feed has a sold cover and an anchor. A third of
 * the covers has a final reading that pays nothing, a third has evidence that can still be disputed, and a third waits for its source.
 * @returns for each service, its requests at the start, and in a day: all routine reads, and the rest as in a quiet quarter of an hour
 */
async function costAt(count: number): Promise<Record<string, { start: number; day: number }>> {
  const cluster = await startCluster('idle')
  const stops: (() => Promise<void>)[] = [cluster.stop]
  const realClock = { ...systemClock }
  try {
    const feeds = await sellManyFeeds(cluster, count)
    const [anyReading, disputable, waiting] = feeds.groups
    await feeds.anchor(anyReading)
    await feeds.anchor(waiting, { from: feeds.window.from - DAY, to: feeds.window.from })
    await cluster.clock.moveBy(3 * DAY)

    const answer = await withMulticall3(cluster.rpc, passOnTo(cluster.chain.url))
    const time = manualClock((await cluster.clock.nowSeconds()) * 1_000)
    systemClock.nowMs = time.clock.nowMs // followers time their checks by it
    let [open, total] = [0, 0]
    const running: { name: string; url: string; asked: Map<string, number> }[] = []
    for (const [name, start] of Object.entries(await servicesOf(cluster, feeds))) {
      const endpoint = await startFaultyEndpoint((method, params) => {
        open++
        total++
        return answer(method, params).finally(() => open--)
      })
      const { url, stop } = await start(endpoint.url, time.clock)
      stops.unshift(stop, endpoint.close)
      running.push({ name, url, asked: endpoint.asked })
    }

    const turn = () => new Promise(resolve => setTimeout(resolve, 10))
    /** All loops sleep, and the checks that run beside them have ended. */
    async function atRest(): Promise<void> {
      for (let [quiet, before] = [0, -1]; quiet < 3; before = total, await turn())
        quiet = time.sleeping() >= LOOPS && open === 0 && total === before ? quiet + 1 : 0
    }
    const get = async (url: string) => (await fetch(url)).json()
    /** Makes blocks, each after so many seconds. */
    async function pass(blocks: number, seconds: number): Promise<void> {
      for (let n = 0; n < blocks; n++) {
        await cluster.clock.moveBy(seconds)
        time.pass(seconds * 1_000)
        await atRest()
      }
    }
    /** A busy keeper makes a pass every 2 s. Then each service makes one more check. */
    async function catchUp(passes: number): Promise<void> {
      await pass(passes + 5, 2)
      await pass(SPAN_SECONDS / 3 / BLOCK_SECONDS, BLOCK_SECONDS)
    }
    function takeCounts(what: string): number[] {
      const counts = running.map(({ asked }) => [...asked.values()].reduce((a, b) => a + b, 0))
      for (const { asked } of running) asked.clear()
      console.log(`${count} feeds, ${what}: ${running.map(({ name }, n) => `${name} ${counts[n]}`).join(', ')}`)
      return counts
    }

    await atRest()
    await catchUp(count / TASKS_A_PASS)
    const start = takeCounts('start')
    await pass(1, ROUTINE_SECONDS)
    await catchUp(count / TASKS_A_PASS)
    const routine = takeCounts('all routine reads')
    await feeds.anchor(disputable)
    await pass(SPAN_SECONDS / 3 / BLOCK_SECONDS, BLOCK_SECONDS)
    await catchUp(disputable.length / 100)
    takeCounts('new anchors')
    await pass(SPAN_SECONDS / BLOCK_SECONDS, BLOCK_SECONDS)
    const quiet = takeCounts('a quiet quarter of an hour')

    for (const { name, url } of running) {
      const ready = await get(`${url}/ready`)
      expect(ready, `${name}: its check for unpaid covers`).to.include({ oldestUnpaidSeconds: 0 })
      if (name === 'keeper') expect(ready).to.deep.include({ covers: count, missing: [] })
      if (name !== 'observatory') continue
      const { jobs } = (await get(`${url}/jobs`)) as { jobs: JobReport[] }
      expect(jobs.filter(({ outcome }) => outcome.kind === 'anchored')).to.have.length(count - waiting.length)
    }
    const dayOf = (n: number) => (routine[n] ?? 0) + (quiet[n] ?? 0) * (DAY / SPAN_SECONDS)
    return Object.fromEntries(running.map(({ name }, n) => [name, { start: start[n] ?? 0, day: dayOf(n) }]))
  } finally {
    for (const stop of stops) await stop()
    Object.assign(systemClock, realClock)
  }
}

describe('the cost of services while nothing happens', () => {
  it(`is at most twice as high with ${MANY} feeds as with 10`, async () => {
    const [many, few] = [await costAt(MANY), await costAt(10)]
    console.log(JSON.stringify({ 10: few, [MANY]: many }))
    for (const [name, { day }] of Object.entries(few)) expect(many[name]?.day, name).to.be.within(1_000, 2 * day)
  }).timeout(7_200_000)
})
