/** Returns a map's value, and makes it first if the map has none. Older browsers lack `getOrInsertComputed`. */
export function getOrInsert<Key, Value>(map: Map<Key, Value>, key: Key, make: (key: Key) => NoInfer<Value>): Value {
  if (!map.has(key)) map.set(key, make(key))
  return map.get(key) as Value // it was just set
}
