/** Splits long lists, for transactions and for requests. */

import pLimit from 'p-limit'

const READS_AT_ONCE = 50

export const inChunks = <T>(items: readonly T[], size: number): T[][] =>
  Array.from({ length: Math.ceil(items.length / size) }, (_, n) => items.slice(n * size, (n + 1) * size))

/** Reads for each item, with a bounded number of requests in flight. */
export function readEach<T, R>(items: readonly T[], read: (item: T) => Promise<R>): Promise<R[]> {
  const limit = pLimit(READS_AT_ONCE)
  return limit.map(items, item => read(item)).finally(limit.clearQueue)
}
