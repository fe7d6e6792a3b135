/** What a keeper needs to know of each mirror that it serves. */
import type { Manifest } from '@nexus/chain/manifest'
import { listMirrors } from '@nexus/chain/mirrors'
import { address, chainSchema, hash, transactionsSchema, url } from '@nexus/runtime/service/config'
import { z } from 'zod'

export const DEFAULT_FEES_PER_DAY = '0.01'

export const feesPerDaySchema = z
  .string()
  .regex(/^\d{1,9}(\.\d{1,18})?$/, 'an amount of the currency for gas, such as "0.01"')

export const mirrorSettingsSchema = z.strictObject({
  /** The second chain. The keeper pays there from the same account. In a node, `rpcUrls` come from node.json. */
  chain: chainSchema.extend({
    /** No event of the mirror is older. */
    fromBlock: z.int().min(0).default(0),
    /** The EvidenceMirror contract. */
    mirror: address,
    /** The EvidenceGateway that reads the mirror. */
    gateway: address.optional(),
    /** The FeedAggregator contracts that read the mirror, in which accepted evidence is recorded. */
    indexRounds: z.array(address).default([]),
  }),
  /** The EvidenceOutbox contract, on the keeper's own chain. */
  outbox: address,
  /** No event of the outbox is older. */
  fromBlock: z.int().min(0).default(0),
  /** The IDs of the feeds that the outbox sends. */
  feeds: z.array(hash).min(1),
  /** The most that the keeper pays the bridge in a day, in the currency for gas of its own chain. */
  maxFeesPerDay: feesPerDaySchema.default(DEFAULT_FEES_PER_DAY),
  /** The most that it pays for one retraction or hand-over, which never wait for that budget. Left out, 0.1, or `maxFeesPerDay` if that is more. */
  maxFee: feesPerDaySchema.optional(),
  /** The URLs of public stores with the operators' signatures, beside `accuse.packs` and the stores on the operators' cards. */
  stores: z.array(url).optional(),
  /** For the second chain. Left out, the defaults of that chain. */
  transactions: transactionsSchema.optional(),
})
export type MirrorSettings = z.infer<typeof mirrorSettingsSchema>

/** Returns the field `mirrors` of keeper.json without endpoints and budgets, or undefined if the network has no mirror. */
export function describeMirrors(manifest: Manifest) {
  const entries = listMirrors(manifest).map(({ name, chainId, fromBlock, mirror, gateway, ...record }) => {
    const feeds = Object.values(record.feeds)
    const settings = {
      chain: { chainId, fromBlock, mirror, gateway, indexRounds: feeds.map(({ aggregator }) => aggregator) },
      outbox: record.outbox,
      fromBlock: record.homeFromBlock,
      feeds: feeds.map(({ feedId }) => feedId),
    }
    return [name, settings] as const
  })
  return entries.length > 0 ? Object.fromEntries(entries) : undefined
}
