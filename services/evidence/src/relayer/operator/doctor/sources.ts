import { existsSync, readFileSync, statSync } from 'node:fs'
import path from 'node:path'
import { formatUtcSeconds } from '@nexus/kit/time'
import { bad, type Finding, good } from '@nexus/runtime/finding'
import type { Store } from '@nexus/runtime/sqlite'
import { openPack } from '../../../aep/pack.ts'
import { unzipPack } from '../../../aep/zip.ts'
import { datasetsOf } from '../../../packs/feed-sources.ts'
import type { RelayerConfig } from '../../config.ts'

/**
 * Finds data sources that are older than the evidence they are to check: an own copy that was made before the latest window of a feed ended,
 * or a service that does not answer while packs wait for it.
 */
export function checkSources(
  { sources, storeDir }: Pick<RelayerConfig, 'sources' | 'storeDir'>,
  store: Store,
): Finding[] {
  const findings: Finding[] = []
  for (const [dataset, access] of Object.entries(sources))
    if (access.kind === 'pinned' && !existsSync(access.path))
      findings.push(bad('sources', `${access.path}, your copy of ${dataset}, does not exist`, 'Put the file back.'))
  const latest = store.all<{ aep_id: string; to_s: number }>(
    `SELECT aep_id, max(to_s) AS to_s FROM packs WHERE state IN ('accepted', 'archived') GROUP BY feed_id`,
  )
  const used = latest.flatMap(({ aep_id, to_s }) =>
    datasetsIn(path.join(storeDir, `${aep_id}.zip`)).map(dataset => ({ dataset, to_s })),
  )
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
  return findings.length > 0 ? findings : [good('sources', 'as new as the evidence')]
}

function datasetsIn(zip: string): readonly string[] {
  if (!existsSync(zip)) return []
  const { feed } = openPack(unzipPack(new Uint8Array(readFileSync(zip)))).documents['claims.json']
  return datasetsOf(feed).map(({ name }) => name)
}
