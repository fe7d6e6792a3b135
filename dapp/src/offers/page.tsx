import { Listing, SearchField } from '../lists/listing.tsx'
import { linkQuery, useListing, useSearch } from '../lists/use-listing.ts'
import { CoverCard } from '../pools/cover-card.tsx'
import { usePoolsWords } from '../pools/words.ts'
import { Grid, Page } from '../ui/layout.tsx'
import { useMoneyWords } from '../words/money/texts.ts'

/** Lists the offers that are on sale. */
export function OffersPage() {
  const { say } = useMoneyWords()
  const pools = usePoolsWords()
  const [search, setSearch] = useSearch()
  const list = useListing('offers', { search, orderBy: 'capital' }, (directory, query) =>
    directory.offers({ ...query, isOnSale: !linkQuery().has('all') }),
  )
  return (
    <Page title={say('home.buy-cover')} lead={pools.say('offers.lead')}>
      <SearchField search={search} changed={setSearch} />
      <Listing list={list} route="cover" none={say('offers.none')}>
        {offers => (
          <Grid>
            {offers.map(offer => (
              <CoverCard key={offer.coverId} offer={offer} />
            ))}
          </Grid>
        )}
      </Listing>
    </Page>
  )
}
