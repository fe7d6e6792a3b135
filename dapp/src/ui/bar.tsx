import type { Tone } from './badge.tsx'

export interface Segment {
  value: number
  tone: Tone
  /** Shown in the legend. Include the figure: "Yes: 3". */
  label?: string
}

interface BarProps {
  /** What the bar shows, with its figures, for screen readers. */
  label: string
  segments: readonly Segment[]
  /** The value of the full width. Default: the sum of the segments. */
  max?: number
  /** A threshold. */
  mark?: { value: number; label: string }
}

const sumSegments = (segments: readonly Segment[]) => segments.reduce((total, { value }) => total + value, 0)

/** Progress, shares or a tally. It is SVG because the content policy forbids inline styles in offline copies. */
export function Bar({ label, segments, max = sumSegments(segments), mark }: BarProps) {
  const percent = (value: number) => `${max > 0 ? Math.min(Math.max(value / max, 0), 1) * 100 : 0}%`
  const placed = segments.map((segment, index) => ({ ...segment, index, start: sumSegments(segments.slice(0, index)) }))
  const labelled = placed.filter(segment => segment.label)
  return (
    <div className="bar">
      <svg role="img" aria-label={label}>
        <svg y="20%" height="60%" aria-hidden="true">
          <rect className="track" width="100%" height="100%" rx="4" />
          {placed.map(({ index, start, value, tone }) => (
            <rect
              key={index}
              className={`tone-${tone}`}
              x={percent(start)}
              width={percent(value)}
              height="100%"
              rx="4"
            />
          ))}
        </svg>
        {mark && <line x1={percent(mark.value)} x2={percent(mark.value)} y2="100%" />}
      </svg>
      {(labelled.length > 0 || mark) && (
        <ul className="legend">
          {labelled.map(segment => (
            <li key={segment.index} className={`tone-${segment.tone}`}>
              {segment.label}
            </li>
          ))}
          {mark && <li className="mark">{mark.label}</li>}
        </ul>
      )}
    </div>
  )
}
