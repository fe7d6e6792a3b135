import { useSuite } from '../chain/suite.tsx'
import { FacilityList } from '../facilities/list.tsx'
import { Empty, Grid, Page } from '../ui/layout.tsx'
import { useLive } from '../ui/live.tsx'
import { useMoneyWords } from '../words/money/texts.ts'
import { PoolCard } from './pool-card.tsx'
import { listPools } from './read.ts'
import { usePoolsWords } from './words.ts'

/** Pools that people can put money into, then the others. */
export function PoolsPage() {
  const { say } = usePoolsWords()
  const money = useMoneyWords()
  const suite = useSuite()
  const { data, pending } = useLive('pools', listPools)
  const earlier = Object.entries(suite.manifest.pools)
  const funding = data?.filter(({ state }) => state === 'funding') ?? []
  const others = data?.filter(({ state }) => state !== 'funding') ?? []
  return (
    <Page title={say('pools.title')} lead={say('pools.intro')}>
      {data ? funding.length === 0 && <Empty>{say('pools.none')}</Empty> : pending}
      <Grid>
        {[...funding, ...others].map(pool => (
          <PoolCard key={pool.poolId} pool={pool} />
        ))}
      </Grid>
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
