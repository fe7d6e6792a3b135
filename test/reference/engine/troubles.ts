/** The troubles that any programme can meet, and how a seed places them. It imports nothing of the product. */
import { draw } from '../../../examples/maize/invent.ts'

export const YEARS = [2027, 2028] as const
export const MOMENTS = ['sale', 'evidence', 'settlement', 'payment'] as const

/** One of two endpoints has these, for days. */
export const ENDPOINT_FAULTS = ['endpoint-lags', 'index-lost', 'quota-spent'] as const
/** These strike while services work, and last minutes or hours. */
export const SHORT_FAULTS = [
  'reorganisation',
  'wrong-clock',
  'kill',
  'full-disk',
  'lost-answers',
  'lost-transactions',
  'rate-limit',
  'endpoint-down',
  'lagging-replica',
  'no-blocks',
  'fee-spike',
] as const
export const OUTAGES = ['power-cut', 'node-down', 'lost-disk'] as const
export const FAULTS = [...ENDPOINT_FAULTS, ...SHORT_FAULTS, ...OUTAGES] as const
export const COMMON_KINDS = [
  ...FAULTS,
  'commands-repeated',
  'commands-killed',
  'silent-seats',
  'lost-seat',
  'hostile-seat',
] as const

export interface Trouble<Kind extends string = string> {
  kind: Kind
  year: number
  moment: (typeof MOMENTS)[number]
  /** Of the season: 0, 1 or 2. */
  phase: number
  /** Picks the place, the person, and the instant within the moment. */
  target: number
}

export interface Schedule {
  seed: number
  /** How many are insured. */
  people: number
  troubles: Trouble[]
}

export function pick<T>(items: readonly T[], index: number): T {
  const item = items[index % items.length]
  if (item === undefined) throw new RangeError('nothing to pick from')
  return item
}

export const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0)

export const isOneOf = (kinds: readonly string[], { kind }: Trouble): boolean => kinds.includes(kind)

export const has = ({ troubles }: Schedule, ...kinds: readonly string[]): boolean =>
  troubles.some(one => isOneOf(kinds, one))

const CHANCE = 0.25
const CHANCE_OF_KILL = 0.8
const CHANCE_OF_PAIR = 0.35
const isHostile = ({ kind }: Trouble) => kind.startsWith('hostile-')

/** What the caller chooses in place of the seed. The seed decides the rest. */
export interface Choice {
  kinds?: readonly string[] | undefined
  year?: number | undefined
  phase?: number | undefined
}

interface DrawOptions<Kind extends string> {
  choice: Choice
  /** What neither a seed nor the caller can choose. */
  fixed?: Partial<Record<Kind, Partial<Trouble<Kind>>>>
  /** Asked in both orders. */
  excludes?(one: Trouble<Kind>, other: Trouble<Kind>): boolean
}

/** At most one key is hostile, and one endpoint faulty. About a third of the faults strike together with another. */
export function drawTroubles<Kind extends string>(
  seed: number,
  kinds: readonly Kind[],
  { choice, fixed, excludes }: DrawOptions<Kind>,
): Trouble<Kind>[] {
  const troubles: Trouble<Kind>[] = []
  const clashes = (a: Trouble<Kind>, b: Trouble<Kind>) =>
    [a, b].every(isHostile) ||
    [a, b].every(one => isOneOf(ENDPOINT_FAULTS, one)) ||
    excludes?.(a, b) ||
    excludes?.(b, a)
  const drawn = kinds.filter(
    one => choice.kinds?.includes(one) ?? draw(seed, one) < (one === 'kill' ? CHANCE_OF_KILL : CHANCE),
  )
  for (const kind of drawn.toSorted((a, b) => draw(seed, a, 'rank') - draw(seed, b, 'rank'))) {
    const whole = (name: string) => Math.floor(10_000 * draw(seed, kind, name))
    const isPaired = FAULTS.some(one => one === kind) && draw(seed, kind, 'pair') < CHANCE_OF_PAIR
    const { year, moment, phase } = (isPaired && troubles.findLast(one => isOneOf(FAULTS, one))) || {
      year: pick(YEARS, whole('year')),
      moment: pick(MOMENTS, whole('moment')),
      phase: whole('phase') % 3,
    }
    const trouble = {
      kind,
      year: choice.year ?? year,
      moment,
      phase: choice.phase ?? phase,
      target: whole('target'),
      ...fixed?.[kind],
    }
    if (!troubles.some(earlier => clashes(earlier, trouble))) troubles.push(trouble)
  }
  return troubles.sort((a, b) => kinds.indexOf(a.kind) - kinds.indexOf(b.kind))
}
