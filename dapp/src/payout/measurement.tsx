import type { FeedSpec } from '@nexus/kit/feed'
import type { StatedReading } from '@nexus/payout/reconstruct/stated-payout'
import { lazy, Suspense } from 'react'
import { datasetTitle } from '../index/catalogue.ts'
import { indexName, indexValue, triggerText } from '../index/phrases.ts'
import { Scale } from '../index/scale.tsx'
import { triggerOf } from '../index/trigger.ts'
import { Picture } from '../pictures/picture.tsx'
import { useMeasured } from '../statement/measured.ts'
import { Card } from '../ui/layout.tsx'
import { Facts } from '../ui/lists.tsx'
import * as formats from '../words/formats.ts'
import { useWords } from '../words/words.tsx'

const Signers = lazy(async () => ({ default: (await import('../control/signers.tsx')).Signers }))

export type PayoutMeasurement = Pick<StatedReading, 'aepId' | 'anchor' | 'formula' | 'signed' | 'operators'> & {
  feed: FeedSpec
  shareWad?: bigint
}

/** A reading that a payout rests on. @param eyebrow says which part of a basket it decides */
export function Measurement({ reading, eyebrow }: { reading: PayoutMeasurement; eyebrow?: string | null }) {
  const words = useWords()
  const { say, locale } = words
  const { aepId, feed, formula, anchor, signed, operators, shareWad } = reading
  const value = useMeasured(aepId, feed, anchor.value)
  return (
    <Card className="measured">
      {eyebrow && <p className="eyebrow">{eyebrow}</p>}
      <h2>
        {indexName(words, feed)} <strong>{indexValue(words, feed, value)}</strong>
      </h2>
      <p>{triggerText(words, feed, triggerOf(formula))}</p>
      <Picture feed={feed} season={anchor} formula={formula} aepId={aepId} />
      <Scale feed={feed} formula={formula} value={value} shareWad={shareWad} isRecorded={value === anchor.value} />
      <Facts
        rows={[
          [say('measured.when'), formats.period(locale, anchor.from, anchor.to)],
          [say('measured.where'), datasetTitle(feed.source.dataset)],
          [say('measured.who'), say('measured.operators', { signed, operators })],
        ]}
      />
      <Suspense>
        <Signers configVersion={anchor.configVersion} />
      </Suspense>
      <a href={`#/evidence/${aepId}`}>{say('measured.more')}</a>
    </Card>
  )
}
