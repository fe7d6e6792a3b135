import { hash } from 'node:crypto'
import { coverPoolsAbi } from '@nexus/chain/abi/CoverPools'
import { readBalance } from '@nexus/cover/onchain/asset'
import { coverPoolsOf } from '@nexus/cover/onchain/pools/read'
import { encodeFunctionData, type Hex } from 'viem'
import { recordSales } from '../journal/bridge.ts'
import { whyEnded } from '../policies/cancel.ts'
import { prepareLateCheck } from '../policies/late.ts'
import { whyBuyerLeft } from '../policies/membership.ts'
import type { Objection } from '../policies/reasons.ts'
import { LACKS } from './admit.ts'
import type { SellerDeps } from './deps.ts'
import { ensureAllowance, findUnminedSales } from './funds.ts'
import { findInsured } from './holdings.ts'
import { SOLD_OUT, whyNotBuy, whyPaused, whyStop } from './offer.ts'
import { priceInAssets } from './price.ts'
import type { Sale } from './sale-types.ts'
import { changeSale, findSales, total } from './sales.ts'

const PURCHASE = 'buy-covers:'
const MAX_BATCH = 50
const MAX_GATHER_MS = 60_000
const MAX_FAILED_PURCHASES = 3
const SIGNED = 'the bridge has signed a purchase that this book does not know: look whether she holds the cover already'
const ALTERED = 'the book does not have this sale as the bridge wrote it: tell your auditor, and look at the deposit'
const INSURED = 'she has paid and holds the cover already, and this database does not know the purchase: refund nothing'

/** Buys a cover for those who have paid for it, or gives their money back. A sale in state `paid` has no transaction that could succeed. */
export async function buyCovers(deps: SellerDeps, cover: Hex): Promise<void> {
  const { store, network, account, clock, config } = deps
  const paid = findSales(store, "state = 'paid' AND cover = ? ORDER BY sinceMs, id", cover)
  if (isGathering(deps, cover, paid)) return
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
  const whyRefund = (sale: Sale): string | null => {
    if (closed !== null) return closed
    if (sale.sumAssets > offer.capacityAssets) return SOLD_OUT
    if (priceInAssets(offer, sale.sumAssets) > sale.priceAssets) return 'the price has risen'
    if (nowMs - sale.sinceMs > config.buyMs) {
      if (sale.priceAssets > tokens) return 'the seller had no tokens to buy it'
      if (sale.failedPurchases > 0) return sale.reason
    }
    return sale.failedPurchases >= MAX_FAILED_PURCHASES ? sale.reason : null
  }

  store.atomically(() => {
    const chosen: Sale[] = []
    for (const sale of paid) {
      // INV-PREM-1: an officer may have cancelled it while the chain was read.
      if (findSales(store, "id = ? AND state = 'paid'", sale.id).length === 0) continue
      const objection = whyEnded(deps, sale) ?? whyBuyerLeft(deps, sale) ?? lateChecks.get(sale)?.()
      if (lateChecks.has(sale)) changeSale(store, sale, { cause: '' }, nowMs)
      const state = sale.payer ? 'declined' : 'refunding'
      const reason = whyRefund(sale)
      const dueMs = nowMs + config.confirmMs
      if (insured.has(sale)) changeSale(store, sale, { state: 'unclear', reason: INSURED }, nowMs)
      else if (deps.seals?.isPaid(sale) === false) changeSale(store, sale, { state: 'unclear', reason: ALTERED }, nowMs)
      else if (objection) changeSale(store, sale, { state, reason: objection.problem, cause: objection.reason }, nowMs)
      // the time of a pause counts against no limit
      else if (paused !== null) changeSale(store, sale, { reason: paused, sinceMs: nowMs, dueMs }, nowMs)
      else if (reason !== null) changeSale(store, sale, { state, reason }, nowMs)
      else if (sale.priceAssets > tokens)
        changeSale(store, sale, { reason: `${LACKS} tokens in ${account}`, dueMs }, nowMs)
      else if (sale.sumAssets > capacity) changeSale(store, sale, { dueMs }, nowMs)
      else {
        chosen.push(sale)
        tokens -= sale.priceAssets
        capacity -= sale.sumAssets
      }
    }
    deps.seals?.noteDeclined(paid)
    for (let n = 0; n < chosen.length; n += MAX_BATCH) submit(deps, cover, chosen.slice(n, n + MAX_BATCH), nowMs)
  })
}

/** People enter their PINs one by one. While others are being asked, a purchase waits for them: by default for a minute. */
function isGathering({ store, clock, config }: SellerDeps, cover: Hex, paid: readonly Sale[]): boolean {
  const waitedMs = Math.abs(clock.nowMs() - (paid[0]?.sinceMs ?? 0))
  if (paid.length >= MAX_BATCH || waitedMs >= Math.min(6 * config.confirmMs, MAX_GATHER_MS)) return false
  return findSales(store, "state = 'asked' AND cover = ? LIMIT 1", cover).length > 0
}

/**
 * The sender has its own database, so a crash can leave it a call that the book does not know. The key names the whole batch, so such a
 * call never stands for other sales: see `mayStart`. A key that has failed is not used again, because each of its sales counts the failure.
 */
function submit(
  { store, sender, calls, network, config, seals }: SellerDeps,
  cover: Hex,
  batch: readonly Sale[],
  nowMs: number,
) {
  const members = hash('sha256', batch.map(({ id }) => id).join()).slice(0, 12)
  const purchase = `${PURCHASE}${batch[0]?.id}:${batch[0]?.failedPurchases}:${members}`
  if (calls.attemptsOf(purchase).length > 0) {
    for (const sale of batch)
      changeSale(store, sale, { state: 'unclear', reason: SIGNED, purchase, dueMs: null }, nowMs)
    return
  }
  for (const sale of batch)
    changeSale(store, sale, { state: 'buying', purchase, sinceMs: sale.sinceMs, dueMs: nowMs + config.buyMs }, nowMs)
  const sums = batch.map(({ sumAssets }) => sumAssets)
  const holders = batch.map(({ holder }) => holder)
  seals?.notePurchase(purchase, batch)
  sender.submit({
    key: purchase,
    to: coverPoolsOf(network.manifest).address,
    data: encodeFunctionData({ abi: coverPoolsAbi, functionName: 'buyMany', args: [BigInt(cover), sums, holders] }),
  })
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
