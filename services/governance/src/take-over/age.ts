/**
 * The NVM's addresses follow from the network's file, so the Safe's owners can deploy and write its contracts before the network
 * exists. The comparison with the file reads only the events since the network's first block, and would miss that.
 */
import { actionClassesAbi } from '@nexus/chain/abi/ActionClasses'
import { constitutionAbi } from '@nexus/chain/abi/Constitution'
import { nexusValidationModuleAbi } from '@nexus/chain/abi/NexusValidationModule'
import { SINGLETON_FACTORY } from '@nexus/chain/singleton-factory'
import { verificationError } from '@nexus/kit/errors'
import { readEvents } from '@nexus/runtime/events/read'
import type { Abi, Address } from 'viem'
import type { GovernedNetwork } from '../contracts.ts'
import type { Established } from '../establish.ts'
import { findSafeStart } from './safe-start.ts'
import { START_AFRESH } from './tampering.ts'

type Client = Pick<GovernedNetwork['client'], 'getCode' | 'getContractEvents' | 'readContract'>

interface Part {
  name: string
  address: Address
  abi: Abi
}

/** @returns undefined unless the endpoint has that block's state. One that has lost it may answer as if no contract had existed */
async function askState(client: Client, parts: readonly Part[], blockNumber: bigint): Promise<boolean[] | undefined> {
  const hasCode = async (address: Address) => (await client.getCode({ address, blockNumber })) !== undefined
  const answers = await Promise.all([SINGLETON_FACTORY, ...parts.map(({ address }) => address)].map(hasCode)).catch(
    () => [],
  )
  const [hasState, ...existed] = answers
  return hasState ? existed : undefined
}

/**
 * Only the Safe can write these contracts, so the search begins where its history does. It misses only a contract that nobody wrote,
 * which equals a new one. It needs no old state.
 */
async function askEvents(client: Client, safe: Address, parts: readonly Part[], toBlock: bigint): Promise<boolean[]> {
  const fromBlock = await findSafeStart(client, safe, toBlock)
  if (fromBlock > toBlock) return []
  return Promise.all(
    parts.map(async ({ address, abi }) => (await readEvents(client, { address, abi, fromBlock, toBlock })).length > 0),
  )
}

/** @param isInstalled whether the NVM guards the Safe already @throws NexusError `altered-nvm`, `events-missing` */
export async function requireYoungerThanNetwork(
  { client, manifest }: { client: Client; manifest: Pick<GovernedNetwork['manifest'], 'deployedAtBlock'> },
  { safe, nvm, actionClasses, constitution }: Pick<Established, 'safe' | 'nvm' | 'actionClasses' | 'constitution'>,
  isInstalled: boolean,
): Promise<void> {
  const block = BigInt(manifest.deployedAtBlock)
  if (block === 0n) return
  // The guard's constructor calls the module, so the guard is not older than that.
  const parts: Part[] = [
    { name: 'classes', address: actionClasses, abi: actionClassesAbi },
    { name: 'conditions', address: constitution, abi: constitutionAbi },
    { name: 'seats', address: nvm, abi: nexusValidationModuleAbi },
  ]
  const existed = (await askState(client, parts, block)) ?? (await askEvents(client, safe, parts, block))
  const altered = parts.filter((_, n) => existed[n]).map(({ name }) => name)
  if (altered.length === 0) return
  throw verificationError(
    'altered-nvm',
    `the NVM's ${altered.join(' and ')} were deployed before the network, so owners of the Safe ${safe} could write them unseen: ask them why. ${isInstalled ? 'Hand over to another Safe' : START_AFRESH}`,
    { safe, altered },
  )
}
