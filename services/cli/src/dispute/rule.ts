import { viewDispute } from '@nexus/governance/disputes/view'
import { hearingsOf } from '@nexus/governance/grievance/hearing'
import { inputError } from '@nexus/kit/errors'
import type { Hex } from 'viem'
import type { RecordPlan } from '../shared/act-by-role.ts'
import type { Network } from '../shared/network.ts'
import { disputeRows } from './words.ts'

/** @throws NexusError `usage`, `not-disputed`, `for-a-panel` */
export async function planRuling(
  network: Network,
  aepId: Hex,
  reasonHash: Hex,
  ruling: { void?: true; uphold?: true },
): Promise<RecordPlan> {
  const isVoid = ruling.void === true
  if (isVoid === (ruling.uphold === true))
    throw inputError('usage', 'say how the dispute is decided: give either --void or --uphold')
  const found = await viewDispute(network, aepId)
  if (found.state !== 'disputed')
    throw inputError('not-disputed', `evidence pack ${aepId} is not in dispute: it is ${found.state}`, {
      aepId,
      state: found.state,
    })
  if (found.decidedBy === 'panel' && (isVoid || found.hearing))
    throw inputError(
      'for-a-panel',
      `operators signed the window of evidence pack ${aepId} again, so a drawn panel decides. ${found.hearing?.next ?? 'Ask for one with `nexus dispute hear`.'}`,
      { aepId },
    )
  const contract = (await hearingsOf(network)) ? 'EvidenceHearings' : 'EvidenceRegistry'
  return {
    title: isVoid ? 'Rule that evidence is void' : 'Rule that evidence is upheld',
    // institutions void the first report of a window at once, and decide all else after a delay: each has its function
    calls: [
      isVoid && !found.hearing
        ? { contract, function: 'voidDisputed', args: [aepId, reasonHash] }
        : { contract, function: 'rule', args: [aepId, !isVoid, reasonHash] },
    ],
    effects: { aepId, ruling: isVoid ? 'void' : 'upheld', reasonHash },
    rows: disputeRows(found),
  }
}
