import type { OfferDescription } from '@nexus/cover/onchain/pools/describe-offer'
import { indexName, triggerText } from '../index/phrases.ts'
import { triggerOf } from '../index/trigger.ts'
import { Card } from '../ui/layout.tsx'
import * as formats from '../words/formats.ts'
import { useOfferStats } from './cover-card.tsx'
import { usePoolsWords } from './words.ts'

const MAX_TRIGGERS = 3

/** The price, the button and the trigger: the first screen of a phone. @param buy null if it cannot be bought now */
export function Essentials({ offer, buy }: { offer: OfferDescription; buy: (() => void) | null }) {
  const words = usePoolsWords()
  const { say, locale } = words
  const [price] = useOfferStats(offer)
  const triggers = offer.parts
    .slice(0, MAX_TRIGGERS)
    .flatMap(({ untrusted, formula, windowStartsAt, windowEndsAt }, number) => {
      if (!untrusted) return []
      const trigger = triggerOf(formula)
      const period = offer.basket ? `, ${formats.period(locale, windowStartsAt, windowEndsAt)}` : ''
      const pays = trigger.kind === 'other' ? say('trigger.table') : triggerText(words, untrusted.feed, trigger)
      return { number, index: `${indexName(words, untrusted.feed)}${period}`, pays }
    })
  return (
    <Card className="essentials">
      <p className="essentials-price">
        <small>{price.label}</small> <strong key={`${price.value}`}>{price.value}</strong> <small>{price.hint}</small>
      </p>
      {buy && (
        <button type="button" className="main" onClick={buy}>
          {say('buy.go')}
        </button>
      )}
      <ul>
        {offer.basket?.combine === 'smallest' && <li>{say('trigger.all-parts')}</li>}
        {triggers.map(({ number, index, pays }) => (
          <li key={number}>
            {index}. <strong>{pays}</strong>
          </li>
        ))}
        {triggers.length < offer.parts.length && <li>{say('trigger.table')}</li>}
      </ul>
    </Card>
  )
}

/** They follow from the terms on chain, so they are in the reader's language whatever the seller wrote. */
export function Exclusions({ offer: { parts, basket } }: { offer: OfferDescription }) {
  const { say } = usePoolsWords()
  // The yield of an area falls for any reason, pests and disease too.
  const hasYield = parts.some(({ untrusted }) => untrusted?.feed.model === 'area-yield')
  return (
    <Card title={say('excluded.title')} className="exclusions">
      <ul>
        <li>{say('pays.basis-risk')}</li>
        <li>{say(hasYield ? 'excluded.own-harvest' : 'excluded.causes')}</li>
        <li>{say('excluded.period')}</li>
        <li>{say(basket ? 'excluded.no-part' : 'excluded.no-result')}</li>
      </ul>
    </Card>
  )
}
