/** Returns the result that it has for a key, or computes it. The key is JSON, and must hold all that the result depends on. */
export type Memo = <T>(key: readonly unknown[], compute: () => T) => T

export const NO_MEMO: Memo = (_, compute) => compute()

/** A design of four phases needs ten entries, and a parsed history is large. */
const MAX_ENTRIES = 24

/** A least-recently-used cache for the back-tests of one history file. */
export function createMemo(maxEntries = MAX_ENTRIES): Memo {
  const entries = new Map<string, unknown>()
  return <T>(parts: readonly unknown[], compute: () => T): T => {
    const key = JSON.stringify(parts)
    const value = entries.has(key) ? (entries.get(key) as T) : compute() // a key has one caller, and so one type
    entries.delete(key)
    entries.set(key, value)
    if (entries.size > maxEntries) entries.delete(entries.keys().next().value ?? '')
    return value
  }
}

/** A cache for each object, which is freed with it. */
export function createMemos(maxEntries: number): (owner: object) => Memo {
  const memos = new WeakMap<object, Memo>()
  return owner => {
    const memo = memos.get(owner) ?? createMemo(maxEntries)
    memos.set(owner, memo)
    return memo
  }
}
