/** The field `mirrors` of the network file. */
import { NO_COVERS_ON_MIRROR } from '@nexus/chain/mirrors'
import { repeatRequestSchema } from '@nexus/evidence/scope/repeats'
import { DEFAULT_FEES_PER_DAY, feesPerDaySchema } from '@nexus/payout/keeper/mirror-settings'
import { url } from '@nexus/runtime/service/config'
import { z } from 'zod'
import { address } from '../../network/parameters.ts'
import { isObject, readPath } from '../overlay.ts'
import { gasSchema } from '../payments/schema.ts'
import type { NetworkFile } from '../schema.ts'

const name = repeatRequestSchema.shape.name
const domain = z.uint32().optional()

const mirrorEntrySchema = z.strictObject({
  chain: z.strictObject({
    id: z.int().positive().describe('The ID of the second chain'),
    publicRpc: z.array(url).min(1).max(8).describe('Its endpoints without a key. They become public'),
    rpcFile: z
      .string()
      .min(1)
      .optional()
      .describe('A secret file with your own endpoints, one on each line. Apply and the keeper then use those'),
  }),
  homeMailbox: address.describe("Hyperlane's mailbox on the network's own chain"),
  mailbox: address.describe("Hyperlane's mailbox on the second chain"),
  homeDomain: domain.describe("Hyperlane's number for the network's own chain. Default: the chain's ID"),
  domain: domain.describe("Hyperlane's number for the second chain. Default: the chain's ID"),
  securityModule: address
    .optional()
    .describe("The contract on the second chain that checks Hyperlane's messages. Default: that of the mailbox"),
  feeds: z.array(name).min(1).describe('Names from "feeds". The list cannot change later'),
  gas: gasSchema.describe('For the keeper on the second chain. Apply refills an account that has less than half'),
  maxFeesPerDay: feesPerDaySchema
    .default(DEFAULT_FEES_PER_DAY)
    .describe("The most that the keeper pays Hyperlane in a day, in the currency of the network's own chain"),
})
export type MirrorEntry = z.infer<typeof mirrorEntrySchema>

export const mirrorsSchema = z.record(name, mirrorEntrySchema)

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
