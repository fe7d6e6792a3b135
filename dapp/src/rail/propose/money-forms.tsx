import { assetAt } from '@nexus/cover/onchain/asset'
import { feeSchema, MAX_PERIOD_DAYS, parseBudget } from '@nexus/governance/rail/rail-file'
import { useState } from 'react'
import { getAddress } from 'viem'
import { useSuite } from '../../chain/suite.tsx'
import { AddressField } from '../../ui/address.tsx'
import { AmountField } from '../../ui/amount.tsx'
import { Field, Select } from '../../ui/form.tsx'
import { useLive } from '../../ui/live.tsx'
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
  const symbols = Object.keys(suite.manifest.assets)
  const { data: assets, pending } = useLive('assets', ({ manifest }) =>
    Promise.all(Object.values(manifest.assets).map(token => assetAt(suite, token))),
  )
  const [chosen, setChosen] = useState(Math.max(0, symbols.indexOf(props.rail.budget?.asset.symbol ?? '')))
  const [text, setText] = useState('')
  const asset = assets?.[chosen]
  return (
    <ActionForm
      {...props}
      instead={!assets && pending}
      action={async typed => ({
        kind: 'setBudget',
        budget: await parseBudget(suite, `${text} ${symbols[chosen]}`, Number(typed('days'))),
      })}
    >
      {symbols.length > 1 && (
        <Select
          label={say('form.token')}
          options={[...symbols.keys()]}
          textOf={n => symbols[n] ?? ''}
          value={chosen}
          changed={setChosen}
        />
      )}
      {asset && <AmountField label={say('form.amount')} asset={asset} value={text} changed={setText} required />}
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
