import { inputError } from '@nexus/kit/errors'
import type { Store } from '@nexus/runtime/database/sqlite'
import { fileIdOf } from '../formats/counterpart.ts'
import { connectionUsed, keepHandover } from '../store/handovers.ts'
import { importOf } from '../store/ledger.ts'
import { type Connection, connectionName } from './connections/connection.ts'
import { connectionKind, providerKind, requireFit } from './connections/provider-kind.ts'
import { providerFiles, send } from './send.ts'

/** Approved imports with payments to make or to follow, which no connection has and this one could take. */
export function unboundImports(store: Store, connection: Connection): number[] {
  return store
    .all<{ number: number }>(
      `SELECT number FROM imports WHERE approvedAt IS NOT NULL AND number NOT IN (SELECT import FROM handovers UNION SELECT import FROM payout_batches)
       AND EXISTS (SELECT 1 FROM payments WHERE import = number AND state IN ('approved', 'sent', 'unknown')) ORDER BY number`,
    )
    .map(({ number }) => number)
    .filter(number => providerKind(importOf(store, number).layout) === connectionKind(connection))
}

/** Whether an import clearly belongs to a connection: its template went there last time, or is new and made for this API. Any server takes any file. */
export function belongsTo(store: Store, number: number, connection: Connection): boolean {
  const { template, sentAt } = importOf(store, number)
  if (sentAt !== null) return false
  const last = store.get<{ connection: string }>(
    'SELECT connection FROM handovers JOIN imports ON number = import WHERE template = ? ORDER BY number DESC LIMIT 1',
    template,
  )
  return last ? last.connection === connectionName(connection) : connectionKind(connection) !== 'files'
}

/** INV-PAY-13: another account knows nothing of an import's payments, and would make them again. @throws NexusError `wrong-connection` */
export function requireOwn(store: Store, number: number, connection: Connection): void {
  requireFit(number, importOf(store, number).layout, connection)
  const used = connectionUsed(store, number)
  if (used === undefined || used === connectionName(connection)) return
  throw inputError(
    'wrong-connection',
    `import ${number} went through ${used}: use that connection. If only its address has changed, add "name": "${used}" to the new one`,
    { number },
  )
}

/**
 * Marks an import as sent, and gives its files to a connection permanently. Nothing has left yet.
 * @returns whether people carry its files, so that the connection only brings the answers
 */
export function bindImport(store: Store, number: number, connection: Connection, at: string): { isByHand: boolean } {
  return store.atomically(() => {
    requireOwn(store, number, connection)
    if (connectionUsed(store, number) !== undefined) return { isByHand: false }
    const { isRepeated } = send(store, number, at)
    // Only an API knows each payment again. A server may not know a file that was uploaded in the bank's portal.
    const isByHand = isRepeated && connectionKind(connection) === 'files'
    for (const { name, text } of providerFiles(store, number))
      keepHandover(store, {
        import: number,
        file: name,
        fileId: fileIdOf(Buffer.from(text)),
        connection: connectionName(connection),
        state: isByHand ? 'withheld' : 'waiting',
      })
    return { isByHand }
  })
}
