import { ExitCode, inputError, NexusError } from '@nexus/kit/errors'
import type { FeedSpec } from '@nexus/kit/feed'
import type { Coverage, IndexResult, Window } from '@nexus/kit/observation'
import { Refusal, refusal } from '@nexus/kit/refusal'
import { byInput } from '@nexus/kit/remedies'
import {
  firstDayOfMonth,
  parseDay,
  parseInstant,
  parseMonth,
  SECONDS_PER_DAY,
} from '../../../../oracles/shared/calendar.ts'
import type { Catalogue, CatalogueModel, CatalogueSource } from './catalogue.ts'
import {
  type Computed,
  type ComputeInput,
  computeIndex,
  type InputReading,
  type NamedInput,
  type NamedParse,
} from './compute.ts'
import { feedSpecFor } from './feed-spec.ts'
import { computeByStation, isOfGauges } from './gauge-index.ts'
import { checkMagnitudeTypes } from './magnitude-types.ts'
import { checkUnit } from './plausible.ts'
import { refusalAsInputError } from './refusal.ts'
import { adapterFor } from './source-of-file.ts'
import { THIRD_RELEASE, withVersions } from './versions.ts'
import { reasonsOf } from './waiting.ts'

export interface IndexRunOptions {
  catalogue: Catalogue
  model: string
  /** `name=value`: parameters of the model, options of the source, and `from`, `to`. */
  settings: readonly string[]
  inputs: readonly NamedInput[]
  /** Default: by the content of the first input, else by the ending of its name. */
  adapter?: string
  from?: string
  to?: string
  decimals?: number
}

export interface IndexRun {
  model: CatalogueModel
  source: CatalogueSource
  feed: FeedSpec
  window: Window
  result: IndexResult
  /** The parser's reading of each input. */
  read: readonly InputReading[]
  /** Why there is no index yet, one sentence a reason. */
  waitingFor: readonly string[]
}

/** An index from files, outside of any feed: what a model makes of data somebody has. */
export async function runIndex(options: IndexRunOptions): Promise<IndexRun> {
  const { catalogue, inputs } = options
  const model = catalogue.model(options.model)
  const source = catalogue.source(options.adapter ?? (await adapterFor(catalogue, model, inputs[0])))
  const lasts =
    source.adapter === 'stations' ? options.settings.find(text => text.startsWith('lastsMinutes=')) : undefined
  const settings = readSettings(
    options.settings.filter(text => text !== lasts),
    model,
    source,
  )
  const places = settings.params['decimals']
  const decimals = options.decimals ?? (places === undefined ? undefined : Number(places))
  const feed = feedSpecFor({
    catalogue,
    model: model.id,
    params: settings.params,
    adapter: source.adapter,
    dataset: 'files',
    datasetVersion: 'files',
    options: settings.options,
    ...(decimals === undefined ? {} : { decimals }),
    uncertainty: null,
  })
  const [from, to] = [options.from ?? settings.from, options.to ?? settings.to]
  const refusal = (objection: string, cause?: unknown) =>
    wrongSource({ catalogue, model, source, inputs }, objection, cause)
  // `maxDifference` is of the daily rule, by which earlier feeds are measured.
  const isByStation = isOfGauges({ feed, inputs }) && settings.options['maxDifference'] === undefined
  if (lasts !== undefined && (!isByStation || settings.options['metric'] !== 'level'))
    throw inputError('no-effect', 'lastsMinutes is for levels in one file of records, without maxDifference')
  const compute: typeof computeIndex = isByStation
    ? input => computeByStation(input, lasts?.split('=')[1] ?? null)
    : computeIndex
  let ran: IndexRun
  try {
    const asked =
      from !== undefined && to !== undefined
        ? { from: seconds('from', from), to: seconds('to', to) }
        : await defaultWindow(source, feed, inputs, { from, to }, model.id === 'spi')
    const whole = { window: asked, ...(await compute({ catalogue, feed, window: asked, inputs })) }
    const later = from === undefined ? await fromFirstValue({ catalogue, feed, inputs }, whole, compute) : null
    const { window, dataset, result, read } = later ?? whole
    if (model.id === 'series' && result.index.value === null && lacksOnlyClosedDays(dataset, window)) {
      const earlier = withVersions(catalogue, { models: THIRD_RELEASE.models })
      if (earlier.model(model.id) !== model) return await runIndex({ ...options, catalogue: earlier })
    }
    checkMagnitudeTypes(model, feed.params, dataset)
    checkUnit(dataset, read.map(({ understood }) => understood).join(), feed.source.options)
    ran = { model, source, feed, window, result, read, waitingFor: reasonsOf(result) }
  } catch (error) {
    if (!(error instanceof NexusError) || error.exitCode !== ExitCode.input) throw error
    throw refusal(error.message, error) ?? error
  }
  const { used, quality } = ran.result
  const passedOver = !isByStation && used.length === 0 && Object.keys(quality.excluded).length > 0
  const nothing = passedOver ? refusal(`nothing in it is of use (${Object.keys(quality.excluded).join(', ')})`) : null
  if (nothing) throw nothing
  return ran
}

/** Whether the window lacks only such weekdays as never have a row in four weeks or more. The third release's model accepts that. */
function lacksOnlyClosedDays({ observations }: Computed['dataset'], { from, to }: Window): boolean {
  const days = new Set<number>()
  for (const { time, value } of observations) {
    const day = parseDay(time)
    if (day === null || value === null) return false
    days.add(day)
  }
  const weekday = (day: number) => ((day % 7) + 7) % 7
  const open = new Set([...days].map(weekday))
  if (open.size === 0 || open.size === 7 || days.size < 4 * open.size) return false
  for (let day = Math.ceil(from / SECONDS_PER_DAY); day < to / SECONDS_PER_DAY; day++)
    if (open.has(weekday(day)) && !days.has(day)) return false
  return true
}

/** Data that begin with missing days cover the time from their first value on. Null if that gives no index either. */
async function fromFirstValue(
  input: Omit<ComputeInput, 'window'>,
  whole: Computed & { window: Window },
  compute: typeof computeIndex,
) {
  const first = whole.dataset.observations.find(({ value }) => value !== null)
  if (first === undefined || !whole.result.quality.flags.includes('too-many-missing-days')) return null
  const window = { ...whole.window, from: Math.floor(unixSeconds(first.time) / SECONDS_PER_DAY) * SECONDS_PER_DAY }
  if (window.from <= whole.window.from || window.from >= window.to) return null
  // some models need whole months, or a longer window
  const computed = await compute({ ...input, window }).catch(error => {
    if (error instanceof NexusError && error.exitCode === ExitCode.input) return null
    throw error
  })
  return computed === null || computed.result.index.value === null ? null : { window, ...computed }
}

/**
 * A model that is given data of another kind objects to whatever it meets first, such as a window or a unit, or passes over all of
 * it. What helps is to say which sources its pack has for it. Null when the source is one of them.
 */
function wrongSource(
  given: Pick<IndexRunOptions, 'catalogue' | 'inputs'> & Pick<IndexRun, 'model' | 'source'>,
  objection: string,
  cause: unknown,
) {
  const { model, source } = given
  const pack = given.catalogue.packs().find(({ models }) => models.some(({ id }) => id === model.id))
  // one that needs options reads no single file
  const ofFiles = pack?.sources.filter(
    ({ options }) => !Array.isArray(options.required) || options.required.length === 0,
  )
  const fitting = [...new Set(ofFiles?.map(({ adapter }) => adapter))]
  if (fitting.length === 0 || fitting.includes(source.adapter)) return null
  const names = given.inputs.map(({ name }) => name)
  const needed = `${model.id} (${model.title}) needs data of ${fitting.join(' or ')}`
  const read = `${names.join(', ')} was read as ${source.adapter} (${source.title})`
  return new Refusal(
    'wrong-source',
    `${needed}; ${read}, to which the model objects: ${objection}`,
    { model: model.id, source: source.adapter, fitting, inputs: names },
    { remedies: [{ ...byInput('say so with', 'source'), when: 'the file holds something else' }], cause },
  )
}

/** Sorts `name=value` into parameters of the model, options of the source, and the window. */
export function readSettings(
  settings: readonly string[],
  model: Pick<CatalogueModel, 'id' | 'paramSchema'>,
  source: CatalogueSource,
) {
  const params: Record<string, string> = {}
  const options: Record<string, string> = {}
  const window: { from?: string; to?: string } = {}
  const known = Object.keys({ ...model.paramSchema.properties, ...source.optionSchema.properties, from: {}, to: {} })
  const seen = new Set<string>()
  for (const setting of settings) {
    const equals = setting.indexOf('=')
    const [name, value] = [setting.slice(0, Math.max(equals, 0)), setting.slice(equals + 1)]
    if (equals < 1) throw inputError('bad-param', `"${setting}" is not name=value`, { param: setting })
    if (seen.has(name)) throw inputError('bad-param', `${name} is given twice`, { param: name })
    seen.add(name)
    if (name === 'from' || name === 'to') window[name] = value
    else if (Object.hasOwn(model.paramSchema.properties ?? {}, name)) params[name] = value
    else if (Object.hasOwn(source.optionSchema.properties ?? {}, name)) options[name] = value
    // The settings of a variable, such as rain.unit. The model's schema checks them.
    else if (model.id === 'expression' && name.includes('.')) params[name] = value
    else
      throw inputError(
        'unknown-param',
        `unknown parameter "${name}" of ${model.id} with ${source.adapter} data; use one of: ${known.join(', ')}`,
        {
          param: name,
          known,
        },
      )
  }
  return { params, options, ...window }
}

function seconds(name: string, text: string): number {
  const ms = parseInstant(text)
  if (ms === null || ms % 1000 !== 0)
    throw inputError('bad-window', `${name} "${text}" is not a date such as 2018-02-01 or 2018-02-01T12:00:00Z`, {
      [name]: text,
    })
  return ms / 1000
}

/** Missing settings come from the data: all that they cover, in whole months for an index of months. */
async function defaultWindow(
  source: CatalogueSource,
  feed: FeedSpec,
  inputs: readonly NamedInput[],
  given: { from: string | undefined; to: string | undefined },
  wholeMonths: boolean,
): Promise<Window> {
  const parser = await source.load()
  let coverage: Coverage
  try {
    const parse: NamedParse = parser.parse
    coverage = parser.merge(inputs.map(({ name, bytes }) => parse(bytes, feed.source.options, name))).coverage
  } catch (error) {
    throw refusalAsInputError(error)
  }
  const { from, to } = coverage
  if ((given.from === undefined && from === null) || (given.to === undefined && to === null))
    throw refusal('window-needed', 'the data do not say what time they cover', {}, [byInput('give', ['from', 'to'])])
  const start = given.from === undefined ? Math.ceil(unixSeconds(from ?? '')) : seconds('from', given.from)
  const end = given.to === undefined ? Math.floor(unixSeconds(to ?? '')) : seconds('to', given.to)
  if (!wholeMonths) return { from: start, to: end }
  return {
    from: given.from === undefined ? monthAtOrAfter(start) : start,
    to: given.to === undefined ? monthAtOrBefore(end) : end,
  }
}

/** Of a day, a month or an instant. */
function unixSeconds(time: string): number {
  const day = parseDay(time)
  if (day !== null) return day * SECONDS_PER_DAY
  const month = parseMonth(time)
  return month !== null ? firstDayOfMonth(month) * SECONDS_PER_DAY : (parseInstant(time) ?? 0) / 1000
}

const monthAtOrBefore = (at: number): number => {
  const date = new Date(at * 1000)
  return Date.UTC(date.getUTCFullYear(), date.getUTCMonth(), 1) / 1000
}
const monthAtOrAfter = (at: number): number => {
  const before = monthAtOrBefore(at)
  const date = new Date(before * 1000)
  return before === at ? at : Date.UTC(date.getUTCFullYear(), date.getUTCMonth() + 1, 1) / 1000
}
