/** What everybody must have, from the term sheet, the members and the schedule. It imports nothing of the product. Amounts are base units. */
import type { Member } from '../../../examples/maize/invent.ts'
import { pick, sum, YEARS } from '../engine/troubles.ts'
import {
  addDays,
  COUPON_PERCENT,
  findPhone,
  findTopUp,
  isStranded,
  listLiving,
  listPhaseDays,
  RATE,
  readPublished,
  type Schedule,
} from './schedule.ts'

export const UNITS_PER_CENT = 10_000 / RATE
const UNITS_PER_SHILLING = 100 * UNITS_PER_CENT
const LIMIT = 10_000
export const WAIT_DAYS = 21
const MAX_RAIN = 20_000

/** At the promised rate, to the nearest cent. */
export const toCents = (units: number): number => Math.round(units / UNITS_PER_CENT)

/** A member's part of what her group has received, rounded down. */
export const computeShare = (insured: number, received: number, cover: number): number =>
  Number((BigInt(insured) * BigInt(received)) / BigInt(cover))

/** In cents: what the tokens of a payout are worth on its day, less what it paid. */
export const computeGain = (units: number, cents: number, dayRate: number): number =>
  Math.round((units * dayRate) / 10_000) - cents

/** Her half of the premium of one purchase, in whole shillings. */
export const computePrice = (shillings: number, premiumPpm: number): number => Math.ceil((shillings * premiumPpm) / 2e6)

function payDrySpell(rain: readonly number[]): number {
  const dry = rain.map(tenths => (tenths < 25 ? 'd' : ' ')).join('')
  if (dry.includes('d'.repeat(20))) return 4_000
  return dry.includes('d'.repeat(14)) ? 2_000 : 0
}

/** The term sheet, read by hand: shillings for a phase's rain in tenths of a millimetre. */
const PHASES: readonly { limit: number; pays: (rain: readonly number[]) => number }[] = [
  { limit: 4_000, pays: payDrySpell },
  { limit: 8_000, pays: rain => 8 * Math.min(1_000, Math.max(0, 1_500 - sum(rain))) },
  { limit: 4_000, pays: rain => (rain.some((_, n) => sum(rain.slice(n, n + 3)) >= 900) ? 4_000 : 0) },
]

/** Each index rises or falls with every day's rain, so the driest and the wettest filling bound all others. */
export function judgePhase(schedule: Schedule, district: string, year: number, phase: number, today: string) {
  const days = listPhaseDays(year, phase)
  // A revision counts only if it comes before the evidence is final.
  const isRevised = schedule.troubles.some(({ kind }) => kind === 'revision')
  const rain = days.map(day => readPublished(schedule, district, day, today, isRevised))
  const bounds = [0, MAX_RAIN].map(gap =>
    pick(PHASES, phase).pays(rain.map(tenths => (tenths === null || tenths > MAX_RAIN ? gap : tenths))),
  )
  const lowest = Math.min(...bounds)
  const hasWaited = today > addDays(`${days.at(-1)}`, WAIT_DAYS)
  return { lowest, hasIndex: lowest === Math.max(...bounds) || (hasWaited && lowest > 0) }
}

export const sumInsured = (members: readonly Member[]): number =>
  UNITS_PER_SHILLING * sum(members.map(one => one.sumInsured))

/** @param shillings what each phase pays on the term sheet's limit */
export const computePayout = (members: readonly Member[], shillings: readonly number[]): number =>
  (sumInsured(members) / LIMIT) * Math.min(LIMIT, sum(shillings))

const judgeSeason = (schedule: Schedule, district: string, year: number) =>
  PHASES.map(({ limit }, n) => ({ limit, ...judgePhase(schedule, district, year, n, `${year}-12-31`) }))

function settle(member: Member, phases: ReturnType<typeof judgeSeason>, premiumPpm: number) {
  const payout = computePayout(
    [member],
    phases.map(one => one.lowest),
  )
  const premium = (sumInsured([member]) / 1e6) * premiumPpm
  const unmeasured = sum(phases.filter(one => !one.hasIndex).map(one => one.limit)) / sum(PHASES.map(one => one.limit))
  return { member, payout, premium, refund: payout === sumInsured([member]) ? 0 : premium * unmeasured }
}

/** The junior layer can bear two total losses. */
export const computeCapital = ({ members }: Schedule) => ({
  junior: 2 * sumInsured(members),
  senior: sumInsured(members),
})

export const BONDS = { operator: 10_000e6, dispute: 500e6, reward: 50e6 }

/** What each has at the start. The admin gives each of up to three sellers `premiums` and `bonds`, and can bond six committees. */
export function computeFunds(schedule: Schedule) {
  const total = 2 * sumInsured(schedule.members)
  const admin = 6 * total + 30 * BONDS.operator
  return { ...computeCapital(schedule), donor: total, premiums: total, bonds: total, admin }
}

/** A cover's fee goes to its packs in equal parts. The commons get a tenth of each, and its signers the rest. */
export const shareFees = (covers: readonly { fee: number; packs: readonly string[][] }[], operator: string): number =>
  sum(
    covers.flatMap(({ fee, packs }) => {
      const each = Math.floor(fee / packs.length)
      return packs
        .filter(signers => signers.includes(operator))
        .map(signers => Math.floor((each - Math.floor(each / 10)) / signers.length))
    }),
  )

/** @param seasons for each so far, the published premium of each district, in parts per million */
export function computeBooks(schedule: Schedule, seasons: readonly { premiums: ReadonlyMap<string, number> }[]) {
  const books = { ...computeCapital(schedule), donorPaid: 0, farmersPaid: 0, farmersGot: 0 }
  /** The operators' share of each cover. */
  const fees: number[] = []
  const phones: Record<string, { paidCents: number; gotCents: number }> = {}
  const phone = (number: string) => (phones[number] ??= { paidCents: 0, gotCents: 0 })
  /** Less than half a cent of each policy stays with her group. */
  let carried = 0
  for (const [season, { premiums }] of seasons.entries()) {
    const year = pick(YEARS, season)
    const covers = [...Map.groupBy(listLiving(schedule, year), one => one.district)].flatMap(([district, members]) => {
      const phases = judgeSeason(schedule, district, year)
      return members.map(one => settle(one, phases, premiums.get(district) ?? Number.NaN))
    })
    for (const { member, payout, premium, refund } of covers) {
      const cents = toCents(payout + refund / 2)
      carried += Math.max(0, payout + refund / 2 - cents * UNITS_PER_CENT)
      const topUp = findTopUp(schedule, member, year)
      for (const bought of [member.sumInsured - topUp, topUp])
        phone(findPhone(schedule, member, year, 'sale')).paidCents +=
          100 * computePrice(bought, premiums.get(member.district) ?? Number.NaN)
      if (!isStranded(schedule, year)) phone(findPhone(schedule, member, year, 'payment')).gotCents += cents
      books.donorPaid += (premium - refund) / 2
      books.farmersPaid += premium / 2
      books.farmersGot += payout + refund / 2
    }
    const earned = [...Map.groupBy(covers, one => one.member.district).values()].map(sold =>
      sum(sold.map(one => one.premium - one.refund)),
    )
    const shares = earned.map(premium => Math.floor(premium / 50))
    const returned = books.junior + books.senior + sum(earned) - sum(shares) - sum(covers.map(one => one.payout))
    fees.push(...shares)
    const coupon = Math.min(Math.floor((books.senior * COUPON_PERCENT) / 100), sum(earned) - sum(shares))
    books.senior = Math.min(returned, books.senior + coupon)
    books.junior = returned - books.senior
  }
  return { ...books, phones, fees, carried }
}
