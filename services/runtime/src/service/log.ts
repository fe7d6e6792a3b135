import { isatty } from 'node:tty'
import { printable } from '@nexus/kit/printable'
import { pino } from 'pino'

/** A message and fields; never a secret, never a person's data. */
export interface Log {
  debug(fields: object, message: string): void
  info(fields: object, message: string): void
  warn(fields: object, message: string): void
  error(fields: object, message: string): void
}

export type LogLevel = 'debug' | 'info' | 'warn' | 'error' | 'silent'

const STDERR = 2
const MAX_UNWRITTEN_BYTES = 4_000_000

/** A full disk must not end the service that is to report it. Lines wait in memory, up to a limit, until there is room. */
function openDestination(file: string | undefined) {
  const destination = pino.destination({ dest: file ?? STDERR, sync: true, maxLength: MAX_UNWRITTEN_BYTES })
  destination.on('error', () => {})
  // Only a write that fits tries the disk again.
  destination.on('drop', (line: string) => line && destination.write(''))
  return destination
}

/** A line of the log for a person: `14:03:11 warn keeper: the message (field=value)`. */
export function toPlainLine(line: string): string {
  const { time, level, service, msg, error, ...others } = JSON.parse(line)
  const fields = typeof error === 'string' ? others : { ...others, ...(error && { error }) } // a text is in the message
  const details = Object.entries(fields).map(
    ([name, value]) => `${name}=${typeof value === 'string' ? value : JSON.stringify(value)}`,
  )
  const text = `${time.slice(11, 19)} ${level} ${service}: ${msg}${details.length > 0 ? ` (${details.join(', ')})` : ''}`
  return `${printable(text)}\n`
}

/**
 * JSON lines on stderr, or plain lines if that is a terminal. They are written before the call returns, so that what a killed process
 * said is not lost with it.
 * @param file to append to instead
 */
export const createLog = (service: string, level: LogLevel = 'info', file?: string): Log =>
  pino(
    {
      level,
      base: { service },
      timestamp: pino.stdTimeFunctions.isoTime,
      formatters: { level: label => ({ level: label }) },
      hooks: {
        // who reads the log wants to know why first
        logMethod([fields, message], method) {
          const { error } = fields as unknown as { error?: unknown }
          method.call(this, fields, typeof error === 'string' ? `${error}: ${message}` : message)
        },
        ...(file === undefined && isatty(STDERR) ? { streamWrite: toPlainLine } : {}),
      },
      redact: { paths: ['passphrase', 'privateKey', 'secretKey', 'authorization'], censor: '…' },
    },
    openDestination(file),
  )

export const silentLog: Log = { debug() {}, info() {}, warn() {}, error() {} }

/** Log fields of an error: its code and text, and that of what caused it. */
export function errorFields(error: unknown): { code?: string; error: string; cause?: string } {
  if (!(error instanceof Error)) return { error: String(error) }
  const { code } = error as { code?: unknown }
  const cause = error.cause instanceof Error ? error.cause.message : undefined
  return {
    ...(typeof code === 'string' ? { code } : {}),
    error: error.message,
    ...(cause === undefined ? {} : { cause }),
  }
}
