import { planPlainStep } from '../../round/chain.ts'
import { EXAMPLE_ROUND, roundArgument } from '../../round/fields.ts'
import { transaction } from '../../shared/transaction.ts'
export const adopt = transaction({
  description: 'Apply the final posted result to a round whose match is calculated off chain. Anyone can do this.',
  example: `${EXAMPLE_ROUND}`,
  args: { round: roundArgument },
  legacy: true,
  plan: planPlainStep('adoptResult', 'Apply the final posted result'),
})

export const lapse = transaction({
  description:
    'End a round without a match, if no valid result was posted in time. Projects keep their donations. Anyone can do this.',
  example: `${EXAMPLE_ROUND}`,
  args: { round: roundArgument },
  legacy: true,
  plan: planPlainStep('lapse', 'End a round without a match'),
})
