import type { Manifest } from '@nexus/chain/manifest'
import type { Hex, PublicClient } from 'viem'
import { isMissingBlock } from '../rpc/failures.ts'

type Client = Pick<PublicClient, 'getBlock'>

/** The fields of a manifest that tell its chain from another one with the same ID. */
export type ChainIdentity = Pick<Manifest, 'genesis' | 'checkpoint'>

/** Undefined where the node has dropped the block (EIP-4444), or does not know the tag. */
async function blockAt(client: Client, at: number | 'finalized'): Promise<{ number: number; hash: Hex } | undefined> {
  try {
    const { number, hash } = await client.getBlock(at === 'finalized' ? { blockTag: at } : { blockNumber: BigInt(at) })
    return { number: Number(number), hash }
  } catch (error) {
    if (isMissingBlock(error)) return undefined
    throw error
  }
}

/** What a new manifest says about its chain. */
export async function identifyChain(client: Client): Promise<ChainIdentity> {
  const [genesis, final] = await Promise.all([blockAt(client, 0), blockAt(client, 'finalized')])
  if (genesis) return final?.number ? { genesis: genesis.hash, checkpoint: final } : { genesis: genesis.hash }
  if (final) return { genesis: final.hash, checkpoint: final }
  // A reorg may take the latest block back, so its hash only names the deployment and is never compared.
  return { genesis: (await client.getBlock()).hash, checkpoint: null }
}

/** Compares the chain's blocks with a manifest. Undefined where the node has none of the blocks that the manifest names. */
export async function hasSameBlocks(client: Client, identity: ChainIdentity): Promise<boolean | undefined> {
  const { genesis, checkpoint } = identity
  const hasGenesis = checkpoint !== null && checkpoint?.hash !== genesis
  const first = hasGenesis ? await blockAt(client, 0) : undefined
  if (first) return first.hash === genesis
  if (!checkpoint) return undefined
  const block = await blockAt(client, checkpoint.number)
  return block && block.hash === checkpoint.hash
}

/**
 * Whether a client reads the chain of a manifest, given that the chain IDs match. Block 0 decides. On a node without block 0, the
 * manifest's checkpoint decides; on a node without both, the manifest's contracts must be there.
 */
export async function isChainOf(client: Client & Pick<PublicClient, 'getCode'>, manifest: Manifest): Promise<boolean> {
  const isSame = await hasSameBlocks(client, manifest)
  if (isSame !== undefined) return isSame
  const codes = await Promise.all([manifest.registry, manifest.termsStore].map(address => client.getCode({ address })))
  return codes.every(code => code !== undefined)
}

const confirmed = new WeakMap<object, Set<string>>()

const identityKey = ({ chainId, genesis, checkpoint, registry }: Manifest): string =>
  [chainId, genesis, checkpoint?.hash, registry].join()

/** Notes that a client has passed `isChainOf` for a manifest, so that the SDK does not ask again. */
export function confirmChain(client: object, manifest: Manifest): void {
  confirmed.set(client, (confirmed.get(client) ?? new Set<string>()).add(identityKey(manifest)))
}

export const isChainConfirmed = (client: object, manifest: Manifest): boolean =>
  confirmed.get(client)?.has(identityKey(manifest)) === true
