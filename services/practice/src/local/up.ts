import { writeFileSync } from 'node:fs'
import module from 'node:module'
import path from 'node:path'
import { readManifest } from '@nexus/chain/manifest'
import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { reconstruct } from '@nexus/payout/reconstruct/reconstruct'
import { firstOf, packSource } from '@nexus/payout/reconstruct/store'
import { chainClock } from '@nexus/runtime/localchain/clock'
import { toHex } from 'viem'
import { readTotalConservation } from './books.ts'
import { fundBuilders } from './builders.ts'
import { stopCommandWorker } from './command-worker.ts'
import { share } from './commons.ts'
import { appointIssuer } from './credentials.ts'
import { demoScenario } from './demo-scenario.ts'
import { chainEvents } from './events.ts'
import { paymentSurprises, surprises } from './expectations.ts'
import { floodOutcome } from './flood/outcome.ts'
import { openRiver } from './flood/river.ts'
import { floodScenario } from './flood/scenario.ts'
import { floodAgain } from './flood/story.ts'
import { coverRows, gatherAeps, gatherPolicies } from './gather.ts'
import { lyingOperators } from './governance/lying-operators.ts'
import { govern } from './governance.ts'
import { households as makeHouseholds } from './households.ts'
import { institutions } from './institutions.ts'
import { runLayout } from './layout.ts'
import { lockFolder } from './lock.ts'
import { configureServices, deployNetwork, formCommittee } from './network.ts'
import type { Outcome } from './outcome.ts'
import { addOwnSources, type OwnSources } from './own-sources.ts'
import { openPacks, writePages } from './pages.ts'
import { passPayoutOn, payPeople, preparePayments } from './payments/pay-people.ts'
import { openSeason } from './play/open-season.ts'
import { playDeps } from './play/season.ts'
import { rainSource, rainUntil } from './play/weather.ts'
import { coverPools } from './pools.ts'
import { choosePorts } from './ports.ts'
import type { Progress } from './progress.ts'
import { withRecordedRain } from './recorded-rain.ts'
import { localRpc } from './rpc.ts'
import { CHALLENGE_SECONDS, DAY } from './scenario.ts'
import { seasonPools } from './season-pools.ts'
import { chainProcess, clearRun, configureStack, type Stack } from './stack.ts'
import { type Told, tell } from './story.ts'
import { suite as makeSuite } from './suite.ts'
import type { CoverRow } from './summary.ts'

/** The defaults of a public network, but for the draw of arbiters: the random beacon did not exist in the years of the story. */
const PARAMETERS = { challengeWindow: `${CHALLENGE_SECONDS} seconds`, draws: 'blocks', blockTime: '1 day' }

export interface RunOptions {
  /** Folder of the run; what an earlier run left there is replaced. */
  folder: string
  progress: Progress
  /** Data sets that the operators read beside those of the example. */
  sources?: OwnSources
  /** Whether the frozen contracts are deployed too, although the story uses none. True if left out. */
  legacy?: boolean
  /** Whether the run ends with a season that one can play in the browser. */
  playable?: boolean
  /** When the services are configured; none has started yet. */
  onConfigured?: (rpcUrl: string) => Promise<void>
  /** Between two steps of the story, with everything that runs. */
  onStep?: (step: string, stack: Stack) => Promise<void>
}

export interface Run {
  outcome: Outcome
  rows: CoverRow[]
  pages: string[]
  /** Differences from the expected outcome; empty when `outcome.ok`. */
  unexpected: string[]
  stack: Stack
  stop(): Promise<void>
}

/** The main job on a fresh local chain. Everything it started keeps running until `stop`. */
export async function runMainJob({
  folder,
  progress,
  sources = {},
  legacy = true,
  playable = false,
  onConfigured,
  onStep,
}: RunOptions): Promise<Run> {
  const began = performance.now()
  const unlock = lockFolder(folder)
  const stops: (() => Promise<void> | void)[] = [unlock]
  const stop = async () => {
    for (let next = stops.pop(); next; next = stops.pop()) await next()
  }
  try {
    const layout = runLayout(folder)
    clearRun(layout)
    const catalogue = loadCatalogue()
    const scenario = demoScenario(catalogue)

    progress.chapter('Set up a local chain and seven operators')
    const ports = await choosePorts(layout)
    const { rpcUrl, process: chain } = chainProcess(layout, ports.chain)
    stops.push(() => chain.stop())
    await progress.step('start the chain', async say => {
      await Promise.all([chain.start(), compileServices()])
      say(rpcUrl)
    })
    const rpc = localRpc(rpcUrl)
    const clock = withRecordedRain(chainClock(rpc.request), layout, catalogue)
    stops.push(stopCommandWorker)
    const manifest = await progress.step('deploy the contracts with `nexus deploy`', async () => {
      await clock.moveBy(DAY) // the command compares `blockTime` with the chain's blocks
      return deployNetwork({ rpc, layout }, { ...PARAMETERS, version: legacy ? 1 : 2 })
    })
    if (!manifest.devices) throw new Error('the manifest has no register of stations')
    const network = { rpc, layout, manifest }
    const flood = floodScenario(catalogue, manifest.devices)
    const covers = [...Object.values(scenario.covers), flood.cover]
    const readings = [...covers, scenario.spi]
    const suite = makeSuite(rpc, manifest)
    const pools = coverPools(rpc, manifest, suite)
    const events = chainEvents(rpc, manifest)
    const river = await openRiver(layout, flood.stations)
    stops.push(() => river.stop())
    const stack = await progress.step('form the committee: seven operators, of whom five must agree', async () => {
      const options = { layout, catalogue, readings, sources: { ...river.sources, ...rainSource(layout) } }
      await rainUntil(layout, await clock.nowSeconds())
      await formCommittee(network, ports)
      await configureServices(network, options, ports)
      return configureStack(options, { rpcUrl, chain, manifest, ports })
    })
    addOwnSources(layout, { ...rainSource(layout), ...sources })
    stops.push(() => stack.stop())
    await onConfigured?.(rpcUrl)
    await progress.step('start the services: seven relayers, the observatory and the keeper', async say => {
      const services = [...stack.relayers, stack.observatory, stack.keeper]
      await Promise.all([...services.map(service => service.start()), appointIssuer(network)])
      say(`${services.length} processes`)
    })
    const { dry, wet, hualien, tokyo: quiet } = scenario.covers
    const offered = [[dry], [wet], [hualien, quiet], [flood.cover, flood.liedAbout]]
    const seasons = seasonPools({ ...network, clock }, offered, scenario.deposits)
    const { pool, offer } = seasons

    const told = await tell({
      stack,
      suite,
      pools,
      pool,
      offer,
      households: makeHouseholds({ rpc, manifest, layout, suite, pools, pool }),
      clock,
      events,
      progress,
      scenario,
      rpc,
      manifest,
      layout,
      river,
      flood,
      onStep: onStep && (title => onStep(title, stack)),
    })
    const { results, rows, pages, unexpected } = await conclude(told)
    const deps = { stack, railsUrl: stack.railsUrl, rpc, manifest, layout, clock, events, scenario, progress }
    const governance = await govern({ ...deps, floodAep: results.flood.aepId })
    const lie = await progress.step(
      'the worst case: five of the seven operators lie about a second flood',
      async say => {
        await floodAgain(river)
        return lyingOperators({ ...deps, pools }, institutions(network), told.liedAbout, say)
      },
    )
    const tokyo = results.policies.find(({ status }) => status === 'zero')
    const inPart = results.policies.findLast(
      ({ paidAssets, coverAssets, status }) => status === 'paid' && paidAssets !== coverAssets,
    )
    if (!tokyo || !inPart) throw new Error('no cover paid nothing, or none paid in part')
    const paymentDeps = { ...deps, rpcUrl }
    const prepared = await preparePayments(paymentDeps)
    stops.push(() => prepared.services.stop())
    const commons = await share({ ...deps, nvm: governance.nvm, complaint: tokyo, practice: inPart })
    await passPayoutOn(paymentDeps, prepared.list.holder)
    const payments = await payPeople(paymentDeps, prepared)
    unexpected.push(...paymentSurprises(payments))
    progress.chapter('Your turn')
    await progress.step('fund the accounts of docs/how-to/cover.md', () => fundBuilders(rpc, manifest))
    if (playable)
      await progress.step('price two drought covers on forty invented years; open a vote and a round', () =>
        openSeason(playDeps(layout, rpcUrl)),
      )
    await stopCommandWorker()
    const totalMs = Math.round(performance.now() - began)
    const outcome: Outcome = {
      ok: unexpected.length === 0,
      ...results,
      timings: { ...results.timings, totalMs },
      governance,
      lie,
      commons,
      payments,
    }
    writeFileSync(layout.outcome, `${JSON.stringify(outcome, null, 2)}\n`)
    return { outcome, rows, pages, unexpected, stack, stop }

    async function conclude({ bound, faults, households, timings, flood: flooded }: Told) {
      progress.chapter('Check the accounts, and compute every payout again')
      await progress.step('the investors collect what no open cover can take', seasons.withdraw)
      const aeps = await gatherAeps(rpc, events, readings)
      const policies = await gatherPolicies(pools, bound, suite.asset)
      await Promise.all(stack.relayers.map(relayer => relayer.ready()))
      const store = firstOf((readManifest(layout.manifest).publicStores ?? []).map(packSource))
      const payouts = [
        ...policies.map(({ settleTx, name }) => ({ tx: settleTx, name })),
        { tx: households.payoutTx, name: 'the households' },
      ]
      const reconstructions = await progress.step(
        `compute ${payouts.length} payouts again from the chain and the published evidence packs`,
        async say => {
          const results: Outcome['reconstructions'] = []
          const waiting = payouts.entries()
          const takeNext = async () => {
            for (const [at, { tx, name }] of waiting) {
              say(name)
              const { payoutTx, ok, steps } = await reconstruct({ tx, rpcUrl, packs: store, manifest })
              results[at] = { payoutTx, ok, steps: steps.map(each => ({ step: each.step, ok: each.ok })) }
            }
          }
          // two at a time: each waits for a process that runs the code of its pack
          await Promise.all([takeNext(), takeNext()])
          say(`${results.filter(({ ok }) => ok).length} of ${results.length} equal to the last unit`)
          return results
        },
      )
      const packs = await openPacks(store, aeps)
      const pages = await progress.step('write a web page for each evidence pack', say => {
        say(path.relative(process.cwd(), path.dirname(layout.page('x'))))
        return writePages({ fileOf: layout.page, catalogue, packs, aeps, policies, covers })
      })
      const poolIds = seasons.opened.map(({ poolId }) => poolId)
      const conservation = await readTotalConservation(rpc, pools, poolIds)
      const results = {
        chainId: manifest.chainId,
        aeps,
        poolId: toHex(poolIds[0] ?? pool.poolId, { size: 32 }),
        policies,
        households,
        reconstructions,
        faults,
        conservation,
        flood: floodOutcome(flooded, flood, { policies, packs }),
        timings: {
          readingToAnchoredMs: Math.round(timings.readingToAnchoredMs),
          readingToPaidMs: Math.round(timings.readingToPaidMs),
          challengeSecondsSkipped: timings.challengeSecondsSkipped,
        },
      }
      const unexpected = surprises(results, { ...scenario, flood })
      const used = (aepId: `0x${string}`) => packs.get(aepId)?.documents['claims.json'].quality.used ?? 0
      const rows = coverRows(aeps, readings, bound, used)
      return { results, rows, pages, unexpected }
    }
  } catch (error) {
    await stop()
    throw error
  }
}

/** Loads the code of the services into Node's cache of compiled modules. Otherwise, on a fresh machine, nine processes compile it at once. */
async function compileServices(): Promise<void> {
  await Promise.all([import('@nexus/evidence/relayer/main'), import('@nexus/payout/keeper/main')])
  module.flushCompileCache()
}
