import { roundFactoryAbi } from '@nexus/chain/abi/RoundFactory'
import { listRoundFactories } from '@nexus/chain/generations'
import type { SmallChainReader } from '@nexus/runtime/chain/reader'
import { readEvents } from '@nexus/runtime/events/read'
import type { Address } from 'viem'

/** The gate of the newest round; undefined if there is no round. */
export async function getNewestGate({ client, manifest }: SmallChainReader): Promise<Address | undefined> {
  if (!manifest.funding) return undefined
  const opened = await readEvents(client, {
    address: manifest.earlier ? listRoundFactories(manifest) : manifest.funding.factory,
    abi: roundFactoryAbi,
    eventName: 'RoundOpened',
    fromBlock: BigInt(manifest.deployedAtBlock),
    strict: true,
  })
  return opened.at(-1)?.args.gate
}
