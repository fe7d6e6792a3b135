import { createHash } from 'node:crypto'
import { createReadStream } from 'node:fs'
import { basename } from 'node:path'
import { pipeline } from 'node:stream/promises'
import { type GridOrigin, originConflict } from '@nexus/evidence/packs/grid-origin'
import { inputError } from '@nexus/kit/errors'
import { plainName } from '@nexus/kit/tables/dialect'
import type { Area, Cell } from './areas.ts'
import { AssumedUnit } from './assumed-unit.ts'
import { recordPlace } from './cells.ts'
import type { Block, Grid } from './grid.ts'
import { openGrid } from './open.ts'
import { MIN_AREA_SHARE, PartialMeans } from './partial-means.ts'
import { type Answers, decideReading, type GridConversion } from './reading.ts'
import { PACKING_NOISE, Rows, requireAccumulation } from './rows.ts'
import { readSteps, requireDays, timeColumnsOf, timeText } from './steps.ts'
import { PlaceValues } from './values.ts'

export interface CutOptions extends Answers {
  files: readonly string[]
  areas: readonly Area[]
  /** Day of the first band, where the name of a GeoTIFF does not say it. */
  from: string | null
  /** How long a band of a GeoTIFF is; null if its name says it. */
  stepDays: number | null
}

/** The content of a table. */
export interface Cut {
  column: string
  /** Whose parts the times are made of: `date`, or `year`, `month` and `pentad`. */
  timeColumns: readonly string[]
  values: PlaceValues
  sources: readonly Source[]
  /** The product and the cells. Tables of earlier releases have none. */
  origin?: GridOrigin
  /** Of a table that had no room to list its places: the hash of that list. */
  placesHash?: string
  /** What the user should know, a sentence each. */
  notes?: readonly string[]
}

/** Where the values are from: a file with its hash, or an address. */
export interface Source {
  file: string
  sha256: string
}

/** Of the numbers that are read at once. */
const MAX_VALUES = 4_000_000
const MAX_DAYS_SHOWN = 5
/** As in the document of an offer. */
const MAX_NAME_LENGTH = 200

/** Cuts cells out of grids: one value for each area and time. @throws NexusError */
export async function cutGrids(
  options: CutOptions,
  onFile: (file: string, n: number) => void = () => {},
): Promise<Cut> {
  const { files, areas, variable } = options
  const values = valuesFor(areas)
  const rows = new Rows(values)
  const cellsIn = cellFinder(areas)
  const sources: Source[] = []
  const notes = new Set<string>()
  const [partial, assumed] = [new PartialMeans(), new AssumedUnit()]
  const assumedDays: number[] = []
  const isContinued = options.earlier !== undefined
  let first: { reading: GridConversion; origin: GridOrigin; cells: readonly (readonly Cell[])[] } | null = null
  for (const [n, file] of files.entries()) {
    onFile(file, n)
    const grid = await openGrid(file, variable)
    try {
      const steps = readSteps(grid, file, { ...options, isContinued })
      const reading = decideReading(grid, file, steps, options)
      const cells = cellsIn(grid)
      const recorded = () => areas.map((area, place) => recordPlace(grid, area, cells[place] ?? []))
      const origin: GridOrigin = { ...reading.product, places: cells === first?.cells ? [] : recorded() }
      first ??= { reading, origin, cells }
      const conflict =
        originConflict(origin, first.origin) ??
        (reading.column === first.reading.column ? null : `has ${reading.column}, not ${first.reading.column}`) ??
        (reading.stepsPerDay === first.reading.stepsPerDay ? null : 'has other steps')
      if (conflict !== null)
        throw inputError('mixed-grids', `${file} differs from ${files[0]}: it ${conflict}. Cut them into two tables`)
      const series = await readSeries(
        reading.isRain ? withoutCodes(grid, reading, steps.times) : grid,
        cells,
        (place, step, share) =>
          partial.add(areas[place]?.name ?? '', timeText(reading.period, steps.times[step] ?? 0), share),
      )
      if (reading.isUnitAssumed && !isContinued) await assumed.add(grid, file, reading.period, series)
      if (reading.isRain && steps.isDayAssumed && !isContinued) assumedDays.push(...steps.times)
      for (const [place, { name }] of areas.entries())
        if (series[place]?.every(Number.isNaN)) throw noData(name, cells[place] ?? [], grid, file)
      requireAccumulation(file, reading, steps.times, series)
      rows.add(reading, steps.times, series)
      for (const note of reading.notes) notes.add(note)
      const early = steps.times.find((_, step) => grid.preliminarySteps?.has(step))
      if (early !== undefined)
        notes.add(
          `Values from ${timeText('day', early)} on are preliminary (expver 5). Cut them again in three months.`,
        )
      if (grid.metadata?.isNoLeap && reading.period === 'day')
        notes.add('The calendar has 365 days, so no 29 February has a row.')
    } finally {
      grid.close()
    }
    sources.push({ file: basename(file), sha256: await sha256Of(file) })
  }
  if (first === null) return { column: '', timeColumns: ['date'], values, sources }
  const { reading, origin } = first
  requireDays(files[0] ?? '', assumedDays)
  assumed.requireMm()
  const tooWet = rows.checkRecords(files[0] ?? '')
  const incomplete = incompleteText(rows.incompleteDays, reading)
  if (values.times.length === 0) throw inputError('no-data', `the files have no whole day. ${incomplete.join('')}`)
  const timeColumns = timeColumnsOf(reading.period)
  return {
    column: reading.column,
    timeColumns,
    values,
    sources,
    origin,
    notes: [...notes, ...incomplete, ...tooWet, ...partial.notes],
  }
}

/** Readers of tables compare names without their case. @throws NexusError `same-name` */
export function valuesFor(areas: readonly Area[]): PlaceValues {
  const values = new PlaceValues()
  const names = new Set<string>()
  for (const { name } of areas) {
    if (names.has(plainName(name)))
      throw inputError('same-name', `two places have the same name, "${name}": give them different ones`)
    if (name.length > MAX_NAME_LENGTH)
      throw inputError('bad-place', `the name "${name.slice(0, 40)}…" has more than ${MAX_NAME_LENGTH} characters`)
    names.add(plainName(name))
    values.addPlace(name)
  }
  return values
}

/** Rain that is clearly below zero is a code for a missing value, even if the file names another code. */
function withoutCodes(grid: Grid, { convert }: GridConversion, [time = 0]: readonly number[]): Grid {
  const min = -PACKING_NOISE / convert(1, time)
  return {
    ...grid,
    read: async (steps, block) => (await grid.read(steps, block)).map(value => (value < min ? Number.NaN : value)),
  }
}

function incompleteText(days: readonly string[], { isEnding }: Pick<GridConversion, 'isEnding'>): string[] {
  if (days.length === 0) return []
  const more = days.length > MAX_DAYS_SHOWN ? ` and ${days.length - MAX_DAYS_SHOWN} more` : ''
  const advice = isEnding
    ? ' A day ends with 00:00 of the next: name the files before and after it in one command.'
    : ''
  return [`Left out, since hours are missing: ${days.slice(0, MAX_DAYS_SHOWN).join(', ')}${more}.${advice}`]
}

/** Looks for the cells of each area once, as long as the grids have the same map. */
export function cellFinder(areas: readonly Area[]): (grid: Grid) => readonly (readonly Cell[])[] {
  let [map, cells]: [string, readonly (readonly Cell[])[]] = ['', []]
  return grid => {
    const { rows, columns } = grid
    const own = JSON.stringify([rows, columns, grid.centreOf(0, 0), grid.centreOf(rows - 1, columns - 1)])
    if (own !== map) cells = areas.map(area => area.cellsIn(grid))
    map = own
    return cells
  }
}

async function sha256Of(file: string): Promise<string> {
  const hash = createHash('sha256')
  await pipeline(createReadStream(file), hash)
  return hash.digest('hex')
}

function noData(name: string, [cell]: readonly Cell[], grid: Grid, file: string) {
  const { lat, lon } = grid.centreOf(cell?.row ?? 0, cell?.column ?? 0)
  const at = `${lat.toFixed(3)}, ${lon.toFixed(3)}`
  return inputError(
    'no-data',
    `${file} has no data for ${name}: its cell at ${at} is empty, such as over the sea. Name a place in a cell beside it`,
  )
}

/** The smallest block of a grid that has all cells. */
export function boundingBox(cells: readonly Cell[]): Block {
  const span = (places: readonly number[]): readonly [number, number] => [
    places.reduce((low, place) => Math.min(low, place), Infinity),
    places.reduce((high, place) => Math.max(high, place + 1), 0),
  ]
  return { rows: span(cells.map(({ row }) => row)), columns: span(cells.map(({ column }) => column)) }
}

/**
 * The weighted mean of each area's cells, step by step. All cells are read in one pass, a few steps at a time.
 * @param onPartial is told of each mean that lacks many cells, with the share of the area that it is of
 */
export async function readSeries(
  grid: Grid,
  areas: readonly (readonly Cell[])[],
  onPartial: (area: number, step: number, share: number) => void = () => {},
): Promise<readonly Float64Array[]> {
  const { rows, columns } = boundingBox(areas.flat())
  const width = columns[1] - columns[0]
  const size = (rows[1] - rows[0]) * width
  const series = areas.map(() => new Float64Array(grid.steps))
  const atOnce = Math.max(1, Math.floor(MAX_VALUES / size))
  for (let first = 0; first < grid.steps; first += atOnce) {
    const end = Math.min(grid.steps, first + atOnce)
    const block = await grid.read([first, end], { rows, columns })
    for (let step = first; step < end; step++)
      areas.forEach((cells, n) => {
        let [sum, weights] = [0, 0]
        for (const { row, column, weight } of cells) {
          const value = block[(step - first) * size + (row - rows[0]) * width + column - columns[0]] ?? Number.NaN
          if (Number.isNaN(value)) continue
          sum += value * weight
          weights += weight
        }
        if (weights > 0 && weights < MIN_AREA_SHARE) onPartial(n, step, weights)
        const target = series[n]
        if (target) target[step] = weights === 0 ? Number.NaN : sum / weights
      })
  }
  return series
}
