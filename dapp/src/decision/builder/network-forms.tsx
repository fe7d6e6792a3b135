import type { DecisionAction } from '@nexus/governance/nvm/actions'
import { readSeats } from '@nexus/governance/seats'
import { decodeText } from '@nexus/kit/tables/text'
import { useState } from 'react'
import { getAddress } from 'viem'
import { useSuite } from '../../chain/suite.tsx'
import { useProposeWords } from '../../rail/propose/words.ts'
import { useRailWords } from '../../rail/words.ts'
import { AddressField } from '../../ui/address.tsx'
import { Choices, Field, type Typed } from '../../ui/form.tsx'
import { useLive } from '../../ui/live.tsx'
import { OpenFile } from '../../ui/open-file.tsx'
import { Impossible } from '../../wallet/sending.tsx'
import * as formats from '../../words/formats.ts'
import { DecisionForm } from './decision-form.tsx'
import { dayStart } from './fields.ts'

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
      <OpenFile label={say('form.calls-file')} opened={(_, bytes) => setText(decodeText(bytes))} />
      <Field label={say('form.calls')} rows={6} isCode required value={text} changed={setText} />
    </DecisionForm>
  )
}
