/** Cuts the cells of a sold cover out of their published grid. Relayers and observatories keep the tables, and fetch only what is new. */

import { existsSync } from 'node:fs'
import { mkdir, readFile } from 'node:fs/promises'
import path from 'node:path'
import type { Catalogue } from '@nexus/evidence/packs/catalogue'
import { createDownloader } from '@nexus/evidence/packs/downloader'
import { type GridOrigin, originWords } from '@nexus/evidence/packs/grid-origin'
import type { CutGrid, GridRequest } from '@nexus/evidence/packs/grid-request'
import { readLogin } from '@nexus/evidence/packs/login'
import { findMirror, toMirror, withoutMirror } from '@nexus/evidence/packs/mirrors'
import { namedSource, publisherUrl } from '@nexus/evidence/packs/named-sources'
import { sha256Hex } from '@nexus/kit/canonical'
import { inputError, NexusError, tryAgainError } from '@nexus/kit/errors'
import { recordedArea } from './cells.ts'
import { probeGrid } from './probe.ts'
import { ERA5, publishedNamed, sourceOfProduct } from './products.ts'

/** Strangers write feeds. One that needs decades of maps gives way to the others, and continues at its next turn. */
const TURN_MS = 120_000
/** About 600,000 km² of CHIRPS, within 20 degrees. */
const [MAX_CELLS, MAX_DEGREES, CELL_DEGREES] = [20_000, 20, 0.05]
/** The publishers add data once a day at most. */
const FRESH_SECONDS = 3_600

export function openGrids(catalogue: Catalogue, folder: string): CutGrid {
  let last: Promise<unknown> = Promise.resolve()
  /** Two covers can share a table. */
  function alone<T>(work: () => Promise<T>): Promise<T> {
    const next = last.then(work, work)
    last = next
    return next
  }
  const fetchedAt = new Map<string, number>()
  const cut: CutGrid = request =>
    alone(async () => {
      const { origin, from, to, now } = request
      requireSmall(origin)
      const name = sha256Hex(new TextEncoder().encode(`${originWords(origin)} ${from}`)).slice(2, 34)
      const [file, key] = [path.join(folder, `${name}.csv`), `${name} ${to}`]
      for (const [other, at] of fetchedAt) if (Math.abs(now - at) >= FRESH_SECONDS) fetchedAt.delete(other)
      if (!fetchedAt.has(key)) {
        await mkdir(folder, { recursive: true })
        await extendTable(catalogue, file, request)
        fetchedAt.set(key, now)
      }
      // The path of a mirror can hold a key.
      const text = existsSync(file) ? (await readFile(file, 'utf8')).replace(/^# source=.*\n/gm, '') : ''
      return { bytes: new TextEncoder().encode(text), fetchedAt: fetchedAt.get(key) ?? now }
    })
  cut.probe = request => probeGrid(catalogue, request)
  return cut
}

async function extendTable(catalogue: Catalogue, file: string, request: GridRequest): Promise<void> {
  const { origin, publisher, access, from, to, now, acceptsGaps } = request
  const { loginFile, requestsPerSecond } = access
  const source = sourceOfProduct(origin) ?? ''
  const root = publisherUrl(namedSource(catalogue, publisher)) ?? ''
  const mirror = findMirror(access, root)
  const { writeFromSource } = await import('./write-table.ts')
  const endsAtMs = performance.now() + TURN_MS
  try {
    await writeFromSource(
      file,
      {
        catalogue,
        source,
        areas: origin.places.map(recordedArea),
        variable: origin.variable,
        from,
        to,
        mirror: mirror && toMirror(mirror, source === ERA5 ? root : publishedNamed(source).url),
        requestsPerSecond,
        nowMs: now * 1000,
        hasLogin: loginFile !== undefined,
        downloaderFor: (rules, url) =>
          createDownloader({
            rules,
            login: loginFile === undefined ? undefined : readLogin(loginFile, url, rules.login),
            cacheFolder: null,
          }),
      },
      (_, done, all) => {
        // ERA5 saves nothing before its last cell has come.
        if (source !== ERA5 && performance.now() > endsAtMs)
          throw tryAgainError('source-unavailable', `${all - done} maps of ${source} are still to be fetched`)
      },
    )
  } catch (error) {
    if (!(error instanceof NexusError)) throw error
    if (error.details['isEarly'] === true) return
    if (error.code !== 'source-gap') throw withoutMirror(mirror, error)
    if (acceptsGaps && existsSync(file)) return
    const [first] = [error.details['gaps']].flat()
    throw tryAgainError('source-unavailable', `${source} lacks ${first}, which should be there`)
  }
}

function requireSmall({ places }: GridOrigin): void {
  const runs = places.flatMap(({ cells }) => cells.split('/')).map(run => run.split(/,|\.\./).map(Number))
  const count = runs.reduce((sum, [, west = 0, east = west]) => sum + ((east - west + 360) % 360) / CELL_DEGREES + 1, 0)
  const [lat0 = 0, lon0 = 0] = runs[0] ?? []
  const isNear = runs.every(
    ([lat = 0, ...lons]) =>
      Math.abs(lat - lat0) <= MAX_DEGREES && lons.every(lon => Math.abs(lon - lon0) <= MAX_DEGREES),
  )
  if (places.length === 1 && count <= MAX_CELLS && isNear) return
  throw inputError(
    'input-too-large',
    'a node does not cut so large an area by itself: write its table with nexus grid cut --terms FILE, and name it under "sources"',
  )
}
