import { actionClassesAbi } from '@nexus/chain/abi/ActionClasses'
import { nexusValidationModuleAbi } from '@nexus/chain/abi/NexusValidationModule'
import type { SmallChainReader } from '@nexus/runtime/chain/reader'
import type { Call } from '../call.ts'
import { governanceOf } from '../contracts.ts'

/** The seconds that a decision with these calls waits after it has passed, if no seat dissents. */
export async function readDelay({ client, manifest }: SmallChainReader, calls: readonly Call[]): Promise<number> {
  const { actionClasses, nvm } = governanceOf(manifest)
  const table = { address: actionClasses, abi: actionClassesAbi } as const
  const actionClass = await client.readContract({ ...table, functionName: 'classOf', args: [calls] })
  const module = { address: nvm, abi: nexusValidationModuleAbi } as const
  return (await client.readContract({ ...module, functionName: 'ruleOf', args: [actionClass] })).delaySeconds
}
