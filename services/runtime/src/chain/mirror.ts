/** A mirror answers like a registry, so somebody may configure it as one. */
import { NO_COVERS_ON_MIRROR } from '@nexus/chain/mirrors'
import { inputError } from '@nexus/kit/errors'
import { type Address, type PublicClient, toFunctionSelector } from 'viem'
import { readChain } from './chain.ts'

/** The instruction with which only a mirror's code looks for this function. A call would revert on every registry. */
const PUSH_SELECTOR = `63${toFunctionSelector('doubtedUntil()').slice(2)}`

/** @throws NexusError `wrong-chain` */
export async function requireNoMirror(client: Pick<PublicClient, 'getCode'>, registry: Address): Promise<void> {
  const code = await readChain(() => client.getCode({ address: registry }))
  if (code?.includes(PUSH_SELECTOR))
    throw inputError('wrong-chain', `the registry ${registry} is a mirror: ${NO_COVERS_ON_MIRROR}`, { registry })
}
