import type { BallotFile } from '@nexus/governance/ballot-file'
import type { Proposal } from '@nexus/governance/decision'
import type { DecisionView } from '@nexus/governance/decisions'
import { describeDecision, readDecisionDescription } from '@nexus/governance/nvm/describe'
import type { SeatHolder } from '@nexus/governance/nvm/holder'
import { planOpening } from '@nexus/governance/nvm/open'
import { castCall } from '@nexus/governance/nvm/vote'
import { requireSeat, type SeatView } from '@nexus/governance/seats'
import { showOpening } from '../../../../cli/src/nvm/open.ts'
import { decisionRows as describedRows } from '../../../../cli/src/nvm/rows.ts'
import { hinted } from '../../../../cli/src/nvm/settings.ts'
import { showCast } from '../../../../cli/src/nvm/vote.ts'
import type { Network } from '../../../../cli/src/shared/network.ts'
import type { Row } from '../../../../cli/src/shared/output.ts'
import { type Deps, type Plan, simulate } from '../../../../cli/src/shared/write.ts'

export { moduleAt, moduleCall as onModule } from '@nexus/governance/nvm/module'
export { ruleText } from '@nexus/governance/nvm/rule-text'
export { planExecute } from '../../../../cli/src/nvm/execute.ts'
export { planRelay } from '../../../../cli/src/nvm/relay.ts'
export { callRows, citedRows } from '../../../../cli/src/nvm/rows.ts'

export const seatAt = (network: Network, seatId: number): Promise<SeatView> =>
  hinted(() => requireSeat(network, seatId))

export const decisionRows = (view: DecisionView): Row[] => describedRows(describeDecision(view, []))

export async function planOpen(deps: Deps, proposal: Proposal, holder: SeatHolder | null): Promise<Plan> {
  const seat = await seatAt(deps.network, proposal.seatId)
  const opening = await hinted(() => planOpening(deps.network, seat, proposal, holder))
  await simulate(deps, opening.calls[0])
  return showOpening(opening)
}

export async function planCast(
  deps: Deps,
  ballot: Pick<BallotFile, 'decisionId' | 'seatId' | 'choice' | 'rationaleHash'>,
): Promise<Plan> {
  const seat = await seatAt(deps.network, ballot.seatId)
  const decision = await hinted(() => readDecisionDescription(deps.network, ballot.decisionId))
  const call = castCall(deps.network, ballot)
  await simulate(deps, call)
  return showCast({ calls: [call], decision, seat, ballot })
}
