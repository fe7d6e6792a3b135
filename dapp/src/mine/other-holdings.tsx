import { holdingsOf, readyAssets, viewPool } from '@nexus/cover/legacy/pool/read'
import { readOutlook } from '@nexus/cover/onchain/facilities/outlook'
import { describeFacility, listFacilities, readHolding } from '@nexus/cover/onchain/facilities/read'
import type { Address } from 'viem'
import type { Suite } from '../chain/open.ts'
import { useFacilityWords } from '../facilities/words.ts'
import { findCovers } from '../home/read.ts'
import { indexTitle } from '../index/phrases.ts'
import { Card, Grid } from '../ui/layout.tsx'
import { useLive } from '../ui/live.tsx'
import { Stats } from '../ui/stats.tsx'
import * as formats from '../words/formats.ts'
import { useMineWords } from './words.ts'

async function readFacilities(suite: Suite, account: Address) {
  const held = (await listFacilities(suite)).map(async address => {
    const { positions } = await readHolding(suite, address, account)
    if (positions.length === 0) return []
    const facility = await describeFacility(suite, address)
    const realised = facility.state === 'closed' ? (await readOutlook(suite, facility)).realised : null
    const returnOf = (layer: string) => realised?.find(one => one.layer === layer)?.returnWad ?? null
    return [{ ...facility, positions: positions.map(one => ({ ...one, returnWad: returnOf(one.layer) })) }]
  })
  return (await Promise.all(held)).flat()
}

export function Facilities({ account }: { account: Address }) {
  const { say, locale } = useMineWords()
  const words = useFacilityWords()
  const { data, pending } = useLive(`facilities of ${account}`, suite => readFacilities(suite, account))
  if (!data) return pending
  if (data.length === 0) return null
  return (
    <Grid columns={2}>
      {data.map(({ facility, allocations, asset, positions }) => (
        <Card key={facility} href={`#/facility/${facility}`} title={words.say('title', { count: allocations.length })}>
          {positions.map(({ layer, depositedAssets, paidAssets, collectableAssets, returnWad }) => (
            <Stats
              key={layer}
              items={[
                { label: say(`own.${layer}`), value: formats.about(locale, depositedAssets, asset) },
                paidAssets > 0n && { label: say('own.rolled'), value: formats.about(locale, paidAssets, asset) },
                collectableAssets > 0n && {
                  label: say('account.collectable'),
                  value: formats.about(locale, collectableAssets, asset),
                  tone: 'warm',
                },
                returnWad !== null && { label: say('own.return'), value: formats.percent(locale, returnWad) },
              ]}
            />
          ))}
        </Card>
      ))}
    </Grid>
  )
}

async function readEarlierDeposits(suite: Suite, account: Address) {
  const held = Object.entries(suite.manifest.pools).map(async ([name, address]) => {
    const pool = await viewPool(suite, address)
    const holdings = await holdingsOf(suite, pool, account)
    const assets = holdings.flatMap(one => [one, ...one.leaving]).reduce((sum, one) => sum + one.assets, 0n)
    const ready = holdings.reduce((sum, one) => sum + readyAssets(one), 0n)
    return assets + ready > 0n ? [{ name, address, asset: pool.asset, assets, ready }] : []
  })
  return (await Promise.all(held)).flat()
}

/** In the released policy books and their pools. */
export function EarlierHoldings({ account }: { account: Address }) {
  const words = useMineWords()
  const { say, locale } = words
  const { data, pending } = useLive(`earlier holdings of ${account}`, suite =>
    Promise.all([findCovers(suite, account), readEarlierDeposits(suite, account)]),
  )
  if (!data) return pending
  const [policies, deposits] = data
  return (
    <Grid columns={2}>
      {policies.map(({ policyId, feed, mostAssets, asset, at }) => (
        <Card key={`${policyId}`} href={`#/cover/${policyId}`} title={indexTitle(words, feed)}>
          <p>{say('home.sold', { day: formats.day(locale, at) })}</p>
          <Stats items={[{ label: say('account.insured'), value: formats.about(locale, mostAssets, asset) }]} />
        </Card>
      ))}
      {deposits.map(({ name, address, asset, assets, ready }) => (
        <Card key={address} href={`#/pool/${address}`} title={say('search.pool', { name })}>
          <Stats
            items={[
              { label: say('own.deposits'), value: formats.about(locale, assets, asset) },
              ready > 0n && {
                label: say('account.collectable'),
                value: formats.about(locale, ready, asset),
                tone: 'warm',
              },
            ]}
          />
        </Card>
      ))}
    </Grid>
  )
}
