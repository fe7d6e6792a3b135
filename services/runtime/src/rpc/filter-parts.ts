/** Cuts the long lists of a filter for events into parts that a node takes, and joins the answers. */

/** Geth's default for the addresses of a filter, and for the topics in one position. */
const MAX_FILTER_ITEMS = 1_000

interface Placed {
  blockNumber: string | bigint | null
  logIndex?: string | number | null
}

/**
 * Asks for each combination of parts, one after the other.
 * @param lists the filter's fields, each of which may be a list of alternatives
 * @returns the events in the chain's order, each once
 */
export async function askInParts<L extends Placed>(
  lists: readonly unknown[],
  ask: (lists: readonly unknown[]) => Promise<L[]>,
  maxItems = MAX_FILTER_ITEMS,
): Promise<L[]> {
  const place = lists.findIndex(list => Array.isArray(list) && list.length > maxItems)
  const long = lists[place]
  if (!Array.isArray(long)) return ask(lists)
  const found = new Map<string, L>()
  for (let first = 0; first < long.length; first += maxItems) {
    const part = lists.map((list, n) => (n === place ? long.slice(first, first + maxItems) : list))
    for (const log of await askInParts(part, ask, maxItems)) found.set(`${log.blockNumber} ${log.logIndex}`, log)
  }
  return [...found.values()].sort(
    (a, b) => Number(a.blockNumber) - Number(b.blockNumber) || Number(a.logIndex) - Number(b.logIndex),
  )
}
