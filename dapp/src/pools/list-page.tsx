import type { OfferPool } from '@nexus/cover/onchain/pools/read'
import { useSuite } from '../chain/suite.tsx'
import type { Link } from '../ui/lists.tsx'
import { Links } from '../ui/lists.tsx'
import { useLive } from '../ui/live.tsx'
import * as formats from '../words/formats.ts'
import { useMoneyWords } from '../words/money/texts.ts'
import { capitalOf, listPools } from './read.ts'
import { usePoolsWords } from './words.ts'

/** Pools that people can put money into, then the others. */
export function PoolsPage() {
  const { say, locale } = usePoolsWords()
  const money = useMoneyWords()
  const suite = useSuite()
  const { data, pending } = useLive('pools', listPools)
  const earlier = Object.entries(suite.manifest.pools)
  function linkOf(pool: OfferPool): Link {
    const { now, startsAt, endsAt } = pool
    const phase = now < startsAt ? 'pools.takes' : now < endsAt ? 'pools.sells' : 'pools.ended'
    return {
      href: `#/pool/${pool.poolId}`,
      main: formats.amount(locale, capitalOf(pool), pool.asset),
      side: say(phase, { day: formats.day(locale, now < startsAt ? startsAt : endsAt) }),
    }
  }
  return (
    <>
      <h1>{say('pools.title')}</h1>
      <p>{say('pools.intro')}</p>
      {!data && pending}
      {data && !data.some(({ now, startsAt }) => now < startsAt) && <p>{say('pools.none')}</p>}
      {data && <Links links={data.map(linkOf)} />}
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
    </>
  )
}
