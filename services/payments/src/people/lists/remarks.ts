/** What an import's file said of its people beside their numbers, for the approver. Remarks can name anybody, so they are personal data. */
import type { Store } from '@nexus/runtime/database/sqlite'
import { personal } from '../../store/encryption/personal.ts'

const MAX_SHOWN = 100
const MAX_LENGTH = 200

export interface Remark {
  row: number
  /** The column's header and the cell. */
  text: string
  isHeld: boolean
}

/** Replaces an import's remarks. Those of rows that are paid come first. */
export function keepRemarks(store: Store, number: number, remarks: readonly Remark[]): void {
  store.run('DELETE FROM import_remarks WHERE import = ?', number)
  if (remarks.length === 0) return
  const lines = remarks
    .toSorted((a, b) => Number(a.isHeld) - Number(b.isHeld))
    .slice(0, MAX_SHOWN)
    .map(({ row, text, isHeld }) => `Row ${row} is ${isHeld ? 'held' : 'not held'}: ${text.slice(0, MAX_LENGTH)}`)
  if (remarks.length > MAX_SHOWN) lines.push(`${remarks.length - MAX_SHOWN} more rows have remarks: see the file`)
  store.run(
    'INSERT INTO import_remarks (import, remarks) VALUES (?, ?)',
    number,
    personal(store, JSON.stringify(lines)),
  )
}

export function readRemarks(store: Store, number: number): string[] {
  const found = store.get<{ remarks: string }>('SELECT remarks FROM import_remarks WHERE import = ?', number)
  return found ? JSON.parse(found.remarks) : []
}
