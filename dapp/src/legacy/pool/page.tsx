import { viewPool } from '@nexus/cover/legacy/pool/read'
import type { Address } from 'viem'
import { Dock } from '../../ui/dock.tsx'
import { Answer } from '../../ui/headline.tsx'
import { Card } from '../../ui/layout.tsx'
import { useLive } from '../../ui/live.tsx'
import { Share } from '../../ui/share.tsx'
import { Stats } from '../../ui/stats.tsx'
import * as formats from '../../words/formats.ts'
import { useMoneyWords } from '../../words/money/texts.ts'
import { EndSeason } from './end-season.tsx'
import { Mine } from './mine.tsx'

export function PoolPage({ address }: { address: Address }) {
  const { say, locale } = useMoneyWords()
  const { data: pool, again: changed, pending } = useLive(`pool ${address}`, suite => viewPool(suite, address))
  if (!pool) return pending
  const amount = (assets: bigint) => formats.about(locale, assets, pool.asset)
  const capital = pool.kind === 'queue' ? pool.totalAssets : pool.layers.senior.assets + pool.layers.junior.assets
  return (
    <article className="page payout">
      <Answer
        title={formats.amount(locale, capital, pool.asset)}
        lead={say('pool.capital', { pool: pool.name })}
        actions={<Share />}
      />
      {pool.kind === 'seasons' && (
        <p className="notice tone-accent">
          {say(`pool.${pool.phase}`, {
            season: pool.season,
            day: formats.day(locale, { open: pool.startsAt, running: pool.endsAt, waiting: pool.endsAt }[pool.phase]),
          })}
        </p>
      )}
      <EndSeason pool={pool} changed={changed} />
      <Stats
        items={[
          pool.kind === 'seasons' && { label: say('pool.senior'), value: amount(pool.layers.senior.assets) },
          pool.kind === 'seasons' && { label: say('pool.junior'), value: amount(pool.layers.junior.assets) },
          { label: say('pool.locked'), value: amount(pool.lockedAssets) },
          { label: say('pool.free'), value: amount(pool.capacityAssets) },
          { label: say('pool.leaving'), value: amount(pool.leavingAssets) },
        ]}
      />
      <Card id="mine" title={say('pool.mine')}>
        <Mine pool={pool} changed={changed} />
      </Card>
      <Dock title={<bdi>{say('pool.link', { pool: pool.name })}</bdi>} action={say('pool.to-mine')} target="mine" />
    </article>
  )
}
