import { createReadStream, existsSync } from 'node:fs'
import { createInterface } from 'node:readline'
import {
  CUT_MARK,
  type GridOrigin,
  MAX_HEAD_BYTES,
  originConflict,
  parseOrigin,
  placeWords,
  productWords,
} from '@nexus/evidence/packs/grid-origin'
import { sha256Hex } from '@nexus/kit/canonical'
import { inputError } from '@nexus/kit/errors'
import { plainName } from '@nexus/kit/tables/dialect'
import type { Cut, Source } from './cut.ts'
import { PlaceValues, parseValue } from './values.ts'

const SOURCE = /^# (?:file=(.+) sha256=([0-9a-f]{64})|source=(\S+))$/
const RECORD = /^# ((?:product|place)=.*)$/
const UNLISTED = /^# places=\d+ sha256=([0-9a-f]{64})$/
/** Readers of tables look for the header in the first 1,000 lines. */
const [MAX_PLACE_LINES, MAX_SOURCE_LINES] = [40, 500]

const quoted = (text: string): string => (/[",\r\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text)
const hashOf = (lines: readonly string[]): string =>
  sha256Hex(new TextEncoder().encode(lines.map(line => `${line}\n`).join(''))).slice(2)
const placesHashOf = ({ places }: GridOrigin): string => hashOf(places.map(placeWords).sort())

const sourceLine = ({ file, sha256 }: Source): string =>
  sha256 === '' ? `# source=${file}` : `# file=${file} sha256=${sha256}`

/** One entry for many files: the first and last name, and the hash of what `sha256sum` prints for them all. */
function summarise(sources: readonly Source[]): readonly Source[] {
  const files = sources.filter(({ sha256 }) => sha256 !== '')
  if (files.length < 2) return sources
  const file = `${files[0]?.file.split(' to ')[0]} to ${files.at(-1)?.file}`
  const sha256 = hashOf(files.map(one => `${one.sha256}  ${one.file}`))
  return [...sources.filter(one => one.sha256 === ''), { file, sha256 }]
}

/** Where the values are from. If that is too long for readers of tables, the files are summarised, and then the places. */
function headLines({ origin, sources, values }: Cut): { lines: readonly string[]; listsPlaces: boolean } {
  const product = origin ? [`# ${productWords(origin)}`] : []
  const words = origin?.places.map(placeWords) ?? []
  const inLine = Math.ceil(words.length / MAX_PLACE_LINES)
  const places = words.flatMap((_, n) => (n % inLine === 0 ? [`# ${words.slice(n, n + inLine).join(' ')}`] : []))
  const fits = (lines: readonly string[]) => Buffer.byteLength(lines.join('\n')) <= MAX_HEAD_BYTES
  const all = [...product, ...places, ...sources.map(sourceLine)]
  if (sources.length <= MAX_SOURCE_LINES && fits(all)) return { lines: all, listsPlaces: true }
  const files = summarise(sources).map(sourceLine)
  const short = [...product, ...places, ...files]
  if (origin === undefined || fits(short)) return { lines: short, listsPlaces: true }
  const unlisted = `# places=${values.places.length} sha256=${placesHashOf(origin)}`
  return { lines: [...product, unlisted, ...files], listsPlaces: false }
}

/** What the user should know about a table, a sentence each. */
export const tableNotes = (cut: Cut): readonly string[] => [
  ...(cut.notes ?? []),
  ...(cut.origin === undefined
    ? [
        'This table is of an earlier release, and does not record its product and cells. It keeps its cells for the covers in force. Cut a new table for new covers.',
      ]
    : []),
  ...(headLines(cut).listsPlaces
    ? []
    : [
        'The table has no room to list the cells of all places. To sell a cover, cut its places into a table of their own.',
      ]),
]

/** One row for each place and time, and above them where the values are from. In pieces, since 1,000 places are 400 MB. */
export function* cutTableText(cut: Cut): Generator<string> {
  const { column, timeColumns, values } = cut
  yield `${[CUT_MARK, ...headLines(cut).lines, ['place', ...timeColumns, quoted(column)].join(',')].join('\n')}\n`
  const { times } = values
  // a date stands in one column, and the parts of a pentad in their own
  const cells = new Map(times.map(time => [time, timeColumns.length === 1 ? time : time.replaceAll('-', ',')]))
  for (const place of values.places) {
    const rows = [...values.rowsOf(place, times)].map(
      ([time, value]) => `${quoted(place)},${cells.get(time)},${value}\n`,
    )
    yield rows.join('')
  }
}

/** A table that was cut before. Null if there is none. @throws NexusError `exists` */
export async function readCut(file: string): Promise<Cut | null> {
  if (!existsSync(file)) return null
  const values = new PlaceValues()
  let [header, place, written]: [string[] | null, string, string | null] = [null, '', null]
  let isOwn = false
  const head: string[] = []
  for await (const line of createInterface({ input: createReadStream(file), crlfDelay: Infinity })) {
    isOwn ||= line === CUT_MARK
    if (!isOwn)
      throw inputError('exists', `${file} exists, and this command did not write it: choose another name`, { file })
    if (line === '') continue
    if (line.startsWith('#') && header === null) {
      head.push(line)
      continue
    }
    if (header === null) {
      header = line.split(',')
      continue
    }
    const parts = header.length - 2
    let at = line.lastIndexOf(',')
    const value = line.slice(at + 1)
    const end = at
    for (let n = 0; n < parts; n++) at = line.lastIndexOf(',', at - 1)
    const own = line.slice(0, at)
    if (own !== written) {
      written = own
      place = own.startsWith('"') ? own.slice(1, -1).replaceAll('""', '"') : own
      values.addPlace(place)
    }
    values.set(place, line.slice(at + 1, end).replaceAll(',', '-'), parseValue(value))
  }
  const [, ...columns] = header ?? []
  const matches = (pattern: RegExp) => head.map(line => pattern.exec(line)).filter(match => match !== null)
  const record = matches(RECORD).map(([, words]) => words)
  const placesHash = matches(UNLISTED)[0]?.[1]
  return {
    column: columns.pop() ?? '',
    timeColumns: columns,
    values,
    sources: matches(SOURCE).map(([, name, sha256 = '', source]) => ({ file: name ?? source ?? '', sha256 })),
    ...(record.length > 0 && { origin: parseOrigin(record.join(' '), file) }),
    ...(placesHash !== undefined && { placesHash }),
  }
}

/** A table with newer times and places added. A name keeps its product and its cells. @throws NexusError `mixed-grids` */
export function extendCut(file: string, known: Cut | null, cut: Cut): Cut {
  if (known === null) return cut
  requireSameCells(file, known, cut)
  const { times } = cut.values
  for (const place of cut.values.places) {
    known.values.addPlace(place)
    for (const [time, value] of cut.values.rowsOf(place, times)) known.values.set(place, time, parseValue(value))
  }
  const sources = new Map([...known.sources, ...cut.sources].map(source => [source.file, source]))
  const { origin, placesHash: _, ...rest } = known
  const listed = new Set(origin?.places.map(({ name }) => name))
  const added = cut.origin?.places.filter(({ name }) => !listed.has(name)) ?? []
  return {
    ...rest,
    sources: [...sources.values()],
    notes: cut.notes ?? [],
    ...(origin && { origin: { ...origin, places: [...origin.places, ...added] } }),
  }
}

/** @throws NexusError `mixed-grids` */
export function requireSameCells(file: string, known: Cut, cut: Cut): void {
  const conflict = findConflict(known, cut)
  if (conflict !== null) throw inputError('mixed-grids', `${file} ${conflict}: write to another table`, { file })
}

function findConflict(known: Cut, cut: Cut): string | null {
  if (known.column !== cut.column || known.timeColumns.join() !== cut.timeColumns.join())
    return `has ${known.column} by ${known.timeColumns.at(-1)}, the new grids have ${cut.column} by ${cut.timeColumns.at(-1)}`
  const names = new Map(known.values.places.map(name => [plainName(name), name]))
  const respelt = cut.values.places.find(name => (names.get(plainName(name)) ?? name) !== name)
  if (respelt !== undefined) return `has ${names.get(plainName(respelt))}, which readers take for ${respelt}`
  if (known.origin === undefined) return findOtherValues(known, cut)
  if (cut.origin === undefined) return 'records its cells, and the new values do not'
  if (known.placesHash !== undefined && known.placesHash !== placesHashOf(cut.origin))
    return 'has too many places to list them, so it takes only the very same places again'
  return originConflict(known.origin, cut.origin)
}

/** A table without a record of its cells shows by its values that they are of another place. A revision changes only some. */
function findOtherValues(known: Cut, cut: Cut): string | null {
  const { times } = cut.values
  for (const place of cut.values.places) {
    const before = new Map(known.values.rowsOf(place, times))
    const pairs = [...cut.values.rowsOf(place, times)]
      .map(([time, value]) => ({ time, value, was: before.get(time) ?? '' }))
      .filter(({ value, was }) => was !== '' && (was !== '0' || value !== '0'))
    const [first, ...more] = pairs.filter(({ value, was }) => value !== was)
    if (first !== undefined && 2 * (1 + more.length) > pairs.length)
      return `does not record its cells, and has ${first.was} for ${place} at ${first.time}, not ${first.value}`
  }
  return null
}
