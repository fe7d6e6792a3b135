import { prepareRuling } from '@nexus/governance/disputes/ruling'
import { inputError } from '@nexus/kit/errors'
import type { Hex } from 'viem'
import type { NamedPlan } from '../shared/named-calls.ts'
import { type Network, reading } from '../shared/network.ts'
import { disputeRows } from './words.ts'

/** @throws NexusError `usage`, `not-disputed`, `for-a-panel` */
export async function planRuling(
  network: Network,
  aepId: Hex,
  reasonHash: Hex,
  ruling: { void?: true; uphold?: true },
): Promise<NamedPlan> {
  const isVoid = ruling.void === true
  if (isVoid === (ruling.uphold === true))
    throw inputError('usage', 'say how the dispute is decided: give either --void or --uphold')
  const { call, dispute } = await reading(() => prepareRuling(network, { aepId, isVoid, reasonHash }))
  return {
    title: isVoid ? 'Rule that evidence is void' : 'Rule that evidence is upheld',
    calls: [call],
    effects: { aepId, ruling: isVoid ? 'void' : 'upheld', reasonHash },
    rows: disputeRows(dispute),
  }
}
