import { coverProductsAbi } from '@nexus/chain/abi/CoverProducts'
import type { Manifest } from '@nexus/chain/manifest'
import { type Asset, amountText, parseAmount } from '@nexus/cover/onchain/asset'
import { buyCall, collectCall, depositCapitalCall } from '@nexus/cover/onchain/pools/calls'
import { isBelowBonds, isOfPlan, planExposure } from '@nexus/cover/onchain/pools/exposure'
import { checkCoverMeasurement, checkMeasurement } from '@nexus/cover/onchain/pools/measurement'
import {
  assetOfPool,
  capitalIdsOf,
  coverIdOf,
  coverIdsOf,
  coverPoolsOf,
  poolHoldings,
  tokenIdText,
  viewOfferPool,
} from '@nexus/cover/onchain/pools/read'
import { inputError, verificationError } from '@nexus/kit/errors'
import { formatUtcSeconds } from '@nexus/kit/time'
import { type Address, erc20Abi, type Hex, zeroAddress } from 'viem'
import { isKnown, planTerms } from '../legacy/policy/actions.ts'
import { type Row, rows } from '../shared/output.ts'
import { type Deps, type Plan, type PlannedCall, simulate } from '../shared/write.ts'
import { planComplaintBond } from './complaint-bond.ts'
import { measurementAdvice, measurementText } from './measurement-text.ts'
import { readOffersFile } from './offers-file.ts'

function bondsOf({ operatorBonds }: Manifest): Address {
  if (operatorBonds) return operatorBonds
  throw inputError('no-bonds', 'operators of this chain have no bonds: leave out maxBondPercent')
}

/** Publishes what is insured, where it is not published yet, bonds money for complaints, and opens the pool. */
export async function planOffers(deps: Deps, file: string): Promise<Plan> {
  const { client, manifest } = deps.network
  const pools = coverPoolsOf(manifest)
  const { terms, offers, complaintBond, maxBondPercent } = await readOffersFile(deps.network, file)
  const isLimited = maxBondPercent !== undefined
  const args = (isLimited ? [terms, bondsOf(manifest), maxBondPercent] : [terms]) as never
  const [products, poolId] = await Promise.all([
    client.readContract({ ...pools, functionName: 'products' }),
    client.readContract({ ...pools, functionName: isLimited ? 'poolIdWithin' : 'poolIdOf', args }),
  ])
  // offers may share a feed, a formula or a product, which is published once
  const calls = new Map<string, PlannedCall>()
  for (const { document, product, productId } of offers) {
    for (const call of (await planTerms(deps, document)).calls)
      if (call.functionName !== 'publishTerms') calls.set(call.label, call)
    const store = { address: products, abi: coverProductsAbi } as const
    if (await isKnown(() => client.readContract({ ...store, functionName: 'productOf', args: [productId] }))) continue
    const label = `publish product ${productId}`
    calls.set(label, { label, ...store, functionName: 'publish', args: [product], afterOthers: true })
  }
  const { asset: opened } = await client.readContract({ ...pools, functionName: 'poolOf', args: [poolId] })
  const bond = opened === zeroAddress ? await planComplaintBond(deps, terms.manager, complaintBond) : []
  const open: PlannedCall = {
    label: 'open the pool',
    ...pools,
    functionName: isLimited ? 'openWithin' : 'open',
    args,
  }
  if (opened === zeroAddress) calls.set(open.label, calls.size ? { ...open, afterOthers: true } : open)
  const planned = [...bond, ...calls.values()]
  if (planned[0] && !planned[0].afterOthers) await simulate(deps, planned[0])
  const measurements = await checkMeasurement(deps.network, {
    poolId,
    asset: terms.asset,
    offers: offers.map(({ document: { terms: insured, feed }, product }) => ({
      feed,
      feedId: product.feedId,
      from: insured.from,
      to: insured.to,
      minEql: product.minEql,
      paysAnyReading: product.paysAnyReading,
    })),
  })
  const measured = measurements.map(measurementText)
  const table = rows(planned.length ? 'Open a pool with fixed offers' : 'This pool is already open; nothing to do', [
    ['pool', tokenIdText(poolId)],
    ['deposits', `until ${formatUtcSeconds(terms.startsAt)}`],
    ...offers.map(
      ({ document: { terms: insured } }, i): Row => [
        `offer ${i}`,
        `${formatUtcSeconds(insured.from)} to ${formatUtcSeconds(insured.to)}; ${measured[i]}`,
      ],
    ),
    ...planned.map(({ label }, n): Row => [`call ${n + 1}`, label]),
  ])
  const text = [table, ...measurementAdvice(measurements, 'sell')].join('\n')
  return { calls: planned, effects: { poolId: tokenIdText(poolId), calls: planned.length, measurements }, text }
}

/** Allows the contract to take the money, then calls it. */
async function planPaid(
  deps: Deps,
  title: string,
  asset: Asset,
  assets: bigint,
  call: PlannedCall,
  more: readonly Row[] = [],
): Promise<Plan> {
  const approval: PlannedCall = {
    label: `approve ${amountText(assets, asset)}`,
    address: asset.address,
    abi: erc20Abi,
    functionName: 'approve',
    args: [call.address, assets],
  }
  const calls = assets === 0n ? [call] : [approval, { ...call, afterOthers: true as const }]
  await simulate(deps, calls[0] ?? call)
  return { calls, effects: { assets }, text: rows(title, [['you pay', amountText(assets, asset)], ...more]) }
}

/** Puts capital into a pool with fixed offers. */
export async function planCapital(
  deps: Deps,
  poolId: Hex,
  { amount, layer = 'junior' }: { amount: string; layer?: 'junior' | 'senior' },
): Promise<Plan> {
  const asset = await assetOfPool(deps.network, poolId)
  const assets = parseAmount(amount, asset)
  const id = capitalIdsOf(poolId)[layer]
  const call = depositCapitalCall(deps.network.manifest, id, assets, deps.account.address)
  return planPaid(deps, `Deposit into pool ${poolId} as ${layer} capital`, asset, assets, call)
}

/** Only for covers of plans. @param coverAssets of a cover that is not bought yet @throws NexusError `plans-exceed-bonds` */
export async function requireBonds(
  network: Deps['network'],
  asset: Asset,
  coverId: bigint,
  coverAssets: bigint,
): Promise<void> {
  if (!(await isOfPlan(network, coverId))) return
  const exposure = await planExposure(network, asset.address)
  if (isBelowBonds(exposure, coverAssets)) return
  const { openAssets, bondAssets } = exposure
  const text = (assets: bigint) => amountText(assets, asset)
  throw verificationError(
    'plans-exceed-bonds',
    `${coverAssets > 0n ? 'with this cover, ' : ''}one false signature could make plans pay ${text(openAssets + coverAssets)}, and the operators who sign would lose ${text(bondAssets ?? 0n)}. Choose a smaller budget or a chain with higher bonds, or add --beyond-bonds if you trust the operators`,
    { openAssets, bondAssets },
  )
}

/** Buys a cover of one offer. */
export async function planBuy(
  deps: Deps,
  poolId: Hex,
  {
    offer,
    amount,
    holder,
    beyondBonds = false,
  }: { offer: number; amount: string; holder: Address; beyondBonds?: boolean },
): Promise<Plan> {
  const { client, manifest } = deps.network
  const asset = await assetOfPool(deps.network, poolId)
  const coverAssets = parseAmount(amount, asset)
  const coverId = coverIdOf(poolId, offer)
  if (!beyondBonds) await requireBonds(deps.network, asset, BigInt(coverId), coverAssets)
  const args = [BigInt(coverId), coverAssets] as const
  const premium = await client.readContract({ ...coverPoolsOf(manifest), functionName: 'premiumOf', args })
  const call = buyCall(manifest, coverId, coverAssets, holder)
  const title = `Insure ${amountText(coverAssets, asset)} for ${holder}`
  const plan = await planPaid(deps, title, asset, premium, call, [['cover', coverId]])
  const measurements = manifest.publicStores ? await checkCoverMeasurement(deps.network, coverId, asset.address) : []
  const text = [plan.text, ...measurementAdvice(measurements, 'buy')].join('\n')
  return { ...plan, text, effects: { ...plan.effects, coverId, measurements } }
}

/** Collects all that an account was given in a pool with fixed offers. It goes to that account, whoever sends this. */
export async function planCollect(deps: Deps, poolId: Hex, who: Address = deps.account.address): Promise<Plan> {
  const { network } = deps
  const pool = await viewOfferPool(network, poolId)
  const { asset } = pool
  const { junior, senior } = capitalIdsOf(pool.poolId)
  const holdings = await poolHoldings(network, who, [junior, senior, ...coverIdsOf(pool)])
  const due = holdings.filter(({ collectableAssets }) => collectableAssets > 0n)
  const calls = due.map(({ id, collectableAssets }) => ({
    ...collectCall(network.manifest, id, who),
    label: `collect ${amountText(collectableAssets, asset)}`,
  }))
  const assets = due.reduce((sum, { collectableAssets }) => sum + collectableAssets, 0n)
  const title = calls.length ? `Collect from pool ${poolId}` : `Pool ${poolId} has nothing for ${who} now`
  return {
    calls,
    effects: { assets },
    text: rows(title, [[who === deps.account.address ? 'you get' : `${who} gets`, amountText(assets, asset)]]),
  }
}
