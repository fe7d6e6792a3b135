import type { DecisionAction } from '@nexus/governance/nvm/actions'
import { MAX_PERIOD_DAYS, railNumberIn } from '@nexus/governance/rail/rail-file'
import { readSeats } from '@nexus/governance/seats'
import { decodeText } from '@nexus/kit/tables/text'
import { useState } from 'react'
import { getAddress } from 'viem'
import { useSuite } from '../../chain/suite.tsx'
import { useProposeWords } from '../../rail/propose/words.ts'
import { useRailWords } from '../../rail/words.ts'
import { AddressField, addressIn } from '../../ui/address.tsx'
import { Choices, Field, type Typed } from '../../ui/form.tsx'
import { useLive } from '../../ui/live.tsx'
import { OpenFile } from '../../ui/open-file.tsx'
import { Impossible } from '../../wallet/sending.tsx'
import * as formats from '../../words/formats.ts'
import { DecisionForm } from './decision-form.tsx'
import { dayStart } from './fields.ts'
import { useTokenAmount } from './token-amount.tsx'

const HOUR = 3_600
const DAY = 86_400
const MAX_NAME_BYTES = 31
const SUPER_QUORUM_PERCENT = 80

export function SeatForm({ kind }: { kind: 'renewSeat' | 'replaceSeat' }) {
  const { say } = useProposeWords()
  const words = useRailWords()
  const { names } = useSuite().config
  const { data: seats, pending } = useLive('seats', readSeats)
  const holders = new Map(
    seats?.map(({ seatId, owner }) => [seatId, names[owner.toLowerCase()] ?? formats.short(owner)]),
  )
  function action(typed: Typed): DecisionAction {
    const seatId = Number(typed('seat'))
    const termEndsAt = dayStart(typed('until'))
    return kind === 'renewSeat'
      ? { kind, seatId, termEndsAt }
      : { kind, seatId, termEndsAt, owner: getAddress(typed('owner')) }
  }
  return (
    <DecisionForm kind={kind} instead={!seats && pending} action={action}>
      <Choices
        label={words.say('subject.seatId')}
        name="seat"
        options={[...holders.keys()]}
        textOf={seat => `${words.say('decision.seat', { seat })}: ${holders.get(seat)}`}
      />
      {kind === 'replaceSeat' && <AddressField label={say('form.holder')} name="owner" required />}
      <Field label={words.say('subject.termEndsAt')} name="until" type="date" required />
    </DecisionForm>
  )
}

export function OpenRailForm() {
  const { say } = useProposeWords()
  const budget = useTokenAmount(say('form.budget'))
  const [name, setName] = useState('')
  const [list, setList] = useState('')
  const founders = list.split(/[\s,;]+/).filter(Boolean)
  const addresses = founders.map(founder => railNumberIn(founder) ?? addressIn(founder))
  const wrong = founders[addresses.findIndex((address, n) => !address || addresses.indexOf(address) < n)]
  function action(typed: Typed): DecisionAction {
    const quorumPercent = Number(typed('quorum'))
    const terms = {
      name: name.trim(),
      metadataURI: typed('site'),
      charter: typed('charter'),
      founders,
      budget: { amount: budget.written, periodDays: Number(typed('days')) || undefined },
      timelockDelaySeconds: DAY,
      voting: {
        delaySeconds: HOUR,
        periodSeconds: Number(typed('voting')) * DAY,
        lateQuorumSeconds: HOUR,
        quorumPercent,
        superQuorumPercent: Math.max(quorumPercent, SUPER_QUORUM_PERCENT),
        proposalThreshold: '1',
      },
    }
    return { kind: 'openRail', terms }
  }
  const isTooLong = new TextEncoder().encode(name.trim()).length > MAX_NAME_BYTES
  return (
    <DecisionForm kind="openRail" instead={budget.pending} action={action}>
      <Field label={say('form.name')} required changed={setName} problem={isTooLong ? say('form.long-name') : ''} />
      <Field label={say('form.site')} name="site" isCode required />
      <Field
        label={say('form.founders')}
        hint={say('form.rail-founders')}
        rows={3}
        isCode
        required
        changed={setList}
        problem={wrong ? say('form.bad-founder', { account: wrong }) : ''}
      />
      <Field label={say('form.charter')} hint={say('form.public')} name="charter" rows={4} required />
      {budget.fields}
      <Field label={say('form.days')} hint={say('form.once')} name="days" type="number" min={1} max={MAX_PERIOD_DAYS} />
      <Field label={say('form.voting')} name="voting" type="number" min={1} max={60} defaultValue={7} required />
      <Field label={say('form.quorum')} name="quorum" type="number" min={1} max={100} defaultValue={40} required>
        %
      </Field>
    </DecisionForm>
  )
}

export function CallsForm() {
  const { say } = useProposeWords()
  const [text, setText] = useState('')
  function action(): DecisionAction {
    try {
      return { kind: 'calls', json: JSON.parse(text) }
    } catch (cause) {
      throw new Impossible(say('refused.bad-calls'), { cause })
    }
  }
  return (
    <DecisionForm kind="calls" action={action} hasAssessment>
      <OpenFile label={say('form.calls-file')} opened={(_, bytes) => setText(decodeText(bytes).text)} />
      <Field label={say('form.calls')} rows={6} isCode required value={text} changed={setText} />
    </DecisionForm>
  )
}
