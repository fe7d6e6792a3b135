import { existsSync } from 'node:fs'
import path from 'node:path'
import type { Finding } from '@nexus/runtime/doctor/finding'
import { nexusHome } from '@nexus/runtime/files/home'

/** Checks the named ledger, or the user's own if there is one. */
export async function examineJournal(named: string | undefined): Promise<Finding[]> {
  const own = path.join(nexusHome(), 'payments')
  if (named === undefined && !existsSync(path.join(own, 'payments.db'))) return []
  const { existingLedger } = await import('../pay/shared.ts')
  const { examineLedgerJournal } = await import('@nexus/payments/bridge/journal/doctor')
  return [examineLedgerJournal(existingLedger({ ledger: named ?? own }))]
}
