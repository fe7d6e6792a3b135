import type { Manifest } from '@nexus/chain/manifest'
import { revertDataOf } from '@nexus/runtime/rpc/failures'
import { type Address, type Hex, isAddressEqual, type PublicClient } from 'viem'
import type { Call } from './call.ts'
import { type RailAddresses, railsOf } from './contracts.ts'

export interface Revert {
  index: number
  /** The revert data; null if the account has less ether than the call sends. */
  data: Hex | null
}

export type Caller = Pick<PublicClient, 'call' | 'getBalance'>

/**
 * Runs each call alone with `eth_call`, on the latest block. This needs no fork, but no call sees what an earlier one has changed.
 * @returns the calls that revert
 */
export async function tryCalls(client: Caller, account: Address, calls: readonly Call[]): Promise<Revert[]> {
  async function tryCall({ to, value, data }: Call, index: number): Promise<Revert[]> {
    // Some nodes do not check the balance in `eth_call`, and others fail without revert data.
    if (value > 0n && value > (await client.getBalance({ address: account }))) return [{ index, data: null }]
    try {
      await client.call({ account, to, value, data })
      return []
    } catch (error) {
      const reverted = revertDataOf(error)
      if (reverted === undefined) throw error
      return [{ index, data: reverted }]
    }
  }
  return (await Promise.all(calls.map(tryCall))).flat()
}

/** Runs each call alone as the timelock. The governor and the guard of effects accept calls only during an execution, so those are left out. */
export async function tryAsTimelock(
  { client, manifest }: { client: Caller; manifest: Manifest },
  { governor, timelock }: Pick<RailAddresses, 'governor' | 'timelock'>,
  calls: readonly Call[],
): Promise<{ reverts: Revert[]; notChecked: number[] }> {
  const needExecution = [governor, railsOf(manifest).effectsGuard]
  const notChecked = calls.flatMap(({ to }, n) => (needExecution.some(one => isAddressEqual(one, to)) ? [n] : []))
  const reverts = await tryCalls(client, timelock, calls)
  return { reverts: reverts.filter(({ index }) => !notChecked.includes(index)), notChecked }
}
