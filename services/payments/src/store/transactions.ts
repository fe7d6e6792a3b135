import { realpathSync } from 'node:fs'
import { isPostgresUrl, placeText } from '@nexus/runtime/database/postgres'
import type { Store } from '@nexus/runtime/database/sqlite'

const running = new Map<string, Store>()
const placeKey = (place: string): string => (isPostgresUrl(place) ? placeText(place) : realpathSync(place))

/** Lets a vault join this store's transactions. On a connection of its own, it would wait for a lock that its caller holds. */
export function trackTransactions(store: Store, place: string): Store {
  const key = placeKey(place)
  return {
    ...store,
    atomically(work) {
      if (running.has(key)) return store.atomically(work)
      running.set(key, store)
      try {
        return store.atomically(work)
      } finally {
        running.delete(key)
      }
    },
  }
}

/** @returns a function that gives the store on which this thread is in a transaction, if any */
export function transactionFinder(place: string): () => Store | undefined {
  const key = placeKey(place)
  return () => running.get(key)
}
