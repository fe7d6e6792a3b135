/**
 * A revocation does not say why it was made. A resident who has moved away may be on a later list again, whereas a false donor or a lost
 * wallet must not come back by an old one. So whoever removes an account also marks its attestations. EAS keeps the mark: it stores any
 * hash under the account that sends it (`revokeOffchain`), so the attester finds it from every machine.
 */
import type { ActionCall } from '@nexus/actions/action'
import type { Readable } from '@nexus/actions/reading'
import { revertDataOf } from '@nexus/runtime/rpc/failures'
import { concat, type Hex, keccak256, parseAbi, stringToHex } from 'viem'
import { say } from '../actions/messages.ts'
import type { Gate } from '../chain/gate.ts'
import { inChunks } from '../chunks.ts'
import { CALLS_PER_TRANSACTION } from './batches.ts'

const marksAbi = parseAbi([
  'function multiRevokeOffchain(bytes32[] data) returns (uint64)',
  'function getRevokeOffchain(address revoker, bytes32 data) view returns (uint64)',
  'error AlreadyRevokedOffchain()',
])

/** The prefix keeps marks apart from what other programs store there. */
const hashMark = (uid: Hex): Hex => keccak256(concat([stringToHex('Nexus: no list attests this account again'), uid]))

/** @returns null if the service keeps no marks, such as the test service of the first release */
export const readIsMarked = (
  { client }: Readable,
  { attestations, attester }: Gate,
  uid: Hex,
): Promise<boolean | null> =>
  client
    .readContract({
      address: attestations,
      abi: marksAbi,
      functionName: 'getRevokeOffchain',
      args: [attester, hashMark(uid)],
    })
    .then(
      markedAt => markedAt > 0n,
      error => {
        if (revertDataOf(error) === undefined) throw error
        return null
      },
    )

/** @param uids attestations without a mark. EAS refuses a second one */
export const planMarks = ({ attestations }: Gate, uids: readonly Hex[]): ActionCall[] =>
  inChunks(uids, CALLS_PER_TRANSACTION).map(chunk => ({
    label: `keep off lists × ${chunk.length}`,
    sentence: say('markCall', { count: chunk.length }),
    address: attestations,
    abi: marksAbi,
    functionName: 'multiRevokeOffchain',
    args: [chunk.map(hashMark)],
  }))
