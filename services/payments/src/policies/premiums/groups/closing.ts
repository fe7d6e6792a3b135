/** When a batch closes. A sale that waits for that costs no request and no work. */
import type { Hex } from 'viem'
import { bookNowMs } from '../../../store/calendar.ts'
import { findOffer } from '../../offers/records.ts'
import type { SellerDeps } from '../deps.ts'
import { isSelfSold, SELF_SOLD } from '../person.ts'
import { AWAITS_BATCH, PURCHASE_MS, type Sale } from '../sale-types.ts'
import { changeSale, findSales } from '../sales.ts'

type ClosingDeps = Pick<SellerDeps, 'store' | 'clock' | 'config' | 'offers' | 'arriving'>

/** Bounds the memory of one pass. */
const MAX_BATCHES = 5
/** In `confirmMs`, so five minutes by default. After such a silence, a list counts as answered. */
const QUIET_TURNS = 30
/** Likewise a minute: the longest wait for others once a batch is due. */
const LAST_TURNS = 6

/** The time in a batch counts against no limit of a purchase. */
export function closeBatch({ store, clock }: ClosingDeps, cover: Hex): void {
  const nowMs = clock.nowMs()
  store.run(`UPDATE sales SET sinceMs = ?, dueMs = ? WHERE cover = ? AND ${AWAITS_BATCH}`, nowMs, nowMs, cover)
}

/** A development chain's time can jump or stand still, so either clock closes a batch. */
export function closeDueBatches(deps: ClosingDeps): void {
  const { store, clock, config } = deps
  const waiting = `SELECT cover FROM sales WHERE ${AWAITS_BATCH}`
  const sql = `${waiting} AND closesMs <= ? UNION ALL ${waiting} AND sinceMs <= ?`
  const due = store.all<{ cover: Hex }>(sql, bookNowMs(store, clock.nowMs()), clock.nowMs() - config.batchMs)
  for (const cover of new Set(due.map(row => row.cover))) closeBatch(deps, cover)
}

/** Gives those who have just paid their deadline. Whoever has ordered by herself waits until then. */
async function joinBatch({ store, clock, config, offers }: ClosingDeps, cover: Hex): Promise<void> {
  const fresh = findSales(store, "state = 'paid' AND cover = ? AND closesMs IS NULL", cover)
  if (fresh.length === 0) return
  const { saleEndsAt } = findOffer(store, cover) ?? (await offers.recent(cover))
  const atMs = bookNowMs(store, clock.nowMs())
  const closesMs = Math.min(atMs + config.batchMs, saleEndsAt * 1_000 - PURCHASE_MS)
  store.atomically(() => {
    for (const sale of fresh) {
      const dueMs = isSelfSold(sale) && atMs < closesMs ? null : sale.dueMs
      changeSale(store, sale, { closesMs, dueMs }, clock.nowMs())
    }
  })
}

/** Whether a batch that is not full stays open. */
function isGathering({ store, clock, config, arriving }: ClosingDeps, cover: Hex): boolean {
  const due = store.get<Record<'count' | 'first' | 'last' | 'closes', number>>(
    `SELECT count(*) AS count, min(sinceMs) AS first, max(sinceMs) AS last, min(closesMs) AS closes FROM sales
     WHERE state = 'paid' AND cover = ? AND dueMs IS NOT NULL`,
    cover,
  )
  if (!due?.count) return true
  const nowMs = clock.nowMs()
  const isDue = due.closes <= bookNowMs(store, nowMs)
  if (Math.abs(nowMs - due.first) >= (isDue ? LAST_TURNS * config.confirmMs : config.lateMs / 2)) return false
  if (arriving?.isExpected(cover)) return true
  const asked = `SELECT id FROM sales WHERE cover = ? AND state IN ('new', 'asked') ${isDue ? '' : `AND NOT ${SELF_SOLD}`} LIMIT 1`
  return nowMs - due.last < QUIET_TURNS * config.confirmMs && store.get(asked, cover) !== undefined
}

const countIn = ({ store }: ClosingDeps, cover: Hex, state: Sale['state']): number =>
  store.get<{ count: number }>('SELECT count(*) AS count FROM sales WHERE cover = ? AND state = ?', cover, state)
    ?.count ?? 0

/** While a list arrives, its rows are admitted a batch at a time, because each admission reads the chain. */
export const awaitsRows = (deps: ClosingDeps, cover: Hex): boolean =>
  deps.arriving?.isExpected(cover) === true && countIn(deps, cover, 'new') < deps.config.batchMembers

/** The paid sales of the batches that close now, oldest first. */
export async function takeClosedBatches(deps: ClosingDeps, cover: Hex): Promise<Sale[]> {
  const { store, clock, config } = deps
  await joinBatch(deps, cover)
  const paid = countIn(deps, cover, 'paid')
  const count = Math.min(
    paid - (isGathering(deps, cover) ? paid % config.batchMembers : 0),
    MAX_BATCHES * config.batchMembers,
  )
  if (count === 0) return []
  const nowMs = clock.nowMs()
  return store.atomically(() =>
    findSales(store, `state = 'paid' AND cover = ? ORDER BY sinceMs, id LIMIT ${count}`, cover).map(sale => {
      if (sale.dueMs !== null) return sale
      changeSale(store, sale, { sinceMs: nowMs, dueMs: nowMs }, nowMs)
      return { ...sale, sinceMs: nowMs, dueMs: nowMs }
    }),
  )
}
