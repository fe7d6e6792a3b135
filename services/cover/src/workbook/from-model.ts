/** The reading of a model other than `expression`, as an expression that gives the same index in a complete season. */
import type { Dataset, IndexResult, Observation, Params, Window } from '@nexus/kit/observation'
import { DAY } from '@nexus/kit/time'
import { listVariables } from '../../../../oracles/models/expression/syntax.ts'
import { parseExpression } from '../../../../oracles/models/expression/v2/syntax.ts'
import { inside, spanOf } from '../../../../oracles/models/series/periods.ts'
import { compile } from '../sheet/rule.ts'
import { expandModel, isSimpleModel } from '../sheet/simple-models.ts'
import { translateSeries } from './from-series.ts'
import { type Given, type SeasonData, type SeasonMeasurement, timeText } from './reading.ts'

export interface ModelRun {
  model: string
  params: Params
  dataset: Dataset
  window: Window
  /** The model's result on these. */
  result: IndexResult
}

interface Translation {
  expression: string
  data: SeasonData
  note?: string
}

type Row = Pick<Observation, 'time' | 'value'>

const toGiven = (rows: readonly Row[]): Given => ({
  values: rows.map(({ value }) => (value === null ? null : Number(value))),
  times: rows.map(({ time }) => spanOf(time).from),
})

/** @param others the rows of variables by name; any other variable has `rows` */
function tabulate(season: Window, rows: readonly Row[], others: Record<string, readonly Row[]> = {}): SeasonData {
  const months = [...Map.groupBy(rows.keys(), n => rows[n]?.time.slice(0, 7)).values()]
  return {
    season,
    // The only call that asks is the monthly `resample` of rain-of-normal.
    read: node =>
      toGiven(node.kind === 'variable' ? (others[node.name] ?? rows) : months.flatMap(([n = 0]) => rows[n] ?? [])),
    members: () => months,
    otherYears: () => [],
  }
}

const DAILY_UNITS = ['mm', '°C', 'm']

/** A day without a row is a gap. Totals of months or of several days stay as they are. */
function listDays({ from, to }: Window, rows: readonly Observation[]): readonly Row[] {
  if (!rows.every(({ time, unit }) => time.length === 10 && DAILY_UNITS.includes(unit))) return rows
  const values = new Map(rows.map(({ time, value }) => [time, value]))
  const days = Array.from({ length: (to - from) / DAY }, (_, n) => timeText(from + n * DAY))
  return days.map(time => ({ time, value: values.get(time) ?? null }))
}

const EVENTS = new Map([
  ['quake-max-magnitude', 'max(magnitude)'],
  ['storm-pressure', 'min(pressure)'],
])

function translate(run: ModelRun, rows: readonly Observation[]): Translation | null {
  const { model, params, window, result } = run
  const ofEvents = EVENTS.get(model)
  if (ofEvents)
    return result.series.length === 0
      ? null
      : { expression: ofEvents, data: tabulate(window, result.series), note: 'Nexus chose the events in the region' }
  const data = tabulate(window, model === 'area-yield' ? rows : listDays(window, rows))
  switch (model) {
    case 'spi':
      return null
    case 'series':
      return translateSeries(run)
    case 'area-yield': {
      if (params['expected']) return { expression: `100 * sum(yield) / ${params['expected']}`, data }
      const expected = rows.map(({ time, attributes }) => ({ time, value: attributes['expected']?.toString() ?? null }))
      return { expression: '100 * sum(yield) / sum(expected)', data: tabulate(window, rows, { expected }) }
    }
    case 'rain-of-normal': {
      const { normals, weights, cap = 10_000 } = params
      const expression = `sum(min(100 * resample(rain, month, sum) / [${normals}], ${cap}) * [${weights}]) / 100`
      return { expression, data }
    }
    case 'rain-after-start':
      return { expression: afterStart(params), data }
    default:
      return isSimpleModel(model) ? { expression: expandModel(model, params).expression, data } : null
  }
}

/** The first days of the search have fewer days behind them than a rolling sum needs. */
function afterStart({ startMm, startDays, searchDays, fromDay, toDay }: Params): string {
  const days = Math.min(Number(startDays), Number(searchDays))
  return [
    `start_rain = ${startMm}`,
    `early = first(cumsum(rain) >= start_rain, ${days})`,
    `later = first(rolling(rain, ${days}, sum) >= start_rain, ${Number(searchDays) - days + 1})`,
    `start = where(early > 0, early, where(later > 0, later + ${days - 1}, ${searchDays}))`,
    `sum(slice(rain, start + ${fromDay}, ${Number(toDay) - Number(fromDay) + 1}))`,
  ].join('; ')
}

/** Its variables have no unit and no bounds: the model has judged the values. */
function compileBare(expression: string, decimals: number) {
  const variables = listVariables(parseExpression(expression)).map(name => [`${name}.quantity`, 'number'])
  return compile({ expression, decimals, ...Object.fromEntries(variables) })
}

export function readModelRun(run: ModelRun): SeasonMeasurement {
  const { model, dataset, window, result } = run
  const { index, quality } = result
  const rows = dataset.observations
    .filter(({ id, time }) => !id.startsWith('fallback') && inside(spanOf(time), window))
    .sort((a, b) => spanOf(a.time).from - spanOf(b.time).from)
  const translation = translate(run, rows)
  const x = index.scaled === null ? null : BigInt(index.scaled)
  const reading = {
    rule: compileBare(translation?.expression ?? 'sum(value)', index.decimals),
    stations: [translation?.data ?? tabulate(window, EVENTS.has(model) ? [] : rows)],
    measured: x,
    x,
    isIrregular: true,
  }
  if (quality.flags.some(flag => flag.startsWith('fallback')))
    return { ...reading, kind: 'gap', note: 'Values are missing: the fallback decides' }
  if (index.scaled === null || quality.missingDays > 0)
    return { ...reading, kind: 'gap', note: "Values are missing: the model's rule for gaps decides" }
  if (translation) return { ...reading, kind: 'live', note: translation.note ?? '' }
  const note = EVENTS.has(model) ? 'No event counted' : `No formula computes this index of the model ${model}`
  return { ...reading, kind: 'opaque', note }
}
