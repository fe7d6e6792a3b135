import type { OfferDescription } from '@nexus/cover/onchain/pools/describe-offer'
import type { PartDescription } from '@nexus/cover/onchain/pools/describe-parts'
import { isKnownPeril } from '@nexus/cover/terms/peril'
import { type Part, partsOf } from '@nexus/cover/terms/trigger'
import { WAD } from '@nexus/kit/bigint'
import type { FeedSpec } from '@nexus/kit/feed'
import { Fragment } from 'react'
import { indexName, indexValue } from '../index/phrases.ts'
import { usePoolsWords } from '../pools/words.ts'
import * as formats from '../words/formats.ts'
import { useAgentWords } from './words.ts'

/** When a cover pays, and how much. It shows every part of a basket: one part that never pays can void the others. */
export function Trigger({ cover: { basket, parts, maxPayoutWad } }: { cover: OfferDescription }) {
  const { say, locale } = usePoolsWords()
  return (
    <>
      {basket && <p>{say(`basket.${basket.combine}`, { most: formats.percent(locale, maxPayoutWad) })}</p>}
      {parts.map((part, n) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: parts can repeat, and keep their order
        <Fragment key={n}>
          {basket && (
            <p>
              {say('basket.part', { number: n + 1, share: formats.percent(locale, (part.limit * WAD) / basket.limit) })}
            </p>
          )}
          <Payouts part={part} />
        </Fragment>
      ))}
    </>
  )
}

function Payouts({ part }: { part: PartDescription }) {
  const { say, locale } = useAgentWords()
  const words = usePoolsWords()
  const { formula, untrusted } = part
  const feed = untrusted && withoutWords(untrusted)
  const at = (x: bigint) => (feed ? indexValue(words, feed, x) : formats.scaled(locale, x, formula.xDecimals))
  const share = (wad: bigint) => formats.percent(locale, wad)
  function rangeText({ from, to }: Part): string {
    if (from === undefined) return to === undefined ? '−∞ … ∞' : `≤ ${at(to)}`
    if (to === undefined) return `≥ ${at(from)}`
    return from === to ? at(from) : `${at(from)} … ${at(to)}`
  }
  return (
    <>
      <p>
        {feed ? indexName(words, feed) : words.say('feed.unnamed')}.{' '}
        {words.say('cover.time', {
          period: formats.period(locale, part.windowStartsAt, part.windowEndsAt),
          trigger: say('agent.pays'),
        })}
      </p>
      <ul>
        {partsOf(formula).map(range => (
          <li key={`${range.from} ${range.to}`}>
            <bdi>{rangeText(range)}</bdi>:{' '}
            <bdi dir="ltr" className="next">
              {share(range.first)}
              {range.first !== range.last && ` → ${share(range.last)}`}
            </bdi>
          </li>
        ))}
      </ul>
    </>
  )
}

/** The agent may have published the feed, so only its numbers and the name of a known model or peril are shown. */
function withoutWords({ feed, peril }: NonNullable<PartDescription['untrusted']>): FeedSpec {
  const params = Object.entries(feed.params).map(([name, value]) => [
    name,
    Number.isFinite(Number(value)) || (name === 'peril' && isKnownPeril(`${value}`.toLowerCase())) ? value : '?',
  ])
  return { ...feed, model: peril === feed.model ? '?' : feed.model, params: Object.fromEntries(params) }
}
