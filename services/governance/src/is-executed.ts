import { nexusValidationModuleAbi } from '@nexus/chain/abi/NexusValidationModule'
import type { SmallChainReader } from '@nexus/runtime/chain/reader'
import type { Hex } from 'viem'
import { governanceOf } from './contracts.ts'
import { stateNames } from './decision.ts'

/** Whether the NVM has executed a decision. False for an ID that it does not know. */
export async function isDecisionExecuted({ client, manifest }: SmallChainReader, id: Hex): Promise<boolean> {
  const nvm = { address: governanceOf(manifest).nvm, abi: nexusValidationModuleAbi } as const
  return stateNames[await client.readContract({ ...nvm, functionName: 'stateOf', args: [id] })] === 'executed'
}
