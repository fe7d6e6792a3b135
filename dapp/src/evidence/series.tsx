import type { IndexResult } from '@nexus/kit/observation'
import { Chart } from '../pictures/chart.tsx'
import * as formats from '../words/formats.ts'
import { useEvidenceWords } from './words.ts'

interface SeriesProps {
  title: string
  series: IndexResult['series']
  /** The one that counts: at this time. */
  at: string | null
  /** The unit of the index. */
  unit: string
  /** The series holds what the method read, which has another unit than the index. */
  isInput?: boolean
}

const secondsOf = (time: string) => Date.parse(time) / 1_000

/** The index for each time of the window, such as the rain of each 90 days; a missing value leaves a gap. */
export function Series({ title, series, at, unit, isInput = false }: SeriesProps) {
  const { say, locale } = useEvidenceWords()
  const line = series
    .map(({ time, value }) => [secondsOf(time), value === null ? null : Number(value)] as const)
    .filter(([seconds]) => Number.isFinite(seconds))
    .sort(([a], [b]) => a - b)
  const values = line.flatMap(([, value]) => value ?? [])
  if (values.length < 3) return null
  const text = (value: number) => `${formats.number(locale, `${value}`)} ${isInput ? '' : unit}`.trim()
  const result = series.find(({ time, value }) => time === at && value !== null)
  return (
    <Chart
      title={isInput ? say('compute.input-title') : title}
      description={say(isInput ? 'compute.input' : 'compute.series', {
        least: text(Math.min(...values)),
        most: text(Math.max(...values)),
      })}
      from={line[0]?.[0] ?? 0}
      to={line.at(-1)?.[0] ?? 0}
      line={line}
      mark={
        result
          ? { at: secondsOf(result.time), value: Number(result.value), text: formats.number(locale, `${result.value}`) }
          : null
      }
    />
  )
}
