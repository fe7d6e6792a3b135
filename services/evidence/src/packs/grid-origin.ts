/** Which cells of which gridded product a history is cut from. Tables and feeds state it in the same words: see standards/feed.md. */
import { inputError } from '@nexus/kit/errors'
import type { FeedSpec } from '@nexus/kit/feed'
import { plainName } from '@nexus/kit/tables/dialect'
import { z } from 'zod'

const word = z.string().min(1).max(200)
const DEGREES = String.raw`-?\d{1,3}(?:\.\d{1,9})?`
const RUN = new RegExp(`^${DEGREES},${DEGREES}(?:\\.\\.${DEGREES})?$`)

const placeSchema = z.strictObject({
  name: word,
  /** An area has no coordinates. */
  latitude: z.number().min(-90).max(90).optional(),
  longitude: z.number().min(-180).max(180).optional(),
  /** Centres: `13.475,2.125`, or runs along rows such as `13.525,2.075..2.175/13.475,2.125`. */
  cells: z.string().refine(text => text.split('/').every(run => RUN.test(run)), 'centres such as 13.475,2.125'),
})

const productSchema = z.strictObject({
  product: word,
  version: word.optional(),
  /** Of the table: `rain`, `tmax`, `tmin`, `tmean`, or the file's own name. */
  variable: word,
  /** Of the table: `day`, `pentad`, `dekad` or `month`. */
  step: word,
  /** The height of a cell in degrees. */
  size: word.optional(),
  /** The last three are the user's answers, which it takes to read the files again. */
  field: word.optional(),
  values: word.optional(),
  unit: word.optional(),
})

export const gridOriginSchema = z.strictObject({ ...productSchema.shape, places: z.array(placeSchema) })

export type GridPlace = z.infer<typeof placeSchema>
export type GridProduct = z.infer<typeof productSchema>
export type GridOrigin = z.infer<typeof gridOriginSchema>

/** The first line of a table that `nexus grid cut` wrote. */
export const CUT_MARK = '# nexus grid cut'
/** Readers of tables look so far for the header. */
export const MAX_HEAD_BYTES = 60_000
/** The product of files that do not say what they are. */
export const UNNAMED_PRODUCT = 'unnamed'

const PRODUCT_KEYS = productSchema.keyof().options

const words = (fields: Readonly<Record<string, string | number | undefined>>): string =>
  Object.entries(fields)
    .filter(([, value]) => value !== undefined)
    .map(([key, value]) => `${key}=${key === 'cells' ? value : escaped(`${value}`)}`)
    .join(' ')

/** Nothing in a value may look like a separator to a reader of tables. */
const escaped = (text: string): string => text.replace(/[\s%",;|=]/g, c => encodeURIComponent(c))

export const productWords = (product: GridProduct): string =>
  words(Object.fromEntries(PRODUCT_KEYS.map(key => [key, product[key]])))

export const placeWords = ({ name, latitude, longitude, cells }: GridPlace): string =>
  words({ place: name, lat: latitude, lon: longitude, cells })

export const originWords = (origin: GridOrigin): string =>
  [productWords(origin), ...origin.places.map(placeWords)].join(' ')

/** @throws NexusError `bad-grid-record` */
export function parseOrigin(text: string, where: string): GridOrigin {
  const refuse = (problem: string) =>
    inputError('bad-grid-record', `${where} names its grid in a form that cannot be read: ${problem}`)
  const product: Record<string, unknown> = {}
  const places: Record<string, unknown>[] = []
  for (const pair of text.split(/\s+/).filter(pair => pair !== '')) {
    const [, key = '', written = ''] = /^([a-z]+)=(.+)$/.exec(pair) ?? []
    const value = key === '' ? null : unescaped(written)
    if (value === null) throw refuse('expected words such as product=CHIRPS')
    const place = places.at(-1)
    if (key === 'place') places.push({ name: value })
    else if (place === undefined) product[key] = value
    else if (key === 'lat') place['latitude'] = Number(value)
    else if (key === 'lon') place['longitude'] = Number(value)
    else place[key] = value
  }
  const { data, error } = gridOriginSchema.safeParse({ ...product, places })
  if (data === undefined) throw refuse(`check ${error.issues[0]?.path.join('.') || 'its words'}`)
  return data
}

function unescaped(text: string): string | null {
  try {
    return decodeURIComponent(text)
  } catch {
    return null
  }
}

/** Null for another table, or one that was cut before tables had this record. @throws NexusError `bad-grid-record` */
export function gridOfTable(bytes: Uint8Array, file: string): GridOrigin | null {
  const textOf = (length: number) => new TextDecoder().decode(bytes.subarray(0, length))
  if (!textOf(64).includes(CUT_MARK)) return null
  // spreadsheets add quotes and separators when they save a table
  const lines = textOf(2 * MAX_HEAD_BYTES)
    .split(/[\r\n]+/)
    .map(line => /^"?# ((?:product|place)=.*?)[",;\t]*$/.exec(line)?.[1]?.replace(/[";]/g, c => (c === ';' ? ',' : '')))
    .filter(line => line !== undefined)
  return lines.length === 0 ? null : parseOrigin(lines.join(' '), file)
}

const [OWN, FALLBACK] = ['; ', '; fallback ']

/** The `datasetVersion` of a feed. Each origin has the one place that is measured. */
export const editionWithGrids = (edition: string, own: GridOrigin | null, fallback: GridOrigin | null): string =>
  `${edition}${own ? OWN + originWords(own) : ''}${fallback ? FALLBACK + originWords(fallback) : ''}`

/** @throws NexusError `bad-grid-record` */
export function gridsOfEdition(edition: string): { own: GridOrigin | null; fallback: GridOrigin | null } {
  const after = (mark: string) => {
    const [, text] = new RegExp(`${mark}(product=[^;]* cells=[^;]*)`).exec(edition) ?? []
    return text === undefined ? null : parseOrigin(text, 'the feed')
  }
  return { own: after(OWN), fallback: after(FALLBACK) }
}

/** The grid of the dataset that a feed reads; its fallback's, if the feed is asked for that dataset. */
export function gridOfFeed({ datasetVersion, source }: FeedSpec): GridOrigin | null {
  const { own, fallback } = gridsOfEdition(datasetVersion)
  const isFallback = source.options['fallback'] === source.dataset || `${source.options['part']}`.endsWith('-fallback')
  return isFallback ? fallback : own
}

export const findPlace = ({ places }: GridOrigin, name: string): GridPlace | undefined =>
  places.find(place => place.name === name) ?? places.find(place => plainName(place.name) === plainName(name))

/** Such as `CHIRPS 3.0, rain by pentad, cells of 0.05°`. */
export function describeProduct({ product, version, variable, field, step, size }: GridProduct): string {
  const name = product === UNNAMED_PRODUCT ? 'an unnamed grid' : [product, version].filter(Boolean).join(' ')
  const own = field === undefined || field === variable ? '' : ` (${field})`
  return `${name}, ${variable}${own} by ${step}${size === undefined ? '' : `, cells of ${size}°`}`
}

/** Such as `the cell with its centre at 13.475, 2.125`. */
export function describeCells({ cells }: GridPlace): string {
  if (!/\/|\.\./.test(cells)) return `the cell with its centre at ${cells.replace(',', ', ')}`
  const numbers = cells.split('/').map(run => run.split(/,|\.\./).map(Number))
  const span = (all: readonly number[]) =>
    `${all.reduce((a, b) => Math.min(a, b))} to ${all.reduce((a, b) => Math.max(a, b))}`
  const [lats, lons] = [numbers.map(([lat = 0]) => lat), numbers.flatMap(run => run.slice(1))]
  return `the mean of the area's cells, from latitude ${span(lats)} and longitude ${span(lons)}`
}

/**
 * Why two records are not of one history; null if they can be. Only places that both name are compared.
 * The text follows the name of the first: "has Niamey in …, not in …".
 */
export function originConflict(first: GridOrigin, second: GridOrigin): string | null {
  const isOpen = (key: keyof GridProduct) => first[key] === undefined || second[key] === undefined
  const differs =
    (['product', 'version', 'variable', 'step'] as const).some(key => first[key] !== second[key]) ||
    (['size', 'field'] as const).some(key => !isOpen(key) && first[key] !== second[key])
  if (differs) return `has ${describeProduct(first)}, not ${describeProduct(second)}`
  const known = new Map(first.places.map(place => [plainName(place.name), place]))
  for (const place of second.places) {
    const own = known.get(plainName(place.name))
    if (own === undefined || own.cells === place.cells) continue
    const [was, is] = [describeCells(own), describeCells(place)]
    return `has ${own.name} as ${was}, not as ${was === is ? 'these cells' : is}`
  }
  return null
}

/** An operator's table must be of the product and cells that the feed names. @throws NexusError `other-grid` */
export function requireFeedGrid(feed: FeedSpec, bytes: Uint8Array, file: string): void {
  const wanted = gridOfFeed(feed)
  // an empty table has no values of any cell: it stands for a dataset that is gone
  if (wanted === null || bytes.length === 0) return
  const found = gridOfTable(bytes, file)
  const absent = found && wanted.places.find(({ name }) => findPlace(found, name) === undefined)
  const problem =
    found === null
      ? 'does not say which grid it is cut from'
      : absent
        ? `does not name the cells of ${absent.name}`
        : originConflict(found, wanted)
  if (problem !== null)
    throw inputError(
      'other-grid',
      `${file} ${problem}. Write the feed's table with: nexus grid cut --terms FILE --out TABLE`,
      { file, expected: originWords(wanted) },
    )
}
