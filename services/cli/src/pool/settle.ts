import { type Asset, amountText, parseAmount } from '@nexus/cover/onchain/asset'
import { readingsWithin } from '@nexus/cover/onchain/evidence'
import { readHistory } from '@nexus/cover/onchain/history'
import { cancelCall } from '@nexus/cover/onchain/pools/calls'
import {
  assetOfPool,
  coverAt,
  coverPoolsOf,
  isCoverId,
  poolIdOf,
  productAt,
  tokenIdText,
} from '@nexus/cover/onchain/pools/read'
import {
  coverAfter,
  coverStatuses,
  highestReading,
  type Pack,
  type PoolCover,
  type ReadAll,
  settleCall,
  trySettleCall,
} from '@nexus/cover/onchain/pools/settle'
import { payoutOf } from '@nexus/cover/onchain/pools/shares'
import { inputError } from '@nexus/kit/errors'
import { formatUtcSeconds } from '@nexus/kit/time'
import type { Hex } from 'viem'
import { type Network, reading } from '../shared/network.ts'
import { type Row, rows } from '../shared/output.ts'
import { type Deps, type Plan, simulate } from '../shared/write.ts'

/** @throws NexusError `bad-cover-id` */
export function parseCoverId(text: string): bigint {
  const id = /^(0x[0-9a-f]{64}|[1-9]\d{0,77})$/i.test(text) ? BigInt(text) : 0n
  if (isCoverId(id)) return id
  throw inputError(
    'bad-cover-id',
    `invalid cover ID "${text}": expected 0x and 64 hex digits, as \`nexus pool audit\` shows them`,
    { text },
  )
}

interface OpenCover {
  cover: PoolCover
  asset: Asset
}

/** @throws NexusError `no-such-cover`, `cover-closed` */
async function openCover({ network }: Deps, coverId: Hex): Promise<OpenCover> {
  const cover = await coverAt(network, coverId)
  const status = coverStatuses[cover.status]
  if (status !== 'open')
    throw inputError(
      'cover-closed',
      `cover ${coverId} is closed (${status}): its holders collect with \`nexus pool withdraw\``,
      { coverId, status },
    )
  return { cover, asset: await assetOfPool(network, poolIdOf(coverId)) }
}

/** The evidence that the contract wants to see. */
async function packsFor(network: Network, cover: PoolCover): Promise<readonly Pack[]> {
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

/** Applies the evidence of a cover's window, for all its holders at once. */
export async function planSettleCover(deps: Deps, coverId: bigint): Promise<Plan> {
  const { asset, cover } = await openCover(deps, tokenIdText(coverId))
  const pools = coverPoolsOf(deps.network.manifest).address
  const packs = await packsFor(deps.network, cover)
  const results = await simulate(deps, trySettleCall(pools, coverId, packs))
  const after = coverAfter(results as readonly Hex[]) // what `multicall` returns
  const status = coverStatuses[after.status] ?? 'open'
  const payoutAssets = payoutOf(after.soldAssets, after.payoutWad)
  const refundAssets = status === 'refunded' ? after.premiumAssets : 0n
  const isReplaced = after.offer.productId !== cover.offer.productId
  const text = rows('Settle a cover', [
    ['cover', tokenIdText(coverId)],
    ['insured', `${amountText(after.soldAssets, asset)}, ${timesText(after)}`],
    ['evidence', packs.length === 1 ? '1 pack' : `${packs.length} packs`],
    ['payout', amountText(payoutAssets, asset)],
    ...(refundAssets > 0n ? [['premium paid back', amountText(refundAssets, asset)] as Row] : []),
    ['afterwards', afterwards(status, isReplaced)],
  ])
  const effects = {
    coverId: tokenIdText(coverId),
    status,
    payoutAssets,
    refundAssets,
    packs: packs.map(({ aepId }) => aepId),
  }
  return { calls: [settleCall(pools, coverId, packs)], effects, text }
}

const timesText = ({ offer }: PoolCover) => `${formatUtcSeconds(offer.from)} to ${formatUtcSeconds(offer.to)}`

function afterwards(status: (typeof coverStatuses)[number], isReplaced: boolean): string {
  if (status !== 'open') return 'the cover is closed, and its holders can collect'
  return isReplaced
    ? 'the cover stays open: there was no evidence, and another product counts from now on'
    : 'the cover stays open: other evidence can still pay more'
}

/** The holder gives a cover back, or a part of it, as long as it is sold. */
export async function planCancelCover(deps: Deps, coverId: bigint, amount: string): Promise<Plan> {
  const id = tokenIdText(coverId)
  const { asset } = await openCover(deps, id)
  const coverAssets = parseAmount(amount, asset)
  if (coverAssets === 0n)
    throw inputError('bad-amount', 'the amount is 0: give the sum insured that you want to cancel')
  const call = cancelCall(deps.network.manifest, id, coverAssets, deps.account.address)
  const refundAssets = (await simulate(deps, call)) as bigint // what `cancel` returns
  const text = rows('Cancel a cover', [
    ['cover', tokenIdText(coverId)],
    ['no longer insured', amountText(coverAssets, asset)],
    ['you get', amountText(refundAssets, asset)],
  ])
  return { calls: [call], effects: { coverId: tokenIdText(coverId), coverAssets, refundAssets }, text }
}
