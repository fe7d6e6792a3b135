import path from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import { z } from 'zod'
import { type ChannelsConfig, channelsSchema, resolveAlerts } from '../alerts/config.ts'
import { backupSchema, resolveBackup } from '../backup/config.ts'
import { type Finding, warning } from '../doctor/finding.ts'
import { listenSchema, logLevelSchema, milliseconds, NODE_FILE, readConfig, url } from '../service/config.ts'
import { nodeFolder } from './environment.ts'

export const heartbeatSchema = z.strictObject({ url, everySeconds: z.int().min(1).max(86_400).default(60) })

/** Of a node's status page. */
export const DEFAULT_NODE_PORT = 7_400

export const nodeSchema = z.strictObject({
  /** Its page, `/ready` and `/metrics`. */
  listen: listenSchema.prefault({ port: DEFAULT_NODE_PORT }),
  /** By the ID of the chain. All services in this folder use these. */
  endpoints: z.record(z.string().regex(/^\d+$/, 'the ID of a chain'), z.array(url).min(1).max(8)).default({}),
  /** By its name: the words of the `nexus` command that runs the service, from this folder. */
  roles: z.record(
    z.string().regex(/^[\w-]{1,40}$/, 'letters, digits and hyphens, at most 40'),
    z.array(z.string()).min(1),
  ),
  /** By the name of a service: any text. The running node restarts a service whose text changes. */
  revisions: z.record(z.string(), z.string()).optional(),
  /** Who is told of alarms of the node and its services, and how. */
  alerts: channelsSchema.optional(),
  /** An outside monitor, which the node calls for as long as it can tell people of alarms. */
  heartbeat: heartbeatSchema.optional(),
  /** Where its encrypted backups go, and how often. */
  backup: backupSchema.optional(),
  /** Where the encrypted exports of the book go, for a trustee. They have no account's key and no login. */
  trustee: backupSchema.optional(),
  /** A service that gives no sign of life for this long is killed and started again. Left out, two minutes. */
  hungMs: milliseconds.min(1_000).optional(),
  logLevel: logLevelSchema,
})
export type NodeConfig = z.infer<typeof nodeSchema>

export const checkAlerts = ({ alerts }: NodeConfig): Finding[] =>
  alerts?.mail || alerts?.webhook
    ? []
    : [
        warning(
          'alerts',
          'the node tells nobody of its alarms',
          `Add "alerts" with "mail" or "webhook" to ${NODE_FILE}.`,
        ),
      ]

/** @throws NexusError `bad-config` */
export function readNodeConfig(folder: string): NodeConfig {
  const config = readConfig(path.join(folder, NODE_FILE), nodeSchema)
  const at = (file: string) => path.resolve(folder, file)
  if (config.backup) config.backup = resolveBackup(config.backup, at)
  if (config.trustee) config.trustee = resolveBackup(config.trustee, at)
  return { ...config, ...resolveAlerts(config, at) }
}

/** Whether a node runs this process, and sends its alarms to the same people. */
export function isToldByNode({ mail, webhook }: Partial<ChannelsConfig>): boolean {
  const folder = nodeFolder()
  try {
    const alerts = folder === undefined ? undefined : readNodeConfig(folder).alerts
    return alerts !== undefined && isDeepStrictEqual([alerts.mail?.to, alerts.webhook?.url], [mail?.to, webhook?.url])
  } catch {
    return false // two messages are better than none
  }
}
