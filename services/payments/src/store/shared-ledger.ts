import type { Store } from '@nexus/runtime/database/sqlite'

export type WithLedger = <T>(work: (store: Store) => T) => T

/**
 * Keeps the ledger open while any work is under way, also asynchronous work, and no longer. SQLite serves one process at a time, and commands need their
 * turn too.
 */
export function shareLedger(open: () => Store): WithLedger {
  let store: Store | undefined
  let users = 0
  const release = () => {
    if (--users > 0) return
    const last = store
    store = undefined
    last?.close()
  }
  return <T>(work: (store: Store) => T): T => {
    store ??= open()
    users++
    let result: T | undefined
    try {
      result = work(store)
      return result
    } finally {
      if (result instanceof Promise) result.then(release, release)
      else release()
    }
  }
}
