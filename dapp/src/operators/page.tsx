import { assetAt } from '@nexus/cover/onchain/asset'
import { bondSize, type CommitteeView, currentCommittees } from '@nexus/payout/reconstruct/committees'
import { type OperatorRecord, operatorRecords } from '@nexus/payout/reconstruct/operator-records'
import type { Address } from 'viem'
import type { Suite } from '../chain/open.ts'
import { BeyondBonds } from '../pools/beyond-bonds.tsx'
import { Account } from '../ui/account.tsx'
import { Facts } from '../ui/lists.tsx'
import { useLive } from '../ui/live.tsx'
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
    <article className="operators">
      <h1>{say('operators.title')}</h1>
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
  const count = (value: number) => formats.number(locale, `${value}`)
  function factsOf({
    since,
    servedSeconds,
    signed,
    missed,
    takenOver,
    disputed,
    voided,
    slashedBonds,
  }: OperatorRecord) {
    const days = Math.floor(servedSeconds / DAY_SECONDS)
    return [
      [say('operators.served'), say('operators.served-days', { days, day: formats.day(locale, since) })],
      [say('operators.signed'), count(signed)],
      [say('operators.missed'), count(missed)],
      [say('operators.taken-over'), count(takenOver)],
      [say('operators.disputed'), count(disputed)],
      [say('operators.voided'), count(voided)],
      size && ([say('operators.slashed'), count(slashedBonds)] as const),
    ] as const
  }
  return (
    <ul className="rows">
      {members.map(({ operator, bond }) => {
        const record = records.find(one => one.operator === operator)
        return (
          <li key={operator}>
            <Account address={operator} />
            {bond && <p>{`${say('operators.bond')}: ${say(`operators.bond.${bond}`, { amount })}`}</p>}
            {record && (
              <details>
                <summary>
                  {say('operators.record', {
                    signed: count(record.signed),
                    all: count(record.signed + record.missed),
                    wrong: count(record.voided),
                  })}
                </summary>
                <Facts isAmounts rows={factsOf(record)} />
              </details>
            )}
          </li>
        )
      })}
    </ul>
  )
}
