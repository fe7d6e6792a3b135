/** What the last apply gave the node's services, in any generation. */
import { existsSync } from 'node:fs'
import path from 'node:path'
import { sourcesSchema } from '@nexus/evidence/packs/sources-config'
import { readSettings } from '@nexus/runtime/backup/named-files'
import { NODE_FILE } from '@nexus/runtime/service/config'
import { z } from 'zod'
import { names } from './folder.ts'
import { readPath, type Settings } from './overlay.ts'

const rolesSchema = z.record(z.string(), z.array(z.string()))

/** Of the services that the node runs. A retired one keeps old settings. */
function readConfigs(networkFile: string): Settings[] {
  const at = (name: string) => path.resolve(path.dirname(networkFile), names.node, name)
  if (!existsSync(at(NODE_FILE))) return []
  return Object.values(rolesSchema.safeParse(readSettings(at(NODE_FILE))['roles']).data ?? {})
    .flatMap(words => words.filter((_, n) => words[n - 1] === '--config').map(at))
    .filter(existsSync)
    .map(readSettings)
}

/** Returns what most operators read under a name, without their own logins and moves. */
export function findAppliedSource(networkFile: string, dataset: string) {
  const all = readConfigs(networkFile).flatMap(({ sources }) => sourcesSchema.safeParse(sources).data?.[dataset] ?? [])
  const shared = all.map(one => {
    if (one.kind !== 'http') return one
    const { kind, baseUrl, licence, replaces, alsoAt, ofRail } = one
    return {
      kind,
      baseUrl,
      licence,
      ...(replaces && { replaces }),
      ...(alsoAt && { alsoAt }),
      ...(ofRail && { ofRail }),
    }
  })
  const groups = [...Map.groupBy(shared, one => JSON.stringify(one)).values()]
  return groups.sort((a, b) => b.length - a.length)[0]?.[0]
}

export const isAppliedPool = (networkFile: string, pool: string): boolean =>
  readConfigs(networkFile)
    .flatMap(settings => readPath(settings, ['premiums', 'offers']) ?? [])
    .some(offer => readPath(offer, ['pool']) === pool)
