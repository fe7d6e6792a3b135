/**
 * A batch is one more call, which carries queued calls through Multicall3: all succeed, or none. The carried calls stay queued, and only the
 * batch's data names them, so a crash cannot leave the two in disagreement. When the batch ends in any way, each is simulated like any
 * queued call: the contract refuses one that is done, and the others are sent.
 */
import { decodeFunctionData, encodeFunctionData, isAddressEqual, keccak256 } from 'viem'
import { MULTICALL3 } from '../chain/profiles.ts'
import { aggregateAbi } from '../rpc/aggregate-abi.ts'
import type { Call, CallRecord, Calls } from './calls.ts'

const PREFIX = 'batch:'

/** Even the anchors of the largest committee then need only a few million gas. */
export const MAX_BATCH_CALLS = 16

export const isBatch = (key: string): boolean => key.startsWith(PREFIX)

/** The same calls always give the same key. */
export function toBatch(calls: readonly Pick<Call, 'to' | 'data'>[]): Call {
  const args = [calls.map(({ to, data }) => ({ target: to, callData: data }))] as const
  const data = encodeFunctionData({ abi: aggregateAbi, args })
  return { key: `${PREFIX}${keccak256(data)}`, to: MULTICALL3, data }
}

/** Lists the queued calls that no batch carries. A mined batch carries its calls until it is confirmed, unless it has reverted. */
export function listUncarried(calls: Pick<Calls, 'inState'>): CallRecord[] {
  const carried = [...calls.inState('sent'), ...calls.inState('mined')]
    .filter(({ key, success }) => isBatch(key) && success !== false)
    .flatMap(({ data }) => decodeFunctionData({ abi: aggregateAbi, data }).args[0])
  const isCarried = ({ to, data }: Call) =>
    carried.some(({ target, callData }) => callData === data.toLowerCase() && isAddressEqual(target, to))
  return calls.inState('queued').filter(call => !isCarried(call))
}
