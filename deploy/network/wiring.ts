import { accessManagerAbi } from '@nexus/chain/abi/AccessManager'
import { type Address, decodeFunctionData, encodeFunctionData, type Hex, type PublicClient } from 'viem'
import type { Plan } from './plan.ts'

/** All calls of a plan as one transaction, so that there is no moment between. */
export const wiringOf = ({ accessManager, calls }: Plan): { to: Address; data: Hex } => ({
  to: accessManager,
  data: encodeFunctionData({ abi: accessManagerAbi, functionName: 'multicall', args: [calls] }),
})

/** Whether that transaction was made: its last function has its role. This stays so when the powers are handed over. */
export async function isWired(client: PublicClient, { accessManager, calls }: Plan): Promise<boolean> {
  if (calls.length === 0) return true
  const assigned = calls
    .map(data => decodeFunctionData({ abi: accessManagerAbi, data }))
    .findLast(call => call.functionName === 'setTargetFunctionRole')
  if (assigned?.functionName !== 'setTargetFunctionRole') throw new Error('the plan gives no function to a role')
  const [target, [selector], role] = assigned.args
  if (!selector) throw new Error('the plan gives a role no function')
  const manager = { address: accessManager, abi: accessManagerAbi } as const
  return (
    (await client.readContract({ ...manager, functionName: 'getTargetFunctionRole', args: [target, selector] })) ===
    role
  )
}
