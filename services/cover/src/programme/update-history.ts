/** Brings the history of a design on a named source up to date. */
import { copyFile, open, readFile } from 'node:fs/promises'
import { dirname, extname, resolve } from 'node:path'
import { namedSource } from '@nexus/evidence/packs/named-sources'
import type { Asking } from '@nexus/evidence/packs/read-named'
import { plainName } from '@nexus/kit/tables/dialect'
import { tableBytes } from '../backtest/history/stations.ts'
import { hashFiles, readStart, splitLargeHistory } from '../backtest/node/history-files.ts'
import type { OnPlace } from '../backtest/study.ts'
import type { Design } from '../design/design.ts'
import { fetchHistoryFile } from '../design/history-file.ts'
import { takesPoint } from '../design/named-feed.ts'
import { tableHeader } from '../design/named-history.ts'
import { withDesignPack } from '../marketplace/design.ts'
import { variableColumns } from '../sheet/named-history.ts'

/** Null if each place has its own. */
export const historyPath = ({ file, station }: Design): string | null =>
  station === null ? null : resolve(dirname(file ?? ''), station)

/** Runs an update, and keeps the file as it was beside it: earlier certificates name its hash. @returns what to tell the seller */
export async function keepingCopy(path: string, update: () => Promise<unknown>): Promise<string> {
  const hash = await hashFiles([path])
  const copy = `${path.slice(0, path.length - extname(path).length)}.${hash.slice(0, 8)}${extname(path)}`
  await copyFile(path, copy)
  const written = await open(copy, 'r+')
  await written.sync().finally(() => written.close())
  await update()
  return `Fetched the latest data into ${path}. Earlier certificates need the file as it was: ${copy}`
}

/**
 * Updates a design's history. It replaces only a table as `cover new` writes it, and only if no row is lost. The history's checkpoint
 * stays: a renewal that is interrupted while it prices need not fetch again.
 * @returns notes for the seller
 */
export async function updateResumably(design: Design, given: Asking, onPlace?: OnPlace): Promise<string[]> {
  const { feed, places, coordinates, pack } = design.written
  const path = historyPath(design)
  if (feed === undefined || path === null) return []
  const catalogue = withDesignPack(given.catalogue, pack)
  const { source: id = '', ...choices } = Object.fromEntries(
    Object.entries(feed).map(([key, value]) => [key, `${value}`]),
  )
  const source = namedSource(catalogue, id)
  const { bytes } = await readStart(path)
  const [header = ''] = new TextDecoder().decode(bytes).trim().split(/\r?\n/, 1)
  const column = /^(?:station,)?date,(.+)$/.exec(header)?.[1]
  const kept = [`${path} stays as it is, because ${id} does not give all its rows and columns`]
  if (source.service.retentionDays !== null || column === undefined) return kept
  const degrees = (value: number) => `${Number(value.toFixed(6))}`
  const asked = (Array.isArray(places) ? places : [{ name: design.name, coordinates }]).map(place => {
    const point = takesPoint(catalogue, id) ? place.coordinates : undefined
    const at = point && { latitude: degrees(point.latitude), longitude: degrees(point.longitude) }
    return { name: `${place.name}`, choices: { ...choices, ...at } }
  })
  const columns = design.sheet
    ? variableColumns(source, asked, Object.keys(design.sheet.variables))
    : [{ name: column }]
  if (tableHeader(asked, columns) !== `${header}\n`) return kept

  const byName = new Map(asked.map(place => [plainName(place.name), place]))
  const old =
    asked.length > 1
      ? [...(await splitLargeHistory({ bytes, parts: [path], design }))].map(([name, table]) => ({
          place: byName.get(name),
          read: async () => tableBytes(table),
        }))
      : [{ place: asked[0], read: () => readFile(path) }]
  const oldTimes = async ({ read }: (typeof old)[number]) =>
    listTimes(new TextDecoder().decode(await read()), columns.length).slice(1)
  let from: string | undefined
  for (const one of old) {
    const month = /^\d{4}-\d\d/.exec((await oldTimes(one)).sort()[0] ?? '')?.[0]
    if (one.place === undefined || month === undefined) return kept
    if (from === undefined || month < from) from = month
  }
  if (from === undefined) return kept

  const fresh = await fetchHistoryFile(path, source, asked, { ...given, catalogue, from, columns, onPlace })
  const warnings = fresh.stopped.map(({ name, last }) => `Warning: ${id} has nothing for ${name} after ${last}`)
  if (await fresh.isWritten()) return [`An interrupted run has fetched the latest data into ${path}`, ...warnings]
  for (const one of old) {
    const times = new Set(one.place && listTimes((await fresh.read(one.place)).rows, columns.length))
    if (!(await oldTimes(one)).every(time => times.has(time))) return kept
  }
  return [await keepingCopy(path, fresh.write), ...warnings]
}

/** The time stands before the values. A station's name can hold commas. */
const listTimes = (rows: string, values: number): string[] =>
  rows
    .trim()
    .split(/\r?\n/)
    .map(row => row.split(',').at(-1 - values) ?? '')
