import { paidAssetsOf, payoutAt } from '@nexus/kit/formula'
import type { CountedResult } from '../../terms/covers/counted.ts'
import { type CoverLimits, combinedAssets } from '../../terms/covers/formula.ts'
import type { CoverPart } from '../../terms/covers/terms.ts'
import { mostAssets } from '../../terms/most.ts'

/** The payout that the evidence of a cover makes certain now, and the highest possible one. Once both are equal, nothing can change it any more. */
export interface Outlook {
  /** Due for certain, with what was paid before. */
  dueAssets: bigint
  /** The most that can become due. */
  mostAssets: bigint
}

/** The payout of a part: for certain, and at most. */
export function partOutlook({ terms, formula }: CoverPart, reading: CountedResult): Outlook {
  if (reading.verdict === 'none') return { dueAssets: 0n, mostAssets: 0n }
  if (reading.verdict !== 'counts') return { dueAssets: 0n, mostAssets: mostAssets(formula, terms.coverAssets) }
  const { payoutWad } = payoutAt(formula, reading.pack.value)
  const paid = paidAssetsOf(terms.coverAssets, payoutWad, formula.rounding)
  return { dueAssets: paid, mostAssets: paid }
}

/** The payout of a cover, given one reading for each part. */
export function coverOutlook(
  limits: CoverLimits,
  parts: readonly CoverPart[],
  readings: readonly CountedResult[],
): Outlook {
  if (readings.length !== parts.length) throw new Error(`${readings.length} readings for ${parts.length} parts`)
  const outlooks = parts.map((part, i) => ({
    from: part.terms.from,
    ...partOutlook(part, readings[i] ?? { verdict: 'waiting' }),
  }))
  const together = (key: keyof Outlook) =>
    combinedAssets(
      limits,
      outlooks.map(outlook => ({ from: outlook.from, assets: outlook[key] })),
    )
  return { dueAssets: together('dueAssets'), mostAssets: together('mostAssets') }
}
