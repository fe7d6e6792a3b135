import { amountText, readBalance } from '@nexus/actions/asset'
import { poolIdOf } from '@nexus/cover/onchain/pools/read'
import { headOf, readChain, standsStill } from '@nexus/runtime/chain/chain'
import { formatNative } from '@nexus/runtime/chain/profiles'
import { bumpFees, readFeeData, toWei } from '@nexus/runtime/gas/fees'
import { readL1Fee } from '@nexus/runtime/gas/l1-fee'
import { createGasScale } from '@nexus/runtime/gas/schedule'
import type { Hex } from 'viem'
import { sumOf } from '../local-currency/amounts.ts'
import { whyBuyerLeft } from '../membership.ts'
import type { SellerDeps } from './deps.ts'
import { ensureAllowance, listReserved } from './funds.ts'
import { awaitsRows, closeBatch } from './groups/closing.ts'
import { groupsOf } from './groups/records.ts'
import { recoverBatches } from './groups/recover.ts'
import { notBought, SOLD_OUT, whyNotAsk, whyPaused, whyStop } from './offer.ts'
import { SELF_SOLD } from './person.ts'
import type { Sale } from './sale-types.ts'
import { type Change, changeSale, findSales } from './sales.ts'

/** The gas limit of a purchase for one buyer or one batch, with room to spare. */
const GAS_PER_SALE = 400_000n
/** Its calldata, likewise. */
const BYTES_PER_SALE = 1_000
/** After this long she no longer expects the request, and the rate is old. */
const EXPIRY_MS = 86_400_000
/** A request expires after `requestMs`, also in our own queue. So a list's members are admitted so many at a time, while fewer wait. */
const MAX_QUEUED = 1_000
const NEW = "state = 'new' AND cover = ?"
const LISTED = `payer = '' AND NOT ${SELF_SOLD}`

const countQueued = ({ store, clock }: SellerDeps): number =>
  Number(
    store.get("SELECT count(*) AS count FROM sales WHERE state = 'asked' AND dueMs <= ?", clock.nowMs())?.['count'],
  )

/**
 * INV-PREM-3: lets the buyers of a cover be asked for money, as far as tokens, gas and the offer suffice for them and for all who were
 * asked before.
 */
export async function admitSales(deps: SellerDeps, cover: Hex, maxQueued = MAX_QUEUED): Promise<void> {
  const { store, chain, network, account, clock, config, transactions } = deps
  if (groupsOf(store, cover).length > 0 && awaitsRows(deps, cover)) return
  let room = countQueued(deps) < maxQueued ? maxQueued : 0
  if (room === 0 && !store.get(`SELECT id FROM sales WHERE ${NEW} AND NOT (${LISTED}) LIMIT 1`, cover)) return
  await recoverBatches(deps, cover)
  // Read before the chain: a purchase that is mined in between then counts twice, and never not at all.
  const promised = listReserved(deps)
  const offer = await deps.offers.read(cover)
  const { asset } = offer.pool
  const paused = whyPaused(offer)
  const closed = whyNotAsk(offer, account) ?? (await whyStop(deps.offers, cover))
  const { chainId } = chain.config
  const scale = createGasScale(chain.client)
  const [tokens, ether, feeData, l1Fee, isApproved] = await Promise.all([
    readBalance(network, asset.address, account),
    readChain(() => chain.client.getBalance({ address: account })),
    headOf(chain).then(head => readFeeData(chain, head, toWei(transactions.tipGweiPerGas ?? 0))),
    readL1Fee(chain.client, chainId, { data: BYTES_PER_SALE, gas: GAS_PER_SALE }),
    closed === null && ensureAllowance(deps, asset.address),
    scale.measure(),
  ])
  const gasPerSale = BigInt(scale.apply(Number(GAS_PER_SALE)))
  const fees = bumpFees(feeData, [], transactions)
  const inAsset = promised.filter(sale => sale.asset === asset.address)
  const ofCover = promised.filter(sale => sale.cover === cover)
  const ofPool = promised.filter(sale => poolIdOf(sale.cover) === offer.pool.poolId)
  let priceAssets = sumOf(inAsset, 'priceAssets')
  let sumAssets = sumOf(ofCover, 'sumAssets')
  // The offers of a pool share its capital.
  const otherAssets = sumOf(ofPool, 'sumAssets') - sumAssets
  const isTaken = (assets: bigint) => offer.capacityAssets < assets || offer.pool.capacityAssets < otherAssets + assets
  /** By group, and under '' those who are bought for one by one. */
  const buyers = new Map<string, number>()
  for (const { groupId = '', count } of promised) buyers.set(groupId, (buyers.get(groupId) ?? 0) + count)
  const countWith = ({ groupId = '' }: Sale) => [groupId, (buyers.get(groupId) ?? 0) + 1] as const
  const purchasesWith = (sale: Sale) =>
    [...new Map([...buyers, countWith(sale)])].reduce(
      (sum, [groupId, count]) => sum + BigInt(groupId ? Math.ceil(count / config.batchMembers) : count),
      0n,
    )

  const whyWait = (sale: Sale): Pick<Sale, 'reason' | 'lack'> | null => {
    if (standsStill(chain)) return { reason: 'the chain stands still' }
    if (!fees) return { reason: 'gas costs more than transactions.mostGweiPerGas' }
    if (ether < purchasesWith(sale) * (gasPerSale * fees.feePerGas + l1Fee))
      return { lack: 'gas', reason: `the seller lacks gas: ${account} has only ${formatNative(ether, chainId)}` }
    if (tokens < priceAssets + sale.priceAssets)
      return { lack: 'tokens', reason: `the seller lacks tokens: ${account} has only ${amountText(tokens, asset)}` }
    if (!isApproved) return { reason: 'the token is being approved' }
    if (!isTaken(sumAssets + sale.sumAssets)) return null
    return { lack: 'capacity', reason: 'others were asked for the rest of the offer' }
  }

  const nowMs = clock.nowMs()
  store.atomically(() => {
    const waiting = store.all<{ id: string; listed: number }>(
      `SELECT id, CASE WHEN ${LISTED} THEN 1 ELSE 0 END AS listed FROM sales WHERE ${NEW} ORDER BY sinceMs, id`,
      cover,
    )
    const declined: Sale[] = []
    for (const { id, listed } of waiting) {
      const [sale] = listed && room === 0 ? [] : findSales(store, 'id = ?', id)
      if (!sale) continue
      // A member who has prepaid waits for as long as a pause lasts. Nobody else is asked for money after a day.
      if (paused !== null && (sale.payer || nowMs - sale.sinceMs <= EXPIRY_MS)) {
        const sinceMs = sale.payer ? nowMs : sale.sinceMs
        changeSale(store, sale, { reason: paused, sinceMs, dueMs: nowMs + config.confirmMs }, nowMs)
        continue
      }
      const end =
        closed ??
        (sale.sumAssets > offer.capacityAssets ? SOLD_OUT : null) ??
        (nowMs - sale.sinceMs > EXPIRY_MS ? notBought('it could not be asked for within a day') : null)
      const wait = end === null ? whyWait(sale) : null
      let change: Change = { state: sale.payer ? 'paid' : 'asked' }
      const objection = wait === null ? (whyBuyerLeft(deps, sale) ?? end) : null
      if (objection) change = { state: 'declined', reason: objection.problem, cause: objection.reason, dueMs: null }
      else if (wait !== null) change = { ...wait, dueMs: nowMs + config.confirmMs }
      else {
        room -= listed
        buyers.set(...countWith(sale))
        priceAssets += sale.priceAssets
        sumAssets += sale.sumAssets
      }
      changeSale(store, sale, change, nowMs)
      if (change.state === 'declined') declined.push(sale)
    }
    deps.seals?.noteDeclined(declined)
  })
  // Nothing on chain holds the rest for those who have paid, and the others should not wait a day for their refusal.
  if (store.get(`SELECT id FROM sales WHERE ${NEW} AND lack = 'capacity' LIMIT 1`, cover))
    for (const other of new Set(ofPool.map(sale => sale.cover))) closeBatch(deps, other)
}
