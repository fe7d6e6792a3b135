import type { Template } from '@nexus/cover/design/template'
import { unscaleDecimal } from '@nexus/kit/decimal'
import { type KeyboardEvent, useRef, useState } from 'react'
import { percent } from '../../pictures/projection.ts'
import * as formats from '../../words/formats.ts'
import type { Rule } from '../engine/draft.ts'
import type { Priced } from '../engine/pricing.ts'
import { useStudioWords } from '../words.ts'
import { createScale, fromTop, type Scale } from './scale.ts'

type Backtest = Priced['backtest']

interface ChartProps {
  backtest: Backtest
  phase: number
  /** Without it, the bends of the phase's payout are fixed lines. */
  ramp?: Ramp
}

interface Ramp {
  rule: Rule
  side: Template['side']
  changed(rule: Rule): void
}

const HANDLES = ['trigger', 'exit'] as const
const KEY_STEPS: Readonly<Record<string, number>> = {
  ArrowUp: 1,
  ArrowRight: 1,
  ArrowDown: -1,
  ArrowLeft: -1,
  PageUp: 10,
  PageDown: -10,
  Home: Number.NEGATIVE_INFINITY,
  End: Number.POSITIVE_INFINITY,
}

const column = (n: number, count: number) => ({ x: percent((n + 0.12) / count), width: percent(0.76 / count) })
const middle = (n: number, count: number) => percent((n + 0.5) / count)

/** The index of each past season as a bar, with the trigger and the exit as sliders. */
export function SeasonChart({ backtest, phase, ramp }: ChartProps) {
  const { say, locale } = useStudioWords()
  const { years } = backtest
  const index = backtest.phases[phase]?.index ?? backtest.index
  const bends = ramp
    ? HANDLES.map(handle => ramp.rule[handle])
    : (backtest.phases[phase]?.formula.knots ?? []).map(({ x }) => unscaleDecimal(x, index.decimals))
  const caption = say(ramp ? 'chart.index' : 'chart.bends', { unit: index.unit || say('phase.index') })
  const plot = useRef<HTMLDivElement>(null)
  // The axis must not move under the pointer.
  const [drag, setDrag] = useState<{ scale: Scale; value: number; clientY: number } | null>(null)
  const seasons = years.map(({ year, phases }) => ({
    year,
    value: phases[phase]?.index,
    payout: phases[phase]?.payout,
  }))
  const values = [...seasons.flatMap(({ value }) => value ?? []), ...bends].map(Number)
  const scale = drag?.scale ?? createScale(values, index.decimals)
  const y = (value: string | number) => fromTop(scale, Number(value))
  const withUnit = (value: string) => `${formats.number(locale, value)} ${index.unit}`

  const perPixel = () => (scale.max - scale.min) / (plot.current?.clientHeight ?? 1)

  function slider({ rule, side, changed }: Ramp, handle: keyof Rule) {
    const value = Number(rule[handle])
    const other = Number(rule[handle === 'trigger' ? 'exit' : 'trigger'])
    const isUpper = (handle === 'trigger') === (side === 'less')
    const [min, max] = isUpper ? [other + scale.step, scale.max] : [scale.min, other - scale.step]
    function move(to: number): void {
      const text = (Math.round(Math.min(Math.max(to, min), max) / scale.step) * scale.step).toFixed(scale.decimals)
      if (text !== rule[handle]) changed({ ...rule, [handle]: text })
    }
    function press(event: KeyboardEvent): void {
      const steps = KEY_STEPS[event.key]
      if (steps === undefined) return
      event.preventDefault()
      move(value + steps * scale.step)
    }
    return (
      <div
        key={handle}
        className={isUpper ? 'handle upper' : 'handle'}
        style={{ top: percent(y(value)) }}
        role="slider"
        tabIndex={0}
        aria-label={say(`rule.${handle}`)}
        aria-orientation="vertical"
        aria-valuemin={min}
        aria-valuemax={max}
        aria-valuenow={value}
        aria-valuetext={withUnit(rule[handle])}
        onKeyDown={press}
        onPointerDown={event => {
          event.currentTarget.setPointerCapture(event.pointerId)
          setDrag({ scale, value, clientY: event.clientY })
        }}
        onPointerMove={event => drag && move(drag.value + (drag.clientY - event.clientY) * perPixel())}
        onPointerUp={() => setDrag(null)}
        onPointerCancel={() => setDrag(null)}
      >
        <span>
          {say(`rule.${handle}`)} <b>{formats.number(locale, rule[handle])}</b>
        </span>
      </div>
    )
  }

  return (
    <figure className="seasons" translate="no">
      <figcaption>{caption}</figcaption>
      <div className="area" ref={plot}>
        <svg role="img" aria-label={caption}>
          {ramp &&
            HANDLES.map(handle => {
              const { rule, side } = ramp
              const [top, bottom] = side === 'less' ? [y(rule[handle]), 1] : [0, y(rule[handle])]
              return <rect key={handle} className="zone" width="100%" y={percent(top)} height={percent(bottom - top)} />
            })}
          {scale.ticks.map(tick => (
            <svg key={tick} y={percent(y(tick))} aria-hidden="true">
              <line className="grid" x2="100%" />
              <text x="-6" dy="0.35em" textAnchor="end">
                {tick.toLocaleString(locale, {
                  notation: scale.max < 10_000 ? 'standard' : 'compact',
                  maximumSignificantDigits: 5,
                })}
              </text>
            </svg>
          ))}
          {seasons.map(({ year, value, payout }, n) =>
            value ? (
              <rect
                key={year}
                className={payout?.assets ? 'warm' : 'quiet'}
                {...column(n, years.length)}
                y={percent(y(value))}
                height={percent(1 - y(value))}
              >
                <title>{`${year}: ${withUnit(value)}`}</title>
              </rect>
            ) : (
              <text key={year} x={middle(n, years.length)} y="98%" textAnchor="middle">
                ?
              </text>
            ),
          )}
          {!ramp &&
            bends.map(value => (
              <svg key={value} y={percent(y(value))} aria-hidden="true">
                <line className="bend" x2="100%" />
                <text x="100%" dx="8" dy="0.35em">
                  {formats.number(locale, value)}
                </text>
              </svg>
            ))}
        </svg>
        {ramp && HANDLES.map(handle => slider(ramp, handle))}
      </div>
      <Payouts {...backtest} />
    </figure>
  )
}

/** What the whole cover pays in each year, and the reported bad years. */
function Payouts({ years, losses, limit }: Backtest) {
  const { say, locale } = useStudioWords()
  const bad = new Set(losses ? [...losses.hits, ...losses.misses] : [])
  const labelEvery = [1, 2, 5, 10, 20].find(every => years.length <= 5 * every) ?? 50
  return (
    <>
      <div className="area payouts">
        <svg role="img" aria-label={say('chart.payout')}>
          {years.map(({ year, payout }, n) => {
            const share = Number(payout?.payoutWad ?? 0n) / 1e18
            const x = middle(n, years.length)
            return (
              <g key={year}>
                {payout && (
                  <rect className="warm" {...column(n, years.length)} y={percent(1 - share)} height={percent(share)}>
                    <title>{`${year}: ${formats.money(locale, payout.amount, limit.currency)}`}</title>
                  </rect>
                )}
                {bad.has(year) && <circle className="bad-year" cx={x} cy="100%" r="4" />}
                {year % labelEvery === 0 && (
                  <text x={x} y="100%" dy="1.4em" textAnchor="middle">
                    {year}
                  </text>
                )}
              </g>
            )
          })}
        </svg>
        <small>{say('chart.payout')}</small>
      </div>
      <ul className="legend">
        <li className="tone-warm">{say('chart.paying')}</li>
        <li className="quiet">{say('chart.nothing')}</li>
        {losses && <li className="bad-year">{say('risk.years')}</li>}
      </ul>
    </>
  )
}
