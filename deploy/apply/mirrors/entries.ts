/** The rules of the field `mirrors` that its schema cannot state. */
import { NO_COVERS_ON_MIRROR } from '@nexus/chain/mirrors'
import { isObject, readPath } from '../overlay.ts'
import type { NetworkFile } from '../schema.ts'
import type { MirrorEntry } from './schema.ts'

/** Returns what an entry fixes permanently, under the names that the manifest has for it. */
export const listFixedFields = (file: NetworkFile, entry: MirrorEntry) => ({
  chainId: entry.chain.id,
  homeMailbox: entry.homeMailbox,
  mailbox: entry.mailbox,
  homeDomain: entry.homeDomain ?? file.chain.id,
  domain: entry.domain ?? entry.chain.id,
  securityModule: entry.securityModule,
  feeds: entry.feeds.toSorted(),
})

const COVER_FIELDS = ['covers', 'pools', 'payments', 'systems', 'token']

/** Names the fields that ask for covers on a mirror. The schema would only call them unknown. @param json as it was written */
export function findCoverFields(json: unknown): string[] {
  const mirrors = readPath(json, ['mirrors'])
  return Object.entries(isObject(mirrors) ? mirrors : {}).flatMap(([name, entry]) =>
    COVER_FIELDS.filter(field => readPath(entry, [field]) !== undefined).map(
      field => `remove mirrors.${name}.${field}: ${NO_COVERS_ON_MIRROR}`,
    ),
  )
}

/** Lists what is wrong with the mirrors on any chain. */
export function checkMirrors(file: NetworkFile): string[] {
  const known = Object.keys(file.feeds ?? {})
  const remedy = known.length > 0 ? `use one of: ${known.join(', ')}` : 'add it to "feeds"'
  const entries = Object.entries(file.mirrors ?? {})
  const routes = entries.map(([, entry]) => JSON.stringify(listFixedFields(file, entry)))
  return entries.flatMap(([name, { chain, feeds }], index) => {
    const problems = feeds.flatMap((feed, n) => {
      if (!known.includes(feed)) return `mirrors.${name}.feeds: unknown feed "${feed}"; ${remedy}`
      return feeds.indexOf(feed) < n ? `mirrors.${name}.feeds has "${feed}" twice` : []
    })
    if (chain.id === file.chain.id)
      problems.push(`mirrors.${name}.chain.id is that of the network's own chain, whose contracts need no mirror`)
    const twin = entries.find((_, n) => n < index && routes[n] === routes[index])
    if (twin) problems.push(`mirrors.${name} repeats mirrors.${twin[0]}: remove one`)
    return problems
  })
}
