import { land } from 'map:world'
import type { FeedSpec } from '@nexus/kit/feed'
import { datasetPoint } from '../index/catalogue.ts'
import { indexTitle } from '../index/phrases.ts'
import { pointOf } from '../index/places.ts'
import { Key } from '../pictures/key.tsx'
import { onWorld, percent, WORLD } from '../pictures/projection.ts'
import * as formats from '../words/formats.ts'
import { useWords } from '../words/words.tsx'
import type { Measurement } from './measurements.ts'
import type { Item } from './recent.ts'

function placed<T extends { feed: FeedSpec | null }>(items: readonly T[]) {
  return items.flatMap(item => {
    const point = item.feed && (pointOf(item.feed) ?? datasetPoint(item.feed.source.dataset))
    return point ? [{ ...item, ...onWorld(point) }] : []
  })
}

/** Where Nexus measured and paid. The lists of the first page have the same as links. */
export function World({ payouts, measurements }: { payouts: readonly Item[]; measurements: readonly Measurement[] }) {
  const words = useWords()
  const { say, locale } = words
  const paid = placed(payouts)
  const measured = placed(measurements)
  const missing = payouts.length + measurements.length - paid.length - measured.length
  const titles = (items: readonly { feed: FeedSpec | null }[]) =>
    [...new Set(items.map(({ feed }) => indexTitle(words, feed)))].join('; ') || '–'
  // Of payouts that lie close together, the newest has its amount beside it.
  const labelled = paid.filter((one, n) =>
    paid.slice(0, n).every(({ x, y }) => Math.abs(x - one.x) > 0.35 || Math.abs(y - one.y) > 0.12),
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
        {paid.map(one => (
          <svg key={one.href} x={percent(one.x)} y={percent(one.y)} aria-hidden="true">
            <circle className="halo" r="14" />
            <circle className="dot warm" r="7" />
            {labelled.includes(one) && (
              <text className="label" x={one.x > 0.5 ? -18 : 18} dy="0.35em" textAnchor={one.x > 0.5 ? 'end' : 'start'}>
                {formats.about(locale, one.assets, one.asset)}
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
