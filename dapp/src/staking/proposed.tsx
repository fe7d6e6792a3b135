import { postBond } from '@nexus/governance/committee/actions'
import { listProposedCommittees, type ProposedCommittee } from '@nexus/governance/committee/proposed'
import { readBondLedger } from '@nexus/staking/operator-bonds/ledger'
import type { Address, Hex } from 'viem'
import { ActionButton } from '../actions/action-form.tsx'
import type { Suite } from '../chain/open.ts'
import { Badge } from '../ui/badge.tsx'
import { Card } from '../ui/layout.tsx'
import { useLive } from '../ui/live.tsx'
import { Row, Rows } from '../ui/row.tsx'
import { Who } from '../ui/who.tsx'
import * as formats from '../words/formats.ts'
import { useStakingWords } from './words.ts'

async function readProposed(suite: Suite, decisionId?: Hex) {
  const [ledger, { timestamp }] = await Promise.all([readBondLedger(suite), suite.client.getBlock()])
  return listProposedCommittees(suite, ledger, Number(timestamp), decisionId)
}

export const useProposed = (decisionId?: Hex) =>
  useLive(`proposed committees ${decisionId}`, suite => readProposed(suite, decisionId))

interface ProposedProps {
  /** Only that of this decision, for its page. */
  decisionId?: Hex
  /** Only committees with this member. */
  member?: Address
  changed?: () => void
}

/** Who has bonded for the committees that the seats are deciding on, and until when the others can. */
export function ProposedCommittees({ decisionId, member, changed }: ProposedProps) {
  const { data, error, pending, again } = useProposed(decisionId)
  if (!data) return error ? pending : null
  return data
    .filter(({ members }) => !member || members.some(({ operator }) => operator === member))
    .map(committee => (
      <Proposed
        key={committee.decision.id}
        committee={committee}
        isOnDecision={decisionId !== undefined}
        changed={() => {
          again()
          changed?.()
        }}
      />
    ))
}

function Proposed(props: { committee: ProposedCommittee; isOnDecision: boolean; changed: () => void }) {
  const { say, locale } = useStakingWords()
  const { committee, isOnDecision, changed } = props
  const { members, payers, quorum, readyAt, isTooLate, committeeId } = committee
  const decision = committee.decision.id
  const missing = members.filter(({ needsBond }) => needsBond).length
  const [start, deadline] = [formats.moment(locale, committee.activeFrom), formats.moment(locale, committee.executeBy)]
  const sentences = [
    say('proposed.terms', { quorum, operators: members.length, start }),
    committeeId && say('proposed.bonded', { bonded: members.length - missing, operators: members.length }),
    readyAt
      ? say('proposed.between', { from: formats.moment(locale, readyAt), deadline })
      : say('proposed.by', { deadline }),
  ]
  const text = isTooLate ? say('proposed.late') : sentences.filter(Boolean).join(' ')
  return (
    <Card
      title={say('proposed.title')}
      side={!isOnDecision && <a href={`#/decision/${decision}`}>{say('proposed.decision')}</a>}
    >
      <p key={text}>{text}</p>
      <Rows>
        {members.map(({ operator, needsBond }) => (
          <Row key={operator} href={`#/staking/${operator}`} title={<Who address={operator} />}>
            {committeeId && (
              <Badge tone={needsBond ? 'warm' : 'good'}>
                {say(needsBond ? 'proposed.missing' : 'proposed.posted')}
              </Badge>
            )}
            {payers
              .filter(one => one.operator === operator)
              .map(({ payer, isKnown }) => (
                <span key={payer}>
                  {isKnown ? say('proposed.payer') : <Badge tone="warm">{say('proposed.stranger')}</Badge>}{' '}
                  <Who address={payer} />
                </span>
              ))}
            <ActionButton
              action={postBond}
              given={{ decision, operator }}
              isOffered={needsBond && !isTooLate}
              changed={changed}
            />
          </Row>
        ))}
      </Rows>
    </Card>
  )
}
