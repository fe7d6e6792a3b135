import { NexusError } from '@nexus/kit/errors'

const MAX_SECONDS = 86_400

/** The time in a `Retry-After` header: seconds, or a date. At most a day; null where it says neither. */
export function parseRetryAfter(header: string | null, nowSeconds: number): number | null {
  const text = header?.trim() ?? ''
  const seconds = /^\d+$/.test(text)
    ? Number(text)
    : /\bGMT$/.test(text)
      ? Math.ceil(Date.parse(text) / 1000 - nowSeconds)
      : Number.NaN
  return Number.isNaN(seconds) ? null : Math.min(Math.max(seconds, 0), MAX_SECONDS)
}

/** How long the source asked us to wait before the next request; null where it did not say. */
export function retryAfterMs(error: unknown): number | null {
  const seconds = error instanceof NexusError ? error.details['retryAfterSeconds'] : undefined
  return typeof seconds === 'number' ? seconds * 1000 : null
}
