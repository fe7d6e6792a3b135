/** The input of each type of field. Each gives the text that the field's `parse` reads. */
import { baseUnitsText } from '@nexus/actions/asset'
import type { ActionField, FieldTexts } from '@nexus/actions/fields'
import { formatUtcSeconds } from '@nexus/kit/time'
import { connect } from '@nexus/lib/connect'
import { useState } from 'react'
import { AddressField } from '../ui/address.tsx'
import { AmountField, assetsIn } from '../ui/amount.tsx'
import { Choices, Field } from '../ui/form.tsx'
import { useLive } from '../ui/live.tsx'
import * as formats from '../words/formats.ts'
import { useActionWords } from './form/words.ts'
import { useSay } from './say.ts'

interface Labelled {
  name: string
  label: string
  hint?: string
  required: boolean
}

function AmountControl({ name, assetKey, findAsset, ...field }: Labelled & AssetSource) {
  const [value, setValue] = useState('')
  const { data: asset, pending } = useLive(assetKey, async ({ base, manifest }) =>
    findAsset(await connect(base, manifest)),
  )
  if (!asset) return pending
  return (
    <>
      <AmountField {...field} asset={asset} value={value} changed={setValue} />
      <input type="hidden" name={name} value={value === '' ? '' : baseUnitsText(assetsIn(value, asset) ?? 0n)} />
    </>
  )
}

type FindAsset = Extract<ActionField, { type: 'amount' }>['findAsset']
interface AssetSource {
  assetKey: string
  findAsset(chain: Parameters<FindAsset>[0]): ReturnType<FindAsset>
}

/** The reader types her own time, and sees its zone. */
function TimeControl({ name, ...field }: Labelled) {
  const { locale } = useActionWords()
  const [at, setAt] = useState(Number.NaN)
  const isSet = !Number.isNaN(at)
  return (
    <Field {...field} type="datetime-local" changed={text => setAt(Math.floor(Date.parse(text) / 1_000))}>
      {isSet && <small>{formats.moment(locale, at)}</small>}
      <input type="hidden" name={name} value={isSet ? formatUtcSeconds(at) : ''} />
    </Field>
  )
}

interface ControlProps {
  /** Of the action. */
  action: string
  name: string
  field: ActionField
  given: FieldTexts
}

export function Control({ action, name, field, given }: ControlProps) {
  const say = useSay()
  const words = useActionWords()
  const hint = [field.hint && say(field.hint), field.type === 'reason' && words.say('reason.public')].filter(Boolean)
  const title = say(field.label)
  const label = field.isOptional && field.type !== 'flag' ? words.say('optional', { label: title }) : title
  const common = { name, label, required: !field.isOptional, ...(hint.length > 0 && { hint: hint.join(' ') }) }
  switch (field.type) {
    case 'address':
      return <AddressField {...common} />
    case 'addresses':
      return <Field {...common} rows={4} isCode />
    case 'code':
      return <Field {...common} isCode />
    case 'number':
      return <Field {...common} type="number" min={field.min} max={field.max} />
    case 'text':
    case 'reason':
      return <Field {...common} {...(field.maxLength > 200 && { rows: 4 })} maxLength={field.maxLength} />
    case 'time':
      return <TimeControl {...common} />
    case 'flag':
      return (
        <p>
          <label>
            <input type="checkbox" name={name} value="true" /> {label}
          </label>
        </p>
      )
    case 'choice': {
      const textOf = (choice: string) => (field.choices[choice] ? say(field.choices[choice]) : choice)
      return <Choices name={name} label={title} options={Object.keys(field.choices)} textOf={textOf} />
    }
    case 'amount': {
      const assetKey = `asset of ${action} ${name} ${JSON.stringify(given)}`
      return <AmountControl {...common} assetKey={assetKey} findAsset={chain => field.findAsset(chain, given)} />
    }
  }
}
