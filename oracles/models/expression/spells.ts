/** Runs and first positions of a condition that can be unknown on some days. */
import { type Exact, ONE } from './exact.ts'
import { isKnown, known, type Occurrence, type Values } from './ranges.ts'

/** Every position, counted from 1, that can be the first where the condition holds; 0 if it may never hold. */
export function listFirsts({ low, high }: Values, count: number): Exact[] {
  const positions: Exact[] = []
  for (let n = 0; n < count; n++) {
    if (high[n] !== 0) positions.push((n + 1) * ONE)
    if (low[n] !== 0) return positions
  }
  return [0, ...positions]
}

/** Every way in which the condition can turn out, or none if there are more than `limit`. */
export function listOutcomes(condition: Values, limit: number): Values[] {
  let outcomes = [condition.low]
  for (let n = 0; n < condition.low.length; n++) {
    if (condition.low[n] === condition.high[n]) continue
    if (2 * outcomes.length > limit) return []
    outcomes = outcomes.flatMap(values => [values, values.with(n, ONE)])
  }
  return outcomes.map(known)
}

interface Stretch {
  from: number
  to: number
}

function listStretches(holds: readonly Exact[], from: number, to: number): Stretch[] {
  const stretches: Stretch[] = []
  for (let n = from; n < to; n++) {
    const start = n
    while (n < to && holds[n] !== 0) n++
    if (n > start) stretches.push({ from: start, to: n })
  }
  return stretches
}

const length = ({ from, to }: Stretch): number => to - from

/**
 * The lengths of the runs. Each true run has a member of its own. Within a stretch where the condition may hold, one run has the longest
 * certain part. Any other lies to one side of that, a day apart, and has the member of its first certain part, or else of its first day.
 */
export function runs(condition: Values): Values {
  const [low, high, occurs]: [Exact[], Exact[], Occurrence[]] = [[], [], []]
  const member = (shortest: number, longest: number, occurrence: Occurrence) => {
    low.push(shortest * ONE)
    high.push(longest * ONE)
    occurs.push(occurrence)
  }
  for (const possible of listStretches(condition.high, 0, condition.high.length)) {
    if (isKnown(condition)) {
      member(length(possible), length(possible), 'once')
      continue
    }
    const certain = listStretches(condition.low, possible.from, possible.to)
    const main = certain.reduce((a, b) => (length(b) > length(a) ? b : a), certain[0] ?? possible)
    const unknownRuns = (from: number, to: number) => {
      for (let day = from; day < to; day++) member(1, to - day, 'maybe')
    }
    let next = possible.from
    for (const part of certain) {
      const room = part.from < main.from ? main.from - 1 - possible.from : possible.to - main.to - 1
      if (part === main) member(length(part), length(possible), 'once')
      else member(length(part), room, 'maybe')
      unknownRuns(next, part.from - 1)
      next = part.to + 1
    }
    unknownRuns(next, possible.to)
  }
  return { low, high: isKnown(condition) ? low : high, occurs }
}
