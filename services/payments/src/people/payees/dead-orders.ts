/** A death can be recorded after her order was prepared. */
import type { Store } from '@nexus/runtime/database/sqlite'
import type { Hex } from 'viem'
import { addFinding, type Finding } from '../../formats/finding.ts'
import { eachOrder } from '../../store/batches.ts'
import { importOf } from '../../store/ledger.ts'
import { readPayee } from './changes.ts'

const DIED = 'A person has died since these orders were prepared, so they must be prepared again'

/** Lists the rows of a waiting batch that would pay a dead person, and not her heir. */
export function listDeadRows(store: Store, number: number): number[] {
  const dead = new Set(store.all<{ personKey: Hex }>('SELECT personKey FROM deaths').map(row => row.personKey))
  if (dead.size === 0 || importOf(store, number).approvedAt !== null) return []
  return eachOrder(store, number)
    .filter(({ recipient, order }) => dead.has(recipient.id) && !readPayee(store, order.payee)?.isHeir)
    .map(({ row }) => row)
    .toArray()
}

export function deathFindings(store: Store, number: number): Finding[] {
  const findings: Finding[] = []
  for (const row of listDeadRows(store, number)) addFinding(findings, 'register', DIED, row)
  return findings
}
