/** The covers that hang on a pack. */
import { coverPoolsAbi } from '@nexus/chain/abi/CoverPools'
import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { type CoverParts, readCoverPartsAt } from '@nexus/cover/onchain/pools/parts'
import { decodePoolTerms } from '@nexus/cover/onchain/pools/pool-terms'
import { coverIdOf, tokenIdText } from '@nexus/cover/onchain/pools/read'
import type { SmallChainReader } from '@nexus/runtime/chain/reader'
import { readEvents } from '@nexus/runtime/events/read'
import { disputeLength } from '@nexus/runtime/pools/rules'
import { hasWindow } from '@nexus/runtime/pools/windows'
import type { Address, Hex } from 'viem'

const OPEN = 0

export interface CoverAtStake {
  coverId: Hex
  asset: Address
  /** The sum insured of all holders. */
  soldAssets: bigint
  /** What they paid for it. */
  premiumAssets: bigint
  /** The share of it that was settled so far. */
  settledWad: bigint
  paysDuringDispute: boolean
  terms: CoverParts
}

export const readPack = ({ client, manifest }: SmallChainReader, aepId: Hex) =>
  client.readContract({
    address: manifest.registry,
    abi: evidenceRegistryAbi,
    functionName: 'evidenceOf',
    args: [aepId],
  })

/** The open, sold covers that count the pack's window. @param isEarlyOnly only those of pools that pay during disputes */
export const listCoversAtStake = (chain: SmallChainReader, aepId: Hex, isEarlyOnly = false): Promise<CoverAtStake[]> =>
  listSoldCovers(chain, aepId, isEarlyOnly ? 'early' : 'open')

/** Also the covers that have closed, or passed to a fallback: the pack may have paid them already. */
export const listCoversOfPack = (chain: SmallChainReader, aepId: Hex): Promise<CoverAtStake[]> =>
  listSoldCovers(chain, aepId, 'all')

async function listSoldCovers(
  chain: SmallChainReader,
  aepId: Hex,
  scope: 'early' | 'open' | 'all',
): Promise<CoverAtStake[]> {
  const { client, manifest } = chain
  const address = manifest.contracts?.['CoverPools']
  if (!address) return []
  const pools = { address, abi: coverPoolsAbi } as const
  const fromBlock = BigInt(manifest.deployedAtBlock)
  const [[feedId, anchor], opened] = await Promise.all([
    readPack(chain, aepId),
    readEvents(client, { ...pools, eventName: 'PoolOpened', fromBlock, strict: true }),
  ])

  async function readStake(
    cover: Pick<CoverAtStake, 'coverId' | 'asset' | 'paysDuringDispute'>,
    offeredProductId: Hex,
  ): Promise<CoverAtStake[]> {
    const args = [BigInt(cover.coverId)] as const
    const { offer, status, soldAssets, premiumAssets, payoutWad } = await client.readContract({
      ...pools,
      functionName: 'coverOf',
      args,
    })
    if ((status !== OPEN && scope !== 'all') || soldAssets === 0n) return []
    const productId = scope === 'all' ? offeredProductId : offer.productId
    const terms = await readCoverPartsAt(client, pools.address, { ...offer, productId })
    const isCounted = terms.parts.some(part =>
      [part, ...part.fallbacks].some(
        ({ product, windows }) => product.feedId === feedId && hasWindow({ ...part, windows }, anchor),
      ),
    )
    return isCounted ? [{ ...cover, soldAssets, premiumAssets, settledWad: payoutWad, terms }] : []
  }

  const stakes = opened.flatMap(({ args }) => {
    const { asset, paysDuringDispute, offers } = decodePoolTerms(args.terms)
    if (scope === 'early' && !paysDuringDispute) return []
    return offers.flatMap(({ from, to, productId }, index) =>
      from <= anchor.from && anchor.to <= to
        ? readStake({ coverId: coverIdOf(tokenIdText(args.poolId), index), asset, paysDuringDispute }, productId)
        : [],
    )
  })
  return (await Promise.all(stakes)).flat()
}

/**
 * When a disputed pack can pay a sold cover of a pool that pays during disputes, in unix seconds. That is before the dispute ends, so a
 * ruling must come sooner. Undefined if no such cover counts the pack's window.
 */
export async function readEarlyPayoutAt(chain: SmallChainReader, aepId: Hex): Promise<number | undefined> {
  if ((await listCoversAtStake(chain, aepId, true)).length === 0) return undefined
  const registry = { address: chain.manifest.registry, abi: evidenceRegistryAbi } as const
  const [[, anchor], challengeSeconds] = await Promise.all([
    readPack(chain, aepId),
    chain.client.readContract({ ...registry, functionName: 'challengeSeconds' }),
  ])
  return anchor.finalAt - disputeLength(anchor.flags) + challengeSeconds
}
