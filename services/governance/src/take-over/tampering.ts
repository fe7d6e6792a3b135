/** Until its guard is set, the old threshold of owners can write the new NVM's classes, conditions and seats. */
import { actionClassesAbi } from '@nexus/chain/abi/ActionClasses'
import { constitutionAbi } from '@nexus/chain/abi/Constitution'
import { nexusValidationModuleAbi } from '@nexus/chain/abi/NexusValidationModule'
import { verificationError } from '@nexus/kit/errors'
import { readEvents } from '@nexus/runtime/events/read'
import { decodeFunctionData } from 'viem'
import type { Call } from '../call.ts'
import { addConditions } from '../conditions.ts'
import type { GovernedNetwork } from '../contracts.ts'
import type { Established } from '../establish.ts'

export const START_AFRESH = 'To start with fresh contracts, change the term of one seat by a day'

/** One line for each event that a call of the class table emits. */
function listEntries({ data }: Call): string[] {
  const { functionName, args } = decodeFunctionData({ abi: actionClassesAbi, data })
  if (functionName === 'setClasses') return args[1].map(selector => `ClassSet ${args[0]},${selector},${args[2]}`)
  return [`${functionName === 'setTarget' ? 'TargetSet' : 'TransferClassSet'} ${args}`]
}

/** @param made the calls that the Safe should have made so far @throws NexusError `altered-nvm` */
export async function requireUnaltered(
  { client, manifest }: GovernedNetwork,
  { safe, nvm, actionClasses, constitution }: Established,
  seatCount: number,
  made: readonly Call[],
): Promise<void> {
  const range = { fromBlock: BigInt(manifest.deployedAtBlock), strict: true } as const
  const [ofClasses, ofModule, conditions] = await Promise.all([
    readEvents(client, { address: actionClasses, abi: actionClassesAbi, ...range }),
    readEvents(client, { address: nvm, abi: nexusValidationModuleAbi, ...range }),
    client.readContract({ address: constitution, abi: constitutionAbi, functionName: 'conditions' }),
  ])
  const entries = ofClasses.map(({ eventName, args }) => `${eventName} ${Object.values(args)}`)
  const added = made.find(({ to }) => to === constitution) ?? addConditions(constitution, [])
  const altered = [
    `${entries}` !== `${made.filter(({ to }) => to === actionClasses).flatMap(listEntries)}` && 'classes',
    added.data !== addConditions(constitution, conditions).data && 'conditions',
    ofModule.filter(({ eventName }) => eventName.startsWith('Seat')).length !== seatCount && 'seats',
  ].filter(Boolean)
  if (altered.length === 0) return
  const remedy =
    made.length === 0
      ? START_AFRESH
      : 'If the file has changed since they signed, put it back. Otherwise, hand over to another Safe'
  throw verificationError(
    'altered-nvm',
    `owners of the Safe ${safe} have given its NVM other ${altered.join(' and ')} than the file says: ask them why. ${remedy}`,
    { safe, altered },
  )
}
