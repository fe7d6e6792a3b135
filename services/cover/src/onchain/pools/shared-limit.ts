import { inputError } from '@nexus/kit/errors'
import type { TermsDocument } from '../../terms/terms.ts'
import type { BasketLimits } from './basket.ts'

/**
 * Refuses an offer that drops or changes the one limit which the terms of a design's phases share.
 * @throws NexusError `shared-limit`
 */
export function requireSharedLimit(
  offer: Omit<BasketLimits, 'parts'> & { parts: readonly { limit: bigint; document: TermsDocument }[] },
): void {
  for (const { limit, document } of offer.parts) {
    const { sharedLimit: shared, terms } = document
    if (shared === undefined) continue
    const isKept =
      offer.parts.length === shared.parts &&
      (shared.parts === 1 || offer.combine === shared.combine) &&
      limit * shared.limitAssets === terms.coverAssets * offer.limit
    if (isKept) continue
    throw inputError(
      'shared-limit',
      `these terms share one limit with the other phases of their design, and this offer would not keep it. Write the offer with \`nexus cover pool\`, or as ${shared.parts} parts with "combine": "${shared.combine}", "limit": "${shared.limitAssets}", and each part's coverAssets as its limit`,
    )
  }
}
