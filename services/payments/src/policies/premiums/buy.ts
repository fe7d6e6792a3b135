import { readBalance } from '@nexus/actions/asset'
import type { Hex } from 'viem'
import { whyEnded } from '../cancel.ts'
import { recordSales } from '../journal.ts'
import { prepareLateCheck } from '../late.ts'
import { whyBuyerLeft } from '../membership.ts'
import type { Objection } from '../reasons.ts'
import { buySingleCovers, takeSingleSales } from '../single-orders/single-covers.ts'
import type { SellerDeps } from './deps.ts'
import { ensureAllowance, findUnminedSales } from './funds.ts'
import { takeClosedBatches } from './groups/closing.ts'
import { isOfFormerKey } from './groups/group.ts'
import { buyBatches } from './groups/purchase.ts'
import { groupsOf } from './groups/records.ts'
import { findUnclaimed } from './groups/recover.ts'
import { findInsured } from './holdings.ts'
import { notBought, SOLD_OUT, whyNotBuy, whyPaused, whyStop } from './offer.ts'
import { priceInAssets } from './price.ts'
import type { Sale } from './sale-types.ts'
import { changeSale, findSales, total } from './sales.ts'
import { ALTERED, PURCHASE } from './submit.ts'

const MAX_FAILED_PURCHASES = 3
const INSURED = 'she has paid and holds the cover already, and this database does not know the purchase: refund nothing'

/** Buys a cover for those who have paid for it, or gives their money back. A sale in state `paid` has no transaction that could succeed. */
export async function buyCovers(deps: SellerDeps, cover: Hex): Promise<void> {
  const { store, network, account, clock, config } = deps
  const paid = groupsOf(store, cover).length > 0 ? await takeClosedBatches(deps, cover) : takeSingleSales(deps, cover)
  if (paid.length === 0) return
  const unmined = findUnminedSales(deps)
  const insured = await findInsured(deps, cover, paid)
  const lateChecks = new Map<Sale, () => Objection | null>()
  for (const sale of paid) if (sale.cause === 'paid-late') lateChecks.set(sale, await prepareLateCheck(deps, sale))
  const offer = await deps.offers.read(cover)
  const asset = offer.pool.asset.address
  const paused = whyPaused(offer)
  const closed = whyNotBuy(offer, account) ?? (await whyStop(deps.offers, cover))
  const balance =
    closed === null && (await ensureAllowance(deps, asset)) ? await readBalance(network, asset, account) : 0n
  const inAsset = unmined.filter(sale => sale.asset === asset)
  const ofCover = unmined.filter(sale => sale.cover === cover)
  let tokens = balance - total(inAsset, 'priceAssets')
  let capacity = offer.capacityAssets - total(ofCover, 'sumAssets')

  const nowMs = clock.nowMs()
  const whyRefund = (sale: Sale): Objection | null => {
    if (closed !== null) return closed
    if (isOfFormerKey(deps, sale)) return notBought("the seller's key was replaced: sell it again")
    if (sale.sumAssets > offer.capacityAssets) return SOLD_OUT
    if (priceInAssets(offer, sale.sumAssets) > sale.priceAssets) return notBought('the price has risen')
    if (nowMs - sale.sinceMs > config.buyMs) {
      if (sale.priceAssets > tokens) return notBought('the seller had no tokens to buy it')
      if (sale.failedPurchases > 0) return notBought(sale.reason)
    }
    return sale.failedPurchases >= MAX_FAILED_PURCHASES ? notBought(sale.reason) : null
  }

  const chosen: Sale[] = []
  store.atomically(() => {
    for (const sale of paid) {
      // INV-PREM-1: an officer may have cancelled it while the chain was read.
      if (findSales(store, "id = ? AND state = 'paid'", sale.id).length === 0) continue
      const objection = whyEnded(deps, sale) ?? whyBuyerLeft(deps, sale) ?? lateChecks.get(sale)?.()
      if (lateChecks.has(sale)) changeSale(store, sale, { cause: '' }, nowMs)
      const state = sale.payer ? 'declined' : 'refunding'
      const refund = whyRefund(sale)
      const dueMs = nowMs + config.confirmMs
      if (insured.has(sale) || findUnclaimed(store, sale))
        changeSale(store, sale, { state: 'unclear', reason: INSURED }, nowMs)
      else if (deps.seals?.isPaid(sale) === false) changeSale(store, sale, { state: 'unclear', reason: ALTERED }, nowMs)
      else if (objection) changeSale(store, sale, { state, reason: objection.problem, cause: objection.reason }, nowMs)
      // the time of a pause counts against no limit
      else if (paused !== null) changeSale(store, sale, { reason: paused, sinceMs: nowMs, dueMs }, nowMs)
      else if (refund) changeSale(store, sale, { state, reason: refund.problem, cause: refund.reason }, nowMs)
      else if (sale.priceAssets > tokens)
        changeSale(store, sale, { lack: 'tokens', reason: `the seller lacks tokens in ${account}`, dueMs }, nowMs)
      else if (sale.sumAssets > capacity) changeSale(store, sale, { dueMs }, nowMs)
      else {
        chosen.push(sale)
        tokens -= sale.priceAssets
        capacity -= sale.sumAssets
      }
    }
    deps.seals?.noteDeclined(paid)
    buySingleCovers(
      deps,
      cover,
      chosen.filter(sale => !sale.groupId),
    )
  })
  await buyBatches(
    deps,
    chosen.filter(sale => sale.groupId),
  )
}

/**
 * Whether the sender may give a call a nonce. The contract would sell twice, so a purchase gets only one: then no reorganisation can
 * bring two of its transactions on chain. It gets none if it has waited too long, so that the money can go back without gas.
 */
export function mayStart(
  { store, calls, clock, seals, replica }: Pick<SellerDeps, 'store' | 'calls' | 'clock' | 'seals' | 'replica'>,
  key: string,
): boolean {
  if (!key.startsWith(PURCHASE)) return true
  const sales = findSales(store, "purchase = ? AND state = 'buying'", key)
  if (clock.nowMs() >= (sales[0]?.dueMs ?? 0) || calls.attemptsOf(key).length > 0) return false
  replica?.flush()
  return recordSales(store, sales, clock.nowMs()).length === 0 && !seals?.isRepeat(key, calls)
}
