/** Items that are read at the same time. Each takes about ten requests. */
const BATCH_SIZE = 10

/** Reads each item separately, so that one that fails hides no other. The caller must report `unread`. */
export async function readEach<Item, Read>(items: readonly Item[], readItem: (item: Item) => Promise<Read>) {
  const read: Read[] = []
  const unread: Item[] = []
  for (let from = 0; from < items.length; from += BATCH_SIZE) {
    const batch = items.slice(from, from + BATCH_SIZE)
    const results = await Promise.allSettled(batch.map(readItem))
    for (const [n, item] of batch.entries()) {
      const result = results[n]
      if (result?.status === 'fulfilled') read.push(result.value)
      else unread.push(item)
    }
  }
  return { read, unread }
}
