/** Apart from `connect`, so that a page can check a payout without loading all of viem's actions. */
import type { Manifest } from '@nexus/chain/manifest'
import { inputError } from '@nexus/kit/errors'
import { confirmChain, isChainConfirmed } from '@nexus/runtime/chain/identity'
import type { Client } from 'viem'

/** @throws NexusError `wrong-chain` */
export function requireChain(chainId: number, manifest: Manifest): void {
  if (chainId === manifest.chainId) return
  throw inputError(
    'wrong-chain',
    `the client is for chain ${chainId}, but the manifest is for chain ${manifest.chainId}: check the client's chain and transport`,
    { expected: { chainId: manifest.chainId }, actual: { chainId } },
  )
}

/**
 * Refuses another chain with the manifest's ID, such as a local chain that was started anew. A client that has passed is not asked again.
 * @throws NexusError `wrong-chain`
 */
export async function requireSameChain(
  client: Client,
  manifest: Manifest,
  isSame: () => Promise<boolean>,
): Promise<void> {
  if (isChainConfirmed(client, manifest)) return
  if (await isSame()) return confirmChain(client, manifest)
  const { chainId, genesis } = manifest
  throw inputError(
    'wrong-chain',
    `the client is for chain ${chainId}, but the manifest is for another chain with the same ID: check the manifest and the client's transport`,
    { expected: { chainId, genesis }, actual: { chainId } },
  )
}
