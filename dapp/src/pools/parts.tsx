import type { CoverDescription } from '@nexus/cover/onchain/pools/describe-cover'
import { WAD } from '@nexus/cover/onchain/pools/shares'
import { Fragment } from 'react'
import { PartView } from '../cover/part.tsx'
import * as formats from '../words/formats.ts'
import { usePoolsWords } from './words.ts'

type Measured = Pick<CoverDescription, 'windowStartsAt' | 'windowEndsAt' | 'formula' | 'reading'>

/** The window and its reading, in the form that the picture takes. */
export const toPart = ({ windowStartsAt, windowEndsAt, formula, reading }: Measured) => ({
  terms: { from: windowStartsAt, to: windowEndsAt },
  formula,
  reading: reading && { ...reading, to: reading.measuredUntilAt, isWhole: reading.payoutWad !== null },
})

/** What a cover measures: its one product, or each part of its basket with its share of the limit. */
export function Parts({ cover: { basket, parts, partReadings } }: { cover: CoverDescription }) {
  const { say, locale } = usePoolsWords()
  return parts.map((part, n) => (
    // biome-ignore lint/suspicious/noArrayIndexKey: parts can repeat, and keep their order
    <Fragment key={n}>
      {basket && (
        <p className="next">
          {say('basket.part', { number: n + 1, share: formats.percent(locale, (part.limit * WAD) / basket.limit) })}
        </p>
      )}
      {part.untrusted && (
        <PartView part={{ ...toPart({ ...part, reading: partReadings[n] ?? null }), feed: part.untrusted.feed }} />
      )}
    </Fragment>
  ))
}
