import { loadMethod } from '@nexus/evidence/aep/bundled-method'
import type { FetchedPack } from '@nexus/evidence/aep/open-pack'
import { canonicalJson } from '@nexus/kit/canonical'
import type { FeedSpec } from '@nexus/kit/feed'
import type { IndexResult } from '@nexus/kit/observation'
import { type LeftOut, leftOutIn } from './left-out.ts'

export interface Computed {
  /** Whether the result is the one that was signed, to the last digit. */
  isSame: boolean
  /** In units of the feed's last decimal; null where the data give no result. */
  scaled: bigint | null
  /** Of the measurement that decided it, if one did. */
  time: string | null
  series: IndexResult['series']
  /** Notes of the method, such as the conditions of a plan. */
  notes: readonly string[]
  leftOut: readonly LeftOut[]
  /** An expression's value before it was clamped, if the data allow only one. */
  unclamped?: string | undefined
}

/**
 * Runs the method again on the data of a pack. The code comes with these pages, not with the pack, as a page may not run code from
 * elsewhere. It counts only if it is what the feed names on the chain, byte for byte.
 * @returns null when these pages have other code than the feed names
 */
export async function computeAgain(pack: FetchedPack, feed: FeedSpec): Promise<Computed | null> {
  const method = await loadMethod(pack, feed)
  if (!method) return null
  const { dataset, window } = method
  const result: IndexResult & { range?: Record<'low' | 'high', string | null> } = method.model.run(
    dataset,
    feed.params,
    window,
  )
  const { index, series, quality, range } = result
  return {
    isSame: canonicalJson(index) === canonicalJson(pack.claims.index),
    scaled: index.scaled === null ? null : BigInt(index.scaled),
    time: index.time,
    series,
    notes: quality.flags,
    leftOut: leftOutIn(dataset),
    unclamped: range?.low && range.low === range.high ? range.low : undefined,
  }
}
