import type { OfferDescription } from '@nexus/cover/onchain/pools/describe-offer'
import { coverPoolsOf, type PoolHolding, poolHoldings } from '@nexus/cover/onchain/pools/read'
import { readEvents } from '@nexus/runtime/events'
import type { Address, Hex } from 'viem'
import type { Suite } from '../chain/open.ts'
import { indexTitle } from '../index/phrases.ts'
import { boughtCovers } from '../pools/activity.ts'
import { CoverBadge } from '../pools/cover-card.tsx'
import { readOffer } from '../pools/read.ts'
import { coverTitle } from '../pools/titles.ts'
import { UnknownToken } from '../pools/unknown-token.tsx'
import { usePoolsWords } from '../pools/words.ts'
import { Account } from '../ui/account.tsx'
import { Card, Empty, Grid, Page } from '../ui/layout.tsx'
import { useLive } from '../ui/live.tsx'
import { Stats } from '../ui/stats.tsx'
import * as formats from '../words/formats.ts'
import { findCovers } from './read.ts'

interface Held {
  holding: PoolHolding
  offer: OfferDescription
  payments: { tx: Hex; assets: bigint }[]
}

async function readAccount(suite: Suite, holder: Address) {
  const [bought, policies] = await Promise.all([
    boughtCovers(suite, { fromBlock: suite.chain.firstBlock, holder }),
    findCovers(suite, holder),
  ])
  const ids = [...new Set(bought.map(({ coverId }) => coverId))]
  if (ids.length === 0) return { covers: [], policies }
  const [holdings, collected] = await Promise.all([
    poolHoldings(suite, holder, ids),
    readEvents(suite.client, {
      ...coverPoolsOf(suite.manifest),
      eventName: 'Collected',
      args: { account: holder },
      fromBlock: suite.chain.firstBlock,
      strict: true,
    }),
  ])
  const covers = await Promise.all(
    holdings.map(
      async (holding): Promise<Held> => ({
        holding,
        offer: await readOffer(suite, holding.id),
        payments: collected
          .filter(({ args }) => args.id === BigInt(holding.id))
          .map(({ args, transactionHash }) => ({ tx: transactionHash, assets: args.assets })),
      }),
    ),
  )
  return { covers, policies }
}

/** The covers that were bought for an account, newest first. */
export function AccountPage({ address }: { address: Address }) {
  const words = usePoolsWords()
  const { say, locale } = words
  const { data, pending } = useLive(`covers of ${address}`, suite => readAccount(suite, address))
  if (!data) return pending
  const { covers, policies } = data
  return (
    <Page title={say('account.title')} lead={<Account address={address} />}>
      {covers.length + policies.length === 0 && (
        <Empty>
          {say('account.none')} <a href="#/offers">{say('home.buy-cover')}</a>
        </Empty>
      )}
      <Grid columns={2}>
        {covers.map(cover => (
          <HeldCover key={cover.holding.id} {...cover} />
        ))}
        {policies.map(({ policyId, feed, mostAssets, asset, at }) => (
          <Card key={`${policyId}`} href={`#/cover/${policyId}`} title={indexTitle(words, feed)}>
            <p>{say('home.sold', { day: formats.day(locale, at) })}</p>
            <Stats items={[{ label: say('account.insured'), value: formats.amount(locale, mostAssets, asset) }]} />
          </Card>
        ))}
      </Grid>
    </Page>
  )
}

function HeldCover({ holding: { units, collectableAssets }, offer, payments }: Held) {
  const last = payments.at(-1)
  const words = usePoolsWords()
  const { say, locale } = words
  const amount = (assets: bigint) => formats.amount(locale, assets, offer.pool.asset)
  return (
    <Card
      href={`#/cover/${offer.coverId}`}
      title={<bdi>{coverTitle(words, offer)}</bdi>}
      side={<CoverBadge offer={offer} />}
    >
      <p>{formats.period(locale, offer.windowStartsAt, offer.windowEndsAt)}</p>
      <UnknownToken pool={offer.pool} />
      <Stats
        items={[
          { label: say('account.insured'), value: amount(units) },
          last && {
            label: say('home.paid'),
            value: amount(payments.reduce((sum, { assets }) => sum + assets, 0n)),
            hint: <a href={`#/payout/${last.tx}`}>{say('cover.see-payout')}</a>,
            tone: 'good',
          },
          collectableAssets > 0n && {
            label: say('account.collectable'),
            value: amount(collectableAssets),
            tone: 'warm',
          },
        ]}
      />
    </Card>
  )
}
