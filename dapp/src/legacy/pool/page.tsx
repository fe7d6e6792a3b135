import { viewPool } from '@nexus/cover/legacy/pool/read'
import type { Address } from 'viem'
import { Headline } from '../../ui/headline.tsx'
import { Facts } from '../../ui/lists.tsx'
import { useLive } from '../../ui/live.tsx'
import { Share } from '../../ui/share.tsx'
import * as formats from '../../words/formats.ts'
import { useMoneyWords } from '../../words/money/texts.ts'
import { Deposit } from './deposit.tsx'
import { EndSeason } from './end-season.tsx'
import { Mine } from './mine.tsx'

export function PoolPage({ address }: { address: Address }) {
  const { say, locale } = useMoneyWords()
  const { data: pool, again: changed, pending } = useLive(`pool ${address}`, suite => viewPool(suite, address))
  if (!pool) return pending
  const amount = (assets: bigint) => formats.amount(locale, assets, pool.asset)
  const capital = pool.kind === 'queue' ? pool.totalAssets : pool.layers.senior.assets + pool.layers.junior.assets
  return (
    <article className="payout">
      <Headline title={amount(capital)} lead={say('pool.capital', { pool: pool.name })} />
      {pool.kind === 'seasons' && (
        <p className="next">
          {say(`pool.${pool.phase}`, {
            season: pool.season,
            day: formats.day(locale, { open: pool.startsAt, running: pool.endsAt, waiting: pool.endsAt }[pool.phase]),
          })}
        </p>
      )}
      <EndSeason pool={pool} changed={changed} />
      <Facts
        isAmounts
        rows={[
          pool.kind === 'seasons' && [say('pool.senior'), amount(pool.layers.senior.assets)],
          pool.kind === 'seasons' && [say('pool.junior'), amount(pool.layers.junior.assets)],
          [say('pool.locked'), amount(pool.lockedAssets)],
          [say('pool.free'), amount(pool.capacityAssets)],
          [say('pool.leaving'), amount(pool.leavingAssets)],
        ]}
      />
      <h2>{say('pool.give')}</h2>
      <Deposit pool={pool} changed={changed} />
      <h2>{say('pool.mine')}</h2>
      <Mine pool={pool} changed={changed} />
      <p className="actions">
        <Share />
      </p>
    </article>
  )
}
