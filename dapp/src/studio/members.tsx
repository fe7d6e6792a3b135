import { coverPoolsAbi } from '@nexus/chain/abi/CoverPools'
import type { OfferDescription } from '@nexus/cover/onchain/pools/describe-offer'
import { ONLY_PHONES } from '@nexus/cover/onchain/pools/phone-members'
import { premiumOf, subsidyOf } from '@nexus/cover/onchain/pools/shares'
import { sum } from '@nexus/kit/bigint'
import type { NexusError } from '@nexus/kit/errors'
import type { ListAnswers } from '@nexus/kit/tables/question'
import type { OfferSummary } from '@nexus/lib/directory/types'
import { Suspense, useState } from 'react'
import { type Hex, parseEventLogs } from 'viem'
import { useSuite } from '../chain/suite.tsx'
import { Listing, SearchField } from '../lists/listing.tsx'
import { useListing, useSearch } from '../lists/use-listing.ts'
import { BackingNote } from '../pools/backing.tsx'
import { Findings, useFindings } from '../pools/findings.tsx'
import { useOverrides } from '../pools/overrides.tsx'
import { readOffer } from '../pools/read.ts'
import { coverTitle } from '../pools/titles.ts'
import { UnknownToken } from '../pools/unknown-token.tsx'
import { AmountField, assetsIn } from '../ui/amount.tsx'
import { Card, Grid, Page, Split } from '../ui/layout.tsx'
import { asksAboutList, ListProblem, loadAnswers, saveAnswers } from '../ui/list-file.tsx'
import { ListWarnings } from '../ui/list-warnings.tsx'
import { Facts } from '../ui/lists.tsx'
import { useLive } from '../ui/live.tsx'
import { RiskBox } from '../ui/risk-box.tsx'
import { Stats } from '../ui/stats.tsx'
import { Table } from '../ui/table.tsx'
import { Who } from '../ui/who.tsx'
import { useOwnAccount } from '../wallet/account.ts'
import { Sending } from '../wallet/sending.tsx'
import * as formats from '../words/formats.ts'
import { compute } from './compute.ts'
import type { MembersTable, Order } from './engine/members.ts'
import { isPlan } from './offers.ts'
import { planExplained } from './parts/explained.ts'
import { FileField, type OpenedFile } from './parts/fields.tsx'
import { useTask } from './parts/task.tsx'
import { PhonesCard } from './phones.tsx'
import { savedBudgets } from './saved.ts'
import { useStudioWords } from './words.ts'

const EXAMPLE = 'name,account,sum insured\nAchieng,0x90F7…b906,200\nOtieno,0x15d3…6A65,350'

export function ChooseCover() {
  const words = useStudioWords()
  const { say } = words
  const [search, setSearch] = useSearch()
  const list = useListing('studio covers', { search, orderBy: 'capital' }, (directory, query) =>
    directory.offers({ ...query, isOnSale: true }),
  )
  return (
    <Page
      className="studio"
      eyebrow={<a href="#/studio">{say('studio.title')}</a>}
      title={say('task.members')}
      lead={say('members.choose')}
    >
      <SearchField search={search} changed={setSearch} />
      <Listing list={list} route="cover" none={say('members.no-covers')}>
        {offers => (
          <Grid>
            {offers.map(offer => (
              <Card
                key={offer.coverId}
                title={<bdi>{coverTitle(words, offer)}</bdi>}
                href={`#/studio/members/${offer.coverId}`}
              >
                <OfferFacts {...offer} />
              </Card>
            ))}
          </Grid>
        )}
      </Listing>
    </Page>
  )
}

function OfferFacts({ pool, offer, subsidy, windowStartsAt, windowEndsAt, saleEndsAt, capacityAssets }: OfferSummary) {
  const { say, locale } = useStudioWords()
  const budget = savedBudgets(pool.poolId)[offer]
  return (
    <Facts
      key={`${capacityAssets}`}
      isAmounts
      rows={[
        [say('season.period'), formats.period(locale, windowStartsAt, windowEndsAt)],
        saleEndsAt > pool.startsAt && [say('sale.title'), formats.period(locale, pool.startsAt, saleEndsAt)],
        pool.seller && [say('poster.seller'), <Who key="seller" address={pool.seller} />],
        subsidy?.seller && [say('poster.through'), <Who key="through" address={subsidy.seller} />],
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
  answers: ListAnswers
}

export function MembersPage({ coverId }: { coverId: Hex }) {
  const words = useStudioWords()
  const { say } = words
  const { config } = useSuite()
  const { data: offer, pending, again } = useLive(`members ${coverId}`, suite => readOffer(suite, coverId))
  const [input, setInput] = useState<Input>({ file: null, sum: '', buysAgain: false, answers: {} })
  const [table, setTable] = useState<MembersTable>()
  const { run, status, error } = useTask()
  const payer = useOwnAccount()
  if (!offer) return pending
  const { pool } = offer
  function change(changes: Partial<Input>): void {
    const { file, sum, buysAgain, answers } = { ...input, ...changes }
    setInput({ file, sum, buysAgain, answers })
    setTable(undefined)
    const reading = {
      coverId,
      unit: pool.asset,
      assets: assetsIn(sum, pool.asset),
      buysAgain,
      payer: payer ?? undefined,
      answers,
      kept: loadAnswers(),
    }
    function show(read: MembersTable): void {
      setTable(read)
      if (read.kept) saveAnswers(read.kept)
    }
    if (file) void run(() => compute('readOrder', config, { ...file, ...reading }), show)
  }
  const hasOnlyPhones = Object(error).code === ONLY_PHONES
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
                {coverTitle(words, offer)}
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
            opened={file => change({ file, buysAgain: false, answers: {} })}
          />
          <pre>{input.file?.name ?? EXAMPLE}</pre>
          <AmountField
            label={say(isList ? 'members.list-sum' : 'members.each')}
            asset={pool.asset}
            value={input.sum}
            changed={sum => change({ sum })}
          />
          {table && <Standing {...table} buysAgain={input.buysAgain} changed={buysAgain => change({ buysAgain })} />}
          {table && <ListWarnings warnings={table.warnings} />}
          {asksAboutList(error) ? (
            <ListProblem error={error} answers={input.answers} changed={answers => change({ answers })} />
          ) : (
            !hasOnlyPhones && status
          )}
        </Card>
        {hasOnlyPhones && <PhonesCard offer={offer} />}
        {table?.order && (
          <Card key={table.order.id}>
            <Purchase offer={offer} order={table.order} changed={again} />
          </Card>
        )}
      </Split>
    </Page>
  )
}

/** What the members of a table hold already. */
function Standing({
  standing,
  canBuyAgain,
  buysAgain,
  changed,
}: MembersTable & { buysAgain: boolean; changed(buysAgain: boolean): void }) {
  const { say } = useStudioWords()
  if (standing === null) return null
  const { insured, partlyInsured, overInsured, unlisted } = standing
  const holders = insured.length + partlyInsured.length
  if (holders + unlisted.length === 0) return null
  const list = (key: 'members.over' | 'members.unlisted', accounts: readonly string[]) =>
    accounts.length > 0 && (
      <details>
        <summary>{say(key, { count: accounts.length })}</summary>
        <pre dir="ltr">{accounts.join('\n')}</pre>
      </details>
    )
  return (
    <div className="warning">
      {(buysAgain || insured.length > 0) && (
        <p>{say('members.insured', { count: buysAgain ? holders : insured.length })}</p>
      )}
      {partlyInsured.length > 0 && !buysAgain && <p>{say('members.partly', { count: partlyInsured.length })}</p>}
      {list('members.over', overInsured)}
      {list('members.unlisted', unlisted)}
      {canBuyAgain && holders > 0 && (
        <label className="tick">
          <input type="checkbox" checked={buysAgain} onChange={() => changed(!buysAgain)} />
          {say('members.again')}
        </label>
      )}
    </div>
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

function Purchase({ offer, order, changed }: { offer: OfferDescription; order: Order; changed(): void }) {
  const { say, locale } = useStudioWords()
  const { config } = useSuite()
  const [isListed, setListed] = useState(false)
  const { coverId, pool, subsidy } = offer
  const amount = (assets: bigint) => formats.amount(locale, assets, pool.asset)
  const premium = sum(order.sums.map(sum => premiumOf(sum, BigInt(offer.premiumPpm))))
  const { overrides, offerBox, boxes } = useOverrides()
  // Undefined until a refusal shows the box.
  const [allowNewAccounts, setAllowNewAccounts] = useState<boolean>()
  function explain({ code, details }: NexusError): string | undefined {
    offerBox(details)
    if (code !== 'replaced-accounts') return undefined
    setAllowNewAccounts(false)
    return say('members.replaced')
  }
  return (
    <Sending
      name={`studio members ${coverId} ${order.id}`}
      only="wallets"
      plan={account =>
        planExplained(
          () => compute('prepareOrder', config, order, { account, coverId, allowNewAccounts, ...overrides }),
          explain,
        )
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
          { label: say('members.count'), value: order.count.toLocaleString(locale) },
          { label: say('price.sum'), value: amount(sum(order.sums)) },
          { label: say('poster.pay'), value: amount(premium - subsidyOf(premium, subsidy?.bps ?? 0)), tone: 'accent' },
        ]}
      />
      {sum(order.sums) > offer.capacityAssets && (
        <p role="note" key={`${offer.capacityAssets}`}>
          {say('members.too-much', { amount: amount(offer.capacityAssets) })}
        </p>
      )}
      {order.transactions > 1 && <p>{say('members.transactions', { count: order.transactions })}</p>}
      <BackingNote pool={pool} offers={[offer]} />
      {isPlan(offer) && pool.maxBondPercent === null && <p role="note">{say('plan.trial')}</p>}
      {boxes}
      {allowNewAccounts !== undefined && (
        <RiskBox label={say('members.other-people')} isTicked={allowNewAccounts} changed={setAllowNewAccounts} />
      )}
      {'members' in order && (
        <details onToggle={({ currentTarget }) => setListed(currentTarget.open)}>
          <summary>{say('members.show')}</summary>
          <Table
            label={say('members.count')}
            rows={isListed ? order.members : []}
            rowKey={({ holder }) => holder}
            columns={[
              { title: say('members.count'), cell: ({ holder }) => <Who isFull address={holder} /> },
              { title: say('price.sum'), cell: member => amount(member.sumInsuredAssets), isNumeric: true },
            ]}
          />
        </details>
      )}
    </Sending>
  )
}
