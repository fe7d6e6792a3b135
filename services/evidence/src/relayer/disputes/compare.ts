import { unscaleDecimal } from '@nexus/kit/decimal'
import type { FeedSpec } from '@nexus/kit/feed'
import type { IndexResult } from '@nexus/kit/observation'
import type { AnchorRecord } from '@nexus/runtime/evidence-registry/registry'
import { isIndexFeed } from '../../indices/mark.ts'
import { isCollected } from '../../packs/collected-name.ts'
import { isExpressionResult, isPossible, paysMore } from '../../packs/expression.ts'
import { PLAN } from '../../packs/feed-sources.ts'
import { isProvisional } from '../../packs/provisional.ts'
import type { OwnReading } from '../own-reading.ts'
import { contrastText } from './reason.ts'

export type Comparison =
  | { kind: 'agrees' }
  /** Our data say nothing for or against the anchor. */
  | { kind: 'unknown'; reason: string }
  /** A live source gives nothing that an honest operator could have signed. It may only be lagging. */
  | { kind: 'unsupported'; reason: string }
  | { kind: 'differs'; reason: string }

type Claim = Pick<AnchorRecord, 'value' | 'provisional'> & { anchoredAt: number }

/** Between the clocks of a block and of the operators. */
export const MAX_SKEW_SECONDS = 60

export const isLive = ({ inputs }: OwnReading): boolean => inputs.some(({ obtained }) => obtained === 'own-fetch')

/** When the oldest part of a reading was obtained, in unix seconds. Of answers that were collected over time, the last counts. */
export function dataTime({ inputs }: OwnReading): number {
  const times = inputs.map(({ retrievedAt }) => Date.parse(retrievedAt) / 1_000)
  return Math.min(Math.max(...times), ...times.filter((_, n) => !isCollected(inputs[n]?.name ?? '')))
}

/** Compares an anchored report with this operator's own reading of its window. */
export function compareAnchor(feed: FeedSpec, claim: Claim, own: OwnReading): Comparison {
  const { dataset, result, waitingFor = [], isWrong = false } = own
  const mine = result.index.scaled === null ? null : BigInt(result.index.scaled)
  const contrast = (ours: string) => contrastText(ours, unscaleDecimal(claim.value, feed.decimals))
  // Operators need not reach the same sources of a plan, and a file may be older than the signers' data.
  const isPlan = feed.source.adapter === PLAN || 'quietUntil' in result
  const isCurrent = isLive(own) && !isPlan

  // An index over rails is read as of its anchor, so no lag explains that it had no value then.
  if (isIndexFeed(feed) && (waitingFor.length > 0 || mine === null))
    return {
      kind: 'differs',
      reason: contrast(waitingFor.length > 0 ? `no final value (${waitingFor.join('; ')})` : 'no value'),
    }

  if (isExpressionResult(result)) {
    const { isClosing, isReached, notBefore, range, quality, index } = result
    const isFresh = isLive(own) || dataTime(own) >= claim.anchoredAt
    const doubt = (ours: string): Comparison => ({ kind: isFresh ? 'unsupported' : 'unknown', reason: contrast(ours) })
    if (!isClosing && mine !== null && mine !== claim.value) {
      const ours = `${index.value} as certain so far`
      const isFirm = claim.provisional || !isProvisional(dataset, result)
      // The signers may have had fewer days. What they called certain is still so.
      if (!paysMore(feed, claim.value, [mine]))
        return isFirm ? { kind: 'agrees' } : { kind: 'unknown', reason: contrast(`${index.value} as provisional`) }
      return isReached && quality.missingDays === 0 ? { kind: 'differs', reason: contrast(ours) } : doubt(ours)
    }
    if (notBefore !== null) {
      const ours = `${range.low ?? 'any low'} to ${range.high ?? 'any high'}`
      if (!isPossible(feed, claim.value, result)) return { kind: 'differs', reason: contrast(ours) }
      // The signers may have values that we lack. Before the feed's time, they must have them.
      if (mine !== claim.value || claim.anchoredAt + MAX_SKEW_SECONDS < notBefore) return doubt(ours)
    }
  }

  if (waitingFor.length > 0) {
    if (mine !== claim.value && isPremature(claim, result)) return { kind: 'differs', reason: contrast('0 so far') }
    const reason = contrast(`no final value (${waitingFor.join('; ')})`)
    return { kind: isCurrent && mine !== claim.value ? 'unsupported' : 'unknown', reason }
  }
  if (mine === null) return { kind: isLive(own) ? 'unsupported' : 'unknown', reason: contrast('no value') }

  const value = unscaleDecimal(mine, feed.decimals)
  if (!claim.provisional && !isPlan && (isWrong || isProvisional(dataset, result)))
    return { kind: isCurrent ? 'unsupported' : 'unknown', reason: `${contrast(`${value} as provisional`)} as final` }
  return mine === claim.value ? { kind: 'agrees' } : { kind: 'differs', reason: contrast(value) }
}

/** A plan's 1 says that its rule held before the anchor. That can be refuted long before the day has a value of its own. */
function isPremature({ value, anchoredAt }: Claim, result: IndexResult): boolean {
  if (value !== 1n || !('quietUntil' in result)) return false
  return result.quietUntil === null || Number(result.quietUntil) > anchoredAt + MAX_SKEW_SECONDS
}
