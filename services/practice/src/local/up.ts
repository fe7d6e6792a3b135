import { writeFileSync } from 'node:fs'
import path from 'node:path'
import { toHex } from 'viem'
import { readTotalConservation } from './books.ts'
import { fundBuilders } from './builders.ts'
import { stopCommandWorker } from './command-worker.ts'
import { share } from './commons.ts'
import { appointIssuer } from './credentials.ts'
import { demoScenario } from './demo-scenario.ts'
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
import type { Outcome } from './outcome.ts'
import type { OwnSources } from './own-sources.ts'
import { openPacks, writePages } from './pages.ts'
import { passPayoutOn, payPeople, preparePayments } from './payments/pay-people.ts'
import { openSeason } from './play/open-season.ts'
import { playDeps } from './play/season.ts'
import { coverPools } from './pools.ts'
import type { Progress } from './progress.ts'
import { publishedPacks, recomputePayouts } from './recompute.ts'
import { withRecordedRain } from './recorded-rain.ts'
import { seasonPools } from './season-pools.ts'
import type { Stack } from './stack.ts'
import { openRun, setUpCommittee, startNetwork, startServices } from './stage.ts'
import { type Told, tell } from './story.ts'
import { suite as makeSuite } from './suite.ts'
import type { CoverRow } from './summary.ts'

export interface RunOptions {
  /** Folder of the run; what an earlier run left there is replaced. */
  folder: string
  progress: Progress
  /** Data sets that the operators read beside those of the example. */
  sources?: OwnSources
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
  playable = false,
  onConfigured,
  onStep,
}: RunOptions): Promise<Run> {
  const began = performance.now()
  return openRun(folder, progress, async run => {
    const network = await startNetwork(run)
    const { layout, catalogue, rpc, rpcUrl, manifest, events } = network
    const scenario = demoScenario(catalogue)
    const clock = withRecordedRain(network.clock, layout, catalogue)
    if (!manifest.devices) throw new Error('the manifest has no register of stations')
    const flood = floodScenario(catalogue, manifest.devices)
    const covers = [...Object.values(scenario.covers), flood.cover]
    const readings = [...covers, scenario.spi]
    const suite = makeSuite(rpc, manifest)
    const pools = coverPools(rpc, manifest, suite)
    const river = await openRiver(layout, flood.stations)
    run.onStop(() => river.stop())
    const stack = await setUpCommittee(run, network, { readings, sources: river.sources, ownSources: sources })
    await onConfigured?.(rpcUrl)
    await progress.step('start the services: seven relayers, the observatory and the keeper', async say => {
      await startServices(stack, () => appointIssuer(network))
      say(`${stack.relayers.length + 2} processes`)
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
    run.onStop(() => prepared.services.stop())
    const commons = await share({ ...deps, nvm: governance.nvm, complaint: tokyo, practice: inPart })
    await passPayoutOn(paymentDeps, prepared.list.holder)
    const payments = await payPeople(paymentDeps, prepared)
    unexpected.push(...paymentSurprises(payments))
    progress.chapter('Your turn')
    await progress.step('fund a holder, an investor and an underwriter for your own covers', () =>
      fundBuilders(rpc, manifest),
    )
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
    return { outcome, rows, pages, unexpected, stack, stop: run.stop }

    async function conclude({ bound, faults, households, timings, flood: flooded }: Told) {
      progress.chapter('Check the accounts, and compute every payout again')
      await progress.step('the investors collect what no open cover can take', seasons.withdraw)
      const aeps = await gatherAeps(rpc, events, readings)
      const policies = await gatherPolicies(pools, bound, suite.asset)
      await Promise.all(stack.relayers.map(relayer => relayer.ready()))
      const payouts = [
        ...policies.map(({ settleTx, name }) => ({ tx: settleTx, name })),
        { tx: households.payoutTx, name: 'the households' },
      ]
      const reconstructions = await recomputePayouts({ layout, rpcUrl, progress }, payouts)
      const packs = await openPacks(publishedPacks(layout), aeps)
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
  })
}
