import { land } from 'map:world'
import type { FeedSpec } from '@nexus/kit/feed'
import { datasetPoint } from '../index/catalogue.ts'
import { indexTitle } from '../index/phrases.ts'
import { pointOf } from '../index/places.ts'
import { Key } from '../pictures/key.tsx'
import { onWorld, percent, WORLD } from '../pictures/projection.ts'
import { useWords } from '../words/words.tsx'
import type { Measurement } from './measurements.ts'
import { groupByPlace, type Paid, totalText } from './totals.ts'

function placed<T extends { feed: FeedSpec | null }>(items: readonly T[]) {
  return items.flatMap(item => {
    const point = item.feed && (pointOf(item.feed) ?? datasetPoint(item.feed.source.dataset))
    return point ? [{ ...item, ...onWorld(point) }] : []
  })
}

interface WorldProps {
  payouts: readonly Paid[]
  /** Whether these are all payouts. A place has no label before its total is known. */
  isAll: boolean
  measurements: readonly Measurement[]
}

/** Where Nexus measured and paid. The lists of the first page have the newest as links. */
export function World({ payouts, isAll, measurements }: WorldProps) {
  const words = useWords()
  const { say, locale } = words
  const paid = placed(payouts)
  const measured = placed(measurements)
  const missing = payouts.length + measurements.length - paid.length - measured.length
  const titles = (items: readonly { feed: FeedSpec | null }[]) =>
    [...new Set(items.map(({ feed }) => indexTitle(words, feed)))].join('; ') || '–'
  const places = groupByPlace(paid)
  // Of places that lie close together, the one that was paid last has its total beside it.
  const labelled = places.filter((one, n) =>
    places.slice(0, n).every(({ x, y }) => Math.abs(x - one.x) > 0.35 || Math.abs(y - one.y) > 0.12),
  )
  return (
    <figure className="world">
      <svg role="img" aria-label={say('home.map', { paid: titles(paid), measured: titles(measured) })}>
        <svg viewBox={`0 0 ${WORLD.width} ${WORLD.height}`} aria-hidden="true">
          <path className="land" d={land} />
        </svg>
        {measured.map(({ aepId, x, y }) => (
          <circle key={aepId} className="ring" cx={percent(x)} cy={percent(y)} r="5" />
        ))}
        {places.map(one => (
          <svg key={`${one.x} ${one.y}`} x={percent(one.x)} y={percent(one.y)} aria-hidden="true">
            <circle className="halo" r="14" />
            <circle className="dot warm" r="7" />
            {isAll && labelled.includes(one) && (
              <text className="label" x={one.x > 0.5 ? -18 : 18} dy="0.35em" textAnchor={one.x > 0.5 ? 'end' : 'start'}>
                {totalText(locale, one.payouts)}
              </text>
            )}
          </svg>
        ))}
      </svg>
      <figcaption>
        <Key
          signs={[
            ['paid', say('home.paid')],
            ['measured', say('home.measured')],
          ]}
        />
        {missing > 0 && say('home.no-place', { count: missing })}
      </figcaption>
    </figure>
  )
}
