import { createReadStream, existsSync } from 'node:fs'
import { createInterface } from 'node:readline'
import { inputError } from '@nexus/kit/errors'
import type { Cut, Source } from './cut.ts'
import { PlaceValues, parseValue } from './values.ts'

/** How the table begins: tells that this command wrote a file. */
const MARK = '# nexus grid cut'
const SOURCE = /^# (?:file=(\S+) sha256=([0-9a-f]{64})|source=(\S+))$/

const quoted = (text: string): string => (/[",\r\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text)

/** One row for each place and time, and above them where the values are from. In pieces, since 1,000 places are 400 MB. */
export function* cutTableText({ column, timeColumns, values, sources }: Cut): Generator<string> {
  const head = sources.map(({ file, sha256 }) =>
    sha256 === '' ? `# source=${file}` : `# file=${file} sha256=${sha256}`,
  )
  yield `${[MARK, ...head, ['place', ...timeColumns, quoted(column)].join(',')].join('\n')}\n`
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
  const sources: Source[] = []
  let [header, place, written]: [string[] | null, string, string | null] = [null, '', null]
  let isOwn = false
  for await (const line of createInterface({ input: createReadStream(file), crlfDelay: Infinity })) {
    isOwn ||= line === MARK
    if (!isOwn)
      throw inputError('exists', `${file} exists, and this command did not write it: choose another name`, { file })
    const [, name, sha256 = '', source] = SOURCE.exec(line) ?? []
    if (name !== undefined || source !== undefined) sources.push({ file: name ?? source ?? '', sha256 })
    if (line.startsWith('#') && header === null) continue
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
  return { column: columns.pop() ?? '', timeColumns: columns, values, sources }
}

/** A table with newer times and places added. @throws NexusError `mixed-grids` */
export function extendCut(file: string, known: Cut | null, cut: Cut): Cut {
  if (known === null) return cut
  if (known.column !== cut.column || known.timeColumns.join() !== cut.timeColumns.join())
    throw inputError('mixed-grids', `${file} has ${known.column}, the new grids have ${cut.column}`, { file })
  const { times } = cut.values
  for (const place of cut.values.places) {
    known.values.addPlace(place)
    for (const [time, value] of cut.values.rowsOf(place, times)) known.values.set(place, time, parseValue(value))
  }
  const sources = new Map([...known.sources, ...cut.sources].map(source => [source.file, source]))
  return { ...known, sources: [...sources.values()] }
}
