/** The members of an index over rails, for the pages of its evidence and its payouts. Only an index loads this. */
import { railFactoryAbi } from '@nexus/chain/abi/RailFactory'
import { listRailFactories } from '@nexus/chain/generations'
import type { FetchedPack } from '@nexus/evidence/aep/open-pack'
import { trimDecimal, unscaleDecimal } from '@nexus/kit/decimal'
import type { FeedSpec } from '@nexus/kit/feed'
import type { ChainFacts } from '@nexus/payout/reconstruct/chain-facts'
import { compareMembers } from '@nexus/payout/reconstruct/members'
import { resultOf } from '@nexus/payout/reconstruct/result'
import {
  describeIndex,
  type IndexReportQuery,
  type MemberReport,
  type PeriodReport,
} from '@nexus/payout/report/index-members'
import { readEvents } from '@nexus/runtime/events/read'
import type { ComponentProps, ReactNode } from 'react'
import type { Hex } from 'viem'
import type { Suite } from '../../chain/open.ts'
import { useSuite } from '../../chain/suite.tsx'
import { useHistory } from '../../history/use-history.ts'
import { type Check, qualify } from '../../payout/check.tsx'
import { Card } from '../../ui/layout.tsx'
import { useLive } from '../../ui/live.tsx'
import { messageOf } from '../../ui/message.ts'
import { useRead } from '../../ui/read.ts'
import { Table } from '../../ui/table.tsx'
import * as formats from '../../words/formats.ts'
import { useMemberWords } from './words.ts'

/** More periods are folded. */
const MAX_SHOWN_PERIODS = 6

/** A pack of an index. */
interface IndexProps extends Pick<IndexReportQuery, 'anchor'> {
  aepId: Hex
  feed: FeedSpec
}

async function readRails({ client, chain, manifest }: Suite) {
  if (!manifest.rails) return []
  const opened = await readEvents(client, {
    address: listRailFactories(manifest.rails),
    abi: railFactoryAbi,
    eventName: 'RailOpened',
    fromBlock: chain.firstBlock,
    strict: true,
  })
  return opened.map(({ args: { railId, name, timelock } }) => ({ id: Number(railId), name, timelock }))
}

const useIndexReport = ({ aepId, feed, anchor }: IndexProps) =>
  useLive(`members of ${aepId}`, async suite => {
    const [rails, { timestamp }] = await Promise.all([readRails(suite), suite.client.getBlock()])
    return describeIndex(suite.chain, { feed, anchor, rails, until: Number(timestamp) })
  })

const nameOf = ({ rail, timelock }: MemberReport): string => rail?.name ?? formats.short(timelock)

/** Each rail's value, weight, part and consent. */
export function Members(index: IndexProps) {
  const { say, locale } = useMemberWords()
  const { data: report, pending } = useIndexReport(index)
  if (!report) return <Card title={say('members.title')}>{pending}</Card>
  const { members, isConfirmed, range } = report
  const number = (value: string | null) => (value === null ? say('members.unknown') : formats.number(locale, value))
  const recorded = trimDecimal(unscaleDecimal(index.anchor.value, index.feed.decimals))
  const isExact = range.low !== null && range.low === range.high
  return (
    <Card title={say('members.title')}>
      {!isConfirmed && (
        <p role="alert" className="notice tone-bad">
          {say('members.unconfirmed')}
        </p>
      )}
      <VoidInputs members={members} />
      <p>{say('members.intro')}</p>
      <Table
        label={say('members.title')}
        rows={members}
        rowKey={({ variable }) => variable}
        columns={[
          { title: say('members.rail'), cell: member => <RailName member={member} /> },
          { title: say('members.value'), cell: member => <Values member={member} /> },
          { title: say('members.weight'), isNumeric: true, cell: ({ weight }) => number(weight) },
          { title: say('members.part'), isNumeric: true, cell: ({ part }) => number(part) },
          { title: say('members.consent'), cell: ({ consent }) => say(`members.${consent}`) },
        ]}
      />
      <p>
        {isExact && say('members.exact', { value: number(range.low) })}
        {!isExact &&
          range.low &&
          range.high &&
          say('members.range', { low: number(range.low), high: number(range.high) })}{' '}
        {isConfirmed && isExact && range.low !== recorded && say('members.recorded', { value: number(recorded) })}{' '}
        {members.some(({ periods }) => periods.some(({ why }) => why)) && say('members.gaps')}
      </p>
    </Card>
  )
}

function RailName({ member }: { member: MemberReport }) {
  const name = <bdi>{nameOf(member)}</bdi>
  return (
    <>
      {member.rail ? <a href={`#/rail/${member.rail.id}`}>{name}</a> : name}
      <div className="source">
        <bdi>{member.title}</bdi>
      </div>
    </>
  )
}

function Values({ member: { periods, unit } }: { member: MemberReport }) {
  const { say, locale } = useMemberWords()
  const showValue = ({ value, aepId, why }: PeriodReport) =>
    value === null ? (
      say(`members.why.${why ?? 'no-pack'}`)
    ) : (
      <a href={`#/evidence/${aepId}`}>{`${formats.number(locale, value)} ${unit}`.trim()}</a>
    )
  const [first] = periods
  if (!first) return say('members.unknown')
  if (periods.every(one => one === first || (one.why !== null && one.why === first.why))) return showValue(first)
  const lines = periods.map(period => (
    <div key={period.from}>
      {showValue(period)} <div className="source">{formats.period(locale, period.from, period.to)}</div>
    </div>
  ))
  if (periods.length <= MAX_SHOWN_PERIODS) return lines
  return (
    <details>
      <summary>
        {say('members.periods', { known: periods.filter(({ aepId }) => aepId).length, all: periods.length })}
      </summary>
      {lines}
    </details>
  )
}

function VoidInputs({ members }: { members: readonly MemberReport[] }) {
  const { say } = useMemberWords()
  return members.flatMap(member =>
    member.periods
      .filter(({ voidedAt }) => voidedAt !== null)
      .map(({ aepId }) => (
        <p key={`${member.variable} ${aepId}`} role="note" className="notice tone-bad">
          <a href={`#/evidence/${aepId}`}>{say('members.voided', { rail: nameOf(member) })}</a>
        </p>
      )),
  )
}

/** For a payout's checks: what they cover of an index, its void inputs, and the way to its page. */
export function MembersNote(index: IndexProps) {
  const { say } = useMemberWords()
  const { data: report, error } = useIndexReport(index)
  return (
    <>
      <p>{say('members.check-text')}</p>
      {report ? <VoidInputs members={report.members} /> : error !== undefined && <pre>{messageOf(error)}</pre>}
      <p>
        <a href={`#/evidence/${index.aepId}`}>{say('members.open')}</a>
      </p>
    </>
  )
}

interface MembersCheckProps {
  facts: ChainFacts
  /** Undefined while it loads, and null if no operator gives it. */
  pack: FetchedPack | null | undefined
  children(check: ComponentProps<typeof Check>): ReactNode
}

/** Compares the tables in the pack with the chain, as `nexus reconstruct` does. */
export function MembersCheck({ facts, pack, children: render }: MembersCheckProps) {
  const { say } = useMemberWords()
  const { trusted } = useHistory(useSuite().history)
  const { data, error } = useRead(`tables of ${facts.aepId} ${Boolean(pack)}`, async () =>
    pack ? resultOf(() => compareMembers(facts, pack.files)) : null,
  )
  const unfinished = error || pack === null ? 'not-checked' : 'checking'
  return render({
    title: say('members.check'),
    verdict: data ? qualify(data.ok ? 'holds' : 'differs', trusted) : unfinished,
    why: error ? messageOf(error) : data?.ok === false ? data.note : undefined,
    children: <p>{say('members.check-text')}</p>,
  })
}
