import { inputError } from '@nexus/kit/errors'
import { type DecimalMark, decimalMarkOf } from '@nexus/kit/tables/numbers'

export type Decimal = 'point' | 'comma'
type Numbers = readonly { value: string; line: number }[]

const MARKS = { point: '.', comma: ',' } as const
/** Thousands, or three decimals. */
const UNCLEAR = /^[-+\u2212]?[1-9]\d{0,2}[.,]\d{3}$/

function shownBy(value: string): Decimal | undefined {
  const marks = value.match(/[.,]/g) ?? []
  if (marks.length === 0 || UNCLEAR.test(value)) return undefined
  const onlyGroups = marks.length > 1 && new Set(marks).size === 1
  return (marks.at(-1) === '.') === onlyGroups ? 'comma' : 'point'
}

/** The mark that the numbers show. One number shows nothing: it can be broken off. */
export function decimalShown(numbers: Numbers): Decimal | undefined {
  const count = (decimal: Decimal) => numbers.filter(({ value }) => shownBy(value) === decimal).length
  const [points, commas] = [count('point'), count('comma')]
  if (Math.max(points, commas) < 2) return undefined
  return points > commas ? 'point' : 'comma'
}

/**
 * The mark before the decimals of a column.
 * @param given settles numbers such as 18.200
 * @param mayGroup a point can stand between thousands here
 * @throws NexusError, Refusal `ambiguous-number`
 */
export function markOf(numbers: Numbers, given: Decimal | undefined, mayGroup: boolean): DecimalMark {
  const unclear = numbers.find(({ value }) => UNCLEAR.test(value))
  if (unclear === undefined || (given === undefined && !mayGroup)) return decimalMarkOf(numbers)
  const shown = decimalShown(numbers)
  if (given && shown && given !== shown)
    throw inputError('ambiguous-number', `its numbers have a decimal ${shown}, not a decimal ${given}`)
  const decimal = given ?? shown
  if (decimal) return MARKS[decimal]
  const { value, line } = unclear
  const [thousands, decimals] = value.includes('.') ? ['comma', 'point'] : ['point', 'comma']
  const [large, small] = [value.replace(/[.,]/, ''), Number(value.replace(',', '.').replace('\u2212', '-'))]
  throw inputError(
    'ambiguous-number',
    `line ${line}: "${value}" can be ${large} or ${small}. Add --decimal ${thousands} for ${large}, or --decimal ${decimals} for ${small}`,
    { line },
  )
}
