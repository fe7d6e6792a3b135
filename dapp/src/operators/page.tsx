import { assetAt } from '@nexus/cover/onchain/asset'
import { bondSize, type CommitteeView, currentCommittees } from '@nexus/payout/reconstruct/committees'
import { type OperatorRecord, operatorRecords } from '@nexus/payout/reconstruct/operator-records'
import type { Address } from 'viem'
import type { Suite } from '../chain/open.ts'
import { useSuite } from '../chain/suite.tsx'
import { BeyondBonds } from '../pools/beyond-bonds.tsx'
import { Pending } from '../ui/pending.tsx'
import { useRead } from '../ui/read.ts'
import * as formats from '../words/formats.ts'
import './operators.css'
import { Refusals } from './refusals.tsx'
import { recordsOfSubgraph } from './subgraph.ts'
import { useOperatorWords } from './words.ts'

const READ_EVERY_MS = 60_000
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
  const suite = useSuite()
  const { data, error, again } = useRead('operators', () => readOperators(suite), READ_EVERY_MS)
  const title = say('operators.title')
  if (!data) return <Pending error={error} retry={again} />
  const { committees, records } = data
  const isMember = (operator: Address) =>
    committees.some(({ members }) => members.some(member => member.operator === operator))
  const former = records.filter(({ operator }) => !isMember(operator))
  return (
    <article className="operators">
      <h1>{title}</h1>
      <p>{say('operators.intro')}</p>
      <BeyondBonds />
      {committees.length + former.length === 0 && <p>{say('operators.none')}</p>}
      {committees.map(committee => (
        <Committee key={committee.configVersion} committee={committee} known={data} />
      ))}
      {former.length > 0 && (
        <section>
          <h2>{say('operators.former')}</h2>
          <List members={former.map(({ operator }) => ({ operator }))} known={data} />
        </section>
      )}
      <Refusals />
    </article>
  )
}

function Committee({ committee, known }: { committee: CommitteeView; known: Operators }) {
  const { say, locale } = useOperatorWords()
  const { isInForce, quorum, members, activeFrom } = committee
  const time = formats.moment(locale, activeFrom)
  return (
    <section>
      <h2>{say(isInForce ? 'operators.now' : 'operators.next')}</h2>
      <p>
        {say(isInForce ? 'operators.quorum' : 'operators.from', { quorum, operators: members.length, time })}{' '}
        {!known.bond && say('operators.no-bonds')}
      </p>
      <List members={members} known={known} />
    </section>
  )
}

/** `bond` only for members of a committee that counts. */
function List({ members, known }: { members: readonly (Omit<Member, 'bond'> & Partial<Member>)[]; known: Operators }) {
  const { say, locale } = useOperatorWords()
  const { records, bond: size } = known
  const amount = size ? formats.amount(locale, size.assets, size.asset) : ''
  return (
    <ul>
      {members.map(({ operator, bond }) => {
        const record = records.find(one => one.operator === operator)
        return (
          <li key={operator}>
            <h3>
              <code>{operator}</code>
            </h3>
            <dl>
              {bond && (
                <div>
                  <dt>{say('operators.bond')}</dt>
                  <dd>{say(`operators.bond.${bond}`, { amount })}</dd>
                </div>
              )}
              {record && <Record record={record} hasBonds={size !== null} />}
            </dl>
          </li>
        )
      })}
    </ul>
  )
}

function Record({ record, hasBonds }: { record: OperatorRecord; hasBonds: boolean }) {
  const { say, locale } = useOperatorWords()
  const { since, servedSeconds, signed, missed, takenOver, disputed, voided, slashedBonds } = record
  const days = formats.number(locale, `${Math.floor(servedSeconds / DAY_SECONDS)}`)
  const facts = [
    [say('operators.served'), say('operators.served-days', { days, day: formats.day(locale, since) })],
    [say('operators.signed'), signed],
    [say('operators.missed'), missed],
    [say('operators.taken-over'), takenOver],
    [say('operators.disputed'), disputed],
    [say('operators.voided'), voided],
    ...(hasBonds ? ([[say('operators.slashed'), slashedBonds]] as const) : []),
  ] as const
  return facts.map(([name, fact]) => (
    <div key={name}>
      <dt>{name}</dt>
      <dd>{typeof fact === 'number' ? formats.number(locale, `${fact}`) : fact}</dd>
    </div>
  ))
}
