import { basename } from 'node:path'
import { inputError } from '@nexus/kit/errors'
import { type Grid, nearestIndex, type Place, wrapLongitude } from './grid.ts'
import { detectVariable, INTEGERS } from './quantity.ts'

/** Of the sphere on which NASA draws its sinusoidal maps, in m. */
const MODIS_RADIUS = 6_371_007.181
const RADIANS = Math.PI / 180

interface Projection {
  toMap(place: Place): readonly [x: number, y: number]
  fromMap(x: number, y: number): Place
}

const DEGREES: Projection = { toMap: ({ lat, lon }) => [lon, lat], fromMap: (lon, lat) => ({ lat, lon }) }
const SINUSOIDAL: Projection = {
  toMap: ({ lat, lon }) => [MODIS_RADIUS * lon * RADIANS * Math.cos(lat * RADIANS), MODIS_RADIUS * lat * RADIANS],
  fromMap: (x, y) => {
    const lat = y / MODIS_RADIUS / RADIANS
    return { lat, lon: x / MODIS_RADIUS / RADIANS / Math.cos(lat * RADIANS) }
  },
}

/** The size of one request: a row of a global map in 0.05 degrees has 29 KB. */
const PARTS = { maxRanges: 0, blockSize: 32_768 }
const TIMEOUT_MS = 60_000
/** Of maps that do not name their own code, such as those of CHIRPS. */
const USUAL_MISSING = -9999

/**
 * Each band is a step. The file is read in place, only the part that is needed. The dates are not in the file.
 * @param path or the address of a server that gives parts of files
 */
export async function openGeoTiff(path: string, variable: string | null = null): Promise<Grid> {
  const { fromCustomClient, fromFile } = await import('geotiff')
  const remote = /^https?:/.test(path) ? new RemoteFile(path) : null
  const open = () => (remote ? fromCustomClient(remote, PARTS) : fromFile(path))
  // the package says only that a request failed
  const explained = async <T>(work: () => Promise<T>): Promise<T> => {
    try {
      return await work()
    } catch (error) {
      throw remote?.problem ?? error
    }
  }
  const tiff = await explained(open)
  const image = await explained(() => tiff.getImage())
  const [rows, columns, steps] = [image.getHeight(), image.getWidth(), image.getSamplesPerPixel()]
  const [left = 0, top = 0] = image.getOrigin()
  const [width = 1, height = -1] = image.getResolution()
  const projection = projectionOf(image.getGeoKeys())
  const missing = image.getGDALNoData() ?? USUAL_MISSING
  const centres = (count: number, start: number, size: number) =>
    Array.from({ length: count }, (_, n) => start + (n + 0.5) * size)
  const [xs, ys] = [centres(columns, left, width), centres(rows, top, height)]
  return {
    variable: detectVariable(basename(path), variable),
    unit: image.getSampleFormat() === FLOATS ? '' : INTEGERS,
    times: null,
    steps,
    rows,
    columns,
    cellAt(place) {
      const [x, y] = projection.toMap(place)
      const column = nearestIndex(xs, projection === DEGREES ? wrapLongitude(x, xs) : x, 'below')
      const row = nearestIndex(ys, y, 'above')
      return row === null || column === null ? null : [row, column]
    },
    centreOf: (row, column) => projection.fromMap(xs[column] ?? 0, ys[row] ?? 0),
    async read([first, end], block) {
      const [[top, bottom], [from, to]] = [block.rows, block.columns]
      const samples = Array.from({ length: end - first }, (_, n) => first + n)
      const window = [from, top, to, bottom]
      const bands = await explained(() => image.readRasters({ window, samples, interleave: false }))
      const size = (bottom - top) * (to - from)
      const values = new Float64Array(samples.length * size)
      samples.forEach((_, n) => {
        const band = bands[n] as ArrayLike<number>
        for (let cell = 0; cell < size; cell++) {
          const value = Number(band[cell])
          const isMissing = value === missing || value === Math.fround(missing)
          values[n * size + cell] = isMissing || Math.abs(value) > 1e30 ? Number.NaN : value
        }
      })
      return values
    },
    close: () => void tiff.close(),
  }
}

/** A file of which a server gives parts. */
class RemoteFile {
  readonly url: string
  problem: unknown = null

  constructor(url: string) {
    this.url = url
  }

  async request({ headers }: { headers?: Record<string, string> } = {}) {
    try {
      const response = await fetch(this.url, {
        ...(headers ? { headers } : {}),
        signal: AbortSignal.timeout(TIMEOUT_MS),
      })
      const { status } = response
      if (status !== 206) await response.body?.cancel()
      if (status !== 206) throw new HttpError(this.url, status)
      const data = await response.arrayBuffer()
      return {
        ok: true,
        status,
        getHeader: (name: string) => response.headers.get(name) ?? undefined,
        getData: async () => data,
      }
    } catch (error) {
      this.problem ??= error
      throw error
    }
  }
}

/** A file that is not there yet differs from a server that does not answer. */
export class HttpError extends Error {
  readonly status: number

  constructor(url: string, status: number) {
    super(status === 200 ? `${url} cannot be read in parts` : `${url} answered with status ${status}`)
    this.status = status
  }
}

function projectionOf(keys: Readonly<Record<string, unknown>> | null): Projection {
  const { GTModelTypeGeoKey: model, GTCitationGeoKey, PCSCitationGeoKey, ProjCoordTransGeoKey: method } = keys ?? {}
  if (model !== PROJECTED) return DEGREES
  const name = [GTCitationGeoKey, PCSCitationGeoKey].filter(text => typeof text === 'string').join(' ')
  if (method === CT_SINUSOIDAL || /sinusoidal/i.test(name)) return SINUSOIDAL
  throw inputError('bad-grid', `its map is drawn as "${name}": only degrees and NASA's sinusoidal maps are read`)
}

/** Of the samples of a pixel, by the TIFF specification. */
const FLOATS = 3
/** Codes of the GeoTIFF specification. */
const [PROJECTED, CT_SINUSOIDAL] = [1, 24]
