import { NexusError } from '@nexus/kit/errors'

/** By error code: the remedy on the command line, or undefined to keep the error's own. */
export type Hints = Readonly<Record<string, (details: Record<string, unknown>) => string | undefined>>

/** Errors of the SDK name no flags. This replaces their remedy, the part after the last colon, with one that does. */
export function addHint(hints: Hints, error: unknown): unknown {
  if (!(error instanceof NexusError)) return error
  const { exitCode, code, message, details } = error
  const hint = hints[code]?.(details)
  if (hint === undefined) return error
  return new NexusError(exitCode, code, `${message.replace(/: [^:]*$/, '')}: ${hint}`, { details, cause: error })
}

export const withHints = <T>(hints: Hints, work: () => Promise<T>): Promise<T> =>
  work().catch(error => {
    throw addHint(hints, error)
  })
