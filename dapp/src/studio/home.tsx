import { openedPools } from '@nexus/cover/onchain/pools/read'
import type { Suite } from '../chain/open.ts'
import { listPools, readPoolWithOffers } from '../pools/read.ts'
import { Badge } from '../ui/badge.tsx'
import { Card, Empty, Grid, Page } from '../ui/layout.tsx'
import { useLive } from '../ui/live.tsx'
import { Name } from '../ui/name.tsx'
import { Table } from '../ui/table.tsx'
import * as formats from '../words/formats.ts'
import { offerName } from './offers.ts'
import { isOwnPool } from './saved.ts'
import { useStudioWords } from './words.ts'

const TASKS = ['cover', 'members', 'plan'] as const

/** Those that this browser has published come first. */
async function readPools(suite: Suite) {
  if (!suite.manifest.contracts?.['CoverPools']) return []
  const [opened, listed] = await Promise.all([
    openedPools(suite, Object.values(suite.manifest.assets)),
    listPools(suite),
  ])
  const ids = new Set([...opened.filter(isOwnPool), ...listed.map(({ poolId }) => poolId)])
  const pools = await Promise.all([...ids].map(id => readPoolWithOffers(suite, id, 1)))
  return pools.flatMap(({ offers }) => offers)
}

export function StudioHome() {
  const { say, locale } = useStudioWords()
  const { data: offers, pending } = useLive('studio pools', readPools)
  return (
    <Page className="studio" title={say('studio.title')} lead={say('studio.lead')}>
      <Grid>
        {TASKS.map(task => (
          <Card
            key={task}
            title={say(`task.${task}`)}
            href={`#/studio/${task}`}
            side={<Badge tone="accent">{say(`task.${task}.who`)}</Badge>}
          >
            <p>{say(`task.${task}.text`)}</p>
          </Card>
        ))}
      </Grid>
      <Card title={say('season.follow')}>
        {!offers && pending}
        {offers?.length === 0 && <Empty>{say('season.no-pools')}</Empty>}
        {offers && offers.length > 0 && (
          <Table
            label={say('season.follow')}
            rows={offers}
            rowKey={({ coverId }) => coverId}
            columns={[
              {
                title: say('sale.name'),
                cell: offer => (
                  <a href={`#/studio/pool/${offer.pool.poolId}`} dir="auto">
                    {offerName(offer)}
                  </a>
                ),
              },
              { title: say('poster.seller'), cell: ({ pool }) => (pool.seller ? <Name address={pool.seller} /> : '–') },
              { title: say('season.state'), cell: ({ pool }) => <Badge>{say(`season.${pool.state}`)}</Badge> },
              {
                title: say('season.capital'),
                cell: ({ pool }) => formats.amount(locale, pool.capitalAssets, pool.asset),
                isNumeric: true,
              },
            ]}
          />
        )}
      </Card>
    </Page>
  )
}
