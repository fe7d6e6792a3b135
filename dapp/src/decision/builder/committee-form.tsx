import {
  type Candidate,
  type CommitteeChoices,
  checkNextCommittee,
  readCommitteeChoices,
} from '@nexus/governance/committee/next'
import type { DecisionAction } from '@nexus/governance/nvm/actions'
import { printable } from '@nexus/kit/printable'
import { Refusal } from '@nexus/kit/refusal'
import { useState } from 'react'
import { useSay } from '../../actions/say.ts'
import type { Suite } from '../../chain/open.ts'
import { fetchCards } from '../../control/cards.ts'
import { PublishCard } from '../../staking/publish-card.tsx'
import { useStakingWords } from '../../staking/words.ts'
import { addressIn } from '../../ui/address.tsx'
import { Badge } from '../../ui/badge.tsx'
import { Field, type Typed } from '../../ui/form.tsx'
import { useLive } from '../../ui/live.tsx'
import { Who } from '../../ui/who.tsx'
import { Impossible } from '../../wallet/sending.tsx'
import * as formats from '../../words/formats.ts'
import { DecisionForm } from './decision-form.tsx'
import { dayStart } from './fields.ts'
import '../../staking/staking.css'
import { DAY } from '@nexus/kit/time'

async function readChoices(suite: Suite) {
  const cards = await fetchCards()
  return { ...(await readCommitteeChoices(suite, cards)), cards }
}

const listIn = (text: string) => text.split(/[\s,;]+/).filter(Boolean)

export function CommitteeForm() {
  const render = useSay()
  const { data, pending, again } = useLive('committee choices', readChoices)
  function action(typed: Typed): DecisionAction {
    const operators = listIn(`${typed('members')} ${typed('others')}`).flatMap(text => addressIn(text) ?? [])
    const next = { operators, activeFrom: dayStart(typed('start')), cards: data?.cards }
    try {
      if (data) checkNextCommittee(data, next)
    } catch (error) {
      throw error instanceof Refusal ? new Impossible(render(error.reason)) : error
    }
    return { kind: 'committee', ...next }
  }
  return (
    <>
      <DecisionForm kind="committee" instead={!data && pending} action={action} hasAssessment>
        {data && <CommitteeFields choices={data} />}
      </DecisionForm>
      <PublishCard changed={again} />
    </>
  )
}

function CommitteeFields({ choices: { candidates, limits } }: { choices: CommitteeChoices }) {
  const { say, locale } = useStakingWords()
  const [others, setOthers] = useState('')
  const [start, setStart] = useState(new Date(Math.ceil(limits.safe / DAY) * DAY * 1_000).toISOString().slice(0, 10))
  const wrong = listIn(others).find(text => !addressIn(text))
  const executeBy = dayStart(start) - limits.noticeSeconds
  const times = () => ({
    votes: formats.moment(locale, executeBy - limits.delaySeconds),
    deadline: formats.moment(locale, executeBy),
  })
  const timing = start && say(dayStart(start) < limits.safe ? 'form.start-soon' : 'form.start-safe', times())
  const members = candidates.filter(({ isMember }) => isMember)
  return (
    <>
      <Candidates label={say('form.members')} candidates={members} />
      <Candidates label={say('form.candidates')} candidates={candidates.filter(({ isMember }) => !isMember)} />
      <Field
        label={say('form.others')}
        hint={say('form.others-hint')}
        name="others"
        rows={2}
        isCode
        changed={setOthers}
        problem={wrong ? say('form.bad-account', { account: wrong }) : ''}
      />
      <Field label={say('form.start')} name="start" type="date" required value={start} changed={setStart} />
      <p role="status" key={timing}>
        {timing}
      </p>
    </>
  )
}

function Candidates({ label, candidates }: { label: string; candidates: readonly Candidate[] }) {
  const { say } = useStakingWords()
  if (candidates.length === 0) return null
  return (
    <fieldset>
      <legend>{label}</legend>
      {candidates.map(({ operator, isMember, isAtFault, isIdle, untrusted }) => (
        <label key={operator}>
          <input type="checkbox" name="members" value={operator} defaultChecked={isMember && !isAtFault && !isIdle} />
          <span className="candidate">
            <Who isFull address={operator} /> {isAtFault && <Badge tone="bad">{say('form.at-fault')}</Badge>}
            {isIdle && <Badge tone="bad">{say('form.idle')}</Badge>}
            {untrusted && (
              <small>{say('form.claim', { name: printable(untrusted.organisation), url: untrusted.url })}</small>
            )}
          </span>
        </label>
      ))}
    </fieldset>
  )
}
