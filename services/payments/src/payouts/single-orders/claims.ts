/** Which tokens of a person's own account are promised at which rate. */

import { withChainErrors } from '@nexus/actions/reading'
import { coverPoolsOf } from '@nexus/cover/onchain/pools/read'
import { max } from '@nexus/kit/bigint'
import type { Store } from '@nexus/runtime/database/sqlite'
import { readEvents } from '@nexus/runtime/events/read'
import type { Address, Hex } from 'viem'
import { dueAmounts, ROUNDING_ASSETS, sumOf } from '../../policies/local-currency/amounts.ts'
import { type AccountClaims, type Claim, fitClaims, readResult, toClaim } from '../../policies/local-currency/claims.ts'
import { type Holding, listHoldings } from '../../policies/local-currency/holdings.ts'
import { findPolicyRate, isIntact, listOfferRates, type OfferRate } from '../../policies/local-currency/offer-rates.ts'
import { dueAssets } from '../../policies/offers/shares.ts'
import { type ChainOrder, readOrders } from '../../store/onchain/chain.ts'
import type { SenderNetwork } from '../../store/onchain/known-orders.ts'

async function readCover(network: SenderNetwork, coverId: Hex) {
  const { client, manifest } = network
  const result = await readResult(network, coverId)
  const events = await withChainErrors(() =>
    readEvents(client, {
      ...coverPoolsOf(manifest),
      eventName: 'Collected',
      args: { id: BigInt(coverId) },
      fromBlock: BigInt(manifest.deployedAtBlock),
      strict: true,
    } as const),
  )
  const collections = Map.groupBy(
    events.map(({ args }) => args),
    ({ account }) => account.toLowerCase(),
  )
  return { result, collections }
}

/** An endpoint can show a balance before its event. Such tokens must not pass for money at the day's rate. */
async function readUnseen(
  { client, manifest }: SenderNetwork,
  { cover, holder }: Holding,
  awaited: bigint,
): Promise<bigint> {
  if (awaited <= ROUNDING_ASSETS) return 0n
  const inPool = await withChainErrors(() =>
    client.readContract({ ...coverPoolsOf(manifest), functionName: 'collectable', args: [BigInt(cover), holder] }),
  )
  return awaited - inPool > ROUNDING_ASSETS ? awaited - inPool : 0n
}

export type ClaimReader = (recipientId: Hex, owed: bigint) => Promise<AccountClaims>

export const readHistories = async (network: SenderNetwork): Promise<Map<Hex, ChainOrder[]>> =>
  Map.groupBy((await readOrders(network)).values(), ({ order }) => order.recipientId)

/** Read the balances first. Each offer is then read once, when the first account needs it. */
export async function openClaims(
  store: Store | undefined,
  network: SenderNetwork,
  asset: Address,
  known?: ReadonlyMap<Hex, ChainOrder[]>,
): Promise<ClaimReader> {
  const rates = store ? listOfferRates(store) : []
  const withoutClaims = (dayAssets: bigint, isAltered = false) => ({ claims: [], dayAssets, isAltered })
  if (!store || rates.length === 0) return async (_, owed) => withoutClaims(owed)
  const intact = new Map<Hex, OfferRate | null>()
  for (const rate of rates) intact.set(rate.cover, (await isIntact(store, rate)) ? rate : null)
  const histories = known ?? (await readHistories(network))
  const covers = new Map<Hex, Awaited<ReturnType<typeof readCover>>>()

  return async (recipientId, owed) => {
    const holdings = owed > 0n ? listHoldings(store, recipientId).filter(({ isInGroup }) => !isInGroup) : []
    if (holdings.some(({ cover }) => intact.get(cover) === null)) return withoutClaims(0n, true)
    const claims: Claim[] = []
    const awaited = new Map<Holding, bigint>()
    async function add(holding: Holding): Promise<void> {
      const rate = holding.rate && intact.get(holding.cover)
      if (!rate || rate.chainId !== network.manifest.chainId || rate.asset !== asset.toLowerCase()) return
      const cover = covers.get(rate.cover) ?? (await readCover(network, rate.cover))
      covers.set(rate.cover, cover)
      const collected = sumOf(cover.collections.get(holding.holder.toLowerCase()) ?? [], 'assets')
      const promised = dueAmounts(cover.result, holding.sumAmount).totalAmount
      if (collected > 0n)
        claims.push(toClaim(rate, collected, promised, histories.get(recipientId) ?? [], cover.result.hasEnded))
      awaited.set(holding, dueAssets(cover.result, holding.sumAssets).totalAssets - collected)
    }
    for (const holding of holdings) await add(holding)
    const [first] = holdings
    // Other tokens may be of a sale that a restored book lacks.
    if (first && owed > sumOf(claims, 'assets'))
      for (const { cover } of rates.filter(rate => !holdings.some(one => one.cover === rate.cover)))
        await add({
          ...first,
          cover,
          sumAmount: 0n,
          sumAssets: 0n,
          rate: findPolicyRate(store, { cover, recipientId }),
        })
    let dayAssets = owed - sumOf(claims, 'assets')
    for (const [holding, assets] of awaited) if (dayAssets > 0n) dayAssets -= await readUnseen(network, holding, assets)
    return { claims: fitClaims(claims, owed), dayAssets: max(0n, dayAssets), isAltered: false }
  }
}
