import { mkdirSync, renameSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { inputError } from '@nexus/kit/errors'
import { readJsonFile } from '@nexus/kit/read-file'
import { isAddress } from 'viem/utils'
import { z } from 'zod'
import { systemNames } from './systems.ts'

type Hex = `0x${string}`

const address = z.string().refine(text => isAddress(text), 'an address with its checksum') as unknown as z.ZodType<Hex>
const hash = z.string().regex(/^0x[0-9a-f]{64}$/) as unknown as z.ZodType<Hex>

/** The NVM: who decides over the suite. */
const governanceSchema = z.strictObject({
  safe: address,
  nvm: address,
  nvmGuard: address,
  actionClasses: address,
  constitution: address,
  /** Safe's MultiSendCallOnly, as the class table knows it. */
  multiSend: address,
})

/** The registries of the NVM and the rails. New networks have no proposals (NIPs) and no charters. */
const registriesSchema = z.strictObject({ nip: address.optional(), component: address, charter: address.optional() })

const railsSchema = z.strictObject({
  /** It opens new rails. Its views answer for all rails, but its events only for its own: see `listRailFactories`. */
  factory: address,
  /** The closed factories that it succeeds, oldest first. Their rails go on. */
  earlierFactories: z.array(address).optional(),
  book: address,
  competence: address,
  evidenceGuard: address,
  effectsGuard: address,
})

/** Rounds of quadratic funding. */
const fundingSchema = z.strictObject({
  factory: address,
  /** MatchPosts (frozen): where results that are computed off chain are posted. */
  posts: address.optional(),
  /** An attestation service (EAS). */
  attestations: address.optional(),
})

/** Cases, their arbiters, and what rulings order. */
const grievanceSchema = z.strictObject({
  rail: address,
  desk: address,
  ledger: address,
  register: address,
  panels: address,
  respondents: address,
  orders: address,
})

/** A mirror copies the final evidence of some feeds to a second chain. Fields that begin with `home` are of the network's chain. */
const mirrorSchema = z.strictObject({
  /** The ID of the second chain. */
  chainId: z.int().positive(),
  /** Endpoints of the second chain that need no key. */
  publicRpc: z.array(z.url({ protocol: /^https?$/ })).min(1),
  /** The EvidenceOutbox, on the network's chain. */
  outbox: address,
  /** The EvidenceMirror, on the second chain. */
  mirror: address,
  /** The EvidenceGateway that reads the mirror. */
  gateway: address,
  /** Hyperlane's mailboxes, and its numbers for the two chains. */
  homeMailbox: address,
  mailbox: address,
  homeDomain: z.int().nonnegative(),
  domain: z.int().nonnegative(),
  /** The contract that checks Hyperlane's messages for the mirror. Absent where that is the mailbox's default. */
  securityModule: address.optional(),
  /** The outbox has no event before the first of these blocks, and the mirror none before the second. */
  homeFromBlock: z.int().nonnegative(),
  fromBlock: z.int().nonnegative(),
  /** The version of the committee that the mirror began with. */
  firstCommittee: z.int().positive(),
  /** By name: the feed's ID, and its FeedAggregator on the second chain. */
  feeds: z.record(z.string(), z.strictObject({ feedId: hash, aggregator: address })),
  /** The network no longer serves this mirror. */
  ended: z.literal(true).optional(),
})

const generationSchema = z.strictObject({
  chainId: z.int().positive(),
  /** Hash of block 0: a local chain that was started anew is another chain. If the deployer's node had no block 0, of a later block. */
  genesis: hash,
  /**
   * A block that was final at the deployment: it identifies the chain on nodes that have dropped block 0. Null if the deployer's node
   * had neither block 0 nor a final block.
   */
  checkpoint: z.strictObject({ number: z.int().nonnegative(), hash }).nullable().optional(),
  /** Nothing of the suite happened before this block. */
  deployedAtBlock: z.int().nonnegative(),
  /** What the network offers beside its seats. Absent where it offers everything. Read it with `hasSystem`. */
  systems: z.array(z.enum(systemNames)).optional(),
  accessManager: address,
  registry: address,
  termsStore: address,
  /** PolicyBook (frozen). */
  policyBook: address.optional(),
  /** CoverStore and CoverBook (frozen). */
  covers: z.strictObject({ store: address, book: address }).optional(),
  /** By name. */
  pools: z.record(z.string(), address),
  /** The other contracts of pools with seasons, by their name in `pools`. */
  seasonPools: z.record(z.string(), z.strictObject({ juniorShares: address, idleCapital: address })).optional(),
  /** By symbol. */
  assets: z.record(z.string(), address),
  registries: registriesSchema.optional(),
  rails: railsSchema.optional(),
  /** The commons & equity fund. */
  commons: address.optional(),
  /** EvidenceBonds, or the frozen OperatorBonds: see `hasEvidenceBonds`. */
  operatorBonds: address.optional(),
  /** PolicyCompensation (frozen): answers for policies that false evidence harmed. */
  compensation: address.optional(),
  /** Fees that sponsors pay to the operators of a feed. */
  feedFees: address.optional(),
  /** Opens lists of households that share payouts. */
  distributions: address.optional(),
  /** Payouts to bank accounts and phones. */
  fiatOrders: address.optional(),
  /** Group covers, and payouts to many people as one order. Networks of earlier releases lack it. */
  payoutRuns: address.optional(),
  /** Who orders the payouts of the covers that the network's own provider sells. Their duties come from this. */
  officers: z.strictObject({ provider: address, initiator: address, approver: address }).optional(),
  /** The accounts that the network's bridge had before, oldest first. Their keys are revoked. */
  formerProviders: z.array(address).optional(),
  /** The register of field stations. */
  devices: address.optional(),
  funding: fundingSchema.optional(),
  grievance: grievanceSchema.optional(),
  /** Where a dispute costs a bond. */
  disputeBond: address.optional(),
  /** Contracts without a field of their own, by name. */
  contracts: z.record(z.string(), address).optional(),
  /** By name. */
  mirrors: z.record(z.string(), mirrorSchema).optional(),
  /** Base URLs where strangers read evidence packs with their receipts. Nothing that they serve is trusted. */
  publicStores: z.array(z.url({ protocol: /^https?$/ })).optional(),
  /** Where officers hand in the lists of their runs: the members of the payment committee. Strangers read `publicStores`. */
  listStores: z.array(z.url({ protocol: /^https?$/ })).optional(),
  /** Absent where nobody has handed the powers over. */
  governance: governanceSchema.optional(),
})

export const manifestSchema = generationSchema.extend({
  /** The contracts before each upgrade, oldest first. They go on paying what they sold. */
  earlier: z.array(generationSchema).optional(),
})

export type Governance = z.infer<typeof governanceSchema>

export type MirrorRecord = z.infer<typeof mirrorSchema>

/** Where the suite lives on one chain: the only source of addresses. */
export type Manifest = z.infer<typeof manifestSchema>

/** @throws NexusError `manifest-unreadable`, `manifest-invalid` */
export function readManifest(file: string): Manifest {
  let json: unknown
  try {
    json = readJsonFile(file)
  } catch (cause) {
    throw inputError('manifest-unreadable', `${file} is not a readable manifest: ${(cause as Error).message}`, { file })
  }
  const parsed = manifestSchema.safeParse(json)
  if (parsed.success) return parsed.data
  const problems = parsed.error.issues.map(issue => `${issue.path.join('.')}: ${issue.message}`)
  throw inputError('manifest-invalid', `${file} is no manifest: ${problems.join('; ')}`, { file, problems })
}

export function writeManifest(file: string, manifest: Manifest): void {
  mkdirSync(path.dirname(file), { recursive: true })
  writeFileSync(`${file}.part`, `${JSON.stringify(manifestSchema.parse(manifest), null, 2)}\n`)
  renameSync(`${file}.part`, file)
}
