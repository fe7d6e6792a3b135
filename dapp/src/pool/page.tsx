import { type PoolView, viewPool } from '@nexus/cover/onchain/pool/read'
import type { ReactNode } from 'react'
import type { Address } from 'viem'
import { useSuite } from '../chain/suite.tsx'
import { Amounts } from '../ui/amounts.tsx'
import { Pending } from '../ui/pending.tsx'
import { useRead } from '../ui/read.ts'
import { Share } from '../ui/share.tsx'
import * as formats from '../words/formats.ts'
import { useMoneyWords } from '../words/money/texts.ts'
import { Deposit } from './deposit.tsx'
import { EndSeason } from './end-season.tsx'
import { Mine } from './mine.tsx'
import '../money.css'

const READ_EVERY_MS = 60_000

export function PoolPage({ address }: { address: Address }) {
  const suite = useSuite()
  const { data, error, again } = useRead(`pool ${address}`, () => viewPool(suite, address), READ_EVERY_MS)
  if (!data) return <Pending error={error} retry={again} />
  return <PoolScreen pool={data} changed={again} />
}

function PoolScreen({ pool, changed }: { pool: PoolView; changed: () => void }) {
  const { say, locale } = useMoneyWords()
  const amount = (assets: bigint) => formats.amount(locale, assets, pool.asset)
  const capital = pool.kind === 'queue' ? pool.totalAssets : pool.layers.senior.assets + pool.layers.junior.assets
  const rows: [string, ReactNode][] = [
    ...(pool.kind === 'seasons'
      ? ([
          [say('pool.senior'), amount(pool.layers.senior.assets)],
          [say('pool.junior'), amount(pool.layers.junior.assets)],
        ] as [string, ReactNode][])
      : []),
    [say('pool.locked'), amount(pool.lockedAssets)],
    [say('pool.free'), amount(pool.capacityAssets)],
    [say('pool.leaving'), amount(pool.leavingAssets)],
  ]
  return (
    <article className="payout">
      <h1>
        <strong>{amount(capital)}</strong> <span>{say('pool.capital', { pool: pool.name })}</span>
      </h1>
      {pool.kind === 'seasons' && (
        <p className="next">
          {say(`pool.${pool.phase}`, {
            season: pool.season,
            day: formats.day(locale, { open: pool.startsAt, running: pool.endsAt, waiting: pool.endsAt }[pool.phase]),
          })}
        </p>
      )}
      <EndSeason pool={pool} changed={changed} />
      <Amounts rows={rows} />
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
