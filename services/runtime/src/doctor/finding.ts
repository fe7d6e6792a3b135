/** The key of a fault: the code of its alarm, and what it is about. */
export interface Cause {
  code: string
  subject: string
  /** As of an alarm. */
  causedBy?: readonly string[]
}

/** The result of one check of the doctor. */
export interface Finding {
  check: string
  /** `unknown`: it could not be checked, for the reason in `found`. `warning`: it works, but should be mended. */
  state: 'good' | 'warning' | 'bad' | 'unknown'
  found: string
  /** The remedy, in a sentence; with `bad` and `warning` only. */
  remedy?: string
  /** The time at which the fault ends by itself, in unix seconds. */
  endsAt?: number
  /** Of a fault that a running node raises as an alarm. */
  cause?: Cause
}

export const good = (check: string, found: string): Finding => ({ check, state: 'good', found })
export const bad = (check: string, found: string, remedy: string): Finding => ({ check, state: 'bad', found, remedy })
export const warning = (check: string, found: string, remedy: string): Finding => ({
  check,
  state: 'warning',
  found,
  remedy,
})
export const unknown = (check: string, found: string): Finding => ({ check, state: 'unknown', found })
