import type { PlannedCall } from '@nexus/actions/planned-call'
import { NexusError } from '@nexus/kit/errors'
import { planCheckedCalls } from '../../wallet/checked-calls.ts'
import { Impossible } from '../../wallet/sending.tsx'

/**
 * Plans a form of the studio, and shows the SDK's own reason for a refusal: the studio's users can act on it.
 * @param explain may return a text in place of that reason
 */
export const planExplained = (
  plan: () => Promise<{ calls: readonly PlannedCall[] }>,
  explain?: (error: NexusError) => string | undefined,
) =>
  planCheckedCalls(plan, error => {
    throw error instanceof NexusError ? new Impossible(explain?.(error) ?? error.message) : error
  })
