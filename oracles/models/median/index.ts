import { format } from '../../shared/decimal.ts'
import { Refusal } from '../../shared/refusal.ts'
import type { Coverage, Dataset, IndexResult, Params, Window } from '../../types.ts'
import { DEFAULT_DECIMALS } from '../expression/rule.ts'
import { run as runExpression } from '../expression/v2/index.ts'
import { readRule } from '../expression/v2/rule.ts'
import { excessOf, medianOf } from './spread.ts'

export const id = 'median'
export const version = '1.0.0'
export const decimals = DEFAULT_DECIMALS

/** The source `variables` has one series for each API, in the order of their names. */
interface Answers extends Dataset {
  series?: readonly { variable: string; isFallback: boolean; coverage: Coverage; problem: string | null }[]
}

export interface MedianResult extends IndexResult {
  /** What each API gives by itself. `isRead`: it has rows that can be read, if only of other periods. */
  apis: readonly { variable: string; scaled: string | null; isRead: boolean }[]
  waitingFor: readonly string[]
}

/** The flag of an API that did not count. @param position from 0 */
export const flagWithout = (position: number): string => `without-api-${position + 1}`

/** The median of one expression over three APIs, as `standards/models.md` defines it. @throws Refusal */
export function run(dataset: Answers, { spread, ...params }: Params, window: Window): MedianResult {
  const rule = readRule(params)
  const [name, ...others] = rule.variables.keys()
  const { series = [] } = dataset
  if (name === undefined || others.length > 0)
    throw new Refusal('bad-param', 'expression must have one variable', { param: 'expression' })
  if (series.length !== 3 || series.some(({ isFallback }) => isFallback))
    throw new Refusal('wrong-source', 'the source must give three series, and no fallback')

  const answers = series.map(({ variable, coverage, problem }) => {
    const observations = dataset.observations
      .filter(({ attributes }) => attributes['variable'] === variable)
      .map(row => ({ ...row, attributes: { ...row.attributes, variable: name } }))
    const result = problem === null ? measure({ observations, coverage }, params, window) : null
    return { variable, result, scaled: result?.index.scaled ?? null }
  })
  const counted = answers.flatMap(({ result, scaled }) => (result !== null && scaled !== null ? [result] : []))
  const values = answers.flatMap(({ scaled }) => (scaled === null ? [] : [BigInt(scaled)]))
  const [a = 0n, b = 0n] = values
  const isApart = excessOf(`${spread}`, rule.decimals, a, b) > 0n && values.length === 2
  const index = values.length < 2 || isApart ? null : medianOf(values)
  const used = counted.flatMap(result => result.used).sort()
  const notUsed = dataset.observations.length - used.length
  const pair = `${format(a, rule.decimals)} and ${format(b, rule.decimals)}`
  return {
    series: counted[0]?.series ?? [],
    index: {
      time: null,
      value: index === null ? null : format(index, rule.decimals),
      scaled: index === null ? null : `${index}`,
      decimals: rule.decimals,
    },
    used,
    quality: {
      used: used.length,
      excluded: notUsed > 0 ? { 'not-used': notUsed } : {},
      missingDays: Math.max(0, ...counted.map(({ quality }) => quality.missingDays)),
      coverage: index === null ? 0 : Math.min(...counted.map(({ quality }) => quality.coverage)),
      flags: [
        ...new Set(counted.flatMap(({ quality }) => quality.flags)),
        ...answers.flatMap(({ scaled }, n) => (scaled === null ? [flagWithout(n)] : [])),
      ],
    },
    apis: answers.map(({ variable, scaled, result }) => ({ variable, scaled, isRead: result !== null })),
    waitingFor: isApart ? [`only two APIs have a value, and ${pair} differ by more than the spread of ${spread}`] : [],
  }
}

/** Null if the rows of this API do not fit the feed, such as in another unit. It must not stop the others. */
function measure(rows: Dataset, params: Params, window: Window): IndexResult | null {
  try {
    return runExpression(rows, params, window)
  } catch (error) {
    if (error instanceof Refusal) return null
    throw error
  }
}
