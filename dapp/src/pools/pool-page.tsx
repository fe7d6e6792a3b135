import { capitalIdsOf } from '@nexus/cover/onchain/pools/read'
import type { Hex } from 'viem'
import { useSuite } from '../chain/suite.tsx'
import { Flow } from '../pictures/flow.tsx'
import { Account } from '../ui/account.tsx'
import { Headline } from '../ui/headline.tsx'
import { Facts, Links } from '../ui/lists.tsx'
import { useLive } from '../ui/live.tsx'
import { Share } from '../ui/share.tsx'
import * as formats from '../words/formats.ts'
import { useMoneyWords } from '../words/money/texts.ts'
import { BeyondBonds } from './beyond-bonds.tsx'
import { coverLink } from './cover-link.ts'
import { Deposit } from './deposit.tsx'
import { Endorsers } from './endorsers.tsx'
import { Mine } from './mine.tsx'
import { PremiumShares } from './premium-shares.tsx'
import { readPoolWithOffers } from './read.ts'
import { UnknownToken } from './unknown-token.tsx'
import { usePoolsWords } from './words.ts'

const STATE_TEXTS = { funding: 'pool.early', selling: 'pool.selling', ended: 'pool.over' } as const

/** The page is shown with so many covers. The others follow. */
const FIRST_COVERS = 10

export function OfferPoolPage({ id }: { id: Hex }) {
  const words = usePoolsWords()
  const { say, locale } = words
  const money = useMoneyWords()
  const { config } = useSuite()
  const first = useLive(`pool ${id}`, suite => readPoolWithOffers(suite, id, FIRST_COVERS))
  const hasMore = (first.data?.pool.coverIds.length ?? 0) > FIRST_COVERS
  const all = useLive(`whole pool ${id} ${hasMore}`, async suite => (hasMore ? readPoolWithOffers(suite, id) : null))
  if (!first.data) return first.pending
  const { pool } = first.data
  const { offers: covers } = all.data ?? first.data
  const isWhole = covers.length === pool.coverIds.length
  const changed = first.again
  const { asset, startsAt, endsAt, seller, juniorAssets, seniorAssets, freeAssets } = pool
  const amount = (assets: bigint) => formats.amount(locale, assets, asset)
  const title = amount(pool.capitalAssets)
  const name = seller && config.names[seller.toLowerCase()]
  const paid = covers.reduce((sum, cover) => sum + (cover.payoutAssets ?? 0n), 0n)
  const locked = covers.reduce(
    (sum, cover) => sum + (cover.status === 'open' ? cover.sumInsuredAssets - (cover.payoutAssets ?? 0n) : 0n),
    0n,
  )
  const { junior } = capitalIdsOf(pool.poolId)
  return (
    <article className="payout">
      <Headline title={title} lead={say('pool.in')} />
      <p className="next">
        {say(STATE_TEXTS[pool.state], { start: formats.day(locale, startsAt), end: formats.day(locale, endsAt) })}
        {pool.state === 'ended' && locked > 0n && ` ${say('pool.more')}`}
      </p>
      <Endorsers poolId={pool.poolId} />
      <UnknownToken pool={pool} />
      <BeyondBonds />
      {isWhole && (
        <Flow
          title={say('flow.pool')}
          asset={asset}
          streams={[
            { kind: 'paid', name: say('flow.people'), assets: paid },
            { kind: 'kept', name: money.say('pool.locked'), assets: locked },
            {
              kind: 'free',
              name: pool.state === 'ended' ? say('pool.depositors') : money.say('pool.free'),
              assets: freeAssets,
            },
          ]}
        />
      )}
      <h2>{say('pool.covers')}</h2>
      <Links links={covers.map(cover => coverLink(words, cover))} />
      {!isWhole && all.pending}
      <Facts
        isAmounts
        rows={[
          seniorAssets > 0n && [money.say('pool.senior'), amount(seniorAssets)],
          [money.say('pool.junior'), amount(juniorAssets)],
          seller && [say('pool.manager'), <Account key="manager" address={seller} />],
        ]}
      />
      {!seller && <p>{say('pool.no-seller')}</p>}
      {pool.paysDuringDispute && <p>{say('pool.disputes')}</p>}
      <PremiumShares pool={pool} />
      {pool.state === 'funding' && (
        <>
          {!name && <p>{say('pool.stranger')}</p>}
          <Deposit pool={pool} changed={changed} />
        </>
      )}
      <h2>{money.say('pool.mine')}</h2>
      <Mine pool={pool} changed={changed}>
        {({ id, units }) => <p>{say(id === junior ? 'mine.junior' : 'mine.senior', { amount: amount(units) })}</p>}
      </Mine>
      <p className="actions">
        <Share />
      </p>
    </article>
  )
}
