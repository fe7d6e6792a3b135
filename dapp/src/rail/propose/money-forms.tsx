import { feeSchema, MAX_PERIOD_DAYS, parseBudget } from '@nexus/governance/rail/rail-file'
import { useState } from 'react'
import { getAddress } from 'viem'
import { useSuite } from '../../chain/suite.tsx'
import { useTokenAmount } from '../../decision/builder/token-amount.tsx'
import { AddressField } from '../../ui/address.tsx'
import { Field } from '../../ui/form.tsx'
import { readDecimal } from '../../words/read-decimal.ts'
import { ActionForm, type FormProps } from './action-form.tsx'
import { useBudgetAmount } from './budget-amount.tsx'
import { useProposeWords } from './words.ts'

export function SpendForm(props: FormProps) {
  const { say } = useProposeWords()
  const { assets, field, missing } = useBudgetAmount(props.rail)
  return (
    <ActionForm {...props} instead={missing} action={typed => ({ kind: 'spend', to: getAddress(typed('to')), assets })}>
      <AddressField label={say('form.to')} name="to" required />
      {field}
    </ActionForm>
  )
}

export function BudgetForm(props: FormProps) {
  const { say } = useProposeWords()
  const suite = useSuite()
  const amount = useTokenAmount(say('form.amount'), props.rail.budget?.asset.symbol)
  return (
    <ActionForm
      {...props}
      instead={amount.pending}
      action={async typed => ({
        kind: 'setBudget',
        budget: await parseBudget(suite, amount.written, Number(typed('days'))),
      })}
    >
      {amount.fields}
      <Field label={say('form.days')} hint={say('form.once')} name="days" type="number" min={1} max={MAX_PERIOD_DAYS} />
    </ActionForm>
  )
}

export function FeeForm(props: FormProps) {
  const { say, locale } = useProposeWords()
  const [text, setText] = useState('')
  const percent = Number(readDecimal(locale, text) ?? Number.NaN)
  const problem = text === '' || feeSchema.safeParse(percent).success ? '' : say('form.bad-fee')
  return (
    <ActionForm {...props} action={() => ({ kind: 'setFee', bps: feeSchema.parse(percent) })}>
      <Field label={say('form.fee')} isCode inputMode="decimal" required problem={problem} changed={setText}>
        %
      </Field>
    </ActionForm>
  )
}
