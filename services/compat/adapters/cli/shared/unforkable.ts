import { tryAgainError } from '@nexus/kit/errors'

/** The endpoint may go away meanwhile, or not serve the state that a fork needs. */
export function unforkable(cause: unknown): never {
  throw tryAgainError(
    'cannot-fork',
    `cannot fork the chain: ${cause instanceof Error ? cause.message : String(cause)}. Try again, or use an endpoint that serves its latest state`,
    {},
    cause,
  )
}
