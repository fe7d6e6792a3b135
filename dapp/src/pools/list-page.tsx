import { useSuite } from '../chain/suite.tsx'
import { Loading } from '../ui/loading.tsx'
import { Problem } from '../ui/problem.tsx'
import { useRead } from '../ui/read.ts'
import * as formats from '../words/formats.ts'
import { useMoneyWords } from '../words/money/texts.ts'
import { capitalOf, listPools } from './read.ts'
import { usePoolsWords } from './words.ts'

const READ_EVERY_MS = 60_000

/** Pools that people can put money into, then the others. */
export function PoolsPage() {
  const { say, locale } = usePoolsWords()
  const money = useMoneyWords()
  const suite = useSuite()
  const { data, error, again } = useRead('pools', () => listPools(suite), READ_EVERY_MS)
  const title = say('pools.title')
  const earlier = Object.entries(suite.manifest.pools)
  return (
    <>
      <h1>{title}</h1>
      <p>{say('pools.intro')}</p>
      {error !== undefined && <Problem error={error} retry={again} />}
      {!data && error === undefined && <Loading />}
      {data && !data.some(({ now, startsAt }) => now < startsAt) && <p>{say('pools.none')}</p>}
      <ul className="list">
        {data?.map(pool => {
          const { now, startsAt, endsAt } = pool
          const phase = now < startsAt ? 'pools.takes' : now < endsAt ? 'pools.sells' : 'pools.ended'
          return (
            <li key={pool.poolId}>
              <a href={`#/pool/${pool.poolId}`}>
                <strong>{formats.amount(locale, capitalOf(pool), pool.asset)}</strong>{' '}
                <span>{say(phase, { day: formats.day(locale, now < startsAt ? startsAt : endsAt) })}</span>
              </a>
            </li>
          )
        })}
      </ul>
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
