import { bad, type Finding } from '@nexus/runtime/doctor/finding'

/** Whether something keeps to our formats. */
export interface Conformity {
  findings: Finding[]
  /** The result if nothing is wrong, such as `evidence level 3`; null if it cannot be told. */
  level: string | null
}

/** The result of `work`, or its error. Our own bugs are thrown on. */
export function attempt<T>(check: string, remedy: string, work: () => T): { value: T } | { finding: Finding } {
  try {
    return { value: work() }
  } catch (error) {
    if (error instanceof TypeError || error instanceof RangeError) throw error
    return { finding: bad(check, (error as Error).message, remedy) }
  }
}
