import { readManifest } from '@nexus/chain/manifest'
import { feedOf } from '@nexus/cover/plan/feed'
import { planText } from '@nexus/cover/plan/words'
import { openPack } from '@nexus/evidence/aep/pack'
import { unzipPack } from '@nexus/evidence/aep/zip'
import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { feedIdOf } from '@nexus/kit/feed'
import { DAY } from '@nexus/kit/time'
import { reconstruct } from '@nexus/payout/reconstruct/reconstruct'
import { firstOf, packSource } from '@nexus/payout/reconstruct/store'
import { chainClock } from '@nexus/runtime/localchain/clock'
import { formatDay, parseDay } from '../../../../../oracles/shared/calendar.ts'
import { accounts } from '../accounts.ts'
import { stopCommandWorker } from '../command-worker.ts'
import { type Anchored, chainEvents } from '../events.ts'
import { runLayout } from '../layout.ts'
import { lockFolder } from '../lock.ts'
import { configureServices, deployNetwork, formCommittee } from '../network.ts'
import { payPeople, preparePayments } from '../payments/pay-people.ts'
import { until } from '../poll.ts'
import { coverPools } from '../pools.ts'
import { choosePorts } from '../ports.ts'
import type { Progress } from '../progress.ts'
import { localRpc } from '../rpc.ts'
import { seconds, USD } from '../scenario.ts'
import { openShell } from '../shell.ts'
import { chainProcess, clearRun, configureStack } from '../stack.ts'
import { suite as makeSuite } from '../suite.ts'
import { serveForecasts } from './forecast-service.ts'
import { BUDGETS, FLOOD_ON, planFor, SEASON, writtenPlan, YEARS } from './scenario.ts'
import { buySeason, type Phase } from './season.ts'
import { openWarning } from './warning.ts'

/** An hour for disputes: the shortest that a registry takes. */
const PARAMETERS = { challengeWindow: '1 hour' }
const WITHIN_MS = 900_000
/** Weather services need hours for a forecast: it is published so long after the day that it begins with. */
const PUBLISHED_AFTER = 10 * 3_600
/** On the list of the plan. */
const PEOPLE = 41

/** One payout, as the donor sees it. */
export interface ReleasedPhase {
  phase: string
  /** The end of this day decided. */
  day: string
  /** Days until the flood; null if none came. */
  leadDays: number | null
  paid: string
  /** Why, as the evidence says it. */
  why: readonly string[]
}

export interface EarlyActionOutcome {
  ok: boolean
  plan: readonly string[]
  released: readonly ReleasedPhase[]
  people: number
  paidPeople: number
  /** Hours between the last payment to a person and the flood, by the clock of the chain. */
  hoursBeforeFlood: number
  /** From the published forecast to money on a phone, by the same clock. */
  minutesToPhone: number
  /** The warning that a person approved, as CAP. */
  alert: string
  unexpected: readonly string[]
}

/** A donor's plan on a fresh local chain: people are paid before a flood; in the next year, the forecast is wrong. */
export async function runEarlyAction({
  folder,
  progress,
}: {
  folder: string
  progress: Progress
}): Promise<EarlyActionOutcome> {
  const stops: (() => Promise<void> | void)[] = [lockFolder(folder)]
  try {
    const layout = runLayout(folder)
    clearRun(layout)
    const catalogue = loadCatalogue()
    const forecasts = await serveForecasts()
    stops.push(() => forecasts.stop())
    const plan = planFor(forecasts.url)

    progress.chapter('Set up a local chain with an hour for disputes, and seven operators')
    const ports = await choosePorts(layout)
    const { rpcUrl, process: chain } = chainProcess(layout, ports.chain)
    stops.push(() => chain.stop())
    await progress.step('start the chain', () => chain.start())
    const rpc = localRpc(rpcUrl)
    const clock = chainClock(rpc.request)
    stops.push(stopCommandWorker)
    const deployed = await progress.step('deploy the contracts with `nexus deploy`', async () => {
      await clock.moveTo(seconds(`${YEARS.flood}-06-01`))
      return deployNetwork({ rpc, layout }, PARAMETERS)
    })
    await progress.step('start seven relayers, the observatory and the keeper', async () => {
      const sources = { geoglows: { kind: 'http', baseUrl: forecasts.url, licence: 'CC-BY-4.0' } }
      const options = { layout, catalogue, readings: [], sources }
      await formCommittee({ rpc, layout, manifest: deployed }, ports)
      await configureServices({ rpc, layout, manifest: deployed }, options, ports)
      const configured = configureStack(options, { rpcUrl, chain, manifest: deployed, ports })
      stops.push(() => configured.stop())
      const services = [...configured.relayers, configured.observatory, configured.keeper]
      await Promise.all(services.map(service => service.start()))
    })
    const manifest = readManifest(layout.manifest) // now with the operators' stores of packs
    const network = { rpc, layout, manifest }
    const events = chainEvents(rpc, manifest)
    const pools = coverPools(rpc, manifest, makeSuite(rpc, manifest))
    const paymentDeps = { ...network, rpcUrl, clock, events, progress, purpose: 'Money before the flood' }
    const prepared = await progress.step(`an officer puts ${PEOPLE} people on the list of the plan`, () =>
      preparePayments(paymentDeps),
    )
    stops.push(() => prepared.services.stop())
    const [, , helpers] = accounts.holders
    const phases = plan.phases.map((phase): Phase => {
      const isReadiness = phase.name === 'readiness'
      return {
        name: phase.name,
        feedId: feedIdOf(feedOf(plan, phase, catalogue)),
        assets: (isReadiness ? BUDGETS.readiness : BUDGETS.activation) * USD,
        holder: isReadiness ? helpers.address : prepared.list.holder,
      }
    })
    const planFile = openShell(network).write('karnali.json', writtenPlan(forecasts.url))

    const packs = firstOf((manifest.publicStores ?? []).map(packSource))
    const whyOf = async ({ aepId }: Anchored): Promise<readonly string[]> => {
      const zip = await until(async () => (await packs.zip(aepId)) ?? undefined, {
        ...{ what: 'an evidence pack', withinMs: WITHIN_MS },
      })
      return openPack(unzipPack(zip)).documents['claims.json'].quality.flags
    }
    /** As the donor does, who trusts nobody. */
    const recompute = async (coverId: bigint, name: string): Promise<void> => {
      const [payment] = (await pools.eventsOf(coverId)).payments
      const { ok } = await reconstruct({ tx: payment?.transactionHash ?? '0x', rpcUrl, packs, manifest })
      if (!ok) throw new Error(`${name} was paid another amount than the evidence says`)
    }

    const paid = new Set<bigint>()
    /** When the newest forecast came, by the clock of the chain. */
    let publishedAt = 0
    /** Lets a day of the season pass. @returns the phases that it released */
    async function pass(day: string, covers: readonly bigint[], flood: string | null): Promise<ReleasedPhase[]> {
      const end = seconds(day) + DAY
      await clock.moveTo(end + PUBLISHED_AFTER)
      forecasts.publish(formatDay((parseDay(day) ?? 0) + 1))
      publishedAt = await clock.nowSeconds()
      const anchors = await Promise.all(
        phases.map(({ feedId }) =>
          until(async () => (await events.anchors()).find(one => one.feedId === feedId && one.to === end), {
            ...{ what: `the reading of ${day}`, withinMs: WITHIN_MS },
          }),
        ),
      )
      await clock.moveTo(Math.max(...anchors.map(({ finalAt }) => finalAt)) + 1)
      const released: ReleasedPhase[] = []
      for (const [n, { name, holder, assets: budget }] of phases.entries()) {
        const [anchor, coverId] = [anchors[n], covers[n]]
        if (anchor?.value !== 1n || coverId === undefined) continue
        const assets = await pools.paidTo(coverId, holder, WITHIN_MS)
        if (assets !== budget) throw new Error(`${name} got ${assets} in this season, not ${budget}`)
        if (paid.has(coverId)) continue
        paid.add(coverId)
        await recompute(coverId, name)
        const leadDays = flood === null ? null : (seconds(flood) - end) / DAY
        released.push({ phase: name, day, leadDays, paid: `${assets / USD} nxUSD`, why: await whyOf(anchor) })
      }
      return released
    }
    const told = (released: readonly ReleasedPhase[]) =>
      released.length === 0
        ? 'nothing is paid'
        : released.map(one => `${one.phase}: ${one.paid}, because ${one.why.join('; ')}`).join('. ')

    progress.chapter(`${YEARS.flood}: the forecast sees a flood`)
    forecasts.publish(`${YEARS.flood}-06-01`) // the donor rehearses the plan on the latest forecast
    const budget = BUDGETS.readiness + BUDGETS.activation
    const covers = await progress.step(`the donor puts ${budget} nxUSD behind the plan`, () =>
      buySeason(network, planFile, YEARS.flood, phases),
    )
    const released: ReleasedPhase[] = []
    let payments: Awaited<ReturnType<typeof payPeople>> | undefined
    let hoursBeforeFlood = 0
    let minutesToPhone = 0
    let alert = ''
    for (const day of daysOf(YEARS.flood)) {
      const found = await progress.step(`${day} ends`, async say => {
        const now = await pass(day, covers, FLOOD_ON)
        say(told(now))
        return now
      })
      released.push(...found)
      if (!found.some(({ phase }) => phase === 'activation')) continue
      const warning = await openWarning(layout, PEOPLE)
      stops.push(() => warning.stop())
      await progress.step(`the mayor approves the warning, and ${PEOPLE} people get it`, async () => {
        await warning.start()
        const reason = ['--feed', phases[1]?.feedId ?? '', '--at-least', '1']
        alert = await warning.warn([...reason, '--rpc', rpcUrl, '--manifest', layout.manifest])
      })
      payments = await payPeople(paymentDeps, prepared)
      minutesToPhone = Math.ceil((payments.household.paidAt - publishedAt) / 60)
      hoursBeforeFlood = Math.floor((seconds(FLOOD_ON) - (await clock.nowSeconds())) / 3_600)
    }

    progress.chapter(`${YEARS.falseAlarm}: the forecast is wrong`)
    const next = await progress.step('the donor funds the plan again', () =>
      buySeason(network, planFile, YEARS.falseAlarm, phases),
    )
    for (const day of daysOf(YEARS.falseAlarm))
      released.push(
        ...(await progress.step(`${day} ends`, async say => {
          const found = await pass(day, next, null)
          say(told(found))
          return found
        })),
      )
    const unexpected = surprises(released, payments?.paid === payments?.people && hoursBeforeFlood > 0)
    return {
      ...{
        ok: unexpected.length === 0,
        plan: planText(plan),
        released,
        unexpected,
        hoursBeforeFlood,
        minutesToPhone,
        alert,
      },
      ...{ people: payments?.people ?? 0, paidPeople: payments?.paid ?? 0 },
    }
  } finally {
    for (let stop = stops.pop(); stop; stop = stops.pop()) await stop()
  }
}

function daysOf(year: number): readonly string[] {
  const [first, last] = [SEASON.from, SEASON.to].map(day => parseDay(`${year}-${day}`) ?? 0)
  return Array.from({ length: (last ?? 0) - (first ?? 0) + 1 }, (_, n) => formatDay((first ?? 0) + n))
}

/** Each phase once a season, on the first day on which its rule holds. */
const EXPECTED = ['readiness 2027-08-02', 'activation 2027-08-03', 'readiness 2028-08-02', 'activation 2028-08-02']

function surprises(released: readonly ReleasedPhase[], isInTime: boolean): readonly string[] {
  const found = released.map(({ phase, day }) => `${phase} ${day}`)
  return [
    ...(found.join() === EXPECTED.join() ? [] : [`paid ${found.join(', ')} instead of ${EXPECTED.join(', ')}`]),
    ...(isInTime ? [] : ['not everybody was paid before the water came']),
  ]
}

/** The text for the donor. */
export function earlyActionText({
  plan,
  released,
  people,
  paidPeople,
  hoursBeforeFlood,
  minutesToPhone,
  unexpected,
}: EarlyActionOutcome): string {
  const lines = released.map(
    ({ phase, day, leadDays, paid, why }) =>
      `  ${day} ${phase}: ${paid}, ${leadDays === null ? 'a false alarm' : `${leadDays} days before the flood`} (${why.join('; ')})`,
  )
  const lost = released.filter(({ leadDays }) => leadDays === null).map(({ paid }) => Number.parseInt(paid, 10))
  return [
    ...plan,
    '',
    `${paidPeople} of ${people} people had the money ${hoursBeforeFlood} hours before the water`,
    `The first phone had it ${minutesToPhone} minutes after the forecast was published, 60 of them for disputes`,
    ...lines,
    `Each payout was computed again from the chain and its evidence, with the same result`,
    `The false alarm cost ${lost.reduce((sum, one) => sum + one, 0)} nxUSD. Nobody lied, and nobody has to pay it back`,
    ...unexpected.map(one => `Not as expected: ${one}`),
  ].join('\n')
}
