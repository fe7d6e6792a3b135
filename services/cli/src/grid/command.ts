import { basename } from 'node:path'
import { type Area, parsePlace, readAreas } from '@nexus/cover/grid/areas'
import { type Cut, cutGrids } from '@nexus/cover/grid/cut'
import { published, publishedNamed } from '@nexus/cover/grid/products'
import { writePublished } from '@nexus/cover/grid/published'
import { cutTableText, extendCut, readCut } from '@nexus/cover/grid/table'
import { writeFileDurably } from '@nexus/evidence/aep/durable'
import { inputError } from '@nexus/kit/errors'
import { printable } from '@nexus/kit/printable'
import type { Command } from 'commander'
import { action, build, group } from '../shared/define.ts'
import { type Input, jsonOption, optional, optionalList, repeated, required } from '../shared/fields.ts'
import { withFlagNames } from '../shared/flag-names.ts'
import { emit } from '../shared/output.ts'
import { lineProgress } from '../shared/progress.ts'

const cutOptions = {
  source: optional(
    'name',
    `Instead of files: fetch only the cells of the places from a published grid, ${Object.entries(published)
      .map(([name, { title }]) => `${name} (${title})`)
      .join(' or ')}`,
  ),
  place: repeated(
    'place',
    'Latitude and longitude of a place, with or without a name before them, such as "Niamey 13.5, 2.1"; can be repeated',
  ),
  places: optional('file', 'Table with the columns place, lat and lon, or a GeoJSON file with districts'),
  variable: optional('name', 'Variable of the files (default: the rain, or the only one)'),
  from: optional(
    'day',
    'First day of a GeoTIFF whose name does not say it, such as 2024-01-01; with --source, the first month to fetch, such as 1991-01',
  ),
  to: optional('month', 'With --source, the last month to fetch (default: the newest)'),
  mirror: optional('url', 'With --source, another server with the same files'),
  stepDays: optional(
    'n',
    'Days from one band of a GeoTIFF to the next, 10 for dekads (default: a day or a month, as its name says)',
  ),
  out: required('file', 'Table to write, such as niamey.csv. One that this command wrote gets the new days'),
  ...jsonOption,
}
type CutCommandOptions = Input<typeof cutOptions>

const cut = action({
  description:
    'Write a table with the values of a few cells: rain, temperature or another variable by day. Each operator of a cover does this with the public files; the table names them with their hashes.',
  example: 'chirps-v3.0.2023.days_p05.nc chirps-v3.0.2024.days_p05.nc --place "Niamey 13.5, 2.1" --out niamey.csv',
  args: {
    files: optionalList('files', 'NetCDF (.nc) or GeoTIFF (.tif) files, such as those of CHIRPS, ERA5 or ERA5-Land'),
  },
  options: cutOptions,
  run: ({ files = [], ...options }) => withFlagNames(cutOptions, () => writeCut(files, options)),
})

export function command(): Command {
  return build('grid', group('Cut the data of places out of gridded data, such as satellite rain', { cut }))
}

async function writeCut(files: readonly string[], options: CutCommandOptions): Promise<void> {
  const { place, places, out, json } = options
  const areas = [...place.map(parsePlace), ...(places === undefined ? [] : await readAreas(places))]
  if (areas.length === 0)
    throw inputError('usage', 'no place given: add --place "13.5, 2.1", or --places with a table or GeoJSON file')
  requireEffect(files, options)
  const progress = lineProgress(process.stderr)
  const table = await (options.source === undefined
    ? cutFiles(files, areas, options, progress)
    : fetchCells(options.source, areas, options, progress)
  ).finally(progress.end)
  const { times, places: names } = table.values
  const summary = {
    file: out,
    column: table.column,
    places: names.length,
    from: times[0] ?? null,
    to: times.at(-1) ?? null,
    sources: table.sources,
  }
  emit(json === true, summary, () =>
    [
      `${table.column} of ${names.length} ${names.length === 1 ? 'place' : 'places'}, ${summary.from} to ${summary.to}, from ${options.source ?? `${table.sources.length} ${table.sources.length === 1 ? 'file' : 'files'}`}`,
      `Written to ${printable(out)}. Try it: nexus cover backtest ${printable(out)} --season 03-01..05-31 --pays "260 mm: 0 %, 120 mm: 100 %" --limit "200 USD"`,
    ].join('\n'),
  )
}

type Progress = ReturnType<typeof lineProgress>

async function cutFiles(
  files: readonly string[],
  areas: readonly Area[],
  options: CutCommandOptions,
  { show }: Progress,
): Promise<Cut> {
  const { variable = null, from = null, stepDays, out } = options
  const before = await readCut(out)
  const found = await cutGrids(
    { files, areas, variable, from, stepDays: stepDays === undefined ? null : Number(stepDays) },
    (file, n) => show(basename(file), n, files.length),
  )
  const table = extendCut(out, before, found)
  await writeFileDurably(out, cutTableText(table))
  return table
}

const fetchCells = (
  source: string,
  areas: readonly Area[],
  options: CutCommandOptions,
  { show }: Progress,
): Promise<Cut> => {
  const { from = null, to = null, mirror = null, out } = options
  return writePublished(out, { grid: publishedNamed(source), areas, from, to, mirror }, show)
}

/** @throws NexusError `usage` */
function requireEffect(files: readonly string[], { source, to, mirror, variable, stepDays }: CutCommandOptions): void {
  const refuse = (text: string) => inputError('usage', text)
  if (files.length === 0 && source === undefined)
    throw refuse(`no grid given: name its files, or add --source with one of: ${Object.keys(published).join(', ')}`)
  if (files.length > 0 && source !== undefined) throw refuse('--source fetches the grid itself: leave out the files')
  const useless = Object.entries(source === undefined ? { to, mirror } : { variable, 'step-days': stepDays }).find(
    ([, value]) => value !== undefined,
  )
  if (useless)
    throw refuse(`--${useless[0]} has no effect ${source === undefined ? 'without' : 'with'} --source: leave it out`)
  if (stepDays !== undefined && !/^[1-9]\d?$/.test(stepDays))
    throw refuse(`invalid --step-days "${stepDays}": expected 1 to 99`)
}
