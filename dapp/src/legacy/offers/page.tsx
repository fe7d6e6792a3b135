import { NexusError } from '@nexus/kit/errors'
import { useState } from 'react'
import { isHash } from 'viem'
import type { Suite } from '../../chain/open.ts'
import { useSuite } from '../../chain/suite.tsx'
import { indexName } from '../../index/phrases.ts'
import { CoverCard } from '../../pools/cover-card.tsx'
import { coversOnSale } from '../../pools/read.ts'
import { coverTitle } from '../../pools/titles.ts'
import { usePoolsWords } from '../../pools/words.ts'
import { Field } from '../../ui/form.tsx'
import { Card, Empty, Grid, Page } from '../../ui/layout.tsx'
import { fromLink, inLink } from '../../ui/link.ts'
import type { Link } from '../../ui/lists.tsx'
import { Links } from '../../ui/lists.tsx'
import { useLive } from '../../ui/live.tsx'
import { OpenFile } from '../../ui/open-file.tsx'
import * as formats from '../../words/formats.ts'
import { useMoneyWords } from '../../words/money/texts.ts'
import { listOffers, type Published, publishedOffers } from './list.ts'
import { type Offer, readOffer, readQuoted } from './read.ts'
import { OfferView } from './view.tsx'

/** Each opened offer has its own address, which can be sent on. */
const openOffer = (text: string) => {
  window.location.hash = `/offers/${inLink(text.trim())}`
}

/** One offer, or all that are on sale. */
export const OffersPage = ({ code }: { code: string }) => (code ? <OfferPage code={code} /> : <AllOffers />)

/** Those of pools first, then those with a price. */
async function readAll(suite: Suite) {
  const [ofPools, { offers, missing }, others] = await Promise.all([
    coversOnSale(suite),
    publishedOffers(suite),
    listOffers(suite),
  ])
  const priced = new Set(offers.map(({ hash }) => hash))
  return { ofPools, missing, offers: [...offers, ...others.filter(({ hash }) => !priced.has(hash))] }
}

/** A longer list gets a search field. */
const MAX_UNSEARCHED = 3

const searchable = (text: string) => text.normalize('NFD').replace(/\p{M}/gu, '').toLowerCase()

function AllOffers() {
  const words = useMoneyWords()
  const { say } = words
  const pools = usePoolsWords()
  const { data, pending } = useLive('offers', readAll)
  // Only the earlier books sell signed offers.
  const hasQuotes = Object.keys(useSuite().manifest.pools).length > 0
  const [search, setSearch] = useState('')
  const { ofPools = [], offers = [], missing = 0 } = data ?? {}
  const terms = searchable(search).split(/\s+/)
  const found = ofPools.filter(offer => terms.every(term => searchable(coverTitle(pools, offer)).includes(term)))
  return (
    <Page title={say('home.buy-cover')} lead={pools.say('offers.lead')}>
      {(ofPools.length > MAX_UNSEARCHED || search) && (
        <Field label={pools.say('offers.search')} type="search" changed={setSearch} />
      )}
      {data
        ? found.length + offers.length + missing === 0 && (
            <Empty>{search ? pools.say('offers.no-match') : say('offers.none')}</Empty>
          )
        : pending}
      <Grid>
        {found.map(offer => (
          <CoverCard key={offer.coverId} offer={offer} />
        ))}
      </Grid>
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
    </Page>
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

/** Terms by their hash, or a whole signed offer. */
async function read(suite: Suite, code: string) {
  if (!isHash(code)) return readQuoted(suite, fromLink(code))
  return (await readOffer(suite, 'cover', code)) ?? (await readOffer(suite, 'policy', code))
}

const problems = {
  'bad-quote': 'offer.bad',
  'another-book': 'offer.elsewhere',
  'unknown-pool': 'offer.unknown-pool',
} as const

const isForeseen = (code: string): code is keyof typeof problems => Object.hasOwn(problems, code)

function OfferPage({ code }: { code: string }) {
  const { say } = useMoneyWords()
  const { data, error, pending } = useLive(`offer ${code}`, suite => read(suite, code))
  const foreseen = error instanceof NexusError && isForeseen(error.code) ? problems[error.code] : null
  if (data === undefined && !foreseen) return pending
  if (data) return <OfferView offer={data} />
  return (
    <section className="problem" role="alert">
      <h1>{say('offer.not-for-sale')}</h1>
      <p>{say(foreseen ?? 'offer.withdrawn')}</p>
      <a href="#/offers">{say('home.buy-cover')}</a>
    </section>
  )
}
