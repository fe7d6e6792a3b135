export interface Cache<T> {
  get(key: string): T | undefined
  set(key: string, value: T, bytes: number): void
}

const ENTRY_BYTES = 1000

/** Drops what was used least recently, but never the newest entry. */
export function lruCache<T>(maxBytes: number): Cache<T> {
  const entries = new Map<string, { value: T; bytes: number }>()
  let size = 0
  return {
    get(key) {
      const entry = entries.get(key)
      if (entries.delete(key) && entry) entries.set(key, entry)
      return entry?.value
    },
    set(key, value, bytes) {
      if (entries.has(key)) return
      size += bytes + ENTRY_BYTES
      for (const [oldest, entry] of entries) {
        if (size <= maxBytes) break
        entries.delete(oldest)
        size -= entry.bytes + ENTRY_BYTES
      }
      entries.set(key, { value, bytes })
    },
  }
}

/** One value for each owner, which lives as long as the owner does. */
export function perOwner<Owner extends object, T>(create: (owner: Owner) => T): (owner: Owner) => T {
  const values = new WeakMap<Owner, T>()
  return owner => {
    const value = values.get(owner) ?? create(owner)
    values.set(owner, value)
    return value
  }
}

/** Reads once for each key, and remembers a failure too. */
export function once<T>(results: Map<string, Promise<T>>, key: string, read: () => Promise<T>): Promise<T> {
  const result = results.get(key) ?? read()
  results.set(key, result)
  return result
}
