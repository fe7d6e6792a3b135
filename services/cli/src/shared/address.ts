import { inputError } from '@nexus/kit/errors'
import { type Field, optional, withDefault } from './fields.ts'

/** Reads where a server listens. @throws NexusError `usage` */
export function addressOf(option: string, text: string): { host: string; port: number } {
  const [, host, port] = /^(.+):(\d{1,5})$/.exec(text) ?? []
  if (host === undefined)
    throw inputError('usage', `invalid ${option} "${text}": expected host:port, such as 0.0.0.0:7430`)
  return { host, port: Number(port) }
}

/** The port of `7440` or `127.0.0.1:7440`, unchecked. @throws NexusError `bad-port` for another host */
export function localPortText(text: string, option: string): string {
  const port = text.replace(/^(127\.0\.0\.1|localhost):/, '')
  if (!port.includes(':')) return port
  throw inputError(
    'bad-port',
    `invalid ${option} "${text}": this command sets a port on 127.0.0.1. Give only the port, and let a proxy serve other addresses`,
  )
}

/** @throws NexusError `bad-port` */
export function parseLocalPort(text: string, option: string): number {
  const port = localPortText(text, option)
  if (/^\d{1,5}$/.test(port) && Number(port) <= 65_535) return Number(port)
  throw inputError('bad-port', `invalid ${option} "${text}": expected a number up to 65535`)
}

/** `--listen`, of a service that starts on loopback. */
export const listenField = (help: string, defaultPort: string): Field<number> =>
  withDefault(optional('port', help, parseLocalPort), defaultPort)
