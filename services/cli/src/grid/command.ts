import { basename } from 'node:path'
import { type Area, parsePlace, readAreas } from '@nexus/cover/grid/areas'
import { recordedArea } from '@nexus/cover/grid/cells'
import type { Cut } from '@nexus/cover/grid/cut'
import { MEANINGS } from '@nexus/cover/grid/known-products'
import { gridInDocument } from '@nexus/cover/grid/of-terms'
import { ERA5, gridSources, sourceOfProduct } from '@nexus/cover/grid/products'
import { tableNotes } from '@nexus/cover/grid/table'
import { writeFromFiles } from '@nexus/cover/grid/write-table'
import { describeCells, describeProduct, type GridOrigin } from '@nexus/evidence/packs/grid-origin'
import { inputError, NexusError } from '@nexus/kit/errors'
import { printable } from '@nexus/kit/printable'
import { Refusal } from '@nexus/kit/refusal'
import { namesInput } from '@nexus/kit/remedies'
import type { Command } from 'commander'
import { action, build, group } from '../shared/define.ts'
import { encodingOption } from '../shared/encoding.ts'
import {
  flagName,
  type Input,
  jsonOption,
  oneOf,
  optional,
  optionalList,
  repeated,
  required,
} from '../shared/fields.ts'
import { readJson } from '../shared/files.ts'
import { emit } from '../shared/output.ts'
import { lineProgress } from '../shared/progress.ts'
import { terminalQuestions } from '../shared/questions.ts'
import { withCommandWords } from '../shared/remedies.ts'
import { downloadCells } from './download.ts'

function parseRate(text: string, name: string): number {
  if (/^\d{1,4}(?:\.\d{1,3})?$/.test(text) && Number(text) > 0) return Number(text)
  throw inputError('usage', `invalid ${name} "${text}": expected a number above 0`)
}

const cutOptions = {
  source: optional(
    'name',
    `Instead of files: fetch only the cells of the places from a published grid, ${Object.entries(gridSources)
      .map(([name, title]) => `${name} (${title})`)
      .join(' or ')}`,
  ),
  place: repeated(
    'place',
    'Latitude and longitude of a place, with or without a name before them, such as "Niamey 13.5, 2.1"; can be repeated',
  ),
  places: optional('file', 'Table with the columns place, lat and lon, or a GeoJSON file with districts'),
  nameField: optional('name', 'With --places, the column or property that names them'),
  ...encodingOption,
  terms: optional(
    'file',
    'Instead of places: cut the product and the cells that terms, a feed, a pool file, a design or a certificate name',
  ),
  variable: optional(
    'name',
    'Variable of the files (default: the rain, or the only one); with --source era5: rain, tmax, tmin or tmean',
  ),
  values: optional('kind', 'What a value is, where the files do not say it', oneOf(Object.keys(MEANINGS))),
  unit: optional('unit', 'Unit of the values, where the files do not say it, such as mm, "0.1 mm" or K'),
  product: optional('text', 'Name and version of the product, where the files do not say it, such as "TAMSAT 3.1"'),
  from: optional(
    'day',
    'First day of a GeoTIFF whose name does not say it, such as 2024-01-01; with --source, the first month to fetch, such as 1991-01',
  ),
  to: optional('month', 'With --source, the last month to fetch (default: the newest)'),
  mirror: optional('url', 'With --source, another server with the same files'),
  requestsPerSecond: optional('n', 'With a --mirror of your own, how fast to ask it (default: 1)', parseRate),
  login: optional('file', 'With --source era5, a file with your token for the Climate Data Store'),
  stepDays: optional(
    'n',
    'Days from one band of a GeoTIFF to the next, 10 for dekads, 30 for months (default: as its name says)',
  ),
  out: required('file', 'Table to write, such as niamey.csv. One that this command wrote gets the new days'),
  ...jsonOption,
}
type CutCommandOptions = Input<typeof cutOptions>

const cut = action({
  description:
    'Write a table with the values of a few cells: rain, temperature or another variable by day. Each operator of a cover does this with the public files; the table names the product, the cells, and the files with their hashes.',
  example: 'chirps-v3.0.2023.days_p05.nc chirps-v3.0.2024.days_p05.nc --place "Niamey 13.5, 2.1" --out niamey.csv',
  args: {
    files: optionalList('files', 'NetCDF (.nc) or GeoTIFF (.tif) files, such as those of CHIRPS, ERA5 or ERA5-Land'),
  },
  options: cutOptions,
  run: ({ files = [], ...options }) => writeCut(files, options),
})

export function command(): Command {
  return build('grid', group('Cut the data of places out of gridded data, such as satellite rain', { cut }))
}

const MAX_PLACES_SHOWN = 5

async function writeCut(files: readonly string[], options: CutCommandOptions): Promise<void> {
  const { terms, out, json } = options
  const named = terms === undefined ? null : gridInDocument(await readJson(terms), terms, options.source ?? null)
  const areas = named?.places.map(recordedArea) ?? (await readPlaces(options))
  const source = options.source ?? (named && files.length === 0 ? requireSource(named) : undefined)
  requireEffect(files, { ...options, ...(source && { source }) })
  const table =
    source === undefined
      ? await cutFiles(files, areas, options, named)
      : await downloadCells(out, { ...options, source, areas, variable: named?.variable ?? options.variable })
  const { origin, sources, column } = table
  const { times, places } = table.values
  const notes = tableNotes(table)
  const [from = null, to = null] = [times[0], times.at(-1)]
  const summary = { file: out, column, places: places.length, from, to, sources, grid: origin ?? null, notes }
  const count = (n: number, word: string) => `${n} ${word}${n === 1 ? '' : 's'}`
  const cells = places.length > MAX_PLACES_SHOWN ? [] : (origin?.places ?? [])
  emit(json === true, summary, () =>
    [
      `${column} of ${count(places.length, 'place')}, ${from} to ${to}, from ${source ?? count(sources.length, 'file')}`,
      ...(origin ? [`Product: ${describeProduct(origin)}`] : []),
      ...cells.map(place => `${place.name}: ${describeCells(place)}`),
      ...notes,
      `Written to ${out}. Try it: ${nextCommand(out, column)}`,
    ]
      .map(printable)
      .join('\n'),
  )
}

const TEMPLATES: Readonly<Record<string, string>> = { tmax: 'heat', ndvi: 'little-green', soil_moisture: 'dry-soil' }

function nextCommand(table: string, column: string): string {
  const [variable = ''] = column.split(' ')
  if (variable === 'rain')
    return `nexus cover backtest ${table} --season 03-01..05-31 --pays "260 mm: 0 %, 120 mm: 100 %" --limit "200 USD"`
  const template = Object.hasOwn(TEMPLATES, variable) ? ` --template ${TEMPLATES[variable]}` : ''
  return `nexus cover new cover.json${template} --station ${table}`
}

async function readPlaces({ place, places, nameField, encoding }: CutCommandOptions): Promise<readonly Area[]> {
  const areas = [
    ...place.map(parsePlace),
    ...(places === undefined ? [] : await readAreas(places, nameField, encoding)),
  ]
  if (areas.length > 0) return areas
  throw inputError('usage', 'no place given: add --place "13.5, 2.1", or --places with a table or GeoJSON file')
}

function requireSource(grid: GridOrigin): string {
  const source = sourceOfProduct(grid)
  if (source !== null) return source
  throw inputError('usage', `the cover is on ${describeProduct(grid)}, which Nexus does not download: name its files`)
}

/** On a terminal, it asks what the files do not say. */
async function cutFiles(
  files: readonly string[],
  areas: readonly Area[],
  options: CutCommandOptions,
  named: GridOrigin | null,
): Promise<Cut> {
  const { from = null, stepDays, out } = options
  const answers = {
    variable: options.variable ?? named?.field ?? null,
    values: options.values ?? named?.values ?? null,
    unit: options.unit ?? named?.unit ?? null,
    product: options.product ?? null,
    stepDays: stepDays === undefined ? null : parseStepDays(stepDays),
  }
  for (;;) {
    const progress = lineProgress(process.stderr)
    try {
      return await writeFromFiles(out, { files, areas, from, ...answers, expected: named ?? undefined }, (file, n) =>
        progress.show(basename(file), n, files.length),
      ).finally(progress.end)
    } catch (error) {
      if (!(error instanceof NexusError) || !process.stdin.isTTY || options.json) throw error
      const key = ANSWERED_BY[error.code]
      if (key === undefined || answers[key] !== null) throw error
      if (key === 'stepDays' && !(error instanceof Refusal && namesInput(error, key))) throw error
      const answer = await ask(key, withCommandWords(error).message)
      if (key === 'stepDays') answers.stepDays = parseStepDays(answer)
      else answers[key] = answer
    }
  }
}

const ANSWERED_BY: Readonly<Record<string, 'values' | 'unit' | 'variable' | 'stepDays'>> = {
  'which-period': 'stepDays',
  'which-values': 'values',
  'unknown-unit': 'unit',
  'which-variable': 'variable',
}

async function ask(key: string, problem: string): Promise<string> {
  const questions = terminalQuestions(process.stdin, process.stderr)
  const flag = flagName(key)
  try {
    return await questions.ask(undefined, { flag, text: `${printable(problem)}\n${flag}:`, read: answer => answer })
  } finally {
    questions.close()
  }
}

/** @throws NexusError `usage` */
function requireEffect(files: readonly string[], options: CutCommandOptions): void {
  const { source, terms } = options
  const refuse = (text: string) => inputError('usage', text)
  if (files.length === 0 && source === undefined)
    throw refuse(`no grid given: name its files, or add --source with one of: ${Object.keys(gridSources).join(', ')}`)
  if (files.length > 0 && source !== undefined) throw refuse('--source fetches the grid itself: leave out the files')
  const requireNone = (beside: string, ...keys: readonly (keyof CutCommandOptions)[]) => {
    const given = keys.find(key => [options[key] ?? []].flat().length > 0)
    if (given) throw refuse(`${flagName(given)} has no effect ${beside}: leave it out`)
  }
  if (source === undefined) requireNone('without --source', 'to', 'mirror', 'requestsPerSecond', 'login')
  else requireNone('with --source', 'stepDays', 'values', 'unit', 'product')
  if (source !== undefined && (source !== ERA5 || terms !== undefined)) requireNone('with --source', 'variable')
  if (terms !== undefined) requireNone('with --terms', 'place', 'places')
  if (options.places === undefined) requireNone('without --places', 'nameField')
}

function parseStepDays(text: string): number {
  if (/^[1-9]\d?$/.test(text)) return Number(text)
  throw inputError('usage', `invalid --step-days "${text}": expected 1 to 99`)
}
