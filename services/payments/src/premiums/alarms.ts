import { amountText, assetAt } from '@nexus/cover/onchain/asset'
import { coverPoolsOf } from '@nexus/cover/onchain/pools/read'
import { coverStatuses } from '@nexus/cover/onchain/pools/settle'
import { reading } from '@nexus/cover/onchain/reading'
import { clearAlarm, raiseAlarm } from '@nexus/runtime/alarms'
import type { Address } from 'viem'
import { readOwed } from '../fiat-bridge/contract.ts'
import { inTurns } from '../name-check.ts'
import { LACKS } from './admit.ts'
import type { SellerDeps } from './deps.ts'
import { findSales, type Sale } from './sales.ts'

const MAX_NAMED = 5
/** Longer than a season and the wait for its evidence. */
const PAYOUT_WATCH_MS = 2 * 366 * 86_400_000

/** Raises an alarm, or clears it if there is no message. */
export function setAlarm({ account }: Pick<SellerDeps, 'account'>, code: string, message: string | null) {
  if (message === null) clearAlarm(code, account)
  else raiseAlarm({ code, subject: account, message })
}

const nameSales = (sales: readonly Sale[]): string =>
  sales
    .slice(0, MAX_NAMED)
    .map(({ id, state, reason }) => `${id} (${reason ? `${state}: ${reason}` : state})`)
    .join(', ') + (sales.length > MAX_NAMED ? ` and ${sales.length - MAX_NAMED} more` : '')

/** Names the sales that need a person. */
export function watchSales(deps: Pick<SellerDeps, 'store' | 'clock' | 'config' | 'account' | 'log'>): void {
  const { store, clock, config } = deps
  // Those who are owed something come first.
  const late = findSales(
    store,
    "state IN ('new', 'asked', 'paid', 'buying', 'refunding') AND sinceMs < ? ORDER BY state = 'new', sinceMs",
    clock.nowMs() - config.lateMs,
  )
  setAlarm(deps, 'premiums-late', late.length > 0 ? `sales wait too long: ${nameSales(late)}` : null)
  const [unfunded] = findSales(store, "state IN ('new', 'paid') AND reason LIKE ? LIMIT 1", `${LACKS}%`)
  setAlarm(deps, 'premiums-unfunded', unfunded ? `sales wait, because ${unfunded.reason}` : null)
  const unclear = findSales(store, "state = 'unclear' ORDER BY sinceMs")
  setAlarm(deps, 'premiums-unclear', unclear.length > 0 ? `sales need a person: ${nameSales(unclear)}` : null)
}

/** Tells the officers of payouts and refunds of covers that have no order yet. A keeper does that only for lists. */
export async function watchPayouts(deps: SellerDeps): Promise<void> {
  const { store, network, clock, config } = deps
  const pools = coverPoolsOf(network.manifest)
  const sales = findSales(
    store,
    "state IN ('covered', 'unclear', 'closed') AND purchase <> '' AND sinceMs > ?",
    clock.nowMs() - PAYOUT_WATCH_MS,
  )
  const problems: string[] = []
  for (const [cover, group] of Map.groupBy(sales, sale => sale.cover)) {
    const id = BigInt(cover)
    const { status, payoutWad } = await reading(() =>
      network.client.readContract({ ...pools, functionName: 'coverOf', args: [id] }),
    )
    if (coverStatuses[status] === 'open' && payoutWad === 0n) continue
    const asset = await assetAt(network, group[0]?.asset as Address) // a group is never empty
    // An order pays whole cents, and leaves the rest owed.
    const dust = 10n ** BigInt(asset.decimals) / 20n
    const due = { inPool: 0n, inAccounts: 0n }
    const failures: unknown[] = []
    await inTurns(group, async ({ holder, recipientId }) => {
      try {
        const [collectable, owed] = await Promise.all([
          reading(() => network.client.readContract({ ...pools, functionName: 'collectable', args: [id, holder] })),
          readOwed(network, recipientId, asset.address),
        ])
        if (collectable > dust) due.inPool += collectable
        if (owed > dust) due.inAccounts += owed
      } catch (error) {
        failures.push(error)
      }
    })
    if (failures.length > 0) throw failures[0]
    if (due.inPool > 0n)
      problems.push(`buyers of ${cover} can collect ${amountText(due.inPool, asset)}: run a keeper for the pools`)
    if (due.inAccounts > 0n)
      problems.push(
        `buyers of ${cover} are owed ${amountText(due.inAccounts, asset)}: ${config.initiator} runs nexus fiat order --approver ${config.approver}, who then runs nexus fiat approve`,
      )
  }
  setAlarm(deps, 'premium-payouts-due', problems.join('. ') || null)
}
