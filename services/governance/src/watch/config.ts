import { channelsSchema, resolveAlerts } from '@nexus/runtime/alerts/config'
import { heartbeatHoursSchema } from '@nexus/runtime/alerts/watcher'
import { address, readConfig, resolveFrom, url } from '@nexus/runtime/config'
import { z } from 'zod'
import { MOST_SEATS } from '../seats.ts'

const watchSchema = z.strictObject({
  /** Whose votes are asked for, and shown back. */
  seat: z
    .int()
    .min(0)
    .max(MOST_SEATS - 1)
    .optional(),
  /** An arbiter, or a party to complaints, whose cases and hearings are reported. */
  account: address.optional(),
  /** The number, or the governor's address, of a rail whose proposals are reported. */
  rail: z.union([z.int().min(1), z.string().min(1)]).optional(),
  /** Of the web pages, for links. */
  page: url.optional(),
  /** Remembers what was told. */
  databaseFile: z.string().default('told.sqlite'),
  alerts: channelsSchema.refine(({ mail, webhook }) => mail || webhook, 'needs "mail" or "webhook"'),
  heartbeatHours: heartbeatHoursSchema.optional(),
  lookSeconds: z.int().min(1).max(86_400).default(300),
})
export type WatchConfig = z.infer<typeof watchSchema>

/** @throws NexusError `bad-config` */
export function readWatchConfig(file: string): WatchConfig {
  const config = readConfig(file, watchSchema)
  const at = resolveFrom(file)
  return { ...config, databaseFile: at(config.databaseFile), ...resolveAlerts(config, at) }
}
