import type { Tone } from './badge.tsx'
import { Bar } from './bar.tsx'
import './parts.css'

/** With more voters than this, single marks are too narrow to count. */
const MAX_MARKS = 15

interface TallyProps {
  /** The votes of each choice, in the order in which they are drawn. */
  votes: readonly { count: number; tone: Tone }[]
  /** How many could vote. */
  voters: number
  /** Says the same in words: "3 yes, 4 needed". */
  caption: string
}

/** Votes at a glance: one mark for each seat, or one bar for a crowd. */
export function Tally({ votes, voters, caption }: TallyProps) {
  const hasMarks = voters <= MAX_MARKS && votes.every(({ count }) => Number.isInteger(count) && count <= voters)
  const tones = hasMarks ? votes.flatMap(({ count, tone }) => Array<Tone>(count).fill(tone)) : []
  return (
    <div className="vote-tally">
      <div aria-hidden="true" className={hasMarks ? 'marks' : undefined}>
        {hasMarks ? (
          Array.from({ length: voters }, (_, seat) => (
            // biome-ignore lint/suspicious/noArrayIndexKey: a mark is only its place
            <i key={seat} className={tones[seat] && `tone-${tones[seat]}`} />
          ))
        ) : (
          <Bar label={caption} segments={votes.map(({ count, tone }) => ({ value: count, tone }))} max={voters} />
        )}
      </div>
      <small key={caption}>{caption}</small>
    </div>
  )
}
