import { BookOffers, readBookOffers } from '../legacy/offers/book-offers.tsx'
import { OfferPage } from '../legacy/offers/offer-page.tsx'
import { Listing, SearchField } from '../lists/listing.tsx'
import { linkQuery, useListing, useSearch } from '../lists/use-listing.ts'
import { CoverCard } from '../pools/cover-card.tsx'
import { usePoolsWords } from '../pools/words.ts'
import { Grid, Page } from '../ui/layout.tsx'
import { useLive } from '../ui/live.tsx'
import { useMoneyWords } from '../words/money/texts.ts'

/** One offer, or all that are on sale. */
export const OffersPage = ({ code }: { code: string }) => (code ? <OfferPage code={code} /> : <AllOffers />)

function AllOffers() {
  const { say } = useMoneyWords()
  const pools = usePoolsWords()
  const [search, setSearch] = useSearch()
  const list = useListing('offers', { search, orderBy: 'capital' }, (directory, query) =>
    directory.offers({ ...query, isOnSale: !linkQuery().has('all') }),
  )
  const books = useLive('offers of books', async suite =>
    suite.manifest.policyBook || suite.manifest.covers ? readBookOffers(suite) : { offers: [], missing: 0 },
  )
  const hasNoOthers = books.data?.offers.length === 0 && books.data.missing === 0
  return (
    <Page title={say('home.buy-cover')} lead={pools.say('offers.lead')}>
      <SearchField search={search} changed={setSearch} />
      <Listing list={list} route="cover" none={hasNoOthers && say('offers.none')}>
        {offers => (
          <Grid>
            {offers.map(offer => (
              <CoverCard key={offer.coverId} offer={offer} />
            ))}
          </Grid>
        )}
      </Listing>
      {books.data ? <BookOffers {...books.data} /> : list.page && books.pending}
    </Page>
  )
}
