import type { Tone } from '../ui/badge.tsx'
import { Table } from '../ui/table.tsx'
import { roundPercent } from './percent.ts'
import { usePoolsWords } from './words.ts'
import './pools.css'
import { max, min } from '@nexus/kit/bigint'

interface YearBarsProps {
  label: string
  /** In ascending order. A year without a result is left out, and gets no bar. */
  years: readonly { year: number; wad: bigint }[]
  /** Of values above 0. */
  tone: Tone
}

/** In per cent of the drawing. */
const PLOT = { left: 15, width: 85, top: 6, height: 76 }
const MIN_BAR = 1.5
const MIN_LABEL_GAP = 10

/** A percentage for each year, as bars and as a table. */
export function YearBars({ label, years, tone }: YearBarsProps) {
  const { say, locale } = usePoolsWords()
  const first = years[0]?.year ?? 0
  const last = years.at(-1)?.year ?? 0
  const high = years.reduce((top, { wad }) => max(top, wad), 0n)
  const low = years.reduce((bottom, { wad }) => min(bottom, wad), 0n)
  const step = PLOT.width / (last - first + 1)
  const y = (wad: bigint) => PLOT.top + PLOT.height * (high === low ? 1 : Number(high - wad) / Number(high - low))
  const ends = [...new Set([high, low])]
  const ticks = ends.every(wad => Math.abs(y(wad) - y(0n)) > MIN_LABEL_GAP) ? [...ends, 0n] : ends
  return (
    <figure className="year-bars">
      <figcaption>{label}</figcaption>
      <svg aria-hidden="true">
        {ticks.map(wad => (
          <g key={wad}>
            <line x1={`${PLOT.left}%`} x2="100%" y1={`${y(wad)}%`} y2={`${y(wad)}%`} />
            <text x={`${PLOT.left - 1}%`} y={`${y(wad)}%`} dy="0.35em" textAnchor="end">
              {roundPercent(locale, wad, 0)}
            </text>
          </g>
        ))}
        {years.map(({ year, wad }) => (
          <rect
            key={year}
            className={`tone-${wad > 0n ? tone : wad < 0n ? 'bad' : 'neutral'}`}
            x={`${PLOT.left + (year - first + 0.15) * step}%`}
            width={`${step * 0.7}%`}
            y={`${Math.min(y(wad), y(0n))}%`}
            height={`${Math.max(Math.abs(y(wad) - y(0n)), MIN_BAR)}%`}
          >
            <title>{`${year}: ${roundPercent(locale, wad)}`}</title>
          </rect>
        ))}
        <text x={`${PLOT.left}%`} y="97%">
          {first}
        </text>
        <text x="100%" y="97%" textAnchor="end">
          {last}
        </text>
      </svg>
      <details>
        <summary>{say('past.table')}</summary>
        <Table
          label={label}
          rows={years}
          rowKey={({ year }) => year}
          columns={[
            { title: say('past.year'), cell: ({ year }) => year },
            { title: label, isNumeric: true, cell: ({ wad }) => roundPercent(locale, wad) },
          ]}
        />
      </details>
    </figure>
  )
}
