import { formatUtcSeconds } from '@nexus/kit/time'

/** The result of a query, for `--json` and for people. */
export interface Shown {
  document: unknown
  text: string
}

export const timeOrNull = (seconds: number | null) => (seconds === null ? null : formatUtcSeconds(seconds))
