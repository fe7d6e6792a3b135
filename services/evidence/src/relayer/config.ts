import { channelsSchema, resolveAlerts } from '@nexus/runtime/alerts/config'
import { bucketSchema, resolveBucket } from '@nexus/runtime/backup/bucket'
import {
  address,
  chainSchema,
  hash,
  listenSchema,
  logLevelSchema,
  milliseconds,
  readConfig,
  resolveFrom,
  resolveTls,
  tlsSchema,
  transactionsSchema,
  url,
} from '@nexus/runtime/service/config'
import { coverContractsSchema } from '@nexus/runtime/unpaid/config'
import { z } from 'zod'
import { networkSchema, resolveNetwork } from '../network/settings.ts'
import { resolveSources, type Sources, sourcesSchema } from '../packs/sources-config.ts'
import { scopeConfigSchema } from '../scope/config.ts'
import { publishSchema, resolvePublish } from './publish/config.ts'

const peerSchema = z.strictObject({
  operator: address,
  url,
  /** SHA-256 of the peer's ML-DSA-65 public key. The committee's entry on chain decides; this one must agree with it. */
  pqPublicKeyHash: hash.optional(),
})
export type PeerConfig = z.infer<typeof peerSchema>

export const disputesSchema = z.strictObject({
  /** The DisputeBond contract to try first. The relayer uses only one that the access manager authorises. */
  contract: address.optional(),
  /** Disputes that can be open at the same time. */
  maxOpen: z.int().min(1).max(100).default(100),
  /** How long a live source must contradict the evidence before it is disputed. */
  confirmMs: milliseconds.default(600_000),
  /** Between two looks at the evidence that others anchored. */
  checkMs: milliseconds.default(60_000),
  /** Evidence packs that the operator has checked by hand. The relayer leaves them alone. */
  confirmed: z.array(hash).optional(),
})

export const relayerSchema = z.strictObject({
  operator: z.strictObject({ keystoreFile: z.string(), passphraseFile: z.string(), pqKeyFile: z.string() }),
  chain: chainSchema.extend({
    ...coverContractsSchema.shape,
    registry: address,
    /** After an upgrade: the first generation's registry, to which the component registry writes the caps of feeds. */
    capsRegistry: address.optional(),
    /** The component registry, which says what the seats have recalled or stopped. */
    components: address.optional(),
    /** The EvidenceOutbox contracts of mirrors, whose entries it signs. */
    outboxes: z.array(address).optional(),
    /** No registry event is older. */
    fromBlock: z.int().min(0).default(0),
  }),
  listen: listenSchema,
  /** Where `/health`, `/ready` and `/metrics` are served by plain HTTP too, for probes without a certificate. */
  probes: listenSchema.optional(),
  tls: tlsSchema.optional(),
  peers: z.array(peerSchema).max(31),
  /** This operator's relayers on other chains: what one of them has checked need not be checked again. */
  ownRelayers: z.array(url).max(16).optional(),
  /** By the name of the dataset in a feed's source; one that is not here is obtained as the catalogue says. */
  sources: sourcesSchema,
  /** The feeds to attest; without it every feed whose model is in the catalogue and whose dataset is in `sources`. */
  feeds: z.array(hash).optional(),
  /** The covers and windows that are signed, and how many packs strangers can cause. */
  scope: scopeConfigSchema.optional(),
  /** Feeds that another service signs with this operator's key, such as those of a payment committee. This relayer never does. */
  signedElsewhere: z.array(hash).default([]),
  /** The version of a committee that this operator is to follow. While that is in force, it is ready without being a member. */
  joinsAfter: z.int().min(0).optional(),
  /** Packs of models; without it those of this checkout. */
  packsDir: z.string().optional(),
  storeDir: z.string(),
  /** Where strangers read this operator's packs, proof files and refusals. Left out, the relayer publishes nothing. */
  publish: publishSchema.optional(),
  databaseFile: z.string(),
  /** The database was made with the keys: if it is missing, it was lost, and what it knew of signatures with it. */
  expectDatabase: z.boolean().optional(),
  attestation: z
    .strictObject({
      /** Operator of rank k begins k times this after it accepted a pack. */
      takeOverMs: milliseconds.default(30_000),
      /** Between two attempts to gather a quorum. */
      roundMs: milliseconds.default(5_000),
      peerTimeoutMs: milliseconds.default(5_000),
      /** With a quorum's receipts in hand, how long to wait for the others'. */
      graceMs: milliseconds.default(300),
    })
    .prefault({}),
  packs: z
    .strictObject({
      mostBytes: z.int().min(1_024).max(256_000_000).default(64_000_000),
      /** Received and not yet checked; more are refused until some are. */
      mostPending: z.int().min(1).max(10_000).default(64),
      /** Between two questions to each peer for packs that were missed. */
      pullMs: milliseconds.default(30_000),
      /** Between two attempts at a source that did not answer. */
      sourceRetryMs: milliseconds.default(5_000),
      /** How long an own copy of a source is taken for fresh when a pack disagrees with it. */
      freshMs: milliseconds.default(60_000),
      /** Removes packs from the disk so long after their window ended; left out, it keeps all. */
      keepDays: z.int().min(30).max(36_500).optional(),
      /** Keeps accepted packs in this bucket, and moves those of `storeDir` there. The prefix is this relayer's alone. */
      s3: bucketSchema.optional(),
      /** The bucket that packs are copied from, to `s3` or else to `storeDir`. It is only read. */
      previousS3: bucketSchema.optional(),
      /** For one request to these buckets, with its body. Left out, 30 seconds. */
      s3TimeoutMs: milliseconds.optional(),
    })
    .refine(({ s3, previousS3 }) => !s3 || s3.url !== previousS3?.url, {
      error: '"s3" and "previousS3" must have different URLs',
    })
    .prefault({}),
  /** The relayer disputes false evidence of others also without these settings. Its account pays the bonds. */
  disputes: disputesSchema.optional(),
  transactions: transactionsSchema.prefault({}),
  /** Where it learns of new contracts and operators. Left out, only this file counts. */
  network: networkSchema.optional(),
  /** Who is told of alarms, and how. */
  alerts: channelsSchema.optional(),
  logLevel: logLevelSchema,
})
export type RelayerConfig = Omit<z.infer<typeof relayerSchema>, 'sources'> & { sources: Sources }

/** @throws NexusError `bad-config` */
export function readRelayerConfig(file: string): RelayerConfig {
  const config = readConfig(file, relayerSchema)
  const at = resolveFrom(file)
  const { operator, sources, packs } = config
  return {
    ...config,
    operator: {
      keystoreFile: at(operator.keystoreFile),
      passphraseFile: at(operator.passphraseFile),
      pqKeyFile: at(operator.pqKeyFile),
    },
    ...resolveTls(config, at),
    ...resolveAlerts(config, at),
    ...resolveNetwork(config, at),
    ...resolvePublish(config, at),
    ...(config.packsDir === undefined ? {} : { packsDir: at(config.packsDir) }),
    packs: {
      ...packs,
      ...(packs.s3 && { s3: resolveBucket(packs.s3, at) }),
      ...(packs.previousS3 && { previousS3: resolveBucket(packs.previousS3, at) }),
    },
    sources: resolveSources(sources, at),
    storeDir: at(config.storeDir),
    databaseFile: at(config.databaseFile),
  }
}
