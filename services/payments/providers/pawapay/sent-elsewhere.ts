import type { Ask, History } from '@nexus/payments/provider'
import { findPayout, forEachRow } from './payouts.ts'

/** So many payments of a file are looked up, with their retries. */
const SAMPLE = 8
const TURNS = 6

/**
 * Whether another copy of the ledger has sent these payments or their retries, as after a restore from a backup.
 * @param isNew whether no request for them has left from here
 * @throws NexusError if pawaPay does not answer clearly
 */
export async function isSentElsewhere(
  ask: Ask,
  history: History,
  payments: readonly string[],
  isNew: boolean,
): Promise<boolean> {
  const step = Math.ceil(payments.length / SAMPLE)
  let ids = payments
    .filter((_, place) => place % step === 0)
    .flatMap(id => {
      const retries = history.retryIds(id)
      return isNew && retries.length > 0 ? [id, ...retries] : retries
    })
  for (let turn = 1; ; turn++) {
    const found: string[] = []
    const { failed, stop } = await forEachRow(ids, async id => {
      const payout = await findPayout(ask, id)
      if (payout && payout.status !== 'FAILED') found.push(id)
    })
    if (found.length > 0) return true
    if (stop) throw stop
    if (!failed[0]) return false
    if (turn === TURNS) throw failed[0].error
    ids = failed.map(({ row }) => row)
  }
}
