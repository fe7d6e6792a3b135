import type { Hex } from '@nexus/kit/canonical'
import type { Store } from '@nexus/runtime/database/sqlite'
import type { Screened } from '../people/sanctions/check-result.ts'
import { findAnswer, isFresh } from '../people/sanctions/decision.ts'
import { withoutNames } from '../people/sanctions/records.ts'
import type { Screening } from '../people/sanctions/screening.ts'
import type { KeptCheck, VaultEntry } from '../people/vault/types.ts'

const findDecision = ({ sanctions }: VaultEntry, found: readonly string[]) =>
  findAnswer(sanctions?.decisions ?? [], found)

const UNCLEAR_MS = 60_000

/** Screens the payee of an order. `question`: a hit waits for a person. The service is asked once a day, not at each pass. */
export function createScreen(store: Store, screening: Screening, nowMs: () => number) {
  async function checkOnce(payee: VaultEntry, orderId: Hex): Promise<Pick<KeptCheck, 'result' | 'matches'>> {
    const last = store.get<Omit<KeptCheck, 'matches'> & { matches: string }>(
      'SELECT * FROM fiat_screenings WHERE order_id = ? ORDER BY rowid DESC LIMIT 1',
      orderId,
    )
    if (last) {
      const matches = JSON.parse(last.matches) as string[] // written below
      const isStopped =
        last.result === 'hit' && matches.length > 0 && findDecision(payee, matches)?.decision !== 'cleared'
      const isCurrent =
        last.result === 'unknown' ? nowMs() - Date.parse(last.at) < UNCLEAR_MS : isFresh(last.at, nowMs())
      if (isStopped || (isCurrent && last.service === screening.service)) return { result: last.result, matches }
    }
    const check = withoutNames({ ...(await screening.ask(payee)), at: new Date(nowMs()).toISOString() })
    store.run(
      'INSERT INTO fiat_screenings (order_id, at, service, version, result, matches) VALUES (?, ?, ?, ?, ?, ?)',
      orderId,
      check.at,
      check.service,
      check.version,
      check.result,
      JSON.stringify(check.matches),
    )
    return check
  }
  return async (payee: VaultEntry, orderId: Hex): Promise<Screened | 'question'> => {
    const { result, matches } = await checkOnce(payee, orderId)
    if (result !== 'hit' || matches.length === 0) return result
    const decision = findDecision(payee, matches)?.decision
    if (decision === undefined) return 'question'
    return decision === 'cleared' ? 'clear' : 'hit'
  }
}
