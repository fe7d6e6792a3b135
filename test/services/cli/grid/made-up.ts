import { writeFileSync } from 'node:fs'

/** A made-up grid: what its cells have on each step, by row and column. */
export interface MadeUp {
  name: string
  unit: string
  lats: readonly number[]
  lons: readonly number[]
  /** As the file counts them. */
  times: readonly number[]
  since: string
  valueAt(step: number, row: number, column: number): number
  /** More attributes, in NetCDF 4: of the file, the variable and the time. */
  attributes?: { [of in 'file' | 'variable' | 'time']?: Readonly<Record<string, string>> }
  /** In NetCDF 4: the start and the end of each step. */
  bounds?: readonly (readonly [number, number])[]
  /** In a GeoTIFF: GDAL's tags of the first band, whole numbers of 32 bits, and an origin at the centre of a cell. */
  tiff?: { tags?: Readonly<Record<string, string>>; isInteger?: boolean; isPoint?: boolean }
}

const valuesOf = ({ times, lats, lons, valueAt }: MadeUp): number[] =>
  times.flatMap((_, step) => lats.flatMap((_, row) => lons.map((_, column) => valueAt(step, row, column))))

/** NetCDF 4, as h5wasm writes it. */
export async function writeNetCdf4(file: string, grid: MadeUp): Promise<void> {
  const { default: h5wasm, File } = await import('h5wasm/node')
  await h5wasm.ready
  const out = new File(file, 'w')
  const axes = { time: grid.times, latitude: grid.lats, longitude: grid.lons }
  for (const [name, values] of Object.entries(axes)) {
    const axis = out.create_dataset({ name, data: new Float64Array(values), shape: [values.length], dtype: '<d' })
    axis.make_scale(name)
    if (name !== 'time') continue
    const bounds = grid.bounds && { bounds: 'time_bnds' }
    for (const [key, value] of Object.entries({ units: grid.since, ...bounds, ...grid.attributes?.time }))
      axis.create_attribute(key, value)
  }
  if (grid.bounds)
    out.create_dataset({ name: 'time_bnds', data: new Float64Array(grid.bounds.flat()), shape: [grid.times.length, 2] })
  for (const [key, value] of Object.entries(grid.attributes?.file ?? {})) out.create_attribute(key, value)
  const shape = [grid.times.length, grid.lats.length, grid.lons.length]
  const data = out.create_dataset({ name: grid.name, data: new Float32Array(valuesOf(grid)), shape, dtype: '<f' })
  data.create_attribute('units', grid.unit)
  data.create_attribute('_FillValue', -9999)
  for (const [key, value] of Object.entries(grid.attributes?.variable ?? {})) data.create_attribute(key, value)
  Object.keys(axes).forEach((name, n) => {
    data.attach_scale(n, name)
  })
  out.close()
}

const text = (value: string): Buffer => {
  const bytes = Buffer.from(value)
  return Buffer.concat([uint(bytes.length), bytes, Buffer.alloc((4 - (bytes.length % 4)) % 4)])
}
const uint = (...values: number[]): Buffer => {
  const bytes = Buffer.alloc(4 * values.length)
  values.forEach((value, n) => {
    bytes.writeUInt32BE(value, 4 * n)
  })
  return bytes
}

/** NetCDF 3, by its specification: values packed into 16 bits, with a scale and an offset. */
export function writeNetCdf3(file: string, grid: MadeUp, scale: number, offset: number): void {
  const [DIMENSIONS, VARIABLES, ATTRIBUTES, CHAR, SHORT, DOUBLE] = [10, 11, 12, 2, 3, 6]
  const doubles = (values: readonly number[]): Buffer => {
    const bytes = Buffer.alloc(8 * values.length)
    values.forEach((value, n) => {
      bytes.writeDoubleBE(value, 8 * n)
    })
    return bytes
  }
  const shorts = (values: readonly number[]): Buffer => {
    const bytes = Buffer.alloc(2 * values.length + ((2 * values.length) % 4))
    values.forEach((value, n) => {
      bytes.writeInt16BE(Number.isNaN(value) ? -32767 : Math.round((value - offset) / scale), 2 * n)
    })
    return bytes
  }
  const ofText = (name: string, value: string) => Buffer.concat([text(name), uint(CHAR), text(value)])
  const ofNumber = (name: string, value: number) => Buffer.concat([text(name), uint(DOUBLE, 1), doubles([value])])
  const axes = [
    { name: 'time', values: grid.times, attributes: [ofText('units', grid.since)] },
    { name: 'lat', values: grid.lats, attributes: [] },
    { name: 'lon', values: grid.lons, attributes: [] },
  ]
  const variables = [
    ...axes.map(({ name, values, attributes }, n) => ({
      name,
      dimensions: [n],
      attributes,
      type: DOUBLE,
      data: doubles(values),
    })),
    {
      name: grid.name,
      dimensions: [0, 1, 2],
      attributes: [
        ofText('units', grid.unit),
        ofNumber('scale_factor', scale),
        ofNumber('add_offset', offset),
        ofNumber('missing_value', -32767),
      ],
      type: SHORT,
      data: shorts(valuesOf(grid)),
    },
  ]
  const headOf = (begin: number): Buffer => {
    let at = begin
    const entries = variables.map(({ name, dimensions, attributes, type, data }) => {
      const list =
        attributes.length === 0 ? uint(0, 0) : Buffer.concat([uint(ATTRIBUTES, attributes.length), ...attributes])
      const entry = Buffer.concat([
        text(name),
        uint(dimensions.length, ...dimensions),
        list,
        uint(type, data.length, at),
      ])
      at += data.length
      return entry
    })
    return Buffer.concat([
      Buffer.from('CDF\x01', 'latin1'),
      uint(0, DIMENSIONS, axes.length),
      ...axes.map(({ name, values }) => Buffer.concat([text(name), uint(values.length)])),
      uint(0, 0, VARIABLES, variables.length),
      ...entries,
    ])
  }
  writeFileSync(file, Buffer.concat([headOf(headOf(0).length), ...variables.map(({ data }) => data)]))
}

/** A GeoTIFF of 32-bit floats with a band for each step, by the TIFF 6 and GeoTIFF specifications. Rows go from north to south, each in a strip of its own. */
export function writeGeoTiff(file: string, grid: MadeUp, missing: number | null): void {
  const { lats, lons, times, tiff: { tags: ofBand, isInteger, isPoint } = {} } = grid
  const [SHORT, LONG, DOUBLE, ASCII] = [3, 4, 12, 2]
  const size = Math.abs((lons[1] ?? 0) - (lons[0] ?? 0))
  const half = isPoint ? 0 : size / 2
  const [left, top] = [(lons[0] ?? 0) - half, (lats[0] ?? 0) + half]
  const items = Object.entries(ofBand ?? {}).flatMap(([name, value]) =>
    times.map((_, band) => `<Item name="${name}" sample="${band}">${value}</Item>`),
  )
  const metadata = [...Buffer.from(`<GDALMetadata>${items.join('')}</GDALMetadata>\0`)]
  const pixels = Buffer.alloc(4 * lats.length * lons.length * times.length)
  let at = 0
  for (const row of lats.keys())
    for (const column of lons.keys())
      for (const step of times.keys())
        at = pixels[isInteger ? 'writeInt32LE' : 'writeFloatLE'](grid.valueAt(step, row, column), at)
  const all = (value: number) => times.map(() => value)
  const rowBytes = pixels.length / lats.length
  const tags: [tag: number, type: number, values: readonly number[]][] = [
    [256, LONG, [lons.length]],
    [257, LONG, [lats.length]],
    [258, SHORT, all(32)],
    [259, SHORT, [1]],
    [262, SHORT, [1]],
    [273, LONG, lats.map((_, row) => 8 + row * rowBytes)],
    [277, SHORT, [times.length]],
    [278, LONG, [1]],
    [279, LONG, lats.map(() => rowBytes)],
    [339, SHORT, all(isInteger ? 2 : 3)],
    [33550, DOUBLE, [size, size, 0]],
    [33922, DOUBLE, [0, 0, 0, left, top, 0]],
    [34735, SHORT, [1, 1, 0, 2, 1024, 0, 1, 2, 1025, 0, 1, isPoint ? 2 : 1]],
    ...(ofBand ? [[42112, ASCII, metadata] as [number, number, number[]]] : []),
    ...(missing === null ? [] : [[42113, ASCII, [...Buffer.from(`${missing}\0`)]] as [number, number, number[]]]),
  ]
  const directoryAt = 8 + pixels.length
  const bytesOf = (type: number) => ({ [SHORT]: 2, [LONG]: 4, [DOUBLE]: 8, [ASCII]: 1 })[type] ?? 1
  const directory = Buffer.alloc(2 + 12 * tags.length + 4)
  directory.writeUInt16LE(tags.length, 0)
  const extra: Buffer[] = []
  let extraAt = directoryAt + directory.length
  tags.forEach(([tag, type, values], n) => {
    const width = bytesOf(type)
    const data = Buffer.alloc(Math.max(4, width * values.length))
    values.forEach((value, i) => {
      if (type === DOUBLE) data.writeDoubleLE(value, i * width)
      else data.writeUIntLE(value, i * width, width)
    })
    const entry = 2 + 12 * n
    directory.writeUInt16LE(tag, entry)
    directory.writeUInt16LE(type, entry + 2)
    directory.writeUInt32LE(values.length, entry + 4)
    if (width * values.length <= 4) data.copy(directory, entry + 8, 0, 4)
    else {
      directory.writeUInt32LE(extraAt, entry + 8)
      extra.push(data)
      extraAt += data.length
    }
  })
  const head = Buffer.from([0x49, 0x49, 42, 0, 0, 0, 0, 0])
  head.writeUInt32LE(directoryAt, 4)
  writeFileSync(file, Buffer.concat([head, pixels, directory, ...extra]))
}

export const numbers = (count: number, from: number, step: number): number[] =>
  Array.from({ length: count }, (_, n) => Number((from + n * step).toFixed(4)))
