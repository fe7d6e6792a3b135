import { requireRiskAccepted } from '@nexus/actions/risk'
import { say } from '../duties/messages.ts'

/**
 * Stops the approval of a run that repeats confirmed payments, until the approver has found their reversals.
 * @param count from `listConfirmedAgain`
 * @throws RiskRefusal `confirmed-again`
 */
export function requireReversalsFound(count: number, reversed: boolean | undefined): void {
  if (count > 0) requireRiskAccepted({ reversed }, 'confirmed-again', say('confirmedAgain', { count }), { count })
}
