import type { ReactNode } from 'react'
import { textKey } from './text-key.ts'
import { withUnitBreak } from './unit-break.tsx'

type Fact = readonly [name: string, value: ReactNode]

/** Names with their values. `isAmounts`: the values stand at the far side. Rows that are no facts are left out. */
export const Facts = ({
  rows,
  isAmounts,
}: {
  rows: readonly (Fact | false | null | undefined)[]
  isAmounts?: true
}) => (
  <dl className={isAmounts && 'amounts'}>
    {rows.map(
      (row, n) =>
        row && (
          // biome-ignore lint/suspicious/noArrayIndexKey: names can repeat, and rows keep their order
          <div key={n}>
            <dt>{row[0]}</dt>
            <dd key={textKey(row[1])}>{withUnitBreak(row[1])}</dd>
          </div>
        ),
    )}
  </dl>
)

export interface Link {
  href: string
  main: ReactNode
  side?: ReactNode
  about?: ReactNode
}

/** @param none stands in the place of an empty list */
export function Links({ links, none }: { links: readonly Link[]; none?: string }) {
  if (links.length === 0) return none && <p>{none}</p>
  return (
    <ul className="list">
      {links.map(({ href, main, side, about }) => (
        <li key={`${href} ${about}`}>
          <a href={href}>
            <strong>{main}</strong> {side && <span>{side}</span>} {about && <span className="about">{about}</span>}
          </a>
        </li>
      ))}
    </ul>
  )
}
