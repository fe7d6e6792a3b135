/** Sends many calls in one transaction through Multicall3. Only for calls that anyone may make: their sender is that contract. */
import { MULTICALL3 } from '@nexus/runtime/chain/profiles'
import { aggregateAbi } from '@nexus/runtime/rpc/aggregate-abi'
import { type Abi, encodeFunctionData } from 'viem'
import { isOtherContract } from './other-contract.ts'
import type { PlannedCall } from './planned-call.ts'
import { type Readable, withChainErrors } from './reading.ts'

/** @throws NexusError if the endpoint fails, which says nothing about the chain */
export async function hasMulticall3({ client }: Pick<Readable, 'client'>): Promise<boolean> {
  const code = await withChainErrors(() => client.getCode({ address: MULTICALL3 }))
  return code !== undefined && code !== '0x'
}

/** All calls succeed, or none does. If single calls could fail, a low estimate of gas would drop the last ones without a word. */
export const aggregateCalls = (calls: readonly Omit<PlannedCall, 'label'>[]): Omit<PlannedCall, 'label'> => ({
  address: MULTICALL3,
  abi: aggregateAbi,
  functionName: 'aggregate',
  args: [calls.map(call => ({ target: call.address, callData: encodeFunctionData(call) }))],
})

/** Whether calls succeed in one transaction. Each can succeed alone and still use up the gas of the next. A failed request throws. */
export function canAggregate({ client }: Pick<Readable, 'client'>, calls: readonly PlannedCall[]): Promise<boolean> {
  const asView: Abi = [{ ...aggregateAbi[0], stateMutability: 'view' }]
  return withChainErrors(() =>
    client.readContract({ ...aggregateCalls(calls), abi: asView }).then(
      () => true,
      error => {
        if (!isOtherContract(error)) throw error
        return false
      },
    ),
  )
}
