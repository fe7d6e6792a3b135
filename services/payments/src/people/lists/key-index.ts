/**
 * Finds the first item with a key, like a `Map` from keys to places. This hash table holds only the places: 4 MB for 400,000 people, outside the heap.
 * @returns a function that gives the place, or -1
 */
export function indexByKey<T>(items: readonly T[], keyOf: (item: T) => string): (key: string) => number {
  const size = 2 ** Math.ceil(Math.log2(2 * items.length + 1))
  const places = new Int32Array(size).fill(-1)
  // With a secret start, nobody can prepare a list whose keys collide.
  const seed = Math.floor(Math.random() * 2 ** 32)
  const findSlot = (key: string): number => {
    let hash = seed
    for (let at = 0; at < key.length; at++) {
      hash = Math.imul(hash ^ key.charCodeAt(at), 0x5bd1e995)
      hash ^= hash >>> 15
    }
    for (let slot = hash & (size - 1); ; slot = (slot + 1) & (size - 1)) {
      const place = places[slot] ?? -1
      if (place < 0 || keyOf(items[place] as T) === key) return slot // the table has only places of items
    }
  }
  for (const [place, item] of items.entries()) {
    const slot = findSlot(keyOf(item))
    if (places[slot] === -1) places[slot] = place
  }
  return key => places[findSlot(key)] ?? -1
}
