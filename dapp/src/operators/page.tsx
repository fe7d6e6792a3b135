import { assetAt } from '@nexus/cover/onchain/asset'
import { bondSize, type CommitteeView, currentCommittees } from '@nexus/payout/reconstruct/committees'
import { type OperatorRecord, operatorRecords } from '@nexus/payout/reconstruct/operator-records'
import type { Address } from 'viem'
import type { Suite } from '../chain/open.ts'
import { ControlCard } from '../control/card.tsx'
import { BeyondBonds } from '../pools/beyond-bonds.tsx'
import { Account } from '../ui/account.tsx'
import { Badge } from '../ui/badge.tsx'
import { Bar } from '../ui/bar.tsx'
import { Card, Empty, Grid, Page } from '../ui/layout.tsx'
import { Facts } from '../ui/lists.tsx'
import { useLive } from '../ui/live.tsx'
import { Name } from '../ui/name.tsx'
import * as formats from '../words/formats.ts'
import { Refusals } from './refusals.tsx'
import { recordsOfSubgraph } from './subgraph.ts'
import { useOperatorWords } from './words.ts'

const DAY_SECONDS = 86_400

type Member = CommitteeView['members'][number]

async function readOperators(suite: Suite) {
  const [committees, records, bond] = await Promise.all([
    currentCommittees(suite),
    recordsOfSubgraph(suite).then(indexed => indexed ?? operatorRecords(suite)),
    bondSize(suite),
  ])
  const asset = bond && (await assetAt(suite, bond.asset))
  return { committees, records, bond: bond && asset && { assets: bond.assets, asset } }
}
type Operators = Awaited<ReturnType<typeof readOperators>>

/** Who measures now and next, and what each did so far. */
export function OperatorsPage() {
  const { say } = useOperatorWords()
  const { data, pending } = useLive('operators', readOperators)
  if (!data) return pending
  const { committees, records } = data
  const isMember = (operator: Address) =>
    committees.some(({ members }) => members.some(member => member.operator === operator))
  const former = records.filter(({ operator }) => !isMember(operator))
  return (
    <Page className="operators" title={say('operators.title')} lead={say('operators.intro')}>
      <BeyondBonds />
      <ControlCard />
      {committees.length + former.length === 0 && <Empty>{say('operators.none')}</Empty>}
      {committees.map(committee => (
        <Committee key={committee.configVersion} committee={committee} known={data} />
      ))}
      {former.length > 0 && (
        <section className="stack">
          <h2>{say('operators.former')}</h2>
          <List members={former.map(({ operator }) => ({ operator }))} known={data} />
        </section>
      )}
      <Refusals />
    </Page>
  )
}

function Committee({ committee, known }: { committee: CommitteeView; known: Operators }) {
  const { say, locale } = useOperatorWords()
  const { isInForce, quorum, members, activeFrom } = committee
  const time = formats.moment(locale, activeFrom)
  return (
    <section className="stack">
      <h2>{say(isInForce ? 'operators.now' : 'operators.next')}</h2>
      <p>
        {say(isInForce ? 'operators.quorum' : 'operators.from', { quorum, operators: members.length, time })}{' '}
        {!known.bond && say('operators.no-bonds')}
      </p>
      <List members={members} known={known} />
    </section>
  )
}

/** Only members of a committee that counts have a `bond`. */
type Listed = Pick<Member, 'operator'> & Partial<Member>

const List = ({ members, known }: { members: readonly Listed[]; known: Operators }) => (
  <Grid columns={4}>
    {members.map(member => (
      <Operator key={member.operator} member={member} known={known} />
    ))}
  </Grid>
)

function Operator({ member: { operator, bond }, known }: { member: Listed; known: Operators }) {
  const { say, locale } = useOperatorWords()
  const record = known.records.find(one => one.operator === operator)
  const amount = known.bond ? formats.amount(locale, known.bond.assets, known.bond.asset) : ''
  const count = (value: number) => formats.number(locale, `${value}`)
  const fault = (value: number) => (value > 0 ? <Badge tone="bad">{count(value)}</Badge> : count(value))
  return (
    <Card level={3} title={<Name address={operator} />}>
      {record && <Signatures record={record} />}
      <Facts
        isAmounts
        rows={[
          bond && [
            say('operators.bond'),
            <Badge key="bond" tone={bond === 'posted' ? 'good' : 'warm'}>
              {say(`operators.bond.${bond}`, { amount })}
            </Badge>,
          ],
          record && [say('operators.voided'), fault(record.voided)],
          record && known.bond && [say('operators.slashed'), fault(record.slashedBonds)],
        ]}
      />
      <details>
        <summary>{say('operators.more')}</summary>
        <Account address={operator} />
        {record && (
          <Facts
            isAmounts
            rows={[
              [
                say('operators.served'),
                say('operators.served-days', {
                  days: Math.floor(record.servedSeconds / DAY_SECONDS),
                  day: formats.day(locale, record.since),
                }),
              ],
              [say('operators.missed'), count(record.missed)],
              [say('operators.taken-over'), count(record.takenOver)],
              [say('operators.disputed'), count(record.disputed)],
            ]}
          />
        )}
      </details>
    </Card>
  )
}

function Signatures({ record: { signed, missed } }: { record: OperatorRecord }) {
  const { say } = useOperatorWords()
  const label = say('operators.record', { signed, all: signed + missed })
  return <Bar label={label} segments={[{ value: signed, tone: 'accent', label }]} max={signed + missed} />
}
