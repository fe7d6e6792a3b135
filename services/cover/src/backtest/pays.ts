import { WAD } from '@nexus/kit/bigint'
import { inputError, NexusError } from '@nexus/kit/errors'
import { type Formula, formula, type Knot, MAX_KNOTS } from '@nexus/kit/formula'
import { readMeasure, readPayout } from '../terms/written-values.ts'
import { writtenNumber } from './written-number.ts'

/** The unit of the index, and its decimals. */
export interface IndexUnit {
  unit: string
  decimals: number
}

/** One part of a payout rule: an index value, and the share of the limit that belongs to it. */
interface Part {
  x: bigint
  share: bigint
  /** Null for a point of a line. */
  step: Step | null
}

interface Step {
  side: 'less' | 'more'
  /** Whether the value itself pays too. */
  included: boolean
}

const STEPS: readonly (readonly [RegExp, Step])[] = [
  [/^(?:under|below|less than|<)$/, { side: 'less', included: false }],
  [/^(?:up to|at most|<=|≤|or less)$/, { side: 'less', included: true }],
  [/^(?:over|above|more than|>)$/, { side: 'more', included: false }],
  [/^(?:from|at least|>=|≥|or more)$/, { side: 'more', included: true }],
]

const NUMBER = String.raw`\d(?:[\d.,]*\d)?`
/** `60 mm: 0 %`, `under 60 mm: 50 %` or `60 mm or less: 50 %`, up to the next comma or the end. */
const PART = new RegExp(
  `^([a-z<>=≤≥ ]*?) ?(-?${NUMBER}) ?([\\p{L}°%][^\\s:=]*?)?(?: (or less|or more))? ?[:=] ?(${NUMBER} ?%?)(?: ?[,;] ?|$)`,
  'iu',
)
const TRIGGER_AND_EXIT = /^trigger:? (.+?)[,;] ?exit:? (.+)$/i

const EXAMPLES = '"60 mm: 0 %, 20 mm: 100 %" for a line, or "under 60 mm: 50 %, under 30 mm: 100 %" for steps'
const refuse = (problem: string, details: Record<string, unknown> = {}) => inputError('bad-pays', problem, details)

/**
 * A payout formula as insurers write it: points that a line joins, or steps. Rounds down, as terms do unless they say otherwise.
 * @param place where the rule stands, for messages
 * @throws NexusError `bad-pays`
 */
export function parsePays(text: string, index: IndexUnit, place = 'pays', maxKnots = MAX_KNOTS): Formula {
  try {
    return read(text, index, maxKnots)
  } catch (error) {
    if (!(error instanceof NexusError) || error.code !== 'bad-pays') throw error
    throw inputError('bad-pays', `${place}: ${error.message}`, error.details)
  }
}

function read(text: string, index: IndexUnit, maxKnots: number): Formula {
  const parts = partsOf(text.replace(/\s+/g, ' ').trim(), index)
  const steps = parts.filter(({ step }) => step !== null).length
  if (steps > 0 && steps < parts.length)
    throw refuse(
      `"${text}" has both points and steps: use one of them. In a line, a value that comes twice is a jump: "60 mm: 0 %, 60 mm: 20 %, 20 mm: 100 %"`,
    )
  const knots = steps > 0 ? knotsOfSteps(parts) : knotsOfLine(parts)
  if (knots.length > maxKnots) {
    const advice =
      maxKnots > MAX_KNOTS ? 'join some' : 'for more, write the index as an expression, such as "sum(rain)"'
    throw inputError('bad-formula', `a formula has 1 to ${maxKnots} knots, not ${knots.length}: ${advice}`, {
      knots: knots.length,
    })
  }
  const made = formula('down', index.decimals, knots, maxKnots)
  if (made.knots.every(({ below, at, above }) => below + at + above === 0n))
    throw refuse(`"${text}" never pays: give an index value at which it does, such as "20 mm: 100 %"`)
  return made
}

function partsOf(text: string, index: IndexUnit): Part[] {
  let rest = text.replace(TRIGGER_AND_EXIT, '$1: 0 %, $2: 100 %')
  // A part has room for a unit of one word.
  if (index.unit.includes(' ')) rest = rest.replaceAll(` ${index.unit}`, '')
  const parts: Part[] = []
  while (rest !== '') {
    const [whole, before = '', number = '', unit = null, after = '', share = ''] = PART.exec(rest) ?? []
    const word = (before || after).trim().toLowerCase()
    const step = STEPS.find(([words]) => words.test(word))?.[1] ?? null
    if (whole === undefined || (before !== '' && after !== '') || (word !== '' && step === null))
      throw refuse(`cannot read "${rest}": write ${EXAMPLES}`, { rest })
    const place = `"${whole.replace(/ ?[,;] ?$/, '')}"`
    if (!share.endsWith('%')) throw refuse(`${place} must say how many per cent of the limit it pays, such as "50 %"`)
    const part = { ...readPart(place, { number, unit, share }, index), step }
    if (part.share > WAD) throw refuse(`${place} pays more than the limit: the most is 100 %`)
    parts.push(part)
    rest = rest.slice(whole.length)
  }
  return parts
}

/** Reads the values as a terms file has them, and names the part where that fails. */
function readPart(place: string, written: { number: string; unit: string | null; share: string }, index: IndexUnit) {
  const decimal = (text: string) => writtenNumber(text, problem => refuse(`${place}: ${problem}`))
  const number = written.number.replace(/^(-?)(.*)$/, (_, sign: string, digits: string) => sign + decimal(digits))
  const share = written.share.replace(/^[\d.,]+/, decimal)
  try {
    const x = readMeasure({ number, unit: written.unit }, { place, ...index })
    return { x: BigInt(x), share: BigInt(readPayout(share, place)) }
  } catch (error) {
    const problems = error instanceof NexusError ? error.details['problems'] : null
    throw Array.isArray(problems) ? refuse(String(problems[0])) : error
  }
}

/** Points in the order of their values, up or down; a value that comes twice is a jump, which pays the higher share itself. */
function knotsOfLine(parts: readonly Part[]): Knot[] {
  const [first, last] = [parts[0], parts.at(-1)]
  if (first === undefined || last === undefined || first.x === last.x)
    throw refuse(`give at least two index values, such as ${EXAMPLES}`)
  const points = first.x < last.x ? parts : parts.toReversed()
  const knots: Knot[] = []
  for (const { x, share } of points) {
    const before = knots.at(-1)
    if (before === undefined || before.x < x) knots.push({ x, below: share, at: share, above: share })
    else if (before.x > x || before.below !== before.above)
      throw refuse('write the points of a line in the order of their index values, each at most twice')
    else {
      before.above = share
      if (share > before.at) before.at = share
    }
  }
  return knots
}

/** Of the steps that an index value meets, the farthest one pays. Places are doubled, so that there is one between two values. */
function knotsOfSteps(parts: readonly Part[]): Knot[] {
  const paid = (place: bigint): bigint => {
    const met = parts.filter(({ x, step }) => {
      const beyond = step?.side === 'less' ? 2n * x - place : place - 2n * x
      return beyond > 0n || (beyond === 0n && step?.included === true)
    })
    if (new Set(met.map(({ step }) => step?.side)).size > 1)
      throw refuse('two steps from different sides meet the same index value: say what is paid there only once')
    const farthest = met.reduce<Part | null>((best, part) => {
      const isFarther = best === null || (part.step?.side === 'less' ? part.x < best.x : part.x > best.x)
      return isFarther ? part : best
    }, null)
    return farthest?.share ?? 0n
  }
  const xs = parts.map(({ x }) => x).sort((a, b) => (a < b ? -1 : 1))
  if (new Set(xs).size < xs.length) throw refuse('two steps begin at the same index value: leave one out')
  return xs.map(x => ({ x, below: paid(2n * x - 1n), at: paid(2n * x), above: paid(2n * x + 1n) }))
}
