/** What stays in memory of a run's lines: 16 bytes for each, and where each origin's lines are. */
import type { Hex } from 'viem'
import { Cursor } from './bytes.ts'
import { lruCache, once, perOwner } from './cache.ts'
import { LINES } from './formats.ts'
import { CHUNK_RECORDS, type ListHead, type ListSource, readHead, readRange } from './list.ts'
import { linesRootOf, type Run } from './run.ts'
import type { RunsView } from './view.ts'

export interface LineIndex {
  head: ListHead
  /** The ranges of line numbers of each origin. A right run has one for each. */
  ranges: Map<Hex, [from: number, to: number][]>
  /** @throws RangeError if the run has no such line */
  assetsOf(number: number): bigint
}

const indexesOf = perOwner(() => lruCache<LineIndex>(64 * 2 ** 20))
const attemptsOf = perOwner(() => new Map<string, Promise<LineIndex>>())

async function scan(lists: ListSource, run: Run): Promise<LineIndex> {
  const head = await readHead(lists, LINES, linesRootOf(run))
  const ranges: LineIndex['ranges'] = new Map()
  const pages: Cursor[] = []
  for await (const lines of readRange(lists, LINES, head)) {
    const page = new Cursor(new Uint8Array(16 * lines.length))
    pages.push(page)
    for (const { origin, number, assets } of lines) {
      page.putUint128(assets)
      const own = ranges.get(origin)
      const last = own?.at(-1)
      if (last?.[1] === number) last[1]++
      else if (own) own.push([number, number + 1])
      else ranges.set(origin, [[number, number + 1]])
    }
  }
  function assetsOf(number: number): bigint {
    const page = pages[Math.floor(number / CHUNK_RECORDS)]
    if (!page || number >= run.count) throw new RangeError(`the run has no line ${number}`)
    return page.seek(16 * (number % CHUNK_RECORDS)).uint128()
  }
  return { head, ranges, assetsOf }
}

/** Verifies the whole list. @throws NexusError `list-unread`, `list-invalid` */
export function readLineIndex(view: RunsView, run: Run): Promise<LineIndex> {
  const key = `${run.lines} ${run.assets} ${run.count}`
  return once(attemptsOf(view), key, async () => {
    const index = indexesOf(view.lists).get(key) ?? (await scan(view.lists, run))
    indexesOf(view.lists).set(key, index, 16 * run.count)
    return index
  })
}
