/** What a seed decides: households, floods, ballots, the ruling and the troubles. It imports nothing of the product. */
import { draw } from '../../../examples/maize/invent.ts'
import { type Choice, COMMON_KINDS, drawTroubles, isOneOf, pick, type Trouble, YEARS } from '../engine/troubles.ts'

/** Shillings for a dollar. */
export const RATE = 125
export const GAUGES = ['harbour', 'weir', 'oldtown'] as const
export type Gauge = (typeof GAUGES)[number]
export const PROJECTS = ['dyke', 'pumps'] as const
export const CREDITS = 5
/** Of the seasons before the first. */
export const PAST_PEAKS_CM = [
  260, 430, 310, 240, 490, 280, 360, 250, 440, 300, 270, 420, 380, 230, 460, 290, 320, 430, 250, 370,
]
export const BEHIND_DYKE = 'Old Town'

const FIELD_KINDS = ['gauge-washed-away', 'gauge-stuck', 'gauge-moved', 'gateway-offline', 'hostile-owner'] as const
/** Each takes one of the council's three votes, and two are needed. */
const MEMBER_KINDS = ['silent-member', 'lost-member', 'hostile-member', 'lost-clerk'] as const
/** Each makes the vote on the layer fail. */
const VOTE_KINDS = ['late-council', 'absent-council', 'hostile-guardian'] as const
export const KINDS = [
  ...COMMON_KINDS,
  ...FIELD_KINDS,
  ...MEMBER_KINDS,
  ...VOTE_KINDS,
  'certificate-expires',
  'stranger-links',
  'sleeping-mayor',
  'hostile-clerk',
  'lost-resident',
  'hostile-resident',
  'lost-reviewer',
  'hostile-reviewer',
  'silent-arbiter',
  'silent-panel',
  'hostile-arbiter',
  'hostile-party',
] as const
type Kind = (typeof KINDS)[number]

const ALTERNATIVES: readonly (readonly Kind[])[] = [
  MEMBER_KINDS,
  // After a failed vote, the seats could not decide on a certificate before the flood.
  [...VOTE_KINDS, 'certificate-expires'],
  ['lost-reviewer', 'hostile-reviewer'],
  ['silent-panel', 'silent-arbiter'],
  ['silent-panel', 'hostile-arbiter'],
  ['silent-panel', 'hostile-party'],
]
/** The round and the complaint are in the first year. */
export const OF_FIRST_YEAR: readonly Kind[] = KINDS.slice(KINDS.indexOf('hostile-clerk'))
const MIN_HOUSEHOLDS = 10
const MAX_FAILED_GAUGES = 2
/** No warning; only a warning; a payout outside the dyke; one for all, and from the layer; a total loss outside the dyke. */
const PEAKS_CM = [280, 375, 415, 465, 515]

export interface Flood {
  year: number
  peakMs: number
  peakCm: number
  failures: Map<Gauge, Trouble<Kind>>
}

/** The first flood always reaches the trigger. */
function drawFlood(seed: number, year: number, troubles: readonly Trouble<Kind>[]): Flood {
  const whole = (name: string, below: number) => Math.floor(below * draw(seed, year, name))
  const own = troubles.filter(one => one.year === year && isOneOf(FIELD_KINDS, one)).slice(0, MAX_FAILED_GAUGES)
  return {
    year,
    peakMs: Date.UTC(year, 4, 6 + whole('day', 25), 12),
    peakCm: pick(PEAKS_CM.slice(year === YEARS[0] ? 2 : 0), whole('class', 15)) + whole('peak', 20),
    failures: new Map(own.map((one, n) => [pick(GAUGES, whole('gauge', 3) + n), one])),
  }
}

export function createSchedule(seed: number, [people = 0]: readonly number[], choice: Choice = {}) {
  if (people < MIN_HOUSEHOLDS) throw new RangeError(`a city needs at least ${MIN_HOUSEHOLDS} households`)
  const whole = (below: number, ...keys: (string | number)[]) => Math.floor(below * draw(seed, ...keys))
  const drawn = drawTroubles(seed, KINDS, {
    choice,
    fixed: {
      ...Object.fromEntries(OF_FIRST_YEAR.map(kind => [kind, { year: YEARS[0] }])),
      'lost-clerk': { year: YEARS[1] },
    },
    excludes: (one, other) => ALTERNATIVES.some(kinds => isOneOf(kinds, one) && isOneOf(kinds, other)),
  })
  const floods = YEARS.map(year => drawFlood(seed, year, drawn))
  const inField = floods.flatMap(({ failures }) => [...failures.values()])
  return {
    seed,
    people,
    floods,
    troubles: drawn.filter(one => !isOneOf(FIELD_KINDS, one) || inField.includes(one)),
    /** By how much each gauge reads above the river. */
    offsetsCm: { harbour: -1 - whole(4, 'harbour'), weir: 0, oldtown: 1 + whole(4, 'oldtown') },
    households: Array.from({ length: people }, (_, n) => ({
      id: n + 1,
      phone: `+2547${200_001 + n}50`,
      dollars: 100 * (2 + whole(9, 'sum', n)),
      place: n === 0 || (n > 1 && whole(3, 'place', n) > 0) ? BEHIND_DYKE : 'Delta City',
    })),
    /** Of the first households: the credits for each project. */
    ballots: Array.from({ length: 3 + Math.floor(people / 30) }, (_, n) => {
      const dyke = 1 + whole(CREDITS - 1, 'dyke', n)
      return [dyke, 1 + whole(CREDITS - dyke, 'pumps', n)]
    }),
    /** What honest arbiters award of the claim. With none, they dismiss it. */
    quarters: whole(5, 'ruling'),
  }
}
export type Schedule = ReturnType<typeof createSchedule>

export const findFlood = ({ floods }: Schedule, year: number): Flood => pick(floods, year - YEARS[0])

/** A moved gauge reads so much more at its new place. */
export const UPSTREAM_CM = 25
export const FORGED_CM = 600
