import { advanceCase } from '@nexus/governance/grievance/actions/advance'
import { optional } from '../shared/fields.ts'
import { transaction } from '../shared/transaction.ts'
import { planCaseAction } from './declared.ts'
import { caseArgument } from './options.ts'

export const advance = transaction({
  description: 'Move a case to its next state once its deadline has passed. Anyone can do this.',
  example: '17',
  args: caseArgument,
  options: {
    signature: optional('hex', 'For a draw by time: the signature of the round of drand, unless it is on chain'),
  },
  plan: (input, deps) =>
    planCaseAction(deps, input, 'Advance a case', advanceCase, { caseId: input.caseId, signature: input.signature }),
})
