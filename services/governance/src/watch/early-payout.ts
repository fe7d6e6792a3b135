import { coverPoolsAbi } from '@nexus/chain/abi/CoverPools'
import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { readCoverPartsAt } from '@nexus/cover/onchain/pools/parts'
import { decodePoolTerms } from '@nexus/cover/onchain/pools/pool-terms'
import { coverIdOf, tokenIdText } from '@nexus/cover/onchain/pools/read'
import type { SmallChainReader } from '@nexus/runtime/chain-reader'
import { readEvents } from '@nexus/runtime/events'
import { disputeLength } from '@nexus/runtime/pools/rules'
import { hasWindow } from '@nexus/runtime/pools/windows'
import type { Hex } from 'viem'

const OPEN = 0

/**
 * When a disputed pack can pay a sold cover of a pool that pays during disputes, in unix seconds. That is before the dispute ends, so a
 * ruling must come sooner. Undefined if no such cover counts the pack's window.
 */
export async function readEarlyPayoutAt(
  { client, manifest }: SmallChainReader,
  aepId: Hex,
): Promise<number | undefined> {
  const address = manifest.contracts?.['CoverPools']
  if (!address) return undefined
  const registry = { address: manifest.registry, abi: evidenceRegistryAbi } as const
  const pools = { address, abi: coverPoolsAbi } as const
  const fromBlock = BigInt(manifest.deployedAtBlock)
  const [[feedId, anchor], opened] = await Promise.all([
    client.readContract({ ...registry, functionName: 'evidenceOf', args: [aepId] }),
    readEvents(client, { ...pools, eventName: 'PoolOpened', fromBlock, strict: true }),
  ])

  async function countsPack(coverId: Hex): Promise<boolean> {
    const args = [BigInt(coverId)] as const
    const { offer, status, soldAssets } = await client.readContract({ ...pools, functionName: 'coverOf', args })
    if (status !== OPEN || soldAssets === 0n) return false
    const { parts } = await readCoverPartsAt(client, pools.address, offer)
    return parts.some(part =>
      [part, ...part.fallbacks].some(
        ({ product, windows }) => product.feedId === feedId && hasWindow({ ...part, windows }, anchor),
      ),
    )
  }

  for (const { args } of opened) {
    const { paysDuringDispute, offers } = decodePoolTerms(args.terms)
    if (!paysDuringDispute) continue
    for (const [index, { from, to }] of offers.entries()) {
      if (anchor.from < from || anchor.to > to || !(await countsPack(coverIdOf(tokenIdText(args.poolId), index))))
        continue
      const challengeSeconds = await client.readContract({ ...registry, functionName: 'challengeSeconds' })
      return anchor.finalAt - disputeLength(anchor.flags) + challengeSeconds
    }
  }
  return undefined
}
