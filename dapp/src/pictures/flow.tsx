import type { Unit } from '@nexus/actions/asset'
import * as formats from '../words/formats.ts'
import { useWords } from '../words/words.tsx'

const ROW = 60
/** The height of all money together, in each row. */
const FULL = 26

export interface Stream {
  /** Whether it goes to people, is kept for them, or is free. */
  kind: 'paid' | 'kept' | 'free'
  name: string
  assets: bigint
}

/** Money from a pool to where it goes. Each band is as wide as its amount, and the list beside it has the same in words. */
export function Flow({ title, streams, asset }: { title: string; streams: readonly Stream[]; asset: Unit }) {
  const { locale } = useWords()
  const shown = streams.filter(({ assets }) => assets > 0n)
  const total = shown.reduce((sum, { assets }) => sum + Number(assets), 0)
  if (total === 0) return null
  const height = shown.length * ROW
  const full = Math.min(shown.length * FULL, ROW - 8)
  let top = (height - full) / 2
  const bands = shown.map(({ kind, name, assets }, n) => {
    const width = (Number(assets) / total) * full
    const [from, to] = [top, (n + 0.5) * ROW - width / 2]
    const thick = Math.max(width, 1)
    top += width
    return {
      kind,
      name,
      d: `M4 ${from}C50 ${from} 50 ${to} 100 ${to}v${thick}C50 ${to + thick} 50 ${from + thick} 4 ${from + thick}z`,
    }
  })
  return (
    <figure className="flow">
      <figcaption className="title">{title}</figcaption>
      <svg viewBox={`0 0 100 ${height}`} preserveAspectRatio="none" aria-hidden="true">
        {bands.map(({ kind, name, d }) => (
          <path key={`${kind} ${name}`} className={kind} d={d} />
        ))}
        <rect width="4" y={(height - full) / 2} height={full} />
      </svg>
      <ul>
        {shown.map(({ kind, name, assets }) => (
          <li key={`${kind} ${name}`}>
            <strong>{formats.about(locale, assets, asset)}</strong> {name}
          </li>
        ))}
      </ul>
    </figure>
  )
}
