import type { PlannedCall } from '@nexus/actions/planned-call'
import { nexusValidationModuleAbi } from '@nexus/chain/abi/NexusValidationModule'
import { inputError } from '@nexus/kit/errors'
import { type Hex, isHash } from 'viem'
import { type GovernedNetwork, governanceOf } from '../contracts.ts'
import type { ModuleAt } from '../decision.ts'

type Deployment = Pick<GovernedNetwork, 'manifest'>

/** The chain and the module to which the signatures of seats are bound. */
export const moduleAt = ({ manifest }: Deployment): ModuleAt => ({
  chainId: manifest.chainId,
  module: governanceOf(manifest).nvm,
})

export const moduleCall = (
  { manifest }: Deployment,
  label: string,
  functionName: string,
  args: readonly unknown[],
): PlannedCall => ({ label, address: governanceOf(manifest).nvm, abi: nexusValidationModuleAbi, functionName, args })

/** @throws NexusError `bad-decision-id` */
export function parseDecisionId(text: string): Hex {
  if (isHash(text)) return text.toLowerCase() as Hex // still a hash
  throw inputError('bad-decision-id', `invalid decision ID "${text}": expected 0x and 64 hex digits`, { text })
}
