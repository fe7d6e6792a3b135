import { basename } from 'node:path'
import { unanchoredEql } from '@nexus/evidence/aep/eql'
import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import type { NamedInput } from '@nexus/evidence/packs/compute'
import { expectedEql } from '@nexus/evidence/packs/expected-eql'
import { type IndexRun, runIndex } from '@nexus/evidence/packs/index-run'
import { readIntactFile } from '@nexus/evidence/packs/intact-file'
import { sparkline } from '@nexus/evidence/packs/sparkline'
import { inputError } from '@nexus/kit/errors'
import { unitOfIndex } from '@nexus/kit/index-unit'
import type { Command } from 'commander'
import { action, build, group } from '../shared/define.ts'
import { type Input, jsonOption, optional, optionalList, repeated, required } from '../shared/fields.ts'
import { levelText } from '../shared/level.ts'
import { emit } from '../shared/output.ts'

/** Inputs above this size take more than two seconds on a slow machine, so we say what is going on. */
const SLOW_BYTES = 8 * 1024 * 1024
const PLOT_WIDTH = 72

const runOptions = {
  input: { ...repeated('file', 'File with the measurements; repeat for several files'), isRequired: true },
  param: repeated('name=value', 'Parameter of the model or data source; repeat for several'),
  source: optional('adapter', 'File format: usgs-geojson, ghcn-daily or csv (default: detected from the content)'),
  from: optional('time', 'Start of the time window, such as 2012-01-01 (default: start of the data)'),
  to: optional('time', 'End of the time window, exclusive (default: end of the data)'),
  decimals: optional('n', 'Decimal places of the index, 0 to 9 (default: set by the model)', parseDecimals),
  ...jsonOption,
}

const run = action({
  description: 'Compute an index from measurements, and show how it changed over time',
  example: 'dry-spell days=90 --input seattle-weather.csv --from 2012-01-01 --to 2013-01-01',
  args: {
    model: required('model', 'How to compute the index: quake-max-magnitude, rain-sum-extreme, dry-spell, spi, …'),
    settings: optionalList('name=value', 'Parameters of the model or data source, same as --param'),
  },
  options: runOptions,
  run: ({ model, settings = [], ...options }) => printIndex(model, settings, options),
})

export function command(): Command {
  return build('index', group('Compute an index, such as rainfall or earthquake magnitude, from raw data', { run }))
}

async function printIndex(model: string, more: string[], options: Input<typeof runOptions>): Promise<void> {
  const catalogue = loadCatalogue()
  catalogue.model(model) // a misspelt name is told before files are read
  const inputs = await readInputs(options.input)
  const { source, from, to, decimals } = options
  const ran = await runIndex({
    catalogue,
    model,
    settings: [...options.param, ...more],
    inputs,
    ...(source === undefined ? {} : { adapter: source }),
    ...(from === undefined ? {} : { from }),
    ...(to === undefined ? {} : { to }),
    ...(decimals === undefined ? {} : { decimals }),
  })
  const eql = expectedEql(catalogue, ran, inputs)
  const { series, index, quality } = ran.result
  const document = {
    model: ran.model.id,
    version: ran.model.version,
    codeHash: ran.model.codeHash,
    params: ran.feed.params,
    series,
    index,
    quality,
    eql: unanchoredEql(eql),
    read: ran.read.map(({ name, understood }) => ({ input: name, understood })),
    waitingFor: ran.waitingFor,
  }
  emit(options.json === true, document, () => describe(ran, eql))
}

async function readInputs(files: readonly string[]): Promise<NamedInput[]> {
  const inputs: NamedInput[] = []
  for (const file of files) inputs.push({ name: basename(file), bytes: await readIntactFile(file) })
  const bytes = inputs.reduce((sum, input) => sum + input.bytes.length, 0)
  if (bytes > SLOW_BYTES)
    process.stderr.write(
      `computing the index from ${(bytes / 1e6).toFixed(1)} MB of data; this may take some seconds\n`,
    )
  return inputs
}

function parseDecimals(text: string): number {
  if (!/^\d$/.test(text)) throw inputError('usage', `invalid --decimals "${text}": expected a whole number from 0 to 9`)
  return Number(text)
}

/** The meaning of a flag for a cover, where its name does not say it. */
const NOTES: { readonly [flag: string]: string } = {
  fallback: 'the station missed too many days, so its fallback counts for the whole window',
  'mostly-dry':
    'the climate is so dry here that even a period without rain has an SPI above -1: a drought trigger can never be met',
  'too-many-missing-days': 'to accept N missing days in the window, add the parameter maxMissingDays=N',
  'weak-source': 'the index was decided by data from a less reliable source',
}

function describe({ model, feed, window, result, read, waitingFor }: IndexRun, eql: number): string {
  const unit = unitOfIndex(model.unit, { ...feed.source.options, ...feed.params })
  const { series, index, used, quality } = result
  const at = index.time === null ? null : series.findIndex(({ time }) => time === index.time)
  const values = series.map(({ value }) => value)
  const present = values.filter(value => value !== null)
  const excluded = Object.entries(quality.excluded).map(([reason, n]) => `${reason} ${n}`)
  const rows: [string, string][] = [
    ...read.map(({ name, understood }): [string, string] => [
      'read',
      read.length === 1 ? understood : `${name}: ${understood}`,
    ]),
    [
      'index',
      index.value === null ? 'missing: it cannot be anchored on chain' : `${index.value} ${unit}${when(index.time)}`,
    ],
    ...waitingFor.map((reason): [string, string] => ['incomplete', reason]),
    ['window', `${day(window.from)} to ${day(window.to)} (exclusive)`],
    [
      'observations',
      `${quality.used} used, ${used.length} decided the index${excluded.length === 0 ? '' : `; excluded: ${excluded.join(', ')}`}`,
    ],
    ['coverage', `${(quality.coverage * 100).toFixed(1)} % of the window, ${quality.missingDays} days missing`],
    ['flags', quality.flags.join(', ') || 'none'],
    ...quality.flags.flatMap((flag): [string, string][] => (NOTES[flag] === undefined ? [] : [['', NOTES[flag]]])),
    ['EQL', levelText(eql)],
    ['code', model.codeHash],
  ]
  const [first, last] = [series[0]?.time ?? '', series.at(-1)?.time ?? '']
  const extent =
    present.length === 0 ? '' : `, ${extreme(present, (a, b) => a < b)} to ${extreme(present, (a, b) => a > b)} ${unit}`
  return [
    `${model.id} ${model.version}: ${model.title}`,
    '',
    ...rows.map(([name, value]) => `${name.padEnd(13)} ${value}`),
    '',
    sparkline({ values, marked: at === -1 ? null : at, width: PLOT_WIDTH }),
    series.length === 0 ? '' : `${series.length} values, ${first} to ${last}${extent}`,
  ]
    .join('\n')
    .trimEnd()
}

const when = (time: string | null) => (time === null ? '' : `, ${time}`)
const day = (seconds: number) => new Date(seconds * 1000).toISOString().replace('T00:00:00.000Z', '')
/** By number, printed as it stands in the series. No spreading: a series may have millions of values. */
const extreme = (values: readonly string[], wins: (a: number, b: number) => boolean): string =>
  values.reduce((best, value) => (wins(Number(value), Number(best)) ? value : best))
