import { inputError } from '@nexus/kit/errors'
import { refusal } from '@nexus/kit/refusal'
import { byInput } from '@nexus/kit/remedies'
import { readTimeAxis } from './cf-time.ts'
import { type Attributes, type Block, degreeAxes, type Grid } from './grid.ts'

/** The description of a variable in NetCDF files of either version, by the Climate and Forecast Conventions. */
export interface CfVariable {
  name: string
  dimensions: readonly string[]
  shape: readonly number[]
  /** Numbers and texts; lists as their first value. */
  attributes: Attributes
}

export interface CfFile {
  variables: readonly CfVariable[]
  /** Of the whole file. */
  attributes?: Attributes
  /** All values of a variable, such as the latitudes. */
  values(name: string): Promise<readonly number[]>
  /** Values as they are stored, in the order of the file. */
  slice(name: string, from: readonly number[], to: readonly number[]): Promise<ArrayLike<number>>
  close(): void
}

const TIME = /^(?:time|valid_time|date|t|day|month)$/i
const LAT = /^(?:lat|latitude|y|nav_lat)$/i
const LON = /^(?:lon|long|longitude|x|nav_lon)$/i
/** Cells that were never written hold 9.97e36. */
const MAX_STORED = 1e30

/** Finds the variable that is asked for, else the only one on a map, else that of rain. @throws NexusError `bad-grid`, `which-variable` */
export async function cfGrid(file: CfFile, wanted: string | null): Promise<Grid> {
  const onMap = file.variables.filter(
    ({ dimensions }) => dimensions.some(name => LAT.test(name)) && dimensions.some(name => LON.test(name)),
  )
  const variable = chooseVariable(onMap, wanted)
  const { name, dimensions, shape, attributes } = variable
  const at = (pattern: RegExp) => dimensions.findIndex(one => pattern.test(one))
  const [time, lat, lon] = [at(TIME), at(LAT), at(LON)]
  // ERA5 has its final values under expver 1, and those of the last months under 5.
  const expver = dimensions.indexOf('expver')
  const layers =
    expver >= 0 && file.variables.some(one => one.name === 'expver')
      ? [...(await file.values('expver'))].map(Number)
      : []
  const [final, early] = [layers.indexOf(1), layers.indexOf(5)]
  const known = final >= 0 && early >= 0 ? [time, lat, lon, expver] : [time, lat, lon]
  const others = dimensions.filter((_, n) => !known.includes(n) && (shape[n] ?? 1) > 1)
  if (others.length > 0)
    throw inputError('bad-grid', `${name} also differs by ${others.join(' and ')}: cut one of them out first`)
  const axis = (n: number) => file.values(dimensions[n] ?? '')
  const [lats, lons] = [await axis(lat), await axis(lon)]
  const timeName = dimensions[time] ?? file.variables.find(one => TIME.test(one.name))?.name
  const timeVariable = file.variables.find(one => one.name === timeName)
  const timeAxis = timeVariable === undefined ? null : await readTimeAxis(file, timeVariable)
  const numberIn = (key: string): number | null => (attributes[key] === undefined ? null : Number(attributes[key]))
  const [factor, offset] = [numberIn('scale_factor') ?? 1, numberIn('add_offset') ?? 0]
  const missing = [numberIn('_FillValue'), numberIn('missing_value')]
  const steps = time < 0 ? 1 : (shape[time] ?? 1)
  const preliminarySteps = new Set<number>()

  async function readLayer([first, end]: readonly [number, number], { rows, columns }: Block, layer: number) {
    const ranges = dimensions.map((_, n): readonly [number, number] =>
      n === time ? [first, end] : n === lat ? rows : n === lon ? columns : n === expver ? [layer, layer + 1] : [0, 1],
    )
    const stored = await file.slice(
      name,
      ranges.map(([from]) => from),
      ranges.map(([, to]) => to),
    )
    // step by step, row by row, whatever the order of the file
    const sizes = ranges.map(([from, to]) => to - from)
    const strides = sizes.map((_, n) => sizes.slice(n + 1).reduce((product, size) => product * size, 1))
    const [height, width] = [rows[1] - rows[0], columns[1] - columns[0]]
    const values = new Float64Array((end - first) * height * width)
    let next = 0
    for (let step = 0; step < end - first; step++)
      for (let row = 0; row < height; row++)
        for (let column = 0; column < width; column++) {
          const place = step * (strides[time] ?? 0) + row * (strides[lat] ?? 0) + column * (strides[lon] ?? 0)
          const value = Number(stored[place])
          const isMissing = missing.some(code => code !== null && (code === value || Math.fround(code) === value))
          values[next++] = isMissing || Math.abs(value) > MAX_STORED ? Number.NaN : value * factor + offset
        }
    return values
  }

  return {
    variable: name,
    unit: String(attributes['units'] ?? ''),
    times: timeAxis?.times ?? null,
    steps,
    rows: lats.length,
    columns: lons.length,
    ...degreeAxes(lats, lons),
    metadata: {
      file: file.attributes ?? {},
      variable: attributes,
      time: timeVariable?.attributes ?? {},
      bounds: timeAxis?.bounds ?? null,
      isNoLeap: timeAxis?.isNoLeap ?? false,
    },
    preliminarySteps,
    async read(range, block) {
      const values = await readLayer(range, block, Math.max(final, 0))
      if (early < 0) return values
      const preliminary = await readLayer(range, block, early)
      const cells = values.length / (range[1] - range[0])
      return values.map((value, n) => {
        const other = preliminary[n] ?? Number.NaN
        if ((final >= 0 && !Number.isNaN(value)) || Number.isNaN(other)) return value
        preliminarySteps.add(range[0] + Math.floor(n / cells))
        return other
      })
    },
    close: () => file.close(),
  }
}

const RAIN = /^(?:precip\w*|tp|pr|prcp|rain\w*|rfe|total_precipitation\w*)$/i

function chooseVariable(known: readonly CfVariable[], wanted: string | null): CfVariable {
  const names = known.map(({ name }) => name).join(', ')
  if (wanted !== null) {
    const found = known.find(({ name }) => name === wanted)
    if (found !== undefined) return found
    throw inputError('which-variable', `the file has no variable "${wanted}" on a map; use one of: ${names}`)
  }
  const rain = known.filter(({ name }) => RAIN.test(name))
  const [only, ...more] = known.length === 1 ? known : rain
  if (only !== undefined && more.length === 0) return only
  throw refusal(
    known.length === 0 ? 'bad-grid' : 'which-variable',
    known.length === 0 ? 'the file has no variable with latitude and longitude' : 'the file has several variables',
    {},
    known.length === 0 ? [] : [byInput('add', 'variable', ` with one of: ${names}`)],
  )
}
