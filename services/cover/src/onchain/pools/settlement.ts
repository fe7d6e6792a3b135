import type { Hex } from 'viem'
import type { Asset } from '../asset.ts'
import { readingsWithin } from '../evidence.ts'
import { readHistory } from '../history.ts'
import type { PlannedCall } from '../planned-call.ts'
import { type Readable, reading } from '../reading.ts'
import { type Sender, simulateCall } from '../send-calls.ts'
import { type CoverOutcome, coverOutcome } from './outcome.ts'
import { coverPoolsOf, productAt, readOpenCover } from './read.ts'
import {
  coverAfter,
  coverStatuses,
  highestReading,
  type Pack,
  type PoolCover,
  type ReadAll,
  settleCall,
  trySettleCall,
} from './settle.ts'
import { payoutOf } from './shares.ts'

/** A cover after its settlement. The amounts are those of all holders together. */
export interface Settlement {
  coverId: Hex
  asset: Asset
  /** `open`: other evidence can still pay more, or a fallback product counts from now on. */
  status: (typeof coverStatuses)[number]
  /** What to tell people: it tells a payout from a result that pays nothing. */
  outcome: CoverOutcome
  sumInsuredAssets: bigint
  windowStartsAt: number
  windowEndsAt: number
  /** With the payouts of earlier settlements. */
  payoutAssets: bigint
  /** The premium that goes back because no evidence came. */
  refundAssets: bigint
  /** No evidence came, and the fallback product counts from now on. */
  usesFallback: boolean
  /** The evidence packs that the contract is shown. */
  aepIds: Hex[]
}

/** @throws NexusError `no-such-cover`, `cover-closed`, `history-incomplete`, `would-revert` */
export async function planSettlement(sender: Sender, coverId: Hex): Promise<Settlement & { calls: PlannedCall[] }> {
  const { network } = sender
  const { cover, asset } = await readOpenCover(network, coverId)
  const pools = coverPoolsOf(network.manifest).address
  const packs = await findPacks(network, cover)
  const results = await simulateCall(sender, trySettleCall(pools, BigInt(coverId), packs))
  const after = coverAfter(results as readonly Hex[]) // what `multicall` returns
  const status = coverStatuses[after.status] ?? 'open'
  return {
    calls: [settleCall(pools, BigInt(coverId), packs)],
    coverId,
    asset,
    status,
    outcome: coverOutcome(status, after.payoutWad),
    sumInsuredAssets: after.soldAssets,
    windowStartsAt: after.offer.from,
    windowEndsAt: after.offer.to,
    payoutAssets: payoutOf(after.soldAssets, after.payoutWad),
    refundAssets: status === 'refunded' ? after.premiumAssets : 0n,
    usesFallback: after.offer.productId !== cover.offer.productId,
    aepIds: packs.map(({ aepId }) => aepId),
  }
}

/** The evidence that the contract needs: the whole history of the window, or the one reading that pays most. */
async function findPacks(network: Readable, cover: PoolCover): Promise<readonly Pack[]> {
  const { client, manifest } = network
  const { productId, from, to } = cover.offer
  const { product, products } = await productAt(network, productId)
  const { feedId, minEql, acceptsProvisional, paysAnyReading } = product
  if (!paysAnyReading) return readHistory(network, { feedId, from, to })
  const found = await readingsWithin(network, { feedId, from, to, minEql, readings: 'any' })
  const accepted = found.filter(({ isProvisional }) => acceptsProvisional || !isProvisional).map(({ aepId }) => aepId)
  const readAll: ReadAll = calls => Promise.all(calls.map(call => client.readContract(call)))
  return reading(() => highestReading(readAll, { registry: manifest.registry, products }, cover, accepted))
}
