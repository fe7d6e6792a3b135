/** Checks a median feed's value by this operator's own answers, although the signers may have reached other APIs. */
import { max, min } from '@nexus/kit/bigint'
import { unscaleDecimal } from '@nexus/kit/decimal'
import type { FeedSpec } from '@nexus/kit/feed'
import type { Window } from '@nexus/kit/observation'
import { findInputPart } from '../../../../oracles/sources/variables/names.ts'
import { boundByTwo, isMedianResult, listApiValues, listLeftOut, listTrueValues } from '../packs/median.ts'
import { sizeOf } from '../scope/feeds/range.ts'
import { computeReading, type OwnReading, type OwnReadingDeps } from './own-reading.ts'

/** For signing: our reading by the APIs that counted for a pack. Other readings stay as they are. @param flags of the pack's quality */
export async function withApisOf(
  deps: Pick<OwnReadingDeps, 'catalogue' | 'compute'>,
  { feed, window, flags }: { feed: FeedSpec; window: Window; flags: readonly string[] },
  own: OwnReading,
): Promise<OwnReading> {
  const leftOut = isMedianResult(own.result) ? listLeftOut(own.result, flags) : []
  if (leftOut.length === 0) return own
  const inputs = own.inputs.map(input =>
    leftOut.includes(findInputPart(input.name)) ? { ...input, bytes: new Uint8Array() } : input,
  )
  return { ...(await computeReading(deps, feed, window, inputs)), inputs: own.inputs }
}

export interface SignedMedian {
  value: bigint
  /** Of its pack's quality, if that is here. */
  flags?: readonly string[] | undefined
}

/**
 * For disputing: our reading, with the value that comes nearest to the signed one among those that an honest operator could have had.
 * Other readings stay as they are.
 * @param slack as for `listTrueValues`
 * @returns null if an API that gives us no value could explain the signed one
 */
export function withNearestValue(
  feed: FeedSpec,
  { value, flags }: SignedMedian,
  own: OwnReading,
  slack = 0n,
): OwnReading | null {
  const { result } = own
  if (!isMedianResult(result)) return own
  const values = listApiValues(result)
  const candidates = listTrueValues(feed, values, slack)
  // Any signed value needs two APIs, so one of two that answer without the period.
  if (values.length < 2) return result.apis.filter(api => api.isRead && api.scaled === null).length >= 2 ? own : null
  const leftOut = listLeftOut(result, flags ?? [])
  const lacksCounted = result.apis.some(({ variable, scaled }) => scaled === null && !leftOut.includes(variable))
  if (!candidates.includes(value) && (lacksCounted || candidates.length === 0)) {
    const [low, high] = boundByTwo(feed, values)
    const isPossible = low <= value && value <= high
    // The two that the pack names are further apart than the spread, so they give no value.
    if (isPossible) return lacksCounted ? null : own
    candidates.push(min(max(value, low), high))
  }
  const nearest = candidates.reduce((a, b) => (sizeOf(b - value) < sizeOf(a - value) ? b : a))
  const index = { ...result.index, scaled: `${nearest}`, value: unscaleDecimal(nearest, feed.decimals) }
  return { ...own, result: { ...result, index }, waitingFor: [] }
}
