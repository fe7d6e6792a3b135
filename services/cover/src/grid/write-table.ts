/** Writes or extends the table of some places, from files or from a named source. */

import type { Catalogue } from '@nexus/evidence/packs/catalogue'
import type { Downloader } from '@nexus/evidence/packs/downloader'
import { type FetchRules, rulesOf } from '@nexus/evidence/packs/fetch-rules'
import { type GridOrigin, originConflict } from '@nexus/evidence/packs/grid-origin'
import { namedSource, publisherUrl } from '@nexus/evidence/packs/named-sources'
import { writeFileDurably } from '@nexus/kit/durable'
import { inputError } from '@nexus/kit/errors'
import { refusal } from '@nexus/kit/refusal'
import { byInput, orByInput } from '@nexus/kit/remedies'
import type { Area } from './areas.ts'
import { asCutBefore } from './cells.ts'
import { type Cut, type CutOptions, cutGrids } from './cut.ts'
import { writeEra5 } from './era5.ts'
import { ERA5, publishedNamed } from './products.ts'
import { type OnFile, writePublished } from './published.ts'
import { cutTableText, extendCut, readCut } from './table.ts'

/** @param expected what a cover names: the files must be of that product. @throws NexusError `other-grid`, and as `cutGrids` */
export async function writeFromFiles(
  out: string,
  options: CutOptions & { expected?: GridOrigin | undefined },
  onFile?: (file: string, n: number) => void,
): Promise<Cut> {
  const before = await readCut(out)
  const areas = before !== null && before.origin === undefined ? options.areas.map(asCutBefore) : options.areas
  // a daily run for a cover in force must not stop at a dry map
  const isOfMaps = before !== null && !before.sources.some(({ file }) => /\.nc4?$|^https?:/i.test(file))
  const earlier = isOfMaps && { earlier: { unit: before.origin?.unit ?? null } }
  const found = await cutGrids({ ...options, areas, ...earlier }, onFile)
  const conflict = options.expected && found.origin ? originConflict(found.origin, options.expected) : null
  if (conflict !== null)
    throw refusal('other-grid', `${options.files[0]} ${conflict}, which the cover names`, {}, [
      { ...byInput('add', 'product'), when: 'only its name is missing' },
    ])
  const table = extendCut(out, before, found)
  await writeFileDurably(out, cutTableText(table))
  return table
}

export interface SourceOptions {
  catalogue: Catalogue
  /** A key of `gridSources`. */
  source: string
  areas: readonly Area[]
  /** Default: rain. */
  variable: string | null
  from: string | null
  to: string | null
  mirror: string | null
  /** For a mirror of the user's own. Default: the publisher's limit. */
  requestsPerSecond?: number | undefined
  hasLogin: boolean
  /** Default: this machine's clock. */
  nowMs?: number
  /** @param url the only origin that may get the login */
  downloaderFor(rules: FetchRules, url: string): Downloader
}

/** The pack describes CHIRPS once, for all its steps. */
const CHIRPS = 'chirps-v3'

/** @throws NexusError `unknown-source`, `no-login`, and as `writePublished` and `writeEra5` */
export async function writeFromSource(out: string, options: SourceOptions, onFile?: OnFile): Promise<Cut> {
  const {
    catalogue,
    source,
    areas,
    variable,
    from,
    to,
    mirror,
    requestsPerSecond,
    hasLogin,
    nowMs = Date.now(),
  } = options
  const grid = source === ERA5 ? null : publishedNamed(source)
  const described = namedSource(catalogue, grid === null ? ERA5 : CHIRPS)
  const { delayDays, revisions, login } = described.service
  if (mirror !== null && !/^https?:$/.test(URL.parse(mirror)?.protocol ?? ''))
    throw inputError('usage', `invalid mirror "${mirror}": expected an http(s) URL`)
  const isOwnServer = mirror !== null && new URL(mirror).hostname !== URL.parse(publisherUrl(described) ?? '')?.hostname
  if (requestsPerSecond !== undefined && !isOwnServer)
    throw refusal('usage', 'the publisher blocks who asks faster', {}, [
      byInput('leave out', 'requestsPerSecond'),
      orByInput('add a', 'mirror', ' of your own'),
    ])
  if (login?.required && !hasLogin)
    throw refusal('no-login', `${source} needs a login`, {}, [byInput('add', 'login', `. ${login.note}`)])
  if (login === null && hasLogin)
    throw refusal('usage', `${source} needs no login`, {}, [byInput('leave out', 'login')])
  const url = mirror ?? publisherUrl(described) ?? ''
  const rules = { ...rulesOf(described.service), ...(requestsPerSecond !== undefined && { requestsPerSecond }) }
  const downloader = options.downloaderFor(rules, url)
  if (grid !== null) {
    if ((variable ?? 'rain') !== 'rain') throw inputError('which-variable', `${source} has only rain, not ${variable}`)
    return writePublished(out, { grid, areas, from, to, mirror, downloader, delayDays, nowMs }, onFile)
  }
  const store = { url, downloader }
  const revisionDays = revisions?.days ?? 0
  return writeEra5(
    out,
    { store, areas, variable: variable ?? 'rain', from, to, delayDays, revisionDays, nowMs },
    onFile,
  )
}
