import type { Match } from './service.ts'

/** `unknown`: the service did not answer clearly. Nobody is paid because of it. */
export type Screened = 'clear' | 'hit' | 'unknown'

export interface Check {
  /** Its kind and host, such as `watchman at lists.example.org`. */
  service: string
  /** Of its lists; empty if it gives none. */
  version: string
  result: Screened
  matches: Match[]
  /** Why the result is unknown. It names nobody. */
  problem: string
}
