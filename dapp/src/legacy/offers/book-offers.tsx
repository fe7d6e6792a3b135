import type { Suite } from '../../chain/open.ts'
import { useSuite } from '../../chain/suite.tsx'
import { indexName } from '../../index/phrases.ts'
import { Card } from '../../ui/layout.tsx'
import { inLink } from '../../ui/link.ts'
import { type Link, Links } from '../../ui/lists.tsx'
import { OpenFile } from '../../ui/open-file.tsx'
import * as formats from '../../words/formats.ts'
import { useMoneyWords } from '../../words/money/texts.ts'
import { listOffers, type Published, publishedOffers } from './list.ts'
import type { Offer } from './read.ts'

/** The offers of the earlier policy books. Those with a price come first. */
export async function readBookOffers(suite: Suite) {
  const [{ offers, missing }, others] = await Promise.all([publishedOffers(suite), listOffers(suite)])
  const priced = new Set(offers.map(({ hash }) => hash))
  return { missing, offers: [...offers, ...others.filter(({ hash }) => !priced.has(hash))] }
}

/** Each opened offer has its own address, which can be sent on. */
const openOffer = (text: string) => {
  window.location.hash = `/offers/${inLink(text.trim())}`
}

export function BookOffers({ offers, missing }: { offers: readonly Listed[]; missing: number }) {
  const words = useMoneyWords()
  const { say } = words
  // Only the earlier books sell signed offers.
  const hasQuotes = Object.keys(useSuite().manifest.pools).length > 0
  return (
    <>
      <Card>
        <Links links={offers.map(offer => offerLink(words, offer))} />
      </Card>
      {missing > 0 && <p>{say('offers.missing', { missing })}</p>}
      {hasQuotes && (
        <Card title={say('offers.file')}>
          <p>{say('offers.intro')}</p>
          <OpenFile label={say('offers.file')} opened={openOffer} />
        </Card>
      )}
    </>
  )
}

type Listed = Offer | Published['offers'][number]
const isQuoted = (offer: Listed): offer is Published['offers'][number] => 'code' in offer

function offerLink(words: ReturnType<typeof useMoneyWords>, offer: Listed): Link {
  const { say, locale } = words
  const { hash, parts, mostAssets, asset, buyBy } = offer
  const amount = (assets: bigint) => formats.amount(locale, assets, asset)
  const day = formats.day(locale, buyBy)
  return {
    href: `#/offers/${isQuoted(offer) ? offer.code : hash}`,
    main: [...new Set(parts.map(({ feed }) => indexName(words, feed)))].join(', '),
    side: say('home.up-to', { amount: amount(mostAssets) }),
    about: isQuoted(offer) ? say('offers.price', { price: amount(offer.premium), day }) : say('offers.buy-by', { day }),
  }
}
