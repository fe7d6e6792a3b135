import { basename } from 'node:path'
import { createDownloader, type Downloader } from '@nexus/evidence/packs/downloader'
import { inputError, NexusError } from '@nexus/kit/errors'
import { refusal } from '@nexus/kit/refusal'
import { byInput } from '@nexus/kit/remedies'
import { degreeAxes, type Grid, nearestIndex } from './grid.ts'
import { INTEGERS, NAMED_VARIABLES, variableInName } from './known-products.ts'

/** Of the sphere on which NASA draws its sinusoidal maps, in m. */
const MODIS_RADIUS = 6_371_007.181
const RADIANS = Math.PI / 180

/** The size of one request. The head of a global map in 0.05 degrees fits into one, and so does a row. */
const PARTS = { maxRanges: 0, blockSize: 65_536 }
/** Of maps that do not name their own code, such as those of CHIRPS. */
const USUAL_MISSING = -9999

/**
 * Each band is a step. The file is read in place, only the part that is needed. The dates are not in the file.
 * @param path or the address of a server that gives parts of files
 */
export async function openGeoTiff(
  path: string,
  variable: string | null = null,
  downloader?: Pick<Downloader, 'get'>,
): Promise<Grid> {
  const { fromCustomClient, fromFile } = await import('geotiff')
  const remote = /^https?:/.test(path) ? new RemoteFile(path, downloader ?? createDownloader()) : null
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
  const keys = image.getGeoKeys()
  const missing = image.getGDALNoData() ?? USUAL_MISSING
  // the origin is the corner of the first cell, or its centre
  const toCentre = keys?.GTRasterTypeGeoKey === PIXEL_IS_POINT ? 0 : 0.5
  const centres = (count: number, start: number, size: number) =>
    Array.from({ length: count }, (_, n) => start + (n + toCentre) * size)
  const axes = isSinusoidal(keys) ? sinusoidalAxes : degreeAxes
  const ofFile = (await explained(() => image.getGDALMetadata())) ?? {}
  const bands = await explained(() =>
    Promise.all(Array.from({ length: steps }, async (_, n) => bandPacking(ofFile, await image.getGDALMetadata(n)))),
  )
  const units = [...new Set(bands.map(({ unit }) => unit))]
  if (units.length > 1) throw inputError('bad-grid', `its bands have several units: ${units.join(', ')}`)
  const isUnscaled = image.getSampleFormat() !== FLOATS && bands.every(({ scale }) => scale === 1)
  return {
    variable: variable ?? variableByName(basename(path)),
    unit: units[0] || (isUnscaled ? INTEGERS : ''),
    times: null,
    steps,
    rows,
    columns,
    ...axes(centres(rows, top, height), centres(columns, left, width)),
    metadata: {
      file: { format: 'GeoTIFF' },
      variable: { scale_factor: bands[0]?.scale },
      time: {},
      bounds: null,
      isNoLeap: false,
    },
    async read([first, end], block) {
      const [[top, bottom], [from, to]] = [block.rows, block.columns]
      const samples = Array.from({ length: end - first }, (_, n) => first + n)
      const window = [from, top, to, bottom]
      const stored = await explained(() => image.readRasters({ window, samples, interleave: false }))
      const size = (bottom - top) * (to - from)
      const values = new Float64Array(samples.length * size)
      samples.forEach((sample, n) => {
        const band = stored[n] as ArrayLike<number>
        const { scale = 1, offset = 0 } = bands[sample] ?? {}
        for (let cell = 0; cell < size; cell++) {
          const value = Number(band[cell])
          const isMissing = value === missing || value === Math.fround(missing)
          values[n * size + cell] = isMissing || Math.abs(value) > 1e30 ? Number.NaN : value * scale + offset
        }
      })
      return values
    },
    close: () => void tiff.close(),
  }
}

function variableByName(name: string): string {
  const found = variableInName(name)
  if (found !== null) return found
  throw refusal('which-variable', `nothing in ${name} says what it measures`, {}, [
    byInput('add', 'variable', ` with ${NAMED_VARIABLES.join(', ')} or another name`),
  ])
}

type Tags = Readonly<Record<string, unknown>>

/** GDAL writes the scale, offset and unit of a band under its own names, and copies those of NetCDF and HDF. */
function bandPacking(ofFile: Tags, ofBand: Tags | null): { scale: number; offset: number; unit: string } {
  const tags = { ...ofFile, ...ofBand }
  const scale = Number(tags['SCALE'] ?? tags['scale_factor'] ?? 1)
  const offset = Number(tags['OFFSET'] ?? tags['add_offset'] ?? 0)
  if (!Number.isFinite(scale + offset) || scale === 0) throw inputError('bad-grid', 'its scale or offset is no number')
  const unit = `${tags['UNITTYPE'] ?? tags['units'] ?? ''}`.trim()
  // NASA's vegetation indexes state the number by which they were multiplied
  const isDivisor = scale === 10_000 && /^(?:ndvi|evi)$/i.test(unit)
  return { scale: isDivisor ? 1 / scale : scale, offset, unit }
}

/** A file of which a server gives parts. */
class RemoteFile {
  readonly url: string
  readonly #downloader: Pick<Downloader, 'get'>
  problem: unknown = null

  constructor(url: string, downloader: Pick<Downloader, 'get'>) {
    this.url = url
    this.#downloader = downloader
  }

  async request({ headers = {} }: { headers?: Record<string, string> } = {}) {
    const [, first = 0, last = 0] = /^bytes=(\d+)-(\d+)$/.exec(new Headers(headers).get('range') ?? '') ?? []
    try {
      const { bytes, contentRange } = await this.#downloader.get(this.url, { range: [Number(first), Number(last)] })
      return {
        ok: true,
        status: 206,
        getHeader: (name: string) => (name.toLowerCase() === 'content-range' ? contentRange : undefined),
        getData: async () => new Uint8Array(bytes).buffer,
      }
    } catch (error) {
      const status = error instanceof NexusError && error.code === 'source-refused' ? error.details['status'] : null
      this.problem ??= typeof status === 'number' ? new HttpError(this.url, status) : error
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

function isSinusoidal(keys: Tags | null): boolean {
  const { GTModelTypeGeoKey: model, GTCitationGeoKey, PCSCitationGeoKey, ProjCoordTransGeoKey: method } = keys ?? {}
  if (model !== PROJECTED) return false
  const name = [GTCitationGeoKey, PCSCitationGeoKey].filter(text => typeof text === 'string').join(' ')
  if (method === CT_SINUSOIDAL || /sinusoidal/i.test(name)) return true
  throw inputError('bad-grid', `its map is drawn as "${name}": only degrees and NASA's sinusoidal maps are read`)
}

const sinusoidalAxes = (ys: readonly number[], xs: readonly number[]): Pick<Grid, 'cellAt' | 'centreOf'> => ({
  cellAt({ lat, lon }) {
    const row = nearestIndex(ys, MODIS_RADIUS * lat * RADIANS, 'above')
    const column = nearestIndex(xs, MODIS_RADIUS * lon * RADIANS * Math.cos(lat * RADIANS), 'below')
    return row === null || column === null ? null : [row, column]
  },
  centreOf(row, column) {
    const lat = (ys[row] ?? 0) / MODIS_RADIUS / RADIANS
    return { lat, lon: (xs[column] ?? 0) / MODIS_RADIUS / RADIANS / Math.cos(lat * RADIANS) }
  },
})

/** Of the samples of a pixel, by the TIFF specification. */
const FLOATS = 3
/** Codes of the GeoTIFF specification. */
const [PROJECTED, PIXEL_IS_POINT, CT_SINUSOIDAL] = [1, 2, 24]
