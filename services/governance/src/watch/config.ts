import { channelsSchema, resolveAlerts } from '@nexus/runtime/alerts/config'
import { heartbeatHoursSchema } from '@nexus/runtime/alerts/watcher'
import { address, readConfig, resolveFrom, url } from '@nexus/runtime/service/config'
import { z } from 'zod'
import { MAX_SEATS } from '../seats.ts'

export const watchSchema = z
  .strictObject({
    /** Who is told of their duties, and where. `alerts` then has the mail server, and gets the watcher's own problems. */
    contactsFile: z.string().optional(),
    /** `alerts` is told of this seat's duties and votes. */
    seat: z
      .int()
      .min(0)
      .max(MAX_SEATS - 1)
      .optional(),
    /** `alerts` is told of this account's duties, complaints and hearings. */
    account: address.optional(),
    /** The number, or the governor's address, of a rail whose proposals are reported. */
    rail: z.union([z.int().min(1), z.string().min(1)]).optional(),
    /** Of the web pages, for links. */
    page: url.optional(),
    /** Remembers what was told. */
    databaseFile: z.string().default('told.sqlite'),
    /** In place of `--rpc` and `--manifest`. In a node's folder, the endpoints are the node's. */
    chain: z.strictObject({ chainId: z.int().positive(), rpcUrls: z.array(url).min(1).max(8) }).optional(),
    manifestFile: z.string().optional(),
    alerts: channelsSchema.prefault({}),
    heartbeatHours: heartbeatHoursSchema.optional(),
    lookSeconds: z.int().min(1).max(86_400).default(60),
  })
  .refine(
    ({ contactsFile, seat, account, rail, alerts: { mail, webhook } }) =>
      mail || webhook || (contactsFile && [seat, account, rail].every(one => one === undefined)),
    { path: ['alerts'], error: 'needs "mail" or "webhook"' },
  )
export type WatchConfig = z.infer<typeof watchSchema>

/** Whether `alerts` hears what the seats hear: with a `seat`, or with nobody named at all. */
export const isForSeats = ({ seat, account, rail, contactsFile }: WatchConfig): boolean =>
  seat !== undefined || (account === undefined && rail === undefined && contactsFile === undefined)

/** @throws NexusError `bad-config` */
export function readWatchConfig(file: string): WatchConfig {
  const config = readConfig(file, watchSchema)
  const at = resolveFrom(file)
  const { contactsFile, manifestFile } = config
  return {
    ...config,
    ...resolveAlerts(config, at),
    databaseFile: at(config.databaseFile),
    ...(contactsFile && { contactsFile: at(contactsFile) }),
    ...(manifestFile && { manifestFile: at(manifestFile) }),
  }
}
