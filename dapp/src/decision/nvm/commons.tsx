import type { Asset } from '@nexus/actions/asset'
import {
  collectAward,
  fetchIncome,
  giveToCommons,
  lapseAward,
  redirectAward,
  releaseAward,
  revokeStream,
  sourceNames,
  takeTransfer,
} from '@nexus/governance/commons/actions'
import { readAssetOrUnits } from '@nexus/governance/commons/asset'
import { type AwardView, viewCommons } from '@nexus/governance/commons/fund'
import { readOpened } from '@nexus/governance/decisions'
import { printable } from '@nexus/kit/printable'
import { connect } from '@nexus/lib/connect'
import { useState } from 'react'
import { erc20Abi } from 'viem'
import { ActionButton } from '../../actions/action-form.tsx'
import { Said } from '../../actions/said.tsx'
import type { Suite } from '../../chain/open.ts'
import { useSuite } from '../../chain/suite.tsx'
import { useRailWords } from '../../rail/words.ts'
import { Badge } from '../../ui/badge.tsx'
import { Card, Empty, Split } from '../../ui/layout.tsx'
import { Facts } from '../../ui/lists.tsx'
import { useLive } from '../../ui/live.tsx'
import { Stats } from '../../ui/stats.tsx'
import { Table } from '../../ui/table.tsx'
import { useOwnAccount } from '../../wallet/account.ts'
import { AccountValue } from '../../wallet/facts.tsx'
import * as formats from '../../words/formats.ts'
import { useNvmWords } from './words.ts'

const AWARDS_PER_PAGE = 20

async function readCommons({ base, manifest }: Suite) {
  const chain = await connect(base, manifest)
  const [view, opened, { timestamp }] = await Promise.all([
    viewCommons(chain),
    manifest.governance ? readOpened(chain) : [],
    chain.client.getBlock(),
  ])
  const own = new Set(Object.values(manifest.assets))
  const books = view.assets.map(async book => {
    // A stranger's token need not answer.
    const call = { address: book.asset, abi: erc20Abi, functionName: 'balanceOf', args: [view.address] } as const
    const balance = own.has(book.asset) ? await chain.client.readContract(call) : null
    const unbooked = balance === null ? 0n : balance - BigInt(book.held) - BigInt(book.due)
    return { ...book, unbooked, isOwn: balance !== null, token: await readAssetOrUnits(chain, book.asset) }
  })
  // An award names its decision by the hash of the rationale.
  const decisions = new Map(opened.map(({ id, proposal }) => [proposal.rationaleHash, id]))
  return { books: await Promise.all(books), awards: view.awards.toReversed(), decisions, now: Number(timestamp) }
}
type Book = Awaited<ReturnType<typeof readCommons>>['books'][number]

export function CommonsTab() {
  const { say } = useNvmWords()
  const hasNvm = useSuite().manifest.governance !== undefined
  const [shown, setShown] = useState(AWARDS_PER_PAGE)
  const { data, again, pending } = useLive('commons', readCommons)
  if (!data) return pending
  const { books, awards, decisions, now } = data
  return (
    <>
      {books.map(book => (
        <Balance key={book.asset} book={book} changed={again} />
      ))}
      <Card title={say('awards')}>
        {hasNvm && (
          <p className="actions">
            {(['grant', 'stream', 'setLimit'] as const).map(kind => (
              <a key={kind} className="button" href={`#/decision/new/${kind}`}>
                {say(`propose.${kind}`)}
              </a>
            ))}
          </p>
        )}
        {awards.length === 0 && <Empty>{say('awards.none')}</Empty>}
        <ul className="rows entries">
          {awards.slice(0, shown).map(award => (
            <Award
              key={award.awardId}
              award={award}
              token={books.find(({ asset }) => asset === award.asset)?.token}
              decisionId={decisions.get(award.decision)}
              now={now}
              changed={again}
            />
          ))}
        </ul>
        {awards.length > shown && (
          <button type="button" onClick={() => setShown(shown + AWARDS_PER_PAGE)}>
            {say('more')}
          </button>
        )}
      </Card>
    </>
  )
}

function Balance({ book, changed }: { book: Book; changed(): void }) {
  const { say, locale } = useNvmWords()
  const words = useRailWords()
  const { asset, token } = book
  const amount = (assets: string | bigint) => formats.amount(locale, BigInt(assets), token)
  const limits = book.settings.map(({ setting, current, next, awardedLately }) => {
    const notes = [
      awardedLately !== null && say('limit.used', { amount: amount(awardedLately) }),
      next && say('limit.next', { amount: amount(next.assets), day: formats.day(locale, next.from) }),
    ]
    const value = (
      <>
        <strong>{amount(current)}</strong> <small>{notes.filter(Boolean).join(' · ')}</small>
      </>
    )
    return [words.say(`subject.${setting}`), value] as const
  })
  const income = (
    <Card title={say('income')}>
      <Table
        label={say('income')}
        rows={book.income}
        rowKey={({ source }) => source}
        columns={[
          { title: say('income.source'), cell: ({ source }) => <Said message={sourceNames[source]} /> },
          { title: say('income.kept'), isNumeric: true, cell: ({ kept }) => amount(kept) },
          {
            title: say('income.passed'),
            isNumeric: true,
            cell: ({ source, passed, fetched }) => (
              <>
                {amount(passed)}{' '}
                {passed !== '0' && (
                  <ActionButton
                    action={fetchIncome}
                    given={{ asset, source }}
                    isOffered={passed !== fetched}
                    changed={changed}
                  />
                )}
              </>
            ),
          },
        ]}
      />
    </Card>
  )
  return (
    <Split aside={income}>
      <Card
        title={say('commons', { token: printable(token.symbol) })}
        side={!book.isOwn && <Badge tone="warm">{say('commons.foreign')}</Badge>}
      >
        <Stats
          items={[
            { label: say('commons.held'), value: amount(book.held) },
            { label: say('commons.awarded'), value: amount(book.awarded) },
            { label: say('commons.grantable'), value: amount(book.grantable) },
            { label: say('commons.paid'), value: amount(book.paid) },
          ]}
        />
        <Facts rows={limits} />
        {book.unbooked > 0n && <p>{say('commons.unbooked', { amount: amount(book.unbooked) })}</p>}
        {book.isOwn && (
          <div className="actions">
            <ActionButton action={giveToCommons} given={{ asset, source: '', origin: '' }} changed={changed} />
            <ActionButton action={takeTransfer} given={{ asset }} isOffered={book.unbooked > 0n} changed={changed} />
          </div>
        )}
      </Card>
    </Split>
  )
}

interface AwardProps {
  award: AwardView
  token: Asset | undefined
  decisionId: string | undefined
  now: number
  changed(): void
}

function Award({ award, token, decisionId, now, changed }: AwardProps) {
  const { say, locale } = useNvmWords()
  const words = useRailWords()
  const hasNvm = useSuite().manifest.governance !== undefined
  const isOwn = useOwnAccount() === award.to
  const { kind, isAwaiting, startAt, endAt, lapsesAt } = award
  const amount = (assets: string) => formats.amount(locale, BigInt(assets), token ?? { symbol: '', decimals: 0 })
  const hasRest = award.paid !== award.assets
  const [hadRest] = useState(hasRest)
  const about = { given: { award: award.awardId }, changed }
  const facts = [
    kind === 'stream' ? formats.period(locale, startAt, endAt) : formats.day(locale, startAt),
    say('award.paid', { amount: amount(award.paid) }),
    award.collectable !== '0' && say('award.due', { amount: amount(award.collectable) }),
    hasRest && say(isAwaiting ? 'award.awaits' : 'award.lapses', { day: formats.day(locale, lapsesAt) }),
  ]
  return (
    <li>
      <p>
        <Badge>{say(`award.${kind}`)}</Badge> <strong>{amount(award.assets)}</strong> {words.say('decision.to')}{' '}
        <AccountValue address={award.to} />
      </p>
      <p className="source">
        {facts.filter(Boolean).join(' · ')}{' '}
        {decisionId && <a href={`#/decision/${decisionId}`}>{words.say('stop.decision')}</a>}
      </p>
      {hadRest && (
        <div className="actions">
          <ActionButton action={collectAward} isOffered={award.collectable !== '0'} {...about} />
          {kind === 'milestone' && (
            <ActionButton action={releaseAward} isOffered={isAwaiting && now < lapsesAt} {...about} />
          )}
          <ActionButton action={redirectAward} isOffered={isOwn && hasRest} {...about} />
          {now >= lapsesAt && <ActionButton action={lapseAward} isOffered={hasRest} {...about} />}
          {hasNvm && kind === 'stream' && now < endAt && (
            <ActionButton action={revokeStream} only="wallets" {...about} />
          )}
        </div>
      )}
    </li>
  )
}
