import { listenHost } from '@nexus/runtime/http/listen-address'
import { requiresLogins } from './access.ts'
import type { BridgeConfig } from './config.ts'

/** Says so if one logger could send readings in the name of another. */
export function findAccessWarning({
  devices,
  listen,
  mqtt,
  loggers,
}: BridgeConfig): { found: string; remedy: string } | undefined {
  const bound = new Set(loggers.logins?.flatMap(login => login.devices))
  const isShared = loggers.password !== undefined
  const open = devices.filter(({ name, key }) => !key && (!requiresLogins(loggers) || (isShared && !bound.has(name))))
  const isLocal = [listen, mqtt?.listen ?? listen].every(({ host }) =>
    ['127.0.0.1', '::1', 'localhost'].includes(listenHost(host)),
  )
  if (open.length === 0 || (isLocal && !isShared)) return undefined
  return {
    found: `any logger can send readings as "${open[0]?.name}"${open.length > 1 ? ` and ${open.length - 1} more` : ''}`,
    remedy:
      'Give each logger its own password: nexus station add NAME makes one. Then set "loginsOptional" to false in bridge.json.',
  }
}
