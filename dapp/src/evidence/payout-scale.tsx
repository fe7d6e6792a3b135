import { payoutIf } from '@nexus/cover/onchain/pools/what-if'
import type { PayoutAtStake } from '@nexus/governance/disputes/payouts'
import { WAD } from '@nexus/kit/bigint'
import type { FeedSpec } from '@nexus/kit/feed'
import type { Formula } from '@nexus/kit/formula'
import { indexValue } from '../index/phrases.ts'
import * as formats from '../words/formats.ts'
import { useEvidenceWords } from './words.ts'

const SLICES = 80
/** On each side, as a share of the values' range. Labels need it. */
const MARGIN = 1 / 5
/** Labels that are closer than so many percent of the width would overlap on a phone. */
const CLOSE = 32

/** The formulas that count the disputed reading. */
export const formulasOf = (covers: readonly PayoutAtStake[]): Formula[] =>
  covers.flatMap(({ whatIf }) => whatIf?.parts.flatMap(({ formula }) => formula ?? []) ?? [])

interface PayoutScaleProps {
  feed: FeedSpec
  covers: readonly PayoutAtStake[]
  signed: bigint
  claimed: bigint | undefined
}

/** The share of the insured sum that each value pays, with both sides marked. Tokens do not add up, so it shows the covers in the first. */
export function PayoutScale({ feed, covers, signed, claimed }: PayoutScaleProps) {
  const words = useEvidenceWords()
  const { say, locale } = words
  const shown = covers.filter(({ asset }) => asset === covers[0]?.asset)
  const whatIfs = shown.flatMap(({ whatIf }) => whatIf ?? [])
  const insured = whatIfs.reduce((sum, { soldAssets }) => sum + soldAssets, 0n)
  const knots = formulasOf(shown)
    .flatMap(formula => formula.knots.map(({ x }) => x))
    .sort((a, b) => Number(a - b))
  const [low, high] = [knots[0], knots.at(-1)]
  if (low === undefined || high === undefined || insured === 0n) return null

  const shareAt = (value: bigint) => (whatIfs.reduce((sum, one) => sum + payoutIf(one, value), 0n) * WAD) / insured
  const all = [low, high, signed, claimed ?? signed].map(Number)
  const span = Math.max(...all) - Math.min(...all) || 1
  const [from, width] = [Math.min(...all) - span * MARGIN, span * (1 + 2 * MARGIN)]
  const place = (value: bigint) => ((Number(value) - from) / width) * 100
  const isClose = (a: bigint, b: bigint) => Math.abs(place(a) - place(b)) < CLOSE
  const slices = Array.from({ length: SLICES }, (_, n) => ({
    x: `${(100 * n) / SLICES}%`,
    opacity: Number(shareAt(BigInt(Math.round(from + (width * (n + 0.5)) / SLICES)))) / Number(WAD),
  }))
  const marks = [
    { name: say('scale.signed'), value: signed, y: 30 },
    ...(claimed === undefined
      ? []
      : [{ name: say('scale.claimed'), value: claimed, y: isClose(claimed, signed) ? 14 : 30 }]),
  ]
  // Each end says what is paid beyond it, so a single threshold has both of its sides.
  const ends = [
    { value: low, sign: '<', beyond: low - 1n, y: 72 },
    { value: high, sign: '>', beyond: high + 1n, y: isClose(low, high) ? 88 : 72 },
  ].map(({ sign, beyond, ...end }) => ({
    ...end,
    text: `${sign} \u2068${indexValue(words, feed, end.value)}\u2069: \u2068${formats.percent(locale, shareAt(beyond))}\u2069`,
  }))
  const label = [
    say('scale.caption'),
    ...ends.map(({ text }) => `${text}.`),
    ...marks.map(({ name, value }) => `${name}: ${indexValue(words, feed, value)}.`),
  ]
  return (
    <svg className="payout-scale" role="img" aria-label={label.join(' ')}>
      <rect className="track" y="40" width="100%" height="12" />
      {slices.map(({ x, opacity }) => (
        <rect key={x} x={x} y="40" width={`${100 / SLICES}%`} height="12" opacity={opacity} />
      ))}
      {ends.map(({ value, text, y }) => (
        <g key={text} className="end">
          <line x1={`${place(value)}%`} x2={`${place(value)}%`} y1="52" y2="58" />
          <text x={`${place(value)}%`} y={y}>
            {text}
          </text>
        </g>
      ))}
      {marks.map(({ name, value, y }) => (
        <g key={name} className="mark">
          <line x1={`${place(value)}%`} x2={`${place(value)}%`} y1="35" y2="57" />
          <text x={`${place(value)}%`} y={y}>
            {name}
          </text>
        </g>
      ))}
    </svg>
  )
}
