import { withdrawAction } from '@nexus/governance/nvm/ballot-actions'
import { parseDecisionId } from '@nexus/governance/nvm/module'
import type { Hex } from 'viem'
import { orName, required } from '../shared/fields.ts'
import { rows } from '../shared/output.ts'
import type { Deps, Plan } from '../shared/write.ts'
import { planForSeat, seatTransaction } from './as-seat.ts'
import type { HolderOptions } from './holder.ts'
import { DECISION, parseSeatId } from './options.ts'
import { decisionRows } from './rows.ts'

export const withdraw = seatTransaction({
  description:
    'Make void what a seat has signed for a decision and nobody has sent. The seat can vote again. Only the holder of the seat can do this.',
  example: `--decision ${DECISION} --seat 2`,
  options: {
    decision: orName(required('id', 'ID of the decision', parseDecisionId), 'decision'),
    seat: required('n', 'Number of the seat, as listed by `nexus nvm seats`', parseSeatId),
  },
  actions: [withdrawAction],
  plan: (input, deps, keys) => planWithdraw(deps, input.decision, input.seat, keys),
})

export async function planWithdraw(deps: Deps, decisionId: Hex, seatId: number, keys: HolderOptions): Promise<Plan> {
  const planned = await planForSeat(deps, { seatId, keys }, withdrawAction, { decision: decisionId })
  const { calls, decision, withdrawals, seat } = planned
  return {
    calls,
    effects: { decisionId, seatId, withdrawals },
    text: rows(`Withdraw the vote of seat ${seatId}, and all that it has signed for this decision`, [
      ...decisionRows(decision),
      ['seat', `${seatId}, owned by ${seat.owner}`],
      ['afterwards', 'the seat has not voted. It can vote again, with --until in a signed ballot'],
    ]),
  }
}
