import type { StatedReplay } from '@nexus/cover/sale/check-price'
import { ppmToWad, roundPercent } from './percent.ts'
import { usePoolsWords } from './words.ts'

/** How the seller's way of pricing would have done in the past. */
export function PriceTest({ replay }: { replay: StatedReplay | null }) {
  const { say, locale } = usePoolsWords()
  if (!replay) return null
  const percent = (ppm: number) => roundPercent(locale, ppmToWad(ppm))
  return (
    <p role={replay.isLosing ? 'note' : undefined}>
      {replay.isLosing && <strong>{say('returns.replay-lost')} </strong>}
      {say('returns.replay', {
        first: `${replay.firstYear}`,
        last: `${replay.lastYear}`,
        ratio: percent(replay.lossRatioPpm),
        low: percent(replay.lowPpm),
        high: percent(replay.highPpm),
      })}
    </p>
  )
}
