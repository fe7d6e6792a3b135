import { useState } from 'react'
import type { Suite } from '../chain/open.ts'
import { BookOffers, readBookOffers } from '../legacy/offers/book-offers.tsx'
import { OfferPage } from '../legacy/offers/offer-page.tsx'
import { CoverCard } from '../pools/cover-card.tsx'
import { coversOnSale } from '../pools/read.ts'
import { coverTitle } from '../pools/titles.ts'
import { usePoolsWords } from '../pools/words.ts'
import { Field } from '../ui/form.tsx'
import { Empty, Grid, Page } from '../ui/layout.tsx'
import { useLive } from '../ui/live.tsx'
import { useMoneyWords } from '../words/money/texts.ts'

/** One offer, or all that are on sale. */
export const OffersPage = ({ code }: { code: string }) => (code ? <OfferPage code={code} /> : <AllOffers />)

async function readAll(suite: Suite) {
  const [ofPools, ofBooks] = await Promise.all([coversOnSale(suite), readBookOffers(suite)])
  return { ofPools, ...ofBooks }
}

/** A longer list gets a search field. */
const MAX_UNSEARCHED = 3

const searchable = (text: string) => text.normalize('NFD').replace(/\p{M}/gu, '').toLowerCase()

function AllOffers() {
  const { say } = useMoneyWords()
  const pools = usePoolsWords()
  const { data, pending } = useLive('offers', readAll)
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
      <BookOffers offers={offers} missing={missing} />
    </Page>
  )
}
