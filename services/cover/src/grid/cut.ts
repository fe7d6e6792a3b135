import { createHash } from 'node:crypto'
import { createReadStream } from 'node:fs'
import { basename } from 'node:path'
import { pipeline } from 'node:stream/promises'
import { inputError } from '@nexus/kit/errors'
import type { Area, Cell } from './areas.ts'
import type { Block, Grid } from './grid.ts'
import { openGrid } from './open.ts'
import { detectQuantity, type Quantity } from './quantity.ts'
import { PlaceValues } from './values.ts'

export interface CutOptions {
  files: readonly string[]
  areas: readonly Area[]
  variable: string | null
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
}

/** Where the values are from: a file with its hash, or an address. */
export interface Source {
  file: string
  sha256: string
}

const DAY_MS = 86_400_000
/** Of the numbers that are read at once. */
const MAX_VALUES = 4_000_000

/** Cuts cells out of grids: one value for each area and day. @throws NexusError */
export async function cutGrids(
  { files, areas, variable, from, stepDays }: CutOptions,
  onFile: (file: string, n: number) => void = () => {},
): Promise<Cut> {
  const values = new PlaceValues()
  for (const { name } of areas) values.addPlace(name)
  if (values.places.length < areas.length)
    throw inputError('same-name', 'two places have the same name: give them different ones')
  const sources: Source[] = []
  const cellsIn = cellFinder(areas)
  let [column, timeColumns]: [string | null, readonly string[] | null] = [null, null]
  for (const [n, file] of files.entries()) {
    onFile(file, n)
    const grid = await openGrid(file, variable)
    try {
      if (grid.times !== null && (from ?? stepDays) !== null)
        throw inputError('usage', `${file} has its own dates: leave out \`from\` and \`stepDays\``)
      const ownDays = grid.times === null ? (stepDays ?? bandDays(file, from)) : 1
      const times = grid.times ?? bandTimes(grid, file, from, ownDays)
      const hours = times.length > 1 ? ((times[1] ?? 0) - (times[0] ?? 0)) / 3_600_000 : 24 * ownDays
      const quantity = detectQuantity(grid, hours)
      const period = periodOf(quantity, hours)
      if (column !== null && column !== quantity.column)
        throw inputError('mixed-grids', `${file} has ${quantity.column}, the files before it have ${column}`)
      if (timeColumns !== null && timeColumns.join() !== period.columns.join())
        throw inputError('mixed-grids', `${file} has values by ${period.columns.at(-1)}, the files before it have not`)
      column = quantity.column
      timeColumns = period.columns
      const cells = cellsIn(grid)
      const series = await readSeries(grid, cells)
      const days = daysOf(times, quantity, hours, period)
      areas.forEach(({ name }, place) => {
        const one = series[place] ?? new Float64Array()
        if (one.every(Number.isNaN)) throw noData(name, cells[place] ?? [], grid, file)
        for (const [day, value] of byDay(days, one, quantity, hours)) values.set(name, day, value)
      })
    } finally {
      grid.close()
    }
    sources.push({ file: basename(file), sha256: await sha256Of(file) })
  }
  return { column: column ?? '', timeColumns: timeColumns ?? ['date'], values, sources }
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

/** The weighted mean of each area's cells, step by step. All cells are read in one pass, a few steps at a time. */
export async function readSeries(grid: Grid, areas: readonly (readonly Cell[])[]): Promise<readonly Float64Array[]> {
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
        const target = series[n]
        if (target) target[step] = weights === 0 ? Number.NaN : sum / weights
      })
  }
  return series
}

/** Dates that the name of a file has: `2024.01.05`, `20240105`, `2024-01`, or a year and a day of it, such as `2016_129`. */
function bandTimes({ steps }: Grid, file: string, from: string | null, stepDays: number): readonly number[] {
  const name = from ?? basename(file)
  const [, y = '', m = '', d = '01'] =
    /(?<!\d)((?:19|20)\d\d)[-._]?(0[1-9]|1[0-2])(?:[-._]?(0[1-9]|[12]\d|3[01]))?(?!\d)/.exec(name) ?? []
  const [, year = '', day = ''] = /(?<!\d)((?:19|20)\d\d)[-._]?([0-3]\d\d)(?!\d)/.exec(name) ?? []
  const part = partIn(name)
  const first =
    y !== ''
      ? Date.UTC(Number(y), Number(m) - 1, part === null ? Number(d) : 1 + (part - 1) * stepDays)
      : year !== ''
        ? Date.UTC(Number(year), 0, Number(day))
        : null
  if (first === null)
    throw inputError(
      'no-date',
      `nothing in ${file} says which day it has: add \`from\` with the day of its first band, such as 2024-01-01`,
    )
  return Array.from({ length: steps }, (_, n) => first + n * stepDays * DAY_MS)
}

/** The dekad or pentad that `2024.05.3` names; null for a name without one. */
function partIn(name: string): number | null {
  const [, part] = /(?<!\d)(?:19|20)\d\d[-._](?:0[1-9]|1[0-2])[-._]([1-6])(?!\d)/.exec(name) ?? []
  return part === undefined ? null : Number(part)
}

/** How long a band is: as somebody says, else as the name of its file does. @throws NexusError `which-period` */
function bandDays(file: string, from: string | null): number {
  const name = from ?? basename(file)
  if (partIn(name) !== null)
    throw inputError('which-period', `${file} can have a dekad or a pentad: add \`stepDays\` 10, or 5`)
  return /(?<!\d)(?:19|20)\d\d[-._]?(?:0[1-9]|1[0-2])(?![-._]?\d)/.test(name) ? MONTH_DAYS : 1
}
const MONTH_DAYS = 30

/** Rain of several days is a total, and the table says of which days. */
interface Period {
  columns: readonly string[]
  /** As a table has it. */
  timeOf(ms: number): string
}

const DAY: Period = { columns: ['date'], timeOf: ms => new Date(ms).toISOString().slice(0, 10) }
const MONTH: Period = { columns: ['date'], timeOf: ms => new Date(ms).toISOString().slice(0, 7) }
const partOfMonth = (name: string, days: number, parts: number): Period => ({
  columns: ['year', 'month', name],
  timeOf: ms => `${MONTH.timeOf(ms)}-${Math.min(parts, Math.ceil(new Date(ms).getUTCDate() / days))}`,
})

/** @throws NexusError `which-period` */
function periodOf({ daily }: Quantity, hours: number): Period {
  const days = hours / 24
  if (days <= 1 || daily === 'mean' || daily === 'highest') return DAY
  const [period] = [
    ...(days === 5 ? [partOfMonth('pentad', 5, 6)] : []),
    ...(days === 10 ? [partOfMonth('dekad', 10, 3)] : []),
    ...(days >= 28 && days <= 31 ? [MONTH] : []),
  ]
  if (period !== undefined) return period
  throw inputError('which-period', `totals of ${days} days are not read: use days, pentads, dekads or months`)
}

/** Steps of a grid that are of one day. */
interface Day {
  day: string
  steps: readonly number[]
  /** The last one is at midnight. */
  isClosed: boolean
}

function daysOf(times: readonly number[], quantity: Quantity, hours: number, { timeOf }: Period): readonly Day[] {
  const found = new Map<string, number[]>()
  times.forEach((ms, n) => {
    // the rain of an hour is stated at its end
    const day = timeOf(hours < 24 && quantity.daily !== 'highest' ? ms - 1 : ms)
    const steps = found.get(day) ?? []
    steps.push(n)
    found.set(day, steps)
  })
  return [...found].map(([day, steps]) => ({ day, steps, isClosed: (times[steps.at(-1) ?? 0] ?? 0) % DAY_MS === 0 }))
}

/** One value a day. Days that are not whole are left out. */
function* byDay(
  days: readonly Day[],
  series: Float64Array,
  quantity: Quantity,
  hours: number,
): Generator<readonly [day: string, value: number]> {
  const valuesOf = ({ steps }: Day) => steps.map(n => series[n] ?? Number.NaN)
  const isRising = quantity.daily === 'accumulated' && isAccumulated(days.map(valuesOf))
  for (const one of days) {
    const isWhole = isRising ? one.isClosed : one.steps.length >= Math.round(24 / hours)
    if (hours < 24 && !isWhole) continue
    const values = valuesOf(one)
    const value = values.some(Number.isNaN)
      ? Number.NaN
      : isRising
        ? (values.at(-1) ?? 0)
        : together(values, quantity.daily)
    yield [one.day, quantity.convert(value)]
  }
}

/** ERA5-Land adds up from midnight on, and never falls within a day; ERA5 has the rain of each hour, which does. */
function isAccumulated(days: readonly (readonly number[])[]): boolean {
  const steps = days.flatMap(values => values.slice(1).map((value, n) => value - (values[n] ?? 0)))
  return steps.filter(step => step > 0).length >= MIN_RISES && steps.every(step => !(step < -NOISE))
}
const MIN_RISES = 3
/** In m: values are packed into 16 bits. */
const NOISE = 1e-5

function together(values: readonly number[], how: Quantity['daily']): number {
  if (how === 'highest') return Math.max(...values)
  const sum = values.reduce((total, value) => total + value, 0)
  return how === 'mean' ? sum / values.length : sum
}
