/** Brings the history of a design on a named source up to date. */
import { readFile } from 'node:fs/promises'
import { dirname, extname, resolve } from 'node:path'
import { writeFileDurably } from '@nexus/evidence/aep/durable'
import { namedSource } from '@nexus/evidence/packs/named-sources'
import type { Asking } from '@nexus/evidence/packs/read-named'
import { sha256Hex } from '@nexus/kit/canonical'
import type { Design } from '../design/design.ts'
import { takesPoint } from '../design/named-feed.ts'
import { fetchHistory } from '../design/named-history.ts'
import { withDesignPack } from '../marketplace/design.ts'
import { fetchVariables } from '../sheet/named-history.ts'

/** Null if each place has its own. */
export const historyPath = ({ file, station }: Design): string | null =>
  station === null ? null : resolve(dirname(file ?? ''), station)

/** Runs an update, and keeps the file as it was beside it: earlier certificates name its hash. @returns what to tell the seller */
export async function keepingCopy(path: string, update: () => Promise<unknown>): Promise<string> {
  const bytes = await readFile(path)
  const copy = `${path.slice(0, path.length - extname(path).length)}.${sha256Hex(bytes).slice(2, 10)}${extname(path)}`
  await writeFileDurably(copy, bytes)
  await update()
  return `Fetched the latest data into ${path}. Earlier certificates need the file as it was: ${copy}`
}

/** It replaces only a table as `cover new` writes it, and only if no row is lost. @returns notes for the seller */
export async function updateNamedHistory(design: Design, given: Asking): Promise<string[]> {
  const { feed, places, coordinates, pack } = design.written
  const path = historyPath(design)
  if (feed === undefined || path === null) return []
  const catalogue = withDesignPack(given.catalogue, pack)
  const { source: id = '', ...choices } = Object.fromEntries(
    Object.entries(feed).map(([key, value]) => [key, `${value}`]),
  )
  const source = namedSource(catalogue, id)
  const old = splitTable(await readFile(path, 'utf8'))
  const column = /^(?:station,)?date,(.+)$/.exec(old.header)?.[1]
  const from = [...new Set(old.keys.map(key => /(\d{4}-\d\d)[^,]*$/.exec(key)?.[1] ?? ''))].sort()[0]
  const kept = [`${path} stays as it is, because ${id} does not give all its rows and columns`]
  if (source.service.retentionDays !== null || column === undefined || !from) return kept
  const degrees = (value: number) => `${Number(value.toFixed(6))}`
  const asked = (Array.isArray(places) ? places : [{ name: design.name, coordinates }]).map(place => {
    const point = takesPoint(catalogue, id) ? place.coordinates : undefined
    const at = point && { latitude: degrees(point.latitude), longitude: degrees(point.longitude) }
    return { name: `${place.name}`, choices: { ...choices, ...at } }
  })
  const asking = { ...given, catalogue, from }
  const { table, stopped } = design.sheet
    ? await fetchVariables(source, asked, Object.keys(design.sheet.variables), asking)
    : await fetchHistory(source, asked, { ...asking, column })
  const fresh = splitTable(table)
  const keys = new Set(fresh.keys)
  if (fresh.header !== old.header || !old.keys.every(key => keys.has(key))) return kept
  return [
    await keepingCopy(path, () => writeFileDurably(path, new TextEncoder().encode(table))),
    ...stopped.map(({ name, last }) => `Warning: ${id} has nothing for ${name} after ${last}`),
  ]
}

/** A row's key is its station and its date. */
function splitTable(text: string): { header: string; keys: string[] } {
  const [header = '', ...rows] = text.trim().split(/\r?\n/)
  const values = header.replace(/^station,/, '').split(',').length - 1
  return { header, keys: rows.map(row => row.split(',').slice(0, -values).join()) }
}
