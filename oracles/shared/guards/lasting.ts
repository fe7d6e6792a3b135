export interface Level {
  /** Unix seconds. */
  at: number
  units: bigint
}

/**
 * For each reading, the lowest one of the stretch that ends with it and is at least so long: the level that has lasted. Readings before
 * the end of the first stretch get that of the first. Empty if all readings together are shorter.
 * @param readings in order of time
 */
export function findLasting<T extends Level>(readings: readonly T[], seconds: number): T[] {
  const lasting: T[] = []
  // Candidates for the lowest, in order of time and so of level.
  const rising: T[] = []
  let [head, start] = [0, 0]
  for (const [n, reading] of readings.entries()) {
    while (rising.length > head && (rising.at(-1) ?? reading).units >= reading.units) rising.pop()
    rising.push(reading)
    while (start < n && (readings[start + 1] ?? reading).at <= reading.at - seconds) start++
    const since = (readings[start] ?? reading).at
    while ((rising[head] ?? reading).at < since) head++
    if (since > reading.at - seconds) continue
    while (lasting.length <= n) lasting.push(rising[head] ?? reading)
  }
  return lasting
}
