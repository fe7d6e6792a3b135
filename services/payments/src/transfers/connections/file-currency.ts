import { type History, paymentIdsIn } from '../../store/history.ts'
import { sentRows } from './sent-rows.ts'

/** The currency of a file's amounts, from its own column or from the ledger that wrote it. Undefined if neither says. */
export function readFileCurrency(bytes: Uint8Array, history: History): string | undefined {
  const stated = sentRows(bytes)?.[0]?.('currency')
  if (stated) return stated
  return paymentIdsIn(Buffer.from(bytes).toString('latin1'))
    .values()
    .map(id => history.currency?.(id))
    .find(currency => currency !== undefined)
}
