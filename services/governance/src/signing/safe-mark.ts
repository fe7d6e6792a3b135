/**
 * A Safe stores nothing of the transactions that it has sent. So an owner also approves a mark: a hash of the calls that belongs to no
 * transaction, and so permits nothing. Every owner can read it from the Safe's state, on any machine and at any later time.
 */

import { isApproval } from '@nexus/actions/approval'
import type { PlannedCall } from '@nexus/actions/planned-call'
import { refusal } from '@nexus/kit/refusal'
import { byInput } from '@nexus/kit/remedies'
import { type Address, concat, type Hex, keccak256, stringToHex } from 'viem'
import { encodeCall } from '../call.ts'
import type { GovernedNetwork } from '../contracts.ts'
import { batchOf } from '../safe.ts'
import { approvalsAbi } from '../safe-abi.ts'
import { listApprovers, type OwnedSafe } from './safe-step.ts'

/** What a Safe hashes for a transaction or a message begins with 0x1901. */
const PREFIX = stringToHex('Nexus: calls that an owner has approved')

/** It leaves out the approvals of tokens, which depend on the allowance of the moment. */
function hashMark(calls: readonly PlannedCall[]): Hex {
  const steps = calls.filter(call => !isApproval(call))
  return keccak256(concat([PREFIX, batchOf((steps.length > 0 ? steps : calls).map(encodeCall))]))
}

/**
 * @returns the call that marks these calls, unless they are marked or the sender is no owner
 * @throws NexusError `repeated-safe-transaction`
 */
export async function planMark(
  network: GovernedNetwork,
  safe: OwnedSafe,
  { calls, sender, mayRepeat }: { calls: readonly PlannedCall[]; sender: Address | undefined; mayRepeat: boolean },
): Promise<PlannedCall[]> {
  const { address, owners } = safe
  const mark = hashMark(calls)
  const [owner] = await listApprovers(network, safe, mark)
  if (owner && !mayRepeat)
    throw refusal(
      'repeated-safe-transaction',
      `${owner} has approved the same calls before, and the Safe ${address} may have sent them: look at its history`,
      { owner },
      [{ ...byInput('add', 'again'), when: 'they are to be made once more, or another transaction took their place' }],
    )
  if (owner || !sender || !owners.includes(sender)) return []
  const label = 'mark the calls against a repetition'
  return [{ label, address, abi: approvalsAbi, functionName: 'approveHash', args: [mark] }]
}
