import { layers } from '@nexus/cover/onchain/facilities/layers'
import type { Layer } from '@nexus/cover/onchain/pools/deposit'
import { useState } from 'react'
import { getAddress } from 'viem'
import { AddressField } from '../../ui/address.tsx'
import { Choices } from '../../ui/form.tsx'
import { useMoneyWords } from '../../words/money/texts.ts'
import { ActionForm, type FormProps } from './action-form.tsx'
import { useBudgetAmount } from './budget-amount.tsx'
import { useProposeWords } from './words.ts'

export function JoinFacilityForm(props: FormProps) {
  const { say } = useProposeWords()
  const money = useMoneyWords()
  const [layer, setLayer] = useState<Layer>('junior')
  const { assets, field, missing } = useBudgetAmount(props.rail)
  return (
    <ActionForm
      {...props}
      instead={missing}
      action={typed => ({ kind: 'joinFacility', facility: getAddress(typed('facility')), layer, assets })}
    >
      <AddressField label={say('form.facility')} name="facility" required />
      <Choices
        label={money.say('pool.layer')}
        options={layers}
        textOf={one => money.say(`pool.choose-${one}`)}
        value={layer}
        changed={setLayer}
      />
      {field}
    </ActionForm>
  )
}

export function NextFacilityForm(props: FormProps) {
  const { say } = useProposeWords()
  return (
    <ActionForm
      {...props}
      action={typed => ({
        kind: 'nameNextFacility',
        facility: getAddress(typed('facility')),
        next: getAddress(typed('next')),
      })}
    >
      <AddressField label={say('form.facility')} name="facility" required />
      <AddressField label={say('form.next-facility')} name="next" required />
    </ActionForm>
  )
}
