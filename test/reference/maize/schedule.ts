/** What a seed decides: the people, the weather of two bad years, and the troubles. */
import {
  type District,
  draw,
  inventDistricts,
  inventMembers,
  inventRain,
  listDays,
  type Member,
} from '../../../examples/maize/invent.ts'
import sheet from '../../../examples/maize/term-sheet.json' with { type: 'json' }
import {
  type Trouble as AnyTrouble,
  type Choice,
  COMMON_KINDS,
  drawTroubles,
  has,
  isOneOf,
  pick,
  YEARS,
} from '../engine/troubles.ts'

/** Shillings for one token, as each offer promises them. */
export const RATE = 125
export const COUPON_PERCENT = 3
/** The source has a day's rain so many days later. */
export const DELAY_DAYS = 6

/** Each of these has a phase of a year to itself. */
const INCIDENTS = [
  'lie',
  'unruled-lie',
  'revision',
  'late-revision',
  'source-moves',
  'source-down',
  'operator-down',
  'hostile-operator',
] as const
const GAPS = ['source-ends', 'late-days', 'lost-days', 'spike'] as const
const KEYS = [
  'lost-operator',
  'lost-officer',
  'hostile-officer',
  'hostile-admin',
  'hostile-sponsor',
  'hostile-keeper',
  'hostile-provider',
  'hostile-token',
] as const
export const LIES = ['lie', 'unruled-lie'] as const
export const KINDS = [
  ...COMMON_KINDS,
  ...KEYS,
  'veto',
  'brake',
  ...INCIDENTS,
  ...GAPS,
  'operator-replaced',
  'list-corrected',
  'number-changed',
  'late-answers',
  'reversed-answers',
  'empty-wallet',
  'moving-rate',
  'todays-value',
  'death',
  'top-up',
] as const
export type Trouble = AnyTrouble<(typeof KINDS)[number]>

export interface Schedule {
  seed: number
  people: number
  districts: District[]
  members: Member[]
  troubles: Trouble[]
}

export const addDays = (day: string, days: number): string =>
  new Date(Date.parse(day) + days * 86_400_000).toISOString().slice(0, 10)

export function listPhaseDays(year: number, phase: number): string[] {
  const [first, last] = `${sheet.phases[phase]?.season}`.split('..')
  return listDays(`${year}-${first}`, `${year}-${last}`)
}

/** The sandbox of pawaPay has these faults for numbers that end so. */
const FAULTY_ENDINGS: Partial<Record<Trouble['kind'], string[]>> = {
  'late-answers': ['03', '04', '05', '06', '08', '21', '23', '24', '25'],
  'reversed-answers': ['07', '11', '26'],
}
const FLOWERING = 1
/** What a seed cannot choose. Every drop counts only at flowering, and a source that has ended allows no renewal. */
const FIXED: Partial<Record<Trouble['kind'], Partial<Trouble>>> = {
  lie: { phase: FLOWERING },
  revision: { phase: FLOWERING },
  'late-revision': { phase: FLOWERING },
  'source-ends': { year: 2028, phase: 2 },
  'unruled-lie': { phase: FLOWERING },
  'hostile-operator': { phase: 0 },
  veto: { year: 2027 },
  'lost-officer': { year: 2028 },
  'hostile-provider': { year: 2028 },
}

export const isStanding = (trouble: Trouble): boolean =>
  isOneOf(['moving-rate', ...GAPS, ...Object.keys(FAULTY_ENDINGS)], trouble)

/** A run has at most one of each row. */
const EXCLUSIVE: readonly (readonly Trouble['kind'][])[] = [
  [...KEYS, 'hostile-operator', 'hostile-seat', 'lost-seat'],
  [...LIES, 'hostile-operator'],
  ['revision', 'late-revision'],
  ['lost-officer', 'death'],
  ['hostile-provider', 'veto'],
]

function excludes(one: Trouble, other: Trouble): boolean {
  if (EXCLUSIVE.some(kinds => isOneOf(kinds, one) && isOneOf(kinds, other))) return true
  const isSamePhase = one.year === other.year && one.phase === other.phase
  return isSamePhase && isOneOf(INCIDENTS, one) && isOneOf([...INCIDENTS, ...GAPS], other)
}

/** The seats veto the new contracts, or the second season is sold on them. */
export const findGeneration = (schedule: Schedule, year: number): number =>
  year === YEARS[0] || has(schedule, 'veto') ? 1 : 2

/** Without its approver, no payment of that year can leave the chain. */
export const isStranded = ({ troubles }: Schedule, year: number): boolean =>
  troubles.some(one => one.kind === 'lost-officer' && one.year === year)

export function createSchedule(
  seed: number,
  [places = 0, people = 0]: readonly number[],
  choice: Choice = {},
): Schedule {
  if (!(places >= 1 && people >= Math.max(places, 20)))
    throw new RangeError('expected districts and at least 20 farmers, such as 30,5000')
  const troubles = drawTroubles(seed, KINDS, { choice, fixed: FIXED, excludes })
  const districts = inventDistricts(places)
  const endings = troubles.flatMap(({ kind }) => FAULTY_ENDINGS[kind] ?? [])
  const members = inventMembers(seed, districts, people).map((one, n) => ({
    ...one,
    phone: one.phone.slice(0, -2) + (endings[n % 500] ?? one.phone.slice(-2)),
  }))
  return { seed, people, districts, members, troubles }
}

/** With `moving-rate`, each day's is up to a fifth from the promised one. */
export const findDayRate = ({ seed, troubles }: Schedule, day: string): number =>
  troubles.some(({ kind }) => kind === 'moving-rate') ? RATE - 25 + Math.floor(101 * draw(seed, 'rate', day)) / 2 : RATE

/** Those who die after the sale of this year. */
export const listDying = ({ members, troubles }: Schedule, year: number): Member[] =>
  troubles
    .filter(one => one.kind === 'death' && one.year === year)
    .flatMap(({ target }) => [0, 1, 2].map(n => pick(members, target + n)))

/** At the sale of this year. */
export function listLiving(schedule: Schedule, year: number): Member[] {
  const dead = listDying(schedule, year - 1)
  return schedule.members.filter(one => !dead.includes(one))
}

/** The shillings of her sum that she adds once she is insured. */
export const findTopUp = ({ troubles }: Schedule, { id, sumInsured }: Member, year: number): number =>
  id % 5 === 0 && troubles.some(one => one.kind === 'top-up' && one.year === year) ? sumInsured - 1_000 : 0

/** The number that a member or her heir has from then on. The change comes after the sale of its year. */
export function findPhone(schedule: Schedule, member: Member, year: number, moment: 'sale' | 'payment'): string {
  const { members, troubles } = schedule
  if (moment === 'payment' && listDying(schedule, year).includes(member)) return member.phone.replace('25471', '25474')
  const change = troubles.find(({ kind, target }) => kind === 'number-changed' && pick(members, target) === member)
  const isChanged = change && (year > change.year || (year === change.year && moment === 'payment'))
  return isChanged ? member.phone.replace('25471', '25472') : member.phone
}

/** In a bad year, most districts have one of the three perils or more. */
function findRain(seed: number, district: string, day: string): number {
  const year = Number(day.slice(0, 4))
  const usual = inventRain(seed, district, day)
  if (year < YEARS[0]) return usual
  const chance = (peril: string) => draw(seed, district, year, peril)
  const spellEnd = addDays(`${year}-03-20`, Math.floor(24 * chance('spell')))
  if (day >= `${year}-03-20` && day < spellEnd) return 0
  if (day >= `${year}-04-21` && day <= `${year}-05-31`) return Math.round(usual * (0.1 + chance('drought')))
  return day === `${year}-07-06` && chance('storm') < 0.4 ? 950 : usual
}

/** What the source says of a day when it is asked `today`, in tenths of a millimetre. */
export function readPublished(
  { seed, districts, troubles }: Schedule,
  district: string,
  day: string,
  today: string,
  isRevised: boolean,
): number | null {
  if (day > addDays(today, -DELAY_DAYS)) return null
  for (const { kind, year, phase, target } of troubles) {
    if (!day.startsWith(`${year}`)) continue
    const days = listPhaseDays(year, phase)
    if (kind === 'source-ends' && day >= pick(days, target)) return null
    if (pick(districts, target).name !== district) continue
    const hit = days.slice(target % 25, (target % 25) + 3)
    // With 82 mm at flowering, each lie or revision changes the payout.
    if (/lie|revision/.test(kind) && days.includes(day))
      return kind.endsWith('revision') && isRevised && day === hit[0] ? 90 : 20
    if (kind === 'spike' && day === hit[0]) return 99_999
    if (kind === 'lost-days' && hit.includes(day)) return null
    if (kind === 'late-days' && hit.includes(day) && today < addDays(`${days.at(-1)}`, 20)) return null
  }
  return findRain(seed, district, day)
}
