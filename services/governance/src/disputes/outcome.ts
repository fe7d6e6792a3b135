/** What becomes of the bonds of a dispute that has ended. */

import type { PlannedCall } from '@nexus/actions/planned-call'
import { disputeBondAbi } from '@nexus/chain/abi/DisputeBond'
import { hasEvidenceBonds } from '@nexus/chain/frozen'
import type { AnchorState } from '@nexus/chain/states'
import { formatUtcSeconds } from '@nexus/kit/time'
import type { ChainReader } from '@nexus/runtime/chain/reader'
import { explainFailure, revertDataOf } from '@nexus/runtime/rpc/failures'
import { type Address, type Hex, isAddressEqual } from 'viem'

/** The registry's end of a committee without a successor. */
const NO_END = 2n ** 40n - 1n

export type BondOutcome =
  | { kind: 'returned' | 'lost' }
  /** Nobody ruled, and the signers can still be found at fault. `until` is null while their committee has no end. */
  | { kind: 'kept'; until: string | null }

/** Only a revert without data says that a function is missing. Any other revert gives null, and a failed request throws. */
async function ask<T>(read: Promise<T>): Promise<T | 'missing' | null> {
  try {
    return await read
  } catch (error) {
    const data = revertDataOf(error)
    if (data === undefined) throw explainFailure(error)
    return data === '0x' ? 'missing' : null
  }
}

/** @returns null while the dispute is open, and if this contract has none about the evidence */
export async function readBondOutcome(
  { client }: Pick<ChainReader, 'client'>,
  address: Address,
  { aepId, state }: { aepId: Hex; state: AnchorState },
): Promise<BondOutcome | null> {
  if (state !== 'void' && state !== 'upheld') return null
  const answer = await ask(
    client.readContract({ address, abi: disputeBondAbi, functionName: 'outcomeOf', args: [aepId] }),
  )
  if (answer === null) return null
  // Earlier versions have no such function, and keep no bond.
  if (answer === 'missing') return { kind: state === 'void' ? 'returned' : 'lost' }
  const [isReturned, keptUntil] = answer
  if (keptUntil === 0n) return { kind: isReturned ? 'returned' : 'lost' }
  return { kind: 'kept', until: keptUntil >= NO_END ? null : formatUtcSeconds(Number(keptUntil)) }
}

/** The call that makes DisputeBond return bonds after a late proof. Null if it does so already, or cannot. */
export async function prepareAddOperatorBonds(
  { client, manifest }: Pick<ChainReader, 'client' | 'manifest'>,
  address: Address,
): Promise<PlannedCall | null> {
  const { operatorBonds } = manifest
  if (!operatorBonds || !hasEvidenceBonds(manifest)) return null
  const disputes = { address, abi: disputeBondAbi } as const
  const known = await ask(client.readContract({ ...disputes, functionName: 'operatorBonds' }))
  if (known === null || known === 'missing' || known.some(one => isAddressEqual(one, operatorBonds))) return null
  return {
    label: 'name the operators’ bonds, so that a late proof returns yours',
    ...disputes,
    functionName: 'addOperatorBonds',
    args: [operatorBonds],
  }
}
