import path from 'node:path'
import { networkSchema, resolveNetwork } from '@nexus/evidence/network/settings'
import { inputError } from '@nexus/kit/errors'
import { channelsSchema, resolveAlerts } from '@nexus/runtime/alerts/config'
import {
  address,
  chainSchema,
  payingServiceSchema,
  readPayingConfig,
  resolveFrom,
  url,
} from '@nexus/runtime/service/config'
import { replicaSchema } from '@nexus/runtime/service/replica'
import { coverContractsSchema } from '@nexus/runtime/unpaid/config'
import { z } from 'zod'
import { resolveSubscriptions, subscriptionsSchema } from '../subscriptions/config.ts'
import { mirrorSettingsSchema } from './mirror-settings.ts'

const gasPerDay = z.int().min(0)

/** Limits what strangers can make the keeper spend. */
const gasSchema = z.strictObject({
  /** The size of each daily budget. */
  maxPerDay: gasPerDay.default(50_000_000),
  /** The keeper sends no smaller payment, in whole tokens. */
  minTokens: z.number().min(0).max(1e9).default(0.1),
  /** Pools that have a daily budget of their own, by ID. */
  pools: z.record(z.string().regex(/^0x[0-9a-f]{60}0000$/, 'the ID of a pool, in lower case'), gasPerDay).default({}),
  /** Contracts whose deliveries of evidence have a daily budget of their own, by address. */
  recipients: z.record(address, gasPerDay).optional(),
})

export const keeperSchema = payingServiceSchema.extend({
  chain: chainSchema.extend({
    ...coverContractsSchema.shape,
    registry: address,
    termsStore: address,
    /** No event of the suite is older. */
    fromBlock: z.int().min(0).default(0),
    /** The EvidenceHearings contract, whose panels are drawn, whose votes are counted and whose findings are executed. */
    hearings: address.optional(),
    /** Pools with seasons, to pay out. */
    seasonPools: z.array(address).optional(),
    /** FeedAggregator and IndexRounds contracts, each of one feed, in which final evidence is recorded. */
    indexRounds: z.array(address).optional(),
    /** Those of `indexRounds` whose feed has ended. They raise no alarm when they stop answering. */
    endedRounds: z.array(address).optional(),
    /** EvidenceGateway contracts, beside the one that follows from `registry` and `bonds`. */
    gateways: z.array(address).optional(),
    /** The DistributionFactory, for the lists in `listsDir`. */
    distributions: address.optional(),
    /** The FiatOrders contract, for lists whose households are paid by bank or phone. */
    fiatOrders: address.optional(),
    /** The PayoutRuns contract, for late runs, and for lists that are paid by runs. */
    payoutRuns: address.optional(),
    /** The contracts of complaints. Hearings need `panels` for draws by time. */
    grievance: z
      .strictObject({ rail: address, panels: address, ledger: address, orders: address, register: address })
      .optional(),
    /** The RoundFactory of funding rounds. */
    fundingRounds: address.optional(),
    /** With the RailFactory and the RailBook, the keeper queues and executes what rails have passed. */
    railFactory: address.optional(),
    /** The successors of `railFactory`, which stays the network's first. */
    laterRailFactories: z.array(address).optional(),
    railBook: address.optional(),
    /** The NexusValidationModule, whose passed decisions are executed. */
    nvm: address.optional(),
    /** The EvidenceBonds contract, which pays compensation for false evidence. */
    bonds: address.optional(),
    /** The PoolCompensation contract. With it and `bonds`, the keeper reports the losses of covers of pools. */
    poolCompensation: address.optional(),
    /** The Facilities contract. With it, the keeper rolls standing orders and pays the other investors. */
    facilities: address.optional(),
    /** The SharedLimits contract. With it, the keeper credits and pays the members who share the limit of a cover. */
    sharedLimits: address.optional(),
    /** The FeedFees contract. With it, the keeper pays operators from sponsors' budgets; with `poolCompensation` too, their share of premiums. */
    feedFees: address.optional(),
    /** The DisputeBond contract, whose bonds and rewards are paid out. */
    disputeBond: address.optional(),
  }),
  /** The folder of lists. Left out, "lists" beside the configuration. */
  listsDir: z.string().optional(),
  /** Distributions that other keepers serve: the keeper raises no alarm for their missing file. */
  ignoredLists: z.array(address).default([]),
  /** How each officer of a list is told of payments that wait for them, by account. */
  officers: z.record(z.string().regex(/^0x[0-9a-fA-F]{40}$/, 'a 20-byte address'), channelsSchema).optional(),
  /** Servers of the drand network that draws by time use, each with the network's hash in its path. */
  drandUrls: z.array(url).max(8).default([]),
  gas: gasSchema.prefault({}),
  /** Accuses operators whose report contradicts its pack. Without it, the keeper searches no packs. */
  accuse: z
    .strictObject({
      /** The OperatorBonds contract. */
      bonds: address,
      /** URLs of operators' relayers, or folders of packs. */
      packs: z.array(z.string().min(1)).min(1),
    })
    .optional(),
  /** By name: the mirrors on other chains, to which it carries final evidence. */
  mirrors: z.record(z.string(), mirrorSettingsSchema).optional(),
  /** Sends events to subscribers. */
  subscriptions: subscriptionsSchema.optional(),
  /** Its share of the work, among several keepers. */
  replica: replicaSchema.optional(),
  /** Where it learns of new contracts and operators. Left out, only this file counts. */
  network: networkSchema.optional(),
  /** Who is told of alarms, and how. */
  alerts: channelsSchema.optional(),
  /** Open evidence is held for its policies when their reporting deadline is nearer than this. */
  holdBeforeDeadlineSeconds: z
    .int()
    .min(0)
    .default(7 * 86_400),
})
export type KeeperConfig = z.infer<typeof keeperSchema> & {
  /** Those of `accuse.packs` that come from operators' cards. */
  adoptedStores?: readonly string[]
  /** The public stores on the operators' cards, which have their signatures for mirrors. */
  cardStores?: readonly string[]
}

/** @throws NexusError `bad-config` */
export function readKeeperConfig(file: string): KeeperConfig {
  const config = readPayingConfig(file, keeperSchema)
  const at = resolveFrom(file)
  const [atHome] = Object.entries(config.mirrors ?? {}).filter(
    ([, { chain }]) => chain.chainId === config.chain.chainId,
  )
  if (atHome)
    throw inputError(
      'bad-config',
      `${file}: mirrors.${atHome[0]}.chain.chainId must be another chain than the keeper's own`,
      { file },
    )
  const officers = Object.entries(config.officers ?? {}).map(([account, alerts]) => [
    account,
    resolveAlerts({ alerts }, at).alerts,
  ])
  return {
    ...config,
    ...resolveAlerts(config, at),
    ...resolveNetwork(config, at),
    ...(config.officers && { officers: Object.fromEntries(officers) }),
    ...(config.subscriptions && { subscriptions: resolveSubscriptions(config.subscriptions, at) }),
    listsDir: at(config.listsDir ?? 'lists'),
  }
}

export const listsFolder = ({ listsDir, databaseFile }: KeeperConfig): string =>
  listsDir ?? path.join(path.dirname(databaseFile), 'lists')
