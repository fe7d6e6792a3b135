import type { PoolDescription } from '@nexus/cover/onchain/pools/describe-pool'
import { useSuite } from '../chain/suite.tsx'
import type { Link } from '../ui/lists.tsx'
import { Links } from '../ui/lists.tsx'
import { useLive } from '../ui/live.tsx'
import * as formats from '../words/formats.ts'
import { useMoneyWords } from '../words/money/texts.ts'
import { listPools } from './read.ts'
import { usePoolsWords } from './words.ts'

const STATE_TEXTS = { funding: 'pools.takes', selling: 'pools.sells', ended: 'pools.ended' } as const

/** Pools that people can put money into, then the others. */
export function PoolsPage() {
  const { say, locale } = usePoolsWords()
  const money = useMoneyWords()
  const suite = useSuite()
  const { data, pending } = useLive('pools', listPools)
  const earlier = Object.entries(suite.manifest.pools)
  function linkOf(pool: PoolDescription): Link {
    const { state, startsAt, endsAt } = pool
    return {
      href: `#/pool/${pool.poolId}`,
      main: formats.amount(locale, pool.capitalAssets, pool.asset),
      side: say(STATE_TEXTS[state], { day: formats.day(locale, state === 'funding' ? startsAt : endsAt) }),
    }
  }
  return (
    <>
      <h1>{say('pools.title')}</h1>
      <p>{say('pools.intro')}</p>
      {!data && pending}
      {data && !data.some(({ state }) => state === 'funding') && <p>{say('pools.none')}</p>}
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
