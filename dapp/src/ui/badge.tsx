import type { ReactNode } from 'react'
import { textKey } from './text-key.ts'

/** `accent` is measured or open, `warm` pays or needs attention. Colour never carries a meaning alone. */
export type Tone = 'neutral' | 'accent' | 'good' | 'warm' | 'bad'

/** A status in one to three words. */
export const Badge = ({ tone = 'neutral', children }: { tone?: Tone; children: ReactNode }) => (
  <span key={textKey(children)} className={`badge tone-${tone}`}>
    {children}
  </span>
)
