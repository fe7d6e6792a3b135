import type { PoolDescription } from '@nexus/cover/onchain/pools/describe-pool'
import { replayYears, soldOutPortfolio } from '@nexus/cover/onchain/pools/returns'
import { Badge } from '../ui/badge.tsx'
import { Card } from '../ui/layout.tsx'
import { Facts } from '../ui/lists.tsx'
import { useLive } from '../ui/live.tsx'
import { Table } from '../ui/table.tsx'
import * as formats from '../words/formats.ts'
import { Seller } from './cover-card.tsx'
import { FIRST_OFFERS, readPoolOutlook } from './outlook.ts'
import { roundPercent } from './percent.ts'
import { offersPlace, offersTitle } from './titles.ts'
import { usePoolsWords } from './words.ts'

const TONES = { funding: 'good', selling: 'accent', ended: 'neutral' } as const

export function PoolBadge({ pool: { state } }: { pool: PoolDescription }) {
  const { say } = usePoolsWords()
  return <Badge tone={TONES[state]}>{say(`badge.${state === 'ended' ? 'closed' : state}`)}</Badge>
}

/** A pool in the list. It reads its offers by itself, so one that fails hides no other. */
export function PoolCard({ pool }: { pool: PoolDescription }) {
  const words = usePoolsWords()
  const { say, locale } = words
  const { poolId } = pool
  const { data } = useLive(`pool ${poolId}`, suite => readPoolOutlook(suite, poolId, FIRST_OFFERS))
  const { offers = [], whole } = data ?? {}
  const isFunding = pool.state === 'funding'
  const layers = whole && isFunding ? replayYears(soldOutPortfolio(whole, true)) : []
  return (
    <Card
      className="offer-card"
      href={`#/pool/${poolId}`}
      title={<bdi>{offersTitle(words, offers)}</bdi>}
      side={<PoolBadge pool={pool} />}
    >
      <p>
        <bdi>{offersPlace(offers)}</bdi>
      </p>
      <Facts
        isAmounts
        rows={[
          [say('stat.capital'), formats.amount(locale, pool.capitalAssets, pool.asset)],
          [say('document.seller'), <Seller key="seller" pool={pool} />],
          isFunding && [say('stat.deposits'), formats.moment(locale, pool.startsAt)],
          whole?.maturity && [say('stat.back'), formats.day(locale, whole.maturity.earliestAt)],
        ]}
      />
      {layers.length > 0 && (
        <>
          <Table
            label={say('returns.title')}
            rows={layers}
            rowKey={({ layer }) => layer}
            columns={[
              { title: say('returns.layer'), cell: ({ layer }) => say(`returns.${layer}`) },
              {
                title: say('returns.expected'),
                isNumeric: true,
                cell: one => roundPercent(locale, one.expectedReturnWad),
              },
              { title: say('returns.worst'), isNumeric: true, cell: one => roundPercent(locale, one.worst.returnWad) },
            ]}
          />
          <p className="source">{say('returns.short')}</p>
        </>
      )}
    </Card>
  )
}
