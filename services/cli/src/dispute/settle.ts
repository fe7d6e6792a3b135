import { amountText } from '@nexus/actions/asset'
import { prepareDisputeSettlement } from '@nexus/governance/disputes/settle'
import type { Hex } from 'viem'
import { type Row, rows } from '../shared/output.ts'
import type { Deps, Plan } from '../shared/write.ts'

/** @throws NexusError `no-bond`, `not-decided` and `bond-kept` (exit 75) */
export async function planSettle(deps: Deps, aepId: Hex): Promise<Plan> {
  const { calls, dispute, cost, isReturned, settlesHold, rewardAssets } = await prepareDisputeSettlement(deps, aepId)
  const { state, disputer } = dispute
  const { bondAssets, asset } = cost
  const bond = `${amountText(bondAssets, asset)} ${isReturned ? `goes back to ${disputer}` : 'is lost'}`
  const right = state === 'void' ? 'void' : 'upheld, but its signers were found at fault'
  const lines: Row[] = [
    ['pack', aepId],
    ['ruling', isReturned ? `${right}: the dispute was right` : 'upheld: the dispute was wrong'],
    ['bond', disputer ? bond : 'was paid out before'],
  ]
  if (settlesHold) lines.push(['bond that held it', isReturned ? 'goes back to who paid it' : 'is lost'])
  if (rewardAssets !== null) lines.push(['reward', `${amountText(rewardAssets, asset)} from the operators who lied`])
  return {
    calls,
    effects: { aepId, state, disputer, isReturned, bondAssets, rewardAssets: rewardAssets ?? 0n },
    text: rows('Pay out the bond of a dispute', lines),
  }
}
