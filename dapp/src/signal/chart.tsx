import type { Measured } from '@nexus/cover/terms/charts'
import { min, WAD } from '@nexus/kit/bigint'
import { unscaleDecimal } from '@nexus/kit/decimal'
import { DAY } from '@nexus/kit/time'
import { useState } from 'react'
import { triggerOf } from '../index/trigger.ts'
import { Chart } from '../pictures/chart.tsx'
import { percent } from '../pictures/geometry.ts'
import { Key } from '../pictures/key.tsx'
import { Table } from '../ui/table.tsx'
import * as formats from '../words/formats.ts'
import { findLatest, isRunning, titleOf, valueText } from './phrases.ts'
import type { FoundPart } from './read.ts'
import { useSignalWords } from './words.ts'

/** Of a longer payout table, only both ends are drawn. */
const MAX_LEVELS = 4
/** Up to so many values each have a dot. */
const MAX_DOTS = 32
/** The height of a label, as a part of the chart's. */
const LABEL_HEIGHT = 0.1
const SIGNS: Readonly<Record<string, string>> = { '>=': '≥', '<=': '≤', '==': '=', '!=': '≠' }

interface Level {
  value: number
  text: string
  kind: 'limit' | 'condition'
}

/** @param shareWad in a basket, this part's limit as a share of the whole cover */
export function SignalChart({ part, line, shareWad }: { part: FoundPart; line: Measured; shareWad: bigint }) {
  const words = useSignalWords()
  const { say, locale } = words
  const { formula, side, from, to } = part
  const { points, gauges, conditions } = line
  const text = (value: number) => valueText(words, part, line, value)
  const unscaled = (x: bigint) => Number(unscaleDecimal(x, formula.xDecimals))
  const knots = line === part.paying ? formula.knots : []
  const trigger = triggerOf(formula)
  const start = knots.length > 0 && trigger.kind !== 'other' ? unscaled(trigger.x) : null
  const levels = [
    ...knots
      .filter((_, n) => knots.length <= MAX_LEVELS || n === 0 || n === knots.length - 1)
      .map((knot): Level => {
        const share = formats.percent(locale, min(WAD, (knot[side ?? 'at'] * shareWad) / WAD))
        return { value: unscaled(knot.x), text: `${text(unscaled(knot.x))}: ${share}`, kind: 'limit' }
      }),
    ...conditions.map(
      ({ sign, value }): Level => ({ value, text: `${SIGNS[sign] ?? sign} ${text(value)}`, kind: 'condition' }),
    ),
  ]
  const latest = findLatest(line)
  const gaps = points.filter(([, value]) => value === null).length
  const caption = [
    start !== null && say(`trigger.${trigger.kind}`, { value: text(start) }),
    isRunning(part, line) && latest.at < to - DAY && say('signal.at-end'),
    gaps > 0 && say('signal.gaps', { count: gaps }),
    gauges && !isRunning(part, line) && say('signal.each-gauge'),
  ]
  const signs = [
    ['now', say(gauges ? 'signal.median' : 'signal.line'), true],
    ['other', say('signal.gauges'), gauges !== undefined],
    ['pays', say('signal.trigger'), knots.length > 0],
    ['condition', say('signal.condition'), conditions.length > 0],
    ['gap', say('signal.gap'), gaps > 0],
  ] as const
  const title = titleOf(words, part, line)
  const reach = levels.map(({ value }) => value)
  const largest = Math.max(...[...reach, ...points.map(([, value]) => value ?? 0)].map(Math.abs))
  return (
    <div className={largest >= 500_000 ? 'axis-wider' : largest >= 500 ? 'axis-wide' : undefined}>
      <Chart
        title={title}
        description={[
          `${formats.utcDay(locale, latest.at)}: ${text(latest.value)}`,
          ...levels.map(one => one.text),
        ].join('. ')}
        from={from}
        to={to - 1}
        line={points}
        others={gauges ?? []}
        // The highest level needs room for its label.
        reach={reach.map(value => value * 1.1)}
        limit={start !== null && side ? { value: start, side, text: '' } : null}
        mark={{ ...latest, text: '' }}
        overlay={(x, y) => <Overlay x={x} y={y} points={points} levels={levels} />}
      >
        <Key signs={signs.flatMap(([sign, name, isShown]) => (isShown ? [[sign, name] as const] : []))} />
        {caption.filter(Boolean).join(' ')}
      </Chart>
      <Values title={title} points={points} text={text} />
    </div>
  )
}

interface OverlayProps {
  x(at: number): number
  y(value: number): number
  points: Measured['points']
  levels: readonly Level[]
}

function Overlay({ x, y, points, levels }: OverlayProps) {
  const isKnown = (n: number) => typeof points[n]?.[1] === 'number'
  // Labels stand where the line has not come yet.
  const isRight = x(points.at(-1)?.[0] ?? 0) < 0.6
  let above = Number.POSITIVE_INFINITY
  const placed = [...new Map(levels.map(level => [level.text, level])).values()]
    .sort((a, b) => a.value - b.value)
    .map(level => {
      above = Math.min(y(level.value), above - LABEL_HEIGHT)
      return { ...level, top: percent(y(level.value)), labelTop: percent(above) }
    })
  return (
    <>
      {points.map(([at, value], n) => {
        const left = percent(x(at))
        if (value === null) return <line key={at} className="gap" x1={left} x2={left} y2="100%" />
        // A value between two gaps is on no line.
        const hasDot = points.length <= MAX_DOTS || !(isKnown(n - 1) || isKnown(n + 1))
        return hasDot && <circle key={at} className="point" cx={left} cy={percent(y(value))} r="3" />
      })}
      {placed.map(({ kind, text, top }) => (
        <line key={text} className={kind} x2="100%" y1={top} y2={top} />
      ))}
      {placed.map(({ kind, text, labelTop }) => (
        <text
          key={text}
          className={kind === 'limit' ? 'label warm' : 'label'}
          x={isRight ? '99%' : '1%'}
          y={labelTop}
          dy="-0.4em"
          textAnchor={isRight ? 'end' : 'start'}
        >
          {text}
        </text>
      ))}
    </>
  )
}

/** The chart for those who cannot see it, or need its numbers. Newest first. */
function Values({ title, points, text }: { title: string; points: Measured['points']; text(value: number): string }) {
  const { say, locale } = useSignalWords()
  const [isOpen, setOpen] = useState(false)
  const isDaily = new Set(points.map(([at]) => Math.floor(at / DAY))).size === points.length
  return (
    <details onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary>{say('signal.table')}</summary>
      {isOpen && (
        <Table
          label={title}
          rows={points.toReversed()}
          rowKey={([at]) => at}
          columns={[
            { title: say('signal.day'), cell: ([at]) => (isDaily ? formats.utcDay : formats.moment)(locale, at) },
            { title, isNumeric: true, cell: ([, value]) => (value === null ? say('signal.gap') : text(value)) },
          ]}
        />
      )}
    </details>
  )
}
