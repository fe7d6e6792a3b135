import { listGenerations } from '@nexus/chain/generations'
import type { Manifest } from '@nexus/chain/manifest'
import { channelsSchema, resolveAlerts } from '@nexus/runtime/alerts/config'
import { address, chainSchema, payingServiceSchema, readPayingConfig, resolveFrom } from '@nexus/runtime/service/config'
import type { Address } from 'viem'
import { z } from 'zod'

const gas = z.int().min(0)

/** In gas. A day begins at midnight UTC. */
export const limitsSchema = z.strictObject({
  order: gas.default(3_000_000),
  accountPerDay: gas.default(5_000_000),
  /** For all accounts in `membersFile` together. */
  membersPerDay: gas.default(100_000_000),
  /** For all other accounts together. */
  strangersPerDay: gas.default(50_000_000),
  /** For owners who stop a recovery when no other budget is left. */
  stopsPerDay: gas.default(10_000_000),
  /** Reserved for the votes of the members of all rails together. Half of it is held for them in equal parts. It applies only with `chain.railFactories`. */
  votesPerDay: gas.default(100_000_000),
  /** The most that one rail can use of `votesPerDay`. */
  railPerDay: gas.default(25_000_000),
})
export type Limits = z.infer<typeof limitsSchema>

/** The settings of a gas payer, without its key. */
export const settingsSchema = payingServiceSchema.omit({ account: true, tls: true, retryMs: true }).extend({
  chain: chainSchema.extend({
    /** The PasskeyAccounts contract. */
    accounts: address,
    /** It pays for calls of these contracts. */
    contracts: z.array(address),
    /** It also pays for calls of the rounds and the distributions that these factories open. */
    roundFactory: address.optional(),
    distributionFactory: address.optional(),
    /** Their predecessors, after an upgrade. */
    earlierFactories: z
      .array(z.strictObject({ rounds: address.optional(), distributions: address.optional() }))
      .optional(),
    /** The residents of these registers count as members. */
    registers: z.array(address).optional(),
    /** It pays for votes on the rails that these factories have opened. If left out, it pays on the rails that `roundFactory` accepts, and reserves no gas for them. */
    railFactories: z.array(address).optional(),
    /** Only the rails with these governors share `votesPerDay`. By default all do, unless anyone can open a rail. */
    governors: z.array(address).optional(),
  }),
  limits: limitsSchema.prefault({}),
  /** Text with the accounts of your own people. It is read for each order. */
  membersFile: z.string().optional(),
  alerts: channelsSchema.optional(),
})
export type Settings = z.infer<typeof settingsSchema>

const configSchema = settingsSchema.extend(payingServiceSchema.pick({ account: true, retryMs: true }).shape)

/** @throws NexusError `bad-config` */
export function readGasPayerConfig(file: string): z.infer<typeof configSchema> {
  const config = readPayingConfig(file, configSchema)
  const at = resolveFrom(file)
  return { ...config, ...resolveAlerts(config, at), membersFile: config.membersFile && at(config.membersFile) }
}

/** The setting `chain` for a deployment: its tokens, and what households do with them. */
export function chainOf(manifest: Manifest, rpcUrls: readonly string[], accounts: Address) {
  const { chainId, assets, funding, distributions, earlier } = manifest
  const paid = listGenerations(manifest).flatMap(
    ({ contracts, policyBook, covers, pools, grievance, distributions }) => [
      ...Object.values(assets),
      ...[contracts?.['CoverPools'], policyBook, covers?.book],
      ...Object.values(pools),
      ...[grievance?.rail, grievance?.ledger, grievance?.orders, manifest.commons, distributions],
    ],
  )
  const railFactories = [...new Set(listGenerations(manifest).flatMap(({ rails }) => rails?.factory ?? []))]
  return {
    chainId,
    rpcUrls,
    accounts,
    contracts: [...new Set(paid)].filter(one => one !== undefined),
    roundFactory: funding?.factory,
    distributionFactory: distributions,
    ...(railFactories.length > 0 && { railFactories }),
    ...(earlier && {
      earlierFactories: earlier.map(one => ({ rounds: one.funding?.factory, distributions: one.distributions })),
    }),
  }
}
