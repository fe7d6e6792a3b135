/** After a flood, services measure and settle, and two officers release the households' money. */
import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { payoutRunsAbi } from '@nexus/chain/abi/PayoutRuns'
import { expect } from 'chai'
import { allowAlarms } from '../engine/alarms.ts'
import { DAY_MS, HOUR_MS } from '../engine/calendar.ts'
import { readEvents } from '../engine/events.ts'
import { strike } from '../engine/faults.ts'
import { usdc } from '../engine/network.ts'
import { hear, run, type } from '../engine/people.ts'
import { PROVIDER_LOG, readProviderLog } from '../engine/provider.ts'
import { passTime, TICK_MS, waitUntil } from '../engine/time.ts'
import { FAULTS, has, sum } from '../engine/troubles.ts'
import { computePhones, computeSeason } from './checker.ts'
import { stopOnceAt } from './council.ts'
import { findFlood, RATE } from './schedule.ts'
import { LAST_PHASE, readCovers } from './season.ts'
import { type City, RAILS } from './world.ts'

/** Gauges have so long to deliver a day. */
const DELIVERY_MS = 72 * HOUR_MS
const MAX_DAYS_TO_MONEY = 7
const NOTICE_PERCENT = 50
const OPEN = 0

const readPaidCents = ({ network }: City) => -readProviderLog(network.file(PROVIDER_LOG)).payouts
const sumDueCents = ({ schedule }: City, lastYear: number) =>
  sum(Object.values(computePhones(schedule, lastYear)).map(one => one.gotCents))

/** When the newest evidence is final, in unix seconds. */
async function readFinalAt(world: City): Promise<number> {
  const registry = { address: world.network.read('manifest.json').registry, abi: evidenceRegistryAbi }
  return Math.max(0, ...(await readEvents(world, registry, 'AepAnchored')).map(({ args }) => args.finalAt))
}

async function payPhones(world: City, year: number, dueCents: number): Promise<void> {
  const { network, schedule, calendar } = world
  const runs = { address: network.read('manifest.json').payoutRuns, abi: payoutRunsAbi }
  const parties = `--approver ${network.addressIn('manager')} --provider ${network.addressIn('node/payments')}`
  while (readPaidCents(world) < dueCents) {
    const [before, file] = [readPaidCents(world), `orders-${world.typed.length}.json`]
    await hear(world, 'officer', 'payments.order', 2)
    await type(world, `fiat order ${parties} --template pawapay --rate ${RATE} --out ${file}`, 'officer')
    await type(world, `fiat approve ${file} --yes`, 'manager')
    await strike(world, year, LAST_PHASE, 'payment')
    await waitUntil(world, 'the provider to pay', () => expect(readPaidCents(world)).to.be.above(before), 2)
    const { peakMs, failures } = findFlood(schedule, year)
    if (failures.size === 0 && !has(schedule, ...FAULTS))
      expect((calendar.nowMs() - peakMs) / DAY_MS, 'days from the peak to the money').to.be.below(MAX_DAYS_TO_MONEY)
    await waitUntil(
      world,
      'the committee to confirm the payments',
      async () => {
        stopOnceAt(world, await readFinalAt(world))
        const answered = new Set((await readEvents(world, runs, 'RunAnswered')).map(({ args }) => args.runId))
        expect(await readEvents(world, runs, 'RunOpened')).to.have.length(answered.size)
      },
      4,
    )
  }
}

/** What the gauges have made certain is paid during the season. @param isOffline whether a gateway still keeps its readings */
export async function payForFlood(world: City, year: number, isOffline: boolean): Promise<void> {
  const { schedule, calendar } = world
  const dueCents = sumDueCents(world, year - 1) + computeSeason(schedule, year, isOffline).payoutCents
  if (readPaidCents(world) >= dueCents) return
  const toMidnight = (ms: number) => Math.ceil(ms / DAY_MS) * DAY_MS
  const earlier = await readFinalAt(world)
  await passTime(world, toMidnight(calendar.nowMs()) + (isOffline ? DELIVERY_MS : 0) - TICK_MS)
  const endAlarm = allowAlarms(world, ['premium-payouts-due'], 30)
  await strike(world, year, LAST_PHASE, 'evidence')
  await waitUntil(
    world,
    'the evidence of the flood',
    async () => expect(await readFinalAt(world)).to.be.above(earlier),
    2,
  )
  await passTime(world, 1_000 * (await readFinalAt(world)) - TICK_MS)
  await strike(world, year, LAST_PHASE, 'settlement')
  await payPhones(world, year, dueCents)
  endAlarm()
}

export async function giveNotice(world: City, year: number): Promise<void> {
  if (computeSeason(world.schedule, year).payoutPercent < NOTICE_PERCENT) return
  const agreement = `--agreement notices/flood-notice-${year}.json`
  await run(world, `report notice ${agreement} --out notice-${year}`, world.clerks.city)
  await run(world, `report verify-notice notice-${year} ${agreement}`)
}

/** Operators wait 30 days for gaps that matter. A cover without an index returns its premium after 60. */
export async function closeSeason(world: City, year: number): Promise<void> {
  const { schedule, losses } = world
  const { hasGaps, shortfall } = computeSeason(schedule, year)
  if (shortfall !== 0)
    losses.push(
      `Because gauges had failed, moved or lied, the covers of ${year} paid ${usdc(Math.abs(shortfall))} ${shortfall > 0 ? 'less' : 'more'} than by the river`,
    )
  const earlier = await readFinalAt(world)
  const needsEvidence = !hasGaps && (await readCovers(world, 'city', year)).some(one => one.status === OPEN)
  for (const day of hasGaps ? ['07-04', '07-31'] : ['07-04']) {
    await passTime(world, `${year}-${day}T00:01Z`)
    await strike(world, year, LAST_PHASE, 'evidence')
    if (needsEvidence)
      await waitUntil(world, 'the evidence of the season', async () =>
        expect(await readFinalAt(world)).to.be.above(earlier),
      )
    await passTime(world, world.calendar.nowMs() + 4 * TICK_MS)
    stopOnceAt(world, await readFinalAt(world))
  }
  await passTime(world, `${year}-08-30`)
  if (readPaidCents(world) < sumDueCents(world, year)) allowAlarms(world, ['premium-payouts-due'], 10)
  await strike(world, year, LAST_PHASE, 'settlement')
  await waitUntil(
    world,
    'every cover to close',
    async () => {
      const covers = (await Promise.all(RAILS.map(rail => readCovers(world, rail, year)))).flat()
      expect(covers.filter(one => one.soldAssets > 0n).map(one => one.status)).not.to.include(OPEN)
    },
    2,
  )
  await payPhones(world, year, sumDueCents(world, year))
}
