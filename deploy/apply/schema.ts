/** The network file. `standards/network.schema.json` is made from this schema. */

import { sourcesSchema } from '@nexus/evidence/packs/sources-config'
import { channelsSchema } from '@nexus/runtime/alerts/config'
import { bucketSchema, publicUrlSchema } from '@nexus/runtime/backup/bucket'
import { backupSchema } from '@nexus/runtime/backup/config'
import { claimsSchema } from '@nexus/runtime/network/card'
import { DEFAULT_NODE_PORT, heartbeatSchema } from '@nexus/runtime/node/config'
import { listenSchema, url } from '@nexus/runtime/service/config'
import { signerSchema } from '@nexus/runtime/signer/schema'
import { zeroAddress } from 'viem'
import { z } from 'zod'
import { address, parametersSchema } from '../network/parameters.ts'
import { arbiterIssuersSchema, nvmSchema, seatSchema, seatsSchema } from '../network/seats.ts'
import { feedsSchema } from './feeds/schema.ts'
import { mirrorsSchema } from './mirrors/schema.ts'
import { gasSchema, paymentsSchema } from './payments/schema.ts'

const account = address.refine(text => text !== zeroAddress, 'an address other than zero')
const fileName = z.string().min(1)
const settings = z.record(z.string(), z.unknown())

const signer = signerSchema.optional()

const safeSchema = z
  .strictObject({
    address: account.optional().describe('The plan names that of a new Safe'),
    owners: z.array(account).min(1).max(20),
    threshold: z.int().min(1).describe('How many owners must sign'),
    recoverable: z
      .boolean()
      .optional()
      .describe('The seats, or without seats the admin, can replace its owners after 90 days, unless they cancel'),
    recovery: z.iso
      .date()
      .optional()
      .describe(
        "Today's date starts a recovery: the listed owners get the Safe without its present owners' signatures",
      ),
  })
  .refine(({ recovery, recoverable }) => !recovery || recoverable, '"recoverable": true beside "recovery"')
  .refine(({ owners, threshold }) => threshold <= owners.length, 'a threshold of at most the number of owners')
  .refine(
    ({ owners, address }) => new Set([...owners, address]).size > owners.length,
    'different owners, without the Safe itself',
  )
  .refine(({ owners }) => !owners.some(one => /^0x0+1$/.test(one)), 'owners other than 0x…01, which a Safe reserves')

export const operatorUrl = publicUrlSchema.refine(
  text => /^https:\/\/[^/]+$/.test(text),
  'an https URL without a path, such as https://node.example.org:7421',
)

export const ownOperatorSchema = z.strictObject({
  name: z
    .string()
    .regex(/^[a-z]([a-z0-9-]{0,24}[a-z0-9])?$/, 'up to 26 small letters, digits and hyphens')
    .refine(name => !/^(node|site|keeper|relayer)$|observatory$/.test(name), 'another name: a service has this one')
    .describe('Its folder below node/. A new name makes a new key'),
  url: operatorUrl.describe('Where the other operators reach it. It listens on this port'),
  signer,
  store: z
    .strictObject({ publicUrl: publicUrlSchema, s3: bucketSchema })
    .optional()
    .describe('A bucket for its public packs, in place of a folder of the site'),
})

export const partnerSchema = z.strictObject({
  card: fileName.describe('The file that `nexus node join` wrote'),
  sponsored: z
    .boolean()
    .default(false)
    .describe('The admin posts its bond, and gives it its first gas and dispute bonds'),
  member: url.optional().describe('Where your bridge asks it to confirm payments: its --member-url'),
})

const channels = z
  .strictObject({
    mail: channelsSchema.shape.mail,
    webhook: z
      .strictObject({ url: url.optional(), urlFile: fileName.optional(), secretFile: fileName.optional() })
      .refine(one => (one.url === undefined) !== (one.urlFile === undefined), 'a webhook with "url" or "urlFile"')
      .optional(),
    pauseSeconds: channelsSchema.shape.pauseSeconds,
  })
  .refine(({ mail, webhook }) => mail ?? webhook, 'an object with "mail" or "webhook"')
export type Channels = z.infer<typeof channels>

const operatorsSchema = z
  .array(z.union([ownOperatorSchema, partnerSchema]))
  .min(4)
  .max(31)

export const runners = ['node', 'compose', 'helm'] as const

const firstGenerationSchema = z.strictObject({
  $schema: z.string().optional(),
  version: z.literal(1),
  organisation: z
    .string()
    .trim()
    .min(1)
    .pipe(claimsSchema.shape.organisation)
    .describe('Who runs your operators. Pages show it as your claim'),
  systems: parametersSchema.shape.systems.describe(
    'What the network offers. Default: all. You can add one later, and never remove one',
  ),
  chain: z.strictObject({
    id: z.int().positive(),
    publicRpc: z.array(url).min(1).max(8).describe("Endpoints for visitors' browsers, without a key"),
  }),
  token: z.union([account, z.literal('test token')]).describe('The address of the stablecoin'),
  admin: account.describe('A Safe or a key. It pays bonds and funds, and holds every power until there are seats'),
  signer: signer.describe('The key that applies, unless the command names one'),
  safes: z
    .record(z.string().min(1), safeSchema)
    .optional()
    .describe('By name: Safes that apply creates, and whose owners it changes'),
  rules: parametersSchema
    .omit({ version: true, preset: true, systems: true, asset: true, pool: true, postedResults: true })
    .required({ challengeWindow: true })
    .describe('Fixed by the apply that deploys their contracts. The oracle needs the three amounts'),
  operators: operatorsSchema.default([]).describe('The oracle needs them'),
  bondPayers: z
    .array(account)
    .optional()
    .describe(
      "Further accounts that may pay a member's bond, such as a partner's treasury. A payer can end the committee",
    ),
  committeeNumber: z
    .int()
    .positive()
    .optional()
    .describe('Gives the next committee another ID, if a stranger has posted one of its bonds. Default: its version'),
  keeper: z.strictObject({ signer }).optional().describe('Without operators, {} adds a node with a keeper'),
  desk: z.strictObject({ signer }).optional(),
  revokedKeys: z
    .array(account)
    .optional()
    .describe('Leaked or lost keys of bridge, keeper, desk or gas payer. Apply replaces them'),
  funding: z
    .strictObject({
      gas: gasSchema.describe('For each service. Apply refills an account that has less than half'),
      disputes: z
        .int()
        .min(0)
        .max(100)
        .optional()
        .describe('How many dispute bonds each operator holds. Default: one for each feed, and at least one'),
    })
    .default({ gas: '0' })
    .describe('A network with a node needs it'),
  site: z.strictObject({
    url: publicUrlSchema,
    listen: listenSchema.optional().describe('Where the node serves the site. Leave it out if your web server does'),
    settings: settings.default({}).describe('More fields of nexus.json'),
  }),
  sources: sourcesSchema.describe('Mirrors, subscriptions and your own datasets. Public sources need no entry'),
  feeds: feedsSchema
    .optional()
    .describe("By name: published numbers that contracts read through Chainlink's AggregatorV3Interface"),
  mirrors: mirrorsSchema
    .optional()
    .describe('By name: copies of some feeds on a second chain, through Hyperlane. No cover can be opened on one'),
  arbiters: z.strictObject({ accounts: z.array(account).max(30), until: seatSchema.shape.until }).optional(),
  arbiterIssuers: arbiterIssuersSchema,
  seats: seatsSchema.optional().describe('Apply hands every power to them, permanently'),
  nvm: nvmSchema.optional().describe('The Safe of the seats'),
  officers: z
    .record(z.string().regex(/^0x[0-9a-fA-F]{40}$/, 'an address'), channels)
    .default({})
    .describe('By address: how to tell an officer that payments wait'),
  payments: paymentsSchema.optional().describe('Makes you the provider that pays phones or bank accounts'),
  gasPayer: z
    .strictObject({
      url: publicUrlSchema.describe('Where browsers reach it'),
      signer,
      gas: gasSchema.optional().describe('In place of funding.gas'),
      registers: z.array(account).default([]).describe('Their residents have a budget apart from strangers'),
      votersPerDay: z.int().min(1).max(100_000).default(100).describe('Sets that budget'),
    })
    .optional()
    .describe('Pays the fees of people who sign with a passkey'),
  rails: z
    .array(fileName)
    .optional()
    .describe(
      'Files from `nexus rail apply`: your services read their gauges, sell their covers and pay for their ballots',
    ),
  alerts: channels.optional().describe('Who is told of alarms'),
  heartbeat: z
    .strictObject({
      url: url.optional(),
      urlFile: fileName.optional(),
      everySeconds: heartbeatSchema.shape.everySeconds,
    })
    .refine(one => (one.url === undefined) !== (one.urlFile === undefined), 'a heartbeat with "url" or "urlFile"')
    .optional()
    .describe('An outside monitor, which notices when the node stops calling it'),
  backup: backupSchema.optional().describe('The bucket for the encrypted backups of the node'),
  declines: z
    .array(z.enum(['alerts', 'backup']))
    .optional()
    .describe('What the node goes without. On a real chain, a new network is otherwise refused without these fields'),
  trustee: backupSchema
    .optional()
    .describe("A trustee's bucket and key, for encrypted exports of the book without signing keys or logins"),
  contacts: fileName
    .optional()
    .describe(
      'A CSV or JSON file, outside version control: where each seat, arbiter and operator is told of its duties',
    ),
  run: z.enum(runners).default('node'),
  port: z
    .int()
    .min(1_024)
    .max(65_000)
    .default(DEFAULT_NODE_PORT)
    .describe('Of the status page. The other local ports follow from it'),
  settings: z
    .record(z.string(), settings)
    .default({})
    .describe('More settings for each "relayer", "observatory" or "payment-member", or for one service by its name'),
})

const generationSchema = z
  .strictObject({
    operators: operatorsSchema,
    ...firstGenerationSchema.pick({ keeper: true, desk: true }).shape,
    port: firstGenerationSchema.shape.port.unwrap().describe('Its local ports follow from it. Default: 100 more'),
    settings: firstGenerationSchema.shape.settings.unwrap(),
    payments: z.strictObject({ signer, funding: paymentsSchema.shape.funding.unwrap().optional() }),
    retired: z.boolean().describe('Apply ends its committee, once that has no work left'),
    otherPoolsUntil: z.iso
      .date()
      .describe("The last day on which other people's pools count as work. Default: two years after the upgrade"),
  })
  .partial()

export const networkSchema = firstGenerationSchema.extend({
  generations: z
    .record(z.string().regex(/^[1-9]\d?$/, 'a number from 1'), generationSchema)
    .optional()
    .describe('By number. Adding the next one upgrades the contracts; its fields replace those above'),
})

export type NetworkFile = z.infer<typeof networkSchema>
export type SafeEntry = z.infer<typeof safeSchema>
export type OwnOperator = z.infer<typeof ownOperatorSchema>

export const listOwnOperators = ({ operators }: NetworkFile): OwnOperator[] => operators.filter(one => 'name' in one)

export const countFeeds = ({ feeds = {} }: NetworkFile): number => Object.keys(feeds).length

/** Returns the number of dispute bonds that each operator holds. */
export const countDisputeBonds = (file: NetworkFile): number => file.funding.disputes ?? Math.max(1, countFeeds(file))

export const createJsonSchema = () =>
  z.toJSONSchema(networkSchema, {
    io: 'input',
    // An offer can name its pool. The name is replaced before the file is checked.
    override({ path, jsonSchema }) {
      if (path.join('.').endsWith('offers.items.properties.pool')) delete jsonSchema.pattern
    },
  })
