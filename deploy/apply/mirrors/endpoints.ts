/** The endpoints of the mirrors' chains. Those of a secret file go only into node.json. */
import { listMirrors } from '@nexus/chain/mirrors'
import { readLimited } from '@nexus/kit/read-file'
import { requirePrivate } from '@nexus/runtime/files/private-file'
import { chainSchema } from '@nexus/runtime/service/config'
import type { DeployedNetwork } from '../../network/network.ts'
import type { Given } from '../deployment.ts'
import { badNetwork } from '../network-file.ts'
import type { MirrorEntry } from './schema.ts'

export interface SecondChainDeps {
  /** Opens a mirror's chain. */
  openChain(rpcUrls: readonly string[]): Promise<DeployedNetwork['client']>
}

/** The part of the world from which a mirror's chain is reached. */
export interface MirrorWorld extends Given, DeployedNetwork {
  hasNode: boolean
  deps: SecondChainDeps
}

/** A machine without the node need not have the secret file, and then uses the public endpoints. @throws NexusError `bad-network` */
function readEndpoints({ fileName, folder, hasNode }: MirrorWorld, name: string, { chain }: MirrorEntry): string[] {
  const { publicRpc, rpcFile } = chain
  if (rpcFile === undefined || (!hasNode && !folder.has(rpcFile))) return publicRpc
  const refuse = (problem: string) => badNetwork(fileName, `mirrors.${name}.chain.rpcFile: ${rpcFile} ${problem}`)
  if (!folder.has(rpcFile)) throw refuse('does not exist')
  requirePrivate(folder.at(rpcFile))
  const { data } = chainSchema.shape.rpcUrls.safeParse(readLimited(folder.at(rpcFile)).toString().match(/\S+/g))
  if (!data) throw refuse('must have one to eight http or https URLs, one on each line')
  return data
}

/** @throws NexusError `chain-unavailable`, `bad-network` also if it serves another chain than the entry names */
export async function openSecondChain(world: MirrorWorld, name: string, entry: MirrorEntry) {
  const client = await world.deps.openChain(readEndpoints(world, name, entry))
  if (client.chain.id === entry.chain.id) return client
  throw badNetwork(
    world.fileName,
    `mirrors.${name}.chain: the endpoint serves chain ${client.chain.id}, but "id" is ${entry.chain.id}. Correct one of them`,
  )
}

/** Returns the endpoints of the deployed mirrors for node.json, by chain. Mirrors on one chain share those of the first. */
export function describeMirrorEndpoints(world: MirrorWorld): Record<number, string[]> {
  const all = listMirrors(world.manifest).flatMap(({ name, chainId }) => {
    const entry = world.file.mirrors?.[name]
    return entry ? [[chainId, readEndpoints(world, name, entry)] as const] : []
  })
  return Object.fromEntries(all.toReversed())
}
