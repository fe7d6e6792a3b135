import { channelsSchema, resolveAlerts } from '@nexus/runtime/alerts/config'
import { address, chainSchema, payingServiceSchema, readPayingConfig, resolveFrom } from '@nexus/runtime/config'
import { coverContractsSchema } from '@nexus/runtime/unpaid/config'
import { z } from 'zod'

export const keeperSchema = payingServiceSchema.extend({
  chain: chainSchema.extend({
    ...coverContractsSchema.shape,
    registry: address,
    policyBook: address,
    termsStore: address,
    /** No event of the suite is older. */
    fromBlock: z.int().min(0).default(0),
    /** The EvidenceHearings contract, whose panels are drawn and whose votes are counted. */
    hearings: address.optional(),
    /** Pools with seasons, to pay out. */
    seasonPools: z.array(address).optional(),
    /** IndexRounds contracts, each of one feed, in which final evidence is recorded. */
    indexRounds: z.array(address).optional(),
  }),
  /** Accuses operators whose report contradicts its pack. Without it, the keeper accuses nobody. */
  accuse: z
    .strictObject({
      /** The OperatorBonds contract. */
      bonds: address,
      /** URLs of operators' relayers, or folders of packs. */
      packs: z.array(z.string().min(1)).min(1),
    })
    .optional(),
  /** Who is told of alarms, and how. */
  alerts: channelsSchema.optional(),
  /** Open evidence is held for its policies when their reporting deadline is nearer than this. */
  holdBeforeDeadlineSeconds: z
    .int()
    .min(0)
    .default(7 * 86_400),
})
export type KeeperConfig = z.infer<typeof keeperSchema>

/** @throws NexusError `bad-config` */
export function readKeeperConfig(file: string): KeeperConfig {
  const config = readPayingConfig(file, keeperSchema)
  return { ...config, ...resolveAlerts(config, resolveFrom(file)) }
}
