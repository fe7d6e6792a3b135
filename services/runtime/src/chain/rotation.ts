/** Compares a large set with the chain at a fixed cost: each check takes what is new, and the part that was compared longest ago. */
export interface Rotation<Key> {
  /** The keys to compare now. A key that is not among `all` is forgotten. */
  due(all: Iterable<Key>): Set<Key>
  /** These were compared. They go to the end of the line. */
  done(keys: Iterable<Key>): void
  /** It is due at every check until it is done again. */
  forget(key: Key): void
}

/** @param size how many known keys a check takes */
export function createRotation<Key>(size: number): Rotation<Key> {
  const line = new Set<Key>()
  return {
    due(all) {
      const wanted = new Set(all)
      for (const key of line) if (!wanted.has(key)) line.delete(key)
      return new Set([...[...wanted].filter(key => !line.has(key)), ...[...line].slice(0, size)])
    },
    done(keys) {
      for (const key of keys) {
        line.delete(key)
        line.add(key)
      }
    },
    forget: key => void line.delete(key),
  }
}
