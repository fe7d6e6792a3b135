import type { OfferTerms, PoolTerms } from '../onchain/pools/pool-terms.ts'
import { createFinding, type Finding } from './findings.ts'

const MIN_CANCEL_FEE_BPS = 1_000

/** Finds an offer whose whole capacity a stranger can hold until its sale ends, for little or nothing. Only a sponsor's seller buys a sponsored one. */
export function checkCapacity(
  subject: string,
  { isManagerSeller }: Pick<PoolTerms, 'isManagerSeller'>,
  { cancelFeeBps, sponsor }: Pick<OfferTerms, 'cancelFeeBps' | 'sponsor'>,
): Finding[] {
  if (isManagerSeller || sponsor || cancelFeeBps >= MIN_CANCEL_FEE_BPS) return []
  const cost = cancelFeeBps === 0 ? 'at no cost' : `for ${cancelFeeBps / 100} % of the premium`
  const message = `${subject}: anyone can buy all of it and cancel in the last second, ${cost}, so that nobody else is insured. Leave out cancelFeePercent, raise it to ${MIN_CANCEL_FEE_BPS / 100} or more, or set isManagerSeller`
  return [createFinding('cheap-to-block', message, { cancelFeeBps })]
}
