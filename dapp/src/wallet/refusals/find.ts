/** Finds refusals that a single call on the newest block does not show. Both searches only add a reason, so neither throws. */
import { type Address, type Hex, toFunctionSelector, withTimeout } from 'viem'
import type { Suite } from '../../chain/open.ts'
import { type Call, dataOf, tryCall } from '../send.ts'
import type { SentCall } from '../sent.ts'
import type { ContractRefusal } from './refused.ts'

const TIMEOUT_MS = 5_000
const NO_ALLOWANCE = toFunctionSelector('ERC20InsufficientAllowance(address,uint256,uint256)')
const TEXT_ERROR = toFunctionSelector('Error(string)')

const toRequest = (call: Call) => ({ to: call.address, data: dataOf(call) })

/**
 * Simulates calls that build on each other, such as an approval and its payment.
 * @returns no results if the endpoint has no `eth_simulateV1`
 */
export async function simulateAhead({ base }: Suite, from: Address, planned: readonly Call[]) {
  const calls = planned.map(call => ({ from, ...toRequest(call) }))
  const simulate = () =>
    base.request({ method: 'eth_simulateV1', params: [{ blockStateCalls: [{ calls }] }, 'latest'] })
  const blocks = await withTimeout(simulate, { timeout: TIMEOUT_MS }).catch(() => null)
  return blocks?.[0]?.calls ?? []
}

/** @returns null if all calls succeed in `simulateAhead` */
export async function findRefusalAhead(
  suite: Suite,
  from: Address,
  planned: readonly Call[],
): Promise<ContractRefusal | null> {
  const results = await simulateAhead(suite, from, planned)
  const failed = results.findIndex(({ status }) => status !== '0x1')
  const result = results[failed]
  const data: Hex = result?.error?.data ?? result?.returnData ?? '0x'
  // A failure without data may only be the simulation's own limit of gas.
  return data === '0x' ? null : { data, call: planned.map(toRequest)[failed] }
}

/**
 * Finds out why a mined call failed. Receipts hold no reason, so the call is run again on its block.
 * @returns null if it gives no reason there, or if the endpoint no longer has that block's state
 */
export async function findPastRefusal(suite: Suite, sent: SentCall, block: number): Promise<ContractRefusal | null> {
  const { from, to, data: input, isContract } = sent
  const data = input && (await tryCall(suite, from, to, input, block).catch(() => null))
  if (!input || !data || data === '0x') return null
  // A Safe's batch fails together with its approval. The token's complaint about that is not the cause.
  if (isContract && [NO_ALLOWANCE, TEXT_ERROR].some(selector => data.startsWith(selector))) return null
  return { data, call: { to, data: input } }
}
