import { NexusError } from '@nexus/kit/errors'

/** Adds to the refusal of an opening or a purchase the parameter that lifts it. */
export function nameOverride(cause: unknown): never {
  if (!(cause instanceof NexusError) || !cause.details['override']) throw cause
  const { exitCode, code, message, details } = cause
  const text = `${message}. To go ahead anyway, pass \`${details['override']}: true\``
  throw new NexusError(exitCode, code, text, { details, cause })
}
