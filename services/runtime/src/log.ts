import { pino } from 'pino'

/** A message and fields; never a secret, never a person's data. */
export interface Log {
  debug(fields: object, message: string): void
  info(fields: object, message: string): void
  warn(fields: object, message: string): void
  error(fields: object, message: string): void
}

export type LogLevel = 'debug' | 'info' | 'warn' | 'error' | 'silent'

const MAX_UNWRITTEN_BYTES = 4_000_000

/** A full disk must not end the service that is to report it. Lines wait in memory, up to a limit, until there is room. */
function openDestination(file: string | undefined) {
  const destination = pino.destination({ dest: file ?? 2, sync: true, maxLength: MAX_UNWRITTEN_BYTES })
  destination.on('error', () => {})
  // Only a write that fits tries the disk again.
  destination.on('drop', (line: string) => line && destination.write(''))
  return destination
}

/**
 * JSON lines on stderr, written before the call returns, so that what a killed process said is not lost with it.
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
