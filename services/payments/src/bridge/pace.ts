/** How often a bridge looks at the chain. A look takes up to four requests. */
import { isDevelopmentChain } from '@nexus/runtime/chain/chain'
import type { Store } from '@nexus/runtime/database/sqlite'
import type { Clock } from '@nexus/runtime/service/clock'
import type { BridgeConfig } from '../formats/config/bridge.ts'
import { hasWork } from '../store/orders.ts'

const MAX_IDLE_MS = 60_000
/** So many quick looks follow any news. */
const ALERT_POLLS = 30

/** Changes when officers on this book approve or open a payout, or decide one, and when the provider answers. */
const NEWS = `SELECT count(approvedAt) AS approved, count(sentAt) AS opened, (SELECT max(number) FROM payment_answers) AS answer,
  (SELECT count(*) FROM payout_decisions WHERE state = 'signed') AS decisions, (SELECT count(*) FROM payee_approvals) AS payees FROM imports`

export function createPace(
  store: Store,
  clock: Pick<Clock, 'nowMs'>,
  { chainId, pollMs, idleMs }: Pick<BridgeConfig['chain'], 'pollMs' | 'idleMs'> & { chainId?: number },
) {
  const readNews = () => JSON.stringify(store.get(NEWS))
  let news = readNews()
  // A start is no news. But whoever starts a bridge on a development chain is about to try it.
  const startsAtRest = chainId !== undefined && !isDevelopmentChain(chainId)
  let stirredAtMs = startsAtRest ? Number.NEGATIVE_INFINITY : clock.nowMs() - ALERT_POLLS * pollMs
  const stir = () => {
    stirredAtMs = clock.nowMs()
  }

  /** Without `idleMs`, it grows with the time since the last news. */
  function pauseMs(): number {
    const quietMs = Math.abs(clock.nowMs() - stirredAtMs)
    if (quietMs < ALERT_POLLS * pollMs) return pollMs
    const grown = Math.min(30 * pollMs, Math.max(5 * pollMs, quietMs / ALERT_POLLS))
    return Math.max(pollMs, Math.min(idleMs ?? grown, MAX_IDLE_MS))
  }

  return {
    stir,
    pauseMs,
    /** Asks only the book. */
    isDue(lookedAtMs: number): boolean {
      const before = news
      news = readNews()
      if (news !== before || hasWork(store)) stir()
      const pause = pauseMs()
      return pause === pollMs || Math.abs(clock.nowMs() - lookedAtMs) >= pause
    },
  }
}
