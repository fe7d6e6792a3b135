import { NexusError } from '@nexus/kit/errors'
import { withChainErrors } from './reading.ts'

export interface Refusal {
  /** Name of the contract's error; null if it gave none. */
  refusal: string | null
  args: readonly string[]
}

/** The answer of a contract, or the error that it answers with: for questions where both tell something. */
export async function unlessRefused<T>(read: () => Promise<T>): Promise<{ value: T } | Refusal> {
  try {
    return { value: await withChainErrors(read) }
  } catch (error) {
    if (!(error instanceof NexusError) || error.code !== 'would-revert') throw error
    const { reason, args } = error.details as { reason: string | null; args: string[] }
    return { refusal: reason, args }
  }
}
