import { existsSync, statSync } from 'node:fs'
import type { Hex } from '@nexus/kit/canonical'
import { formatUtcSeconds } from '@nexus/kit/time'
import type { Store } from '@nexus/runtime/database/sqlite'
import { bad, type Finding, good } from '@nexus/runtime/doctor/finding'
import { openPack } from '../../../aep/pack.ts'
import { readStoredPack } from '../../../aep/stored-pack.ts'
import { unzipPack } from '../../../aep/zip.ts'
import { datasetsOf } from '../../../packs/feed-sources.ts'
import { readSecret } from '../../../packs/login.ts'
import type { RelayerConfig } from '../../config.ts'
import { readKeptPack } from '../../s3/check.ts'

/** A dataset, and the end of a feed's latest window that read it, in unix seconds. */
interface Use {
  dataset: string
  to_s: number
}

const latestPacks = (store: Store) =>
  store.all<{ aep_id: Hex; to_s: number }>(
    `SELECT aep_id, max(to_s) AS to_s FROM packs WHERE state IN ('accepted', 'archived') GROUP BY feed_id`,
  )

/** Reads the latest pack of each feed from the folder or the bucket, if any source is a copy. @throws NexusError `pack-store-unavailable` */
export async function readPinnedUses(config: RelayerConfig, store: Store): Promise<Use[]> {
  if (!Object.values(config.sources).some(({ kind }) => kind === 'pinned')) return []
  const uses: Use[] = []
  for (const { aep_id, to_s } of latestPacks(store)) uses.push(...usesIn(await readKeptPack(config, aep_id), to_s))
  return uses
}

/**
 * Finds data sources that are older than the evidence they are to check: an own copy that was made before the latest window of a feed ended,
 * or a service that does not answer while packs wait for it.
 * @param used left out, as the packs in `storeDir` say
 */
export function checkSources(
  { sources, storeDir }: Pick<RelayerConfig, 'sources' | 'storeDir'>,
  store: Store,
  used = usesInFolder(storeDir, store),
): Finding[] {
  const findings: Finding[] = []
  for (const [dataset, access] of Object.entries(sources))
    if (access.kind === 'pinned' && !existsSync(access.path))
      findings.push(bad('sources', `${access.path}, your copy of ${dataset}, does not exist`, 'Put the file back.'))
  for (const access of Object.values(sources))
    try {
      if ('loginFile' in access && access.loginFile) readSecret(access.loginFile)
    } catch (error) {
      findings.push(
        bad('sources', (error as Error).message, 'Put the login there, readable only by its owner and group.'),
      )
    }
  for (const { dataset, to_s } of used) {
    const access = sources[dataset]
    const retrievedAt =
      access?.kind === 'pinned'
        ? (access.retrievedAt ?? statSync(access.path, { throwIfNoEntry: false })?.mtime.toISOString())
        : undefined
    if (retrievedAt !== undefined && Date.parse(retrievedAt) < to_s * 1000)
      findings.push(
        bad(
          'sources',
          `your copy of ${dataset} is of ${retrievedAt}, but evidence goes to ${formatUtcSeconds(to_s)}`,
          'Get a newer copy, and set its retrievedAt in the configuration, if it is there.',
        ),
      )
  }
  const waiting = store.all<{ reason: string; packs: number }>(
    `SELECT json_extract(differences, '$[0].mine') AS reason, count(*) AS packs FROM packs
     WHERE state = 'received' AND json_extract(differences, '$[0].check') LIKE 'source-%' GROUP BY reason`,
  )
  for (const { reason, packs } of waiting)
    findings.push(bad('sources', `${packs} packs wait for a source: ${reason}`, 'Check your access to this source.'))
  return findings.length > 0 ? findings : [good('sources', 'no copy is outdated, and no pack waits for one')]
}

const usesInFolder = (storeDir: string, store: Store): Use[] =>
  latestPacks(store).flatMap(({ aep_id, to_s }) => {
    const zip = readStoredPack(storeDir, aep_id)
    return zip ? usesIn(unzipPack(zip), to_s) : []
  })

function usesIn(files: Parameters<typeof openPack>[0] | undefined, to_s: number): Use[] {
  if (!files) return []
  const { feed } = openPack(files).documents['claims.json']
  return datasetsOf(feed).map(({ name }) => ({ dataset: name, to_s }))
}
