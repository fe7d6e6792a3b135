import { settings } from '@nexus/governance/commons/fund'
import { getAddress } from 'viem'
import { idIn, Pick, readFirstOffers } from '../../rail/propose/pool-forms.tsx'
import { useProposeWords } from '../../rail/propose/words.ts'
import { useRailWords } from '../../rail/words.ts'
import { AddressField } from '../../ui/address.tsx'
import { Choices, Field } from '../../ui/form.tsx'
import { useLive } from '../../ui/live.tsx'
import { DecisionForm } from './decision-form.tsx'
import { chosenOf, dayStart } from './fields.ts'
import { useTokenAmount } from './token-amount.tsx'

export function GrantForm() {
  const { say } = useProposeWords()
  const amount = useTokenAmount(say('form.amount'))
  return (
    <DecisionForm
      kind="grant"
      instead={amount.pending}
      action={typed => ({ kind: 'grant', to: getAddress(typed('to')), ...amount.read() })}
    >
      <AddressField label={say('form.to')} name="to" required />
      {amount.fields}
    </DecisionForm>
  )
}

export function StreamForm() {
  const { say } = useProposeWords()
  const amount = useTokenAmount(say('form.amount'))
  return (
    <DecisionForm
      kind="stream"
      instead={amount.pending}
      action={typed => ({
        kind: 'stream',
        to: getAddress(typed('to')),
        ...amount.read(),
        startAt: dayStart(typed('from')),
        endAt: dayStart(typed('until')),
      })}
    >
      <AddressField label={say('form.to')} name="to" required />
      {amount.fields}
      <Field label={say('form.stream-from')} name="from" type="date" required />
      <Field label={say('form.stream-until')} name="until" type="date" required />
    </DecisionForm>
  )
}

export function LimitForm() {
  const { say } = useProposeWords()
  const words = useRailWords()
  const amount = useTokenAmount(say('form.amount'))
  return (
    <DecisionForm
      kind="setLimit"
      instead={amount.pending}
      action={typed => ({
        kind: 'setLimit',
        setting: chosenOf(settings, typed('setting')),
        ...amount.read({ allowsZero: true }),
      })}
    >
      <Choices
        label={say('form.limit')}
        name="setting"
        options={settings}
        textOf={one => words.say(`subject.${one}`)}
      />
      {amount.fields}
    </DecisionForm>
  )
}

export function ListPoolForm() {
  const { data: offers, pending } = useLive('pools to list', suite => readFirstOffers(suite, { hidesEmpty: true }))
  return (
    <DecisionForm
      kind="listPool"
      instead={!offers && pending}
      action={typed => ({ kind: 'listPool', poolId: idIn(typed) })}
    >
      <Pick of="pool" offers={offers ?? []} />
    </DecisionForm>
  )
}
