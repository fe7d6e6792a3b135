/** The sellers' signed rates that one operator keeps. The first for each seller and cover stands. */
import { inputError, tryAgainError } from '@nexus/kit/errors'
import { DAY_MS } from '@nexus/kit/time'
import type { Store } from '@nexus/runtime/database/sqlite'
import type { Clock } from '@nexus/runtime/service/clock'
import { type OfferRate, rateMessage } from '../../policies/local-currency/offer-rates.ts'
import { decodeRate, encodeRate, ratePath } from '../../policies/local-currency/rate-file.ts'

export const rateFilesMigration = `
  CREATE TABLE rate_files (path TEXT PRIMARY KEY, publisher TEXT NOT NULL, stored_at_ms INTEGER NOT NULL, bytes BLOB NOT NULL) STRICT;
  CREATE INDEX rate_files_by_publisher ON rate_files (publisher, stored_at_ms)`

const MAX_PER_DAY = 10_000

export type RateFiles = ReturnType<typeof openRateFiles>

/** @param fetchEarlier asks the public stores, so that a new or restored operator takes no second rate */
export function openRateFiles(
  store: Store,
  clock: Pick<Clock, 'nowMs'>,
  fetchEarlier: (rate: OfferRate) => Promise<OfferRate[]>,
) {
  const read = (path: string): Uint8Array | undefined =>
    store.get<{ bytes: Uint8Array }>('SELECT bytes FROM rate_files WHERE path = ?', path)?.bytes

  async function add(rate: OfferRate, publisher: string): Promise<void> {
    const today = store.get<{ count: number }>(
      'SELECT count(*) AS count FROM rate_files WHERE publisher = ? AND stored_at_ms > ?',
      publisher,
      clock.nowMs() - DAY_MS,
    )
    if (Number(today?.count) >= MAX_PER_DAY)
      throw tryAgainError('list-quota', `${publisher} may store ${MAX_PER_DAY} rates in a day: send the rest tomorrow`)
    const [first = rate] = await fetchEarlier(rate)
    store.run(
      'INSERT OR IGNORE INTO rate_files (path, publisher, stored_at_ms, bytes) VALUES (?, ?, ?, ?)',
      ratePath(rate),
      publisher,
      clock.nowMs(),
      encodeRate(first),
    )
  }

  return {
    read,
    /** The rate is durable when this returns. @throws NexusError `rate-altered`, `list-quota` */
    async keep(rate: OfferRate, publisher: string): Promise<void> {
      const path = ratePath(rate)
      if (!read(path)) await add(rate, publisher)
      const first = await decodeRate(read(path) ?? new Uint8Array())
      if (first && rateMessage(first) === rateMessage(rate)) return
      throw inputError(
        'rate-altered',
        `${path} has another rate of this seller, and the first one stands: restore the book and the journal that have it`,
      )
    },
  }
}
