import { publishSchema, resolvePublish } from '@nexus/evidence/relayer/publish/config'
import { channelsSchema } from '@nexus/runtime/alerts/config'
import { isPostgresUrl } from '@nexus/runtime/database/postgres'
import {
  address,
  chainSchema,
  milliseconds,
  payingServiceSchema,
  readPayingConfig,
  resolveFrom,
  url,
} from '@nexus/runtime/service/config'
import { z } from 'zod'
import { premiumsSchema, resolvePremiums } from './premiums.ts'

const chain = chainSchema.extend({
  fiatOrders: address,
  /** With it, people without keys are insured in groups and paid in runs. */
  payoutRuns: address.optional(),
  registry: address,
  /** No event of the suite is older. */
  fromBlock: z.int().min(0).default(0),
})

/**
 * Who pays: a template or the settings of a bank account, as `nexus pay` takes them, and the folder in which files are exchanged. With `connection`, as
 * `nexus pay exchange` takes it, the files also go to the bank over HTTP.
 */
const payments = z.strictObject({ template: z.string(), folder: z.string(), connection: z.string().optional() })
type Payments = z.infer<typeof payments>

/** URL of a PostgreSQL database, in place of `databaseFile`. */
const databaseUrl = z.string().refine(isPostgresUrl, 'a URL such as postgresql://host/database').optional()

/** The accounts whose keys a bridge had before, oldest first. */
const formerAccounts = z.array(address).optional()

export const bridgeSchema = payingServiceSchema.extend({
  formerAccounts,
  chain,
  databaseUrl,
  /** The programme's book: a folder, or the URL of a PostgreSQL database. A bridge that sells has one by default. */
  book: z.string().min(1).optional(),
  /** A folder or the settings of a bucket, which a restore of the database leaves alone. Default: beside the vault's key. */
  journal: z.string().min(1).optional(),
  payments,
  vault: z.strictObject({ folder: z.string(), keyFile: z.string() }),
  /** The text that recipients read on their statements. */
  purpose: z.string().min(1).max(140),
  /** Tokens that are taken, and the most that is paid for one of them in the currency of the account. */
  accepts: z
    .array(
      z.strictObject({
        asset: address,
        decimals: z.int().min(0).max(36),
        rate: z.string().regex(/^\d+(\.\d{1,18})?$/),
      }),
    )
    .min(1),
  /** URLs of the members of the payment committee. */
  members: z.array(url).min(1),
  /** Public stores, for a list that no member has. */
  listStores: z.array(url).optional(),
  /** Tells staff of each payment that was made, refused or returned. */
  notices: channelsSchema.optional(),
  /** Also sells covers for mobile money. */
  premiums: premiumsSchema.optional(),
})
export type BridgeConfig = z.infer<typeof bridgeSchema>

const lists = z.strictObject({
  /** The operator's public store, as its relayer has it. Left out, only the member itself serves the lists. */
  publish: publishSchema.optional(),
  /** Other members and public stores, for a list that this member missed. */
  stores: z.array(url).optional(),
  /** Who may store lists, beside the providers. */
  publishers: z.array(address).optional(),
  /** What each of them may store in a day. Left out, 2,000. */
  maxMegabytesPerDay: z.number().positive().optional(),
})

export const memberSchema = payingServiceSchema.extend({
  chain,
  databaseUrl,
  /** Whose payments this member can check. `folder`: its own copy of the answers, in `out/`. */
  providers: z.array(z.strictObject({ address, formerAccounts, payments })).min(1),
  /** Orders that this institution found not to be paid, though the provider does not say so: their IDs, one a line. */
  unpaidFile: z.string().optional(),
  /** This institution's own officers. If two of them sign that their order was paid, that counts as a row of decisions.csv. */
  officers: z.array(address).optional(),
  /** URLs of the other members, which it asks to sign the verdicts that it starts. Left out, `lists.stores`. */
  members: z.array(url).optional(),
  /** Between two looks at the providers, and between two members' turns to start a verdict. Left out, 300 times `chain.pollMs`. */
  turnMs: milliseconds.optional(),
  /** The lists of groups and runs. */
  lists: lists.optional(),
})
export type MemberConfig = z.infer<typeof memberSchema>

const paymentsAt = (at: (file: string) => string, { template, folder, connection }: Payments): Payments => ({
  template: /\.json$/i.test(template) ? at(template) : template, // those of the project go by name
  folder: at(folder),
  ...(connection === undefined ? {} : { connection: at(connection) }),
})

/** @throws NexusError `bad-config` */
export function readBridgeConfig(file: string): BridgeConfig {
  const config = readPayingConfig(file, bridgeSchema)
  const at = resolveFrom(file)
  const { payments, vault, notices, premiums } = config
  return {
    ...config,
    payments: paymentsAt(at, payments),
    vault: { folder: at(vault.folder), keyFile: at(vault.keyFile) },
    ...(config.book !== undefined && !isPostgresUrl(config.book) && { book: at(config.book) }),
    ...(config.journal !== undefined && { journal: at(config.journal) }),
    ...(premiums && { premiums: resolvePremiums(premiums, at) }),
    ...(notices?.mail?.passwordFile
      ? { notices: { ...notices, mail: { ...notices.mail, passwordFile: at(notices.mail.passwordFile) } } }
      : {}),
  }
}

/** @throws NexusError `bad-config` */
export function readMemberConfig(file: string): MemberConfig {
  const config = readPayingConfig(file, memberSchema)
  const at = resolveFrom(file)
  return {
    ...config,
    ...(config.unpaidFile === undefined ? {} : { unpaidFile: at(config.unpaidFile) }),
    ...(config.lists && { lists: { ...config.lists, ...resolvePublish(config.lists, at) } }),
    providers: config.providers.map(one => ({ ...one, payments: paymentsAt(at, one.payments) })),
  }
}
