import type { CoverDescription } from '@nexus/cover/onchain/pools/describe-cover'
import { WAD } from '@nexus/cover/onchain/pools/shares'
import type { Voice } from '../../formats/sms/phrases.ts'

export const dayText = (seconds: number): string => new Date(seconds * 1_000).toISOString().slice(0, 10)

/** What a sum insured gets, for a caller without a book, which cannot know the rate. Empty while the cover is open and has paid nothing. */
export function describeResult(voice: Voice, cover: CoverDescription, sumAmount: bigint, currency: string): string {
  const { payoutWad, outcome, refundAssets } = cover
  const canGrow = outcome === 'open' && (payoutWad ?? 0n) < cover.maxPayoutWad
  return [
    payoutWad &&
      voice.say(canGrow ? 'payoutSoFar' : 'payout', { money: voice.money((sumAmount * payoutWad) / WAD, currency) }),
    outcome === 'no-payout' && voice.say('noPayout'),
    (outcome === 'refund' || refundAssets > 0n) && voice.say('noEvidence'),
  ]
    .filter(Boolean)
    .join(' ')
}
