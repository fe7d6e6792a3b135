import { min, WAD } from '@nexus/kit/bigint'
import type { FeedSpec } from '@nexus/kit/feed'
import { type Formula, payoutAt } from '@nexus/kit/formula'
import * as formats from '../words/formats.ts'
import { useWords } from '../words/words.tsx'
import { indexValue } from './phrases.ts'
import { askSheetWords } from './sheet-words.ts'
import { triggerOf } from './trigger.ts'

const HEIGHT = 40

/** A label stands centred on its place, unless it would leave the drawing. */
const labelAt = (percent: number) =>
  ({ x: `${percent}%`, textAnchor: percent < 15 ? 'start' : percent > 85 ? 'end' : 'middle' }) as const

interface ScaleProps {
  feed: FeedSpec
  formula: Formula
  value: bigint | null
  /** Whether the value can pay: one of a part of the time cannot. */
  isResult?: boolean
  /** In a basket, this part's limit as a share of the whole cover. */
  shareWad?: bigint | undefined
  /** Whether the value is the chain's, which can stand for other indexes too. */
  isRecorded?: boolean
}

/** The payout at each index value, and the reading on the same scale. */
export function Scale({ feed, formula, value, isResult = true, shareWad = WAD, isRecorded = true }: ScaleProps) {
  const words = useWords()
  const trigger = triggerOf(formula)
  const xs = formula.knots.map(({ x }) => Number(x))
  const all = [0, ...xs, ...(value === null ? [] : [Number(value)])]
  const [least, most] = [Math.min(...all), Math.max(...all)]
  const room = (most - least || 1) * 0.12
  const [from, to] = [least < 0 ? least - room : least, most + room]
  const place = (x: number) => ((x - from) / (to - from)) * 100
  const height = (wad: bigint) => HEIGHT - (Number((wad * 1000n) / WAD) / 1000) * (HEIGHT - 2)

  const first = formula.knots[0]
  const last = formula.knots[formula.knots.length - 1] ?? first
  const outline = [
    `0,${height(first.below)}`,
    ...formula.knots.flatMap(({ x, below, above }) => [below, above].map(wad => `${place(Number(x))},${height(wad)}`)),
    `100,${height(last.above)}`,
  ]
  const paid = value === null || !isResult ? null : min(WAD, (payoutAt(formula, value).payoutWad * shareWad) / WAD)
  const at = value === null ? null : place(Number(value))
  return (
    <figure className="scale">
      <svg aria-hidden="true">
        <svg viewBox={`0 0 100 ${HEIGHT}`} preserveAspectRatio="none" aria-hidden="true">
          <polygon className="pays" points={`0,${HEIGHT} ${outline.join(' ')} 100,${HEIGHT}`} />
          <polyline className="limit" points={outline.join(' ')} />
          {at !== null && <line className="now" x1={at} x2={at} y1="0" y2={HEIGHT} />}
        </svg>
        {value !== null && at !== null && (
          <text className="label" {...labelAt(at)} dy="-0.5em">
            {indexValue(words, feed, value)}
          </text>
        )}
        {trigger.kind !== 'other' && (
          <text className="warm" {...labelAt(place(Number(trigger.x)))} y="100%" dy="1.4em">
            {indexValue(words, feed, trigger.x)}
          </text>
        )}
      </svg>
      <figcaption>
        {words.say('scale.caption')}{' '}
        {paid !== null && words.say('scale.paid', { percent: formats.percent(words.locale, paid) })}
        {value !== null &&
          isRecorded &&
          feed.params['payout'] &&
          ` ${askSheetWords()?.clampWords(formula, value, words.language) ?? ''}`}
      </figcaption>
    </figure>
  )
}
