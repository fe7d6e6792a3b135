import { unscaleDecimal } from '@nexus/kit/decimal'
import type { FeedSpec } from '@nexus/kit/feed'
import type { IndexResult } from '@nexus/kit/observation'
import type { AnchorRecord } from '@nexus/runtime/registry'
import { PLAN } from '../../packs/feed-sources.ts'
import { isProvisional } from '../../packs/provisional.ts'
import type { OwnReading } from '../own-reading.ts'

export type Comparison =
  | { kind: 'agrees' }
  /** Our data say nothing for or against the anchor. */
  | { kind: 'unknown'; reason: string }
  /** A live source gives nothing that an honest operator could have signed. It may only be lagging. */
  | { kind: 'unsupported'; reason: string }
  | { kind: 'differs'; reason: string }

type Claim = Pick<AnchorRecord, 'value' | 'provisional'> & { anchoredAt: number }

/** Between the clocks of a block and of the operators. */
const MAX_SKEW_SECONDS = 60

export const isLive = ({ inputs }: OwnReading): boolean => inputs.some(({ obtained }) => obtained === 'own-fetch')

/** Compares an anchored report with this operator's own reading of its window. */
export function compareAnchor(feed: FeedSpec, claim: Claim, own: OwnReading): Comparison {
  const { dataset, result, waitingFor = [], isWrong = false } = own
  const mine = result.index.scaled === null ? null : BigInt(result.index.scaled)
  const contrast = (ours: string) =>
    `own source gives ${ours}, the anchored report says ${unscaleDecimal(claim.value, feed.decimals)}`
  // Operators need not reach the same sources of a plan, and a file may be older than the signers' data.
  const isPlan = feed.source.adapter === PLAN || 'quietUntil' in result
  const isCurrent = isLive(own) && !isPlan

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
