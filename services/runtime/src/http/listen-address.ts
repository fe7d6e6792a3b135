import { inputError } from '@nexus/kit/errors'
import type { TlsFiles } from '../service/config.ts'

export const PROBES_PORT = 'NEXUS_PROBES_PORT'

/** A container listens on another address than its configuration says: `NEXUS_LISTEN_HOST` replaces the host. */
export const listenHost = (configured: string): string => process.env['NEXUS_LISTEN_HOST'] || configured

/** Where probes without a certificate are answered too, if the environment asks for it. @throws NexusError `bad-config` */
export function probesPort(): number | undefined {
  const text = process.env[PROBES_PORT]
  if (!text) return undefined
  if (/^[1-9]\d*$/.test(text) && Number(text) <= 65_535) return Number(text)
  throw inputError('bad-config', `${PROBES_PORT} is "${text}": set it to a port from 1 to 65535`, {})
}

interface Listening {
  host?: string | undefined
  port: number
}

/** The part of a service's configuration that says where it answers. */
export interface Listens {
  listen?: Listening | undefined
  /** A relayer's port for probes. A gateway has a list of sensors under this name. */
  probes?: Listening | readonly unknown[] | undefined
  tls?: TlsFiles | undefined
}

/** Where a service answers `/health`, `/ready` and `/metrics` on its own machine; undefined if it picks any free port. */
export function localUrl({ listen, probes, tls }: Listens): string | undefined {
  const plain = probes && 'port' in probes ? probes : undefined
  const { host = '127.0.0.1', port } = plain ?? listen ?? {}
  if (!port) return undefined
  const bound = listenHost(host)
  const near = bound === '0.0.0.0' ? '127.0.0.1' : bound === '::' ? '::1' : bound
  return `${tls && !plain ? 'https' : 'http'}://${near.includes(':') ? `[${near}]` : near}:${port}`
}
