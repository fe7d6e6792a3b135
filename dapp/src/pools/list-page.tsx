import { useSuite } from '../chain/suite.tsx'
import { FacilityList } from '../facilities/list.tsx'
import { SearchField } from '../lists/listing.tsx'
import { useSearch } from '../lists/use-listing.ts'
import { Page } from '../ui/layout.tsx'
import { useMoneyWords } from '../words/money/texts.ts'
import { BrakeNote, useBrake } from './brake.tsx'
import { PoolTable } from './pool-table.tsx'
import { usePoolsWords } from './words.ts'

/** Pools that people can put money into, then the others. */
export function PoolsPage() {
  const { say } = usePoolsWords()
  const money = useMoneyWords()
  const suite = useSuite()
  const [search, setSearch] = useSearch()
  const { data: brake } = useBrake('pools')
  const earlier = Object.entries(suite.manifest.pools)
  return (
    <Page title={say('pools.title')} lead={say('pools.intro')}>
      {brake && <BrakeNote brake={brake} />}
      <SearchField search={search} changed={setSearch} />
      <PoolTable search={search} isFunding />
      <PoolTable search={search} isFunding={false} />
      <FacilityList />
      {earlier.length > 0 && (
        <>
          <h2>{say('pools.earlier')}</h2>
          <nav className="links">
            {earlier.map(([pool, address]) => (
              <a key={pool} href={`#/pool/${address}`}>
                {money.say('pool.link', { pool })}
              </a>
            ))}
          </nav>
        </>
      )}
    </Page>
  )
}
