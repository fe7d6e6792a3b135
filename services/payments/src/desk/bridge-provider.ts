/** The provider of an insurer's bridge, through which its desk also pays plain lists. */
import { findLinkedFolder } from '../store/place.ts'
import type { Connection } from '../transfers/connections/connection.ts'
import { connectionKind, templateProvider } from '../transfers/connections/provider-kind.ts'
import type { Programme } from './programme-settings.ts'

/**
 * A plain list has no wallet's signature, so whoever can write to the book can forge its approval. Only a book in a folder therefore gets the
 * connection: a database's administrator must not reach the provider's wallet. A file server is not shared either, since it gives out all replies.
 */
function findSharedConnection({ bridge, connection }: Programme): Connection | undefined {
  const isShared = connectionKind(connection) !== 'files' && findLinkedFolder(bridge.vault.folder) !== undefined
  return isShared ? connection : undefined
}

export function openBridgeProvider(readProgramme: () => Programme) {
  const { template } = readProgramme()
  return {
    name: templateProvider(template)?.name ?? template.title,
    template,
    isOfBridge: true as const,
    // The bridge can start after the desk, and can get another connection while the desk runs.
    get connection() {
      return findSharedConnection(readProgramme())
    },
  }
}
