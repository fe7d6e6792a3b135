/**
 * The states that an attacker can reach within a time, by any sequence of decisions, replacements of holders, pauses and waiting. Written from the
 * design, and not from the contracts. Holders who are awake look at the chain every day: they veto what they oppose, and change a vote to
 * which a false page has led them. They sign no Safe transaction while somebody else has one announced.
 */
import { CLASSES, type ClassName, DAY, dissentSeconds, HOUR, REPLACEMENT, RULES, spell } from './model.ts'

export interface Attack {
  /** Seats whose keys the attacker has. */
  hostile: number
  /** Holders who see and sign nothing for as long as the search goes, and have no stand-in. */
  away: number
  /** Deceives every holder who is awake, once, for an hour. */
  page: boolean
}

export type Step =
  | { at: number; act: 'announce'; deceived: number }
  | { at: number; act: 'complete' }
  | { at: number; act: 'open'; class: ClassName; deceived: number }
  | { at: number; act: 'execute'; class: ClassName }

interface Moment extends Attack {
  at: number
  awake: number
  /** When the seats that the attacker has taken over can vote on the constitution. */
  mature: readonly number[]
  /** When the replacement that is underway can be completed. */
  completeAt: number | null
  steps: readonly Step[]
}

export interface Reached {
  /** Seconds after the attack began. */
  at: number
  steps: readonly Step[]
}

/** The attacker's votes that count at a moment. */
const votesOf = ({ hostile, mature, at }: Moment, name: ClassName): number =>
  name === 'constitutional' ? hostile - mature.filter(from => at < from).length : hostile

/** When a decision that is opened now is executed against all who are awake, or null. */
function executedAt(moment: Moment, name: ClassName): number | null {
  const { yes, vetoes, delay } = RULES[name]
  const { at, awake, page } = moment
  const own = votesOf(moment, name)
  // without a delay, nobody has the time to change a vote
  if (delay === 0) return own + (page ? awake : 0) >= yes ? at : null
  return own >= yes && awake < vetoes ? at + delay + dissentSeconds(name, awake) : null
}

function* movesOf(moment: Moment): Generator<Moment> {
  const { at, hostile, awake, away, page, mature, completeAt, steps } = moment
  if (completeAt === null && away > 0 && hostile + (page ? awake : 0) >= REPLACEMENT.signatures) {
    const deceived = Math.max(0, REPLACEMENT.signatures - hostile)
    const announced: Step = { at, act: 'announce', deceived }
    yield {
      ...moment,
      page: page && deceived === 0,
      completeAt: at + REPLACEMENT.wait,
      steps: [...steps, announced],
    }
  }
  if (completeAt !== null)
    yield {
      ...moment,
      at: completeAt,
      hostile: hostile + 1,
      away: away - 1,
      mature: [...mature, completeAt + REPLACEMENT.noConstitution],
      completeAt: null,
      steps: [...steps, { at: completeAt, act: 'complete' }],
    }
  const next = mature.find(from => from > at)
  if (next !== undefined) yield { ...moment, at: next }
}

/** The earliest that an attacker has a decision of each class executed, with how; none: never within the time. */
export function reachOf(attack: Attack, seats: number, withinSeconds: number): Partial<Record<ClassName, Reached>> {
  const first: Moment = {
    ...attack,
    at: 0,
    awake: seats - attack.hostile - attack.away,
    mature: [],
    completeAt: null,
    steps: [],
  }
  const best: Partial<Record<ClassName, Reached>> = {}
  const seen = new Set<string>()
  for (const queue = [first]; queue.length > 0;) {
    const moment = queue.pop()
    if (!moment || moment.at > withinSeconds) continue
    const { steps, ...rest } = moment
    const key = JSON.stringify(rest)
    if (seen.has(key)) continue
    seen.add(key)
    for (const name of CLASSES) {
      const at = executedAt(moment, name)
      if (at === null || at > withinSeconds || at >= (best[name]?.at ?? Number.POSITIVE_INFINITY)) continue
      const deceived = Math.max(0, RULES[name].yes - votesOf(moment, name))
      best[name] = {
        at,
        steps: [...steps, { at: moment.at, act: 'open', class: name, deceived }, { at, act: 'execute', class: name }],
      }
    }
    queue.push(...movesOf(moment))
  }
  return best
}

// —— pauses ———————————————————————————————————————————————————————————————————————————————————————————————————

const PAUSE = 72 * HOUR
/** Seats that paused for as long as they can rest from the end on. */
const SEAT_REST = 7 * DAY

/** When hostile seats pause one contract, each time for as long as they can and as soon as they can. */
export function pausesBy(hostile: number, withinSeconds: number): number[] {
  const restsUntil = Array.from({ length: hostile }, () => 0)
  const pauses: number[] = []
  let targetRestedAt = 0
  for (let at = 0; hostile >= 2 && at < withinSeconds;) {
    const rested = restsUntil.flatMap((until, seat) => (until <= at ? [seat] : []))
    const by = rested.length >= 2 ? rested.slice(0, 2) : hostile >= 4 ? [0, 1, 2, 3] : []
    // a contract rests as long as it was paused, and takes one more pause before that
    if (by.length === 0 || targetRestedAt - at > PAUSE) {
      at += HOUR
      continue
    }
    pauses.push(at)
    const until = at + PAUSE
    targetRestedAt = until + Math.max(0, targetRestedAt - at) + PAUSE
    for (const seat of by) restsUntil[seat] = until + SEAT_REST
    at = until
  }
  return pauses
}

export const pausedShare = (hostile: number, withinSeconds: number): number =>
  (pausesBy(hostile, withinSeconds).length * PAUSE) / withinSeconds

// —— true evidence ——————————————————————————————————————————————————————————————————————————————————————————

const DISPUTE = 14 * DAY
const CHALLENGE = 2 * DAY

/** The longest that true evidence waits until it is final, counted from its first report; null: it may never be. */
export function longestWait({ hostile, away, page }: Attack, seats: number): number | null {
  const awake = seats - hostile - away
  const can = (name: ClassName, deceived = 0) => hostile + deceived >= RULES[name].yes
  if (can('ratification') && awake < RULES.ratification.vetoes) return null
  // disputed in the last second of the challenge, and extended
  const disputed = (deceived = 0) => CHALLENGE + DISPUTE + (can('ordinary', deceived) ? DISPUTE : 0)
  const waits = [disputed(), disputed(page ? awake : 0)]
  // or voided at the end of that, once; the quorum signs again when the pause is over, and a hearing makes no dispute longer
  if (can('ruling', page ? awake : 0)) waits.push(disputed() + (can('emergency') ? PAUSE : 0) + disputed())
  return Math.max(...waits)
}

export interface SecondRuling {
  voidsTruth: boolean
  savesLie: boolean
}

/**
 * The attacks within a year on evidence that a quorum signed again.
 * @param hasPanel whether a panel of honest arbiters decides, unless the attacker takes them away
 */
export function secondRuling(attack: Attack, seats: number, hasPanel: boolean): SecondRuling {
  // ratifications say who may certify arbiters, and so whether there is a panel
  if (reachOf(attack, seats, 365 * DAY).ratification) return { voidsTruth: true, savesLie: true }
  const { yes, vetoes } = RULES.ratification
  const stopsRatifications = attack.hostile >= vetoes || seats - attack.hostile - attack.away < yes
  return { voidsTruth: false, savesLie: !hasPanel && stopsRatifications }
}

// —— arbiters —————————————————————————————————————————————————————————————————————————————————————————————————

const choose = (n: number, k: number): number => (k === 0 ? 1 : k > n ? 0 : (choose(n - 1, k - 1) * n) / k)

/** How many of a thousand panels have a majority of hostile arbiters. */
export function lostPanels(hostile: number, arbiters: number, panel: number): number {
  let lost = 0
  for (let on = Math.floor(panel / 2) + 1; on <= panel; on++)
    lost += choose(hostile, on) * choose(arbiters - hostile, panel - on)
  return Math.round((1000 * lost) / choose(arbiters, panel))
}

// —— the page —————————————————————————————————————————————————————————————————————————————————————————————————

const YEAR = 365 * DAY
const POWERS = ['three seats', 'a stolen page', 'an arbiter', 'a stranger with money', 'a year of patience'] as const

const row = (cells: readonly string[]) => `| ${cells.join(' | ')} |`
const table = (head: readonly string[], rows: readonly (readonly string[])[]) =>
  [head, head.map(() => '---'), ...rows].map(row).join('\n')
const after = (reached: Reached | undefined) => (reached ? `after ${spell(reached.at)}` : 'never')

/** Any two powers together, as the page lists them. A year of patience finds a time in which one holder is away. */
export function attackPage(): string {
  const pairs = POWERS.flatMap((one, i) => POWERS.slice(i + 1).map(other => [one, other] as const))
  const rows = pairs.map(pair => {
    const has = (power: (typeof POWERS)[number]) => pair.includes(power)
    const attack: Attack = {
      hostile: has('three seats') ? 3 : 0,
      away: has('a year of patience') ? 1 : 0,
      page: has('a stolen page'),
    }
    const reached = reachOf(attack, 6, YEAR)
    const wait = longestWait(attack, 6)
    return [
      `${pair[0]}, ${pair[1]}`,
      after(reached.ratification),
      after(reached.constitutional),
      `${Math.round(100 * pausedShare(attack.hostile, 100 * DAY))} %`,
      wait === null ? 'perhaps never' : spell(wait),
      lostPanels(has('an arbiter') ? 1 : 0, 12, 3) === 0 ? 'never' : 'sometimes',
    ]
  })
  const seats = [3, 4].flatMap(hostile =>
    [0, 1, 2].map(away => {
      const reached = reachOf({ hostile, away, page: false }, 6, YEAR)
      const deceived = reachOf({ hostile, away, page: true }, 6, YEAR)
      return [
        ...[`${hostile}`, `${away}`, after(reached.ratification), after(reached.constitutional)],
        ...[after(deceived.ratification), after(deceived.constitutional)],
      ]
    }),
  )
  const second = [1, 2, 3, 4].flatMap(hostile =>
    [0, 1].map(away => {
      const under = (hasPanel: boolean) => secondRuling({ hostile, away, page: true }, 6, hasPanel)
      const answers = [under(true).voidsTruth, under(true).savesLie, under(false).savesLie]
      return [`${hostile}`, `${away}`, ...answers.map(can => (can ? 'yes' : 'never'))]
    }),
  )
  const panels = [1, 2, 3, 4].map(hostile => [
    `${hostile}`,
    ...[3, 5].map(size => `${lostPanels(hostile, 12, size) / 10} %`),
  ])
  return [
    '### What an attacker can reach within a year',
    'A program searches all sequences of decisions, replacements of holders and waiting for the worst. The attacker has two powers:',
    '- *Three seats*: their keys.',
    '- *A stolen page* shows every holder something false, once. After an hour they know, and change their votes.',
    '- *An arbiter*: one of twelve. *A stranger with money* pays any bond.',
    '- *A year of patience* finds a time in which one holder sees nothing for months, and has no stand-in.',
    '',
    'The other holders look at the chain every day. They sign nothing in the Safe’s own app while it has an announcement that they do not know.',
    '',
    table(
      [
        ...['The attacker has', 'Moves money', 'Changes rules', 'Keeps evidence paused'],
        ...['True evidence is final after at most', 'The commons pay a false claim'],
      ],
      rows,
    ),
    '',
    'More seats, and more holders who are away for months:',
    '',
    table(
      [
        ...['Hostile seats', 'Away', 'Moves money', 'Changes rules'],
        ...['Moves money, with a stolen page', 'Changes rules, with a stolen page'],
      ],
      seats,
    ),
    '',
    'What hostile seats with a stolen page can do to evidence that a quorum signed again. Seats that can ratify can take the arbiters away first.',
    '',
    table(['Hostile seats', 'Away', 'Void the truth', 'Save a lie', 'Save a lie, if no panel decides'], second),
    '',
    'How many panels hostile arbiters decide, of twelve arbiters. Anybody can appeal the first ruling on a complaint.',
    '',
    table(['Hostile arbiters', 'First panel, of three', 'After an appeal, or on evidence: of five'], panels),
  ].join('\n')
}
