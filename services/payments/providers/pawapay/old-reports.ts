import { readFileSync } from 'node:fs'
import { type History, sentRows } from '@nexus/payments/provider'

/**
 * Adds the refusals in the reports of a folder to what a ledger knows. Without a ledger, they are all that an earlier release left of them.
 * @param files lists the reports; they are read when a payment is first asked for
 */
export function withReportedRefusals(history: History, files: () => readonly string[]): History {
  let refusals: Map<string, string> | undefined
  function read(): Map<string, string> {
    const found = new Map<string, string>()
    for (const file of files())
      for (const cell of sentRows(readFileSync(file)) ?? []) {
        const id = cell('paymentid')
        const isRefused = cell('status') === 'REJECTED' || cell('status') === 'FAILED'
        if (isRefused && (cell('reason') !== 'NOT_FOUND' || !found.has(id))) found.set(id, cell('reason'))
      }
    return found
  }
  function reported(id: string): string | undefined {
    refusals ??= read()
    return refusals.get(id)
  }
  return {
    ...history,
    isClosed: id => reported(id) !== undefined || history.isClosed(id),
    refusalOf: id => reported(id) ?? history.refusalOf(id),
  }
}
