import type { PoolDescription } from '@nexus/cover/onchain/pools/describe-pool'
import { printable } from '@nexus/kit/printable'
import { useSuite } from '../chain/suite.tsx'
import { SignalNote } from '../rail/file/lazy.tsx'
import { useLive } from '../ui/live.tsx'
import { Seller } from './seller.tsx'
import { sellerName } from './seller-text.ts'
import { usePoolsWords } from './words.ts'
import './pools.css'

/** Who sells, and which rails endorse the pool now. It has no word of the seller's. The page does not wait for the rails. */
export function Standing({ pool }: { pool: PoolDescription }) {
  const { say } = usePoolsWords()
  const isKnown = sellerName(useSuite().config, pool.seller) !== undefined
  const { data: rails } = useLive(`endorsers of ${pool.poolId}`, async suite =>
    (await import('@nexus/governance/rail/dealings')).readEndorsers(suite, pool.poolId),
  )
  return (
    <div className={`seller-standing tone-${isKnown ? 'accent' : 'warm'}`}>
      <Seller pool={pool} />{' '}
      {rails?.map(({ id, name }) => (
        <a key={id} href={`#/rail/${id}`}>
          {say('pool.endorsed', { rail: `\u2068${printable(name)}\u2069` })}
        </a>
      ))}
      {rails?.length === 0 && <span>{say('standing.no-rail')}</span>}{' '}
      {!isKnown && <span>{say('standing.own-words')}</span>}
      {rails?.map(({ id }) => (
        <SignalNote key={id} railId={id} poolId={pool.poolId} />
      ))}
    </div>
  )
}
