import { coverPoolsAbi } from '@nexus/chain/abi/CoverPools'
import type { OfferDescription } from '@nexus/cover/onchain/pools/describe-offer'
import { premiumOf, subsidyOf } from '@nexus/cover/onchain/pools/shares'
import { Suspense, useState } from 'react'
import { type Hex, parseEventLogs } from 'viem'
import { useSuite } from '../chain/suite.tsx'
import { Findings, useFindings } from '../pools/findings.tsx'
import { coversOnSale, readOffer } from '../pools/read.ts'
import { UnknownToken } from '../pools/unknown-token.tsx'
import { Account } from '../ui/account.tsx'
import { AmountField, assetsIn } from '../ui/amount.tsx'
import { Card, Empty, Grid, Page, Split } from '../ui/layout.tsx'
import { ListWarnings } from '../ui/list-warnings.tsx'
import { Facts } from '../ui/lists.tsx'
import { useLive } from '../ui/live.tsx'
import { Name } from '../ui/name.tsx'
import { Stats } from '../ui/stats.tsx'
import { Table } from '../ui/table.tsx'
import { Sending } from '../wallet/sending.tsx'
import * as formats from '../words/formats.ts'
import { compute } from './compute.ts'
import type { Batch, MembersTable } from './engine/members.ts'
import { isPlan, offerName } from './offers.ts'
import { explained } from './parts/explained.ts'
import { FileField, type OpenedFile } from './parts/fields.tsx'
import { useTask } from './parts/task.tsx'
import { savedBudgets } from './saved.ts'
import { useStudioWords } from './words.ts'

const EXAMPLE = 'name,account,sum insured\nAchieng,0x90F7…b906,200\nOtieno,0x15d3…6A65,350'

const total = (amounts: readonly bigint[]) => amounts.reduce((sum, assets) => sum + assets, 0n)

export function ChooseCover() {
  const { say } = useStudioWords()
  const { data: offers, pending } = useLive('studio covers', coversOnSale)
  if (!offers) return pending
  return (
    <Page
      className="studio"
      eyebrow={<a href="#/studio">{say('studio.title')}</a>}
      title={say('task.members')}
      lead={say('members.choose')}
    >
      {offers.length === 0 && <Empty>{say('members.no-covers')}</Empty>}
      <Grid>
        {offers.map(offer => (
          <Card key={offer.coverId} title={<bdi>{offerName(offer)}</bdi>} href={`#/studio/members/${offer.coverId}`}>
            <OfferFacts {...offer} />
          </Card>
        ))}
      </Grid>
    </Page>
  )
}

function OfferFacts({
  pool,
  offer,
  subsidy,
  windowStartsAt,
  windowEndsAt,
  saleEndsAt,
  capacityAssets,
}: OfferDescription) {
  const { say, locale } = useStudioWords()
  const budget = savedBudgets(pool.poolId)[offer]
  return (
    <Facts
      key={`${capacityAssets}`}
      isAmounts
      rows={[
        [say('season.period'), formats.period(locale, windowStartsAt, windowEndsAt)],
        saleEndsAt > pool.startsAt && [say('sale.title'), formats.period(locale, pool.startsAt, saleEndsAt)],
        pool.seller && [say('poster.seller'), <Name key="seller" address={pool.seller} />],
        subsidy?.seller && [say('poster.through'), <Name key="through" address={subsidy.seller} />],
        budget !== undefined && [say('plan.budget'), formats.amount(locale, budget, pool.asset)],
        [say('season.capacity'), formats.amount(locale, capacityAssets, pool.asset)],
      ]}
    />
  )
}

interface Input {
  file: OpenedFile | null
  sum: string
  buysAgain: boolean
}

export function MembersPage({ coverId }: { coverId: Hex }) {
  const { say } = useStudioWords()
  const { config } = useSuite()
  const { data: offer, pending, again } = useLive(`members ${coverId}`, suite => readOffer(suite, coverId))
  const [input, setInput] = useState<Input>({ file: null, sum: '', buysAgain: false })
  const [table, setTable] = useState<MembersTable>()
  const { run, status } = useTask()
  if (!offer) return pending
  const { pool } = offer
  function change(changes: Partial<Input>): void {
    const { file, sum, buysAgain } = { ...input, ...changes }
    setInput({ file, sum, buysAgain })
    setTable(undefined)
    const reading = { coverId, unit: pool.asset, assets: assetsIn(sum, pool.asset), buysAgain }
    if (file) void run(() => compute('readBatches', config, { ...file, ...reading }), setTable)
  }
  const isList = /\.json$/i.test(input.file?.name ?? '')
  return (
    <Page
      className="studio"
      eyebrow={<a href={`#/studio/pool/${pool.poolId}`}>{say('season.follow')}</a>}
      title={say(isPlan(offer) ? 'plan.payees' : 'task.members')}
    >
      <UnknownToken pool={pool} />
      <OfferFindings offer={offer} />
      {offer.sale !== 'on-sale' && offer.sale !== 'sold-out' && <p role="note">{say('members.not-on-sale')}</p>}
      <Split
        aside={
          <Card
            title={
              <a href={`#/cover/${coverId}`} dir="auto">
                {offerName(offer)}
              </a>
            }
          >
            <OfferFacts {...offer} />
          </Card>
        }
      >
        <Card>
          <FileField
            label={say('members.file')}
            hint={say('members.hint')}
            opened={file => change({ file, buysAgain: false })}
          />
          <pre>{input.file?.name ?? EXAMPLE}</pre>
          <AmountField
            label={say(isList ? 'members.list-sum' : 'members.each')}
            asset={pool.asset}
            value={input.sum}
            changed={sum => change({ sum })}
          />
          {(input.buysAgain || Boolean(table?.insured || table?.partlyInsured)) && (
            <div className="warning">
              {table && table.insured > 0 && <p>{say('members.insured', { count: table.insured })}</p>}
              {table && table.partlyInsured > 0 && !input.buysAgain && (
                <p>{say('members.partly', { count: table.partlyInsured })}</p>
              )}
              <label className="tick">
                <input
                  type="checkbox"
                  checked={input.buysAgain}
                  onChange={() => change({ buysAgain: !input.buysAgain })}
                />
                {say('members.again')}
              </label>
            </div>
          )}
          {table && <ListWarnings warnings={table.warnings} />}
          {status}
        </Card>
        {table?.batches.map((batch, n) => (
          <Card
            key={batch.id}
            title={table.batches.length > 1 && say('studio.of', { part: n + 1, all: table.batches.length })}
          >
            <Purchase offer={offer} batch={batch} changed={again} />
          </Card>
        ))}
      </Split>
    </Page>
  )
}

function OfferFindings({ offer }: { offer: OfferDescription }) {
  const { data: findings = [] } = useFindings(offer)
  return (
    findings.length > 0 && (
      <Suspense>
        <Findings findings={findings} />
      </Suspense>
    )
  )
}

function Purchase({ offer, batch, changed }: { offer: OfferDescription; batch: Batch; changed(): void }) {
  const { say, locale } = useStudioWords()
  const { config } = useSuite()
  const { coverId, pool, subsidy } = offer
  const amount = (assets: bigint) => formats.amount(locale, assets, pool.asset)
  const premium = total(batch.sums.map(sum => premiumOf(sum, BigInt(offer.premiumPpm))))
  const beyondBonds = isPlan(offer) && pool.maxBondPercent === null
  return (
    <Sending
      name={`studio members ${coverId} ${batch.id}`}
      only="wallets"
      plan={async account =>
        (await explained(compute('prepareBatch', config, batch, { account, coverId, beyondBonds }))).calls
      }
      changed={changed}
      result={logs =>
        say('members.done', {
          count: parseEventLogs({ abi: coverPoolsAbi, eventName: 'CoverBought', logs: [...logs] }).length,
        })
      }
    >
      <Stats
        items={[
          { label: say('members.count'), value: batch.count.toLocaleString(locale) },
          { label: say('price.sum'), value: amount(total(batch.sums)) },
          { label: say('poster.pay'), value: amount(premium - subsidyOf(premium, subsidy?.bps ?? 0)), tone: 'accent' },
        ]}
      />
      {total(batch.sums) > offer.capacityAssets && (
        <p role="note" key={`${offer.capacityAssets}`}>
          {say('members.too-much', { amount: amount(offer.capacityAssets) })}
        </p>
      )}
      {beyondBonds && <p role="note">{say('plan.trial')}</p>}
      {'members' in batch && (
        <details>
          <summary>{say('members.show')}</summary>
          <Table
            label={say('members.count')}
            rows={batch.members}
            rowKey={({ holder }) => holder}
            columns={[
              { title: say('members.count'), cell: ({ holder }) => <Account address={holder} /> },
              { title: say('price.sum'), cell: member => amount(member.sumInsuredAssets), isNumeric: true },
            ]}
          />
        </details>
      )}
    </Sending>
  )
}
