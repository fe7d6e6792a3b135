import type { ReactNode } from 'react'
import type { Tone } from './badge.tsx'
import { textKey } from './text-key.ts'
import { withUnitBreak } from './unit-break.tsx'

export interface Stat {
  label: string
  value: ReactNode
  hint?: ReactNode
  tone?: Tone | undefined
}

/** Key figures as tiles. Falsy items are left out. */
export const Stats = ({ items }: { items: readonly (Stat | false | null | undefined)[] }) => (
  <dl className="stats">
    {items.map(
      item =>
        item && (
          <div key={item.label} className={item.tone && `tone-${item.tone}`}>
            <dt>{item.label}</dt>
            <dd>
              <strong key={textKey(item.value)}>{withUnitBreak(item.value)}</strong>{' '}
              {item.hint && <small>{item.hint}</small>}
            </dd>
          </div>
        ),
    )}
  </dl>
)
