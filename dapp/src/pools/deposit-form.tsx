import type { Asset } from '@nexus/actions/asset'
import type { Layer } from '@nexus/cover/onchain/pools/deposit'
import { sumAssets } from '@nexus/kit/bigint'
import { useState } from 'react'
import type { Address } from 'viem'
import { transfersIn } from '../chain/moved.ts'
import { AmountField, assetsIn } from '../ui/amount.tsx'
import { Choices } from '../ui/form.tsx'
import { RiskBox } from '../ui/risk-box.tsx'
import { Impossible, Sending } from '../wallet/sending.tsx'
import type { WordedCall } from '../wallet/worded-call.ts'
import * as formats from '../words/formats.ts'
import { useMoneyWords } from '../words/money/texts.ts'

const layers: readonly Layer[] = ['senior', 'junior']

/** The name of the form that deposits into this pool or facility. */
export const depositName = (id: string): string => `deposit.${id}`

export interface PriceRisk {
  allowUnderpriced: boolean
  /** Shows the box, and gives the sentence of the refusal. */
  underpriced(): string
}

interface DepositFormProps {
  name: string
  asset: Asset
  /** The contract that holds the money. */
  pool: Address
  /** Chosen at first. */
  layer: Layer
  hasLayers: boolean
  /** @throws Impossible */
  plan(layer: Layer, assets: bigint, account: Address, risk: PriceRisk): Promise<readonly WordedCall[]>
  changed: () => void
}

/** Puts money into a pool of any kind. */
export function DepositForm({ name, asset, pool, layer: first, hasLayers, plan, changed }: DepositFormProps) {
  const { say, locale } = useMoneyWords()
  const [text, setText] = useState('')
  const [layer, setLayer] = useState(first)
  const [isUnderpriced, setIsUnderpriced] = useState(false)
  const [allowUnderpriced, setAllowUnderpriced] = useState(false)
  function underpriced(): string {
    setIsUnderpriced(true)
    return say('pool.underpriced')
  }
  const amount = (assets: bigint) => formats.amount(locale, assets, asset)
  const assets = assetsIn(text, asset)
  return (
    <Sending
      name={name}
      plan={async account => {
        if (assets === null) throw new Impossible(say('pool.no-amount'))
        return plan(layer, assets, account, { allowUnderpriced, underpriced })
      }}
      changed={changed}
      result={logs =>
        say('pool.given', { amount: amount(sumAssets(transfersIn(logs, { token: asset.address, to: [pool] }))) })
      }
    >
      {hasLayers && (
        <Choices
          label={say('pool.layer')}
          options={layers}
          textOf={one => say(`pool.choose-${one}`)}
          value={layer}
          changed={setLayer}
        />
      )}
      <AmountField label={say('pool.amount')} asset={asset} value={text} changed={setText} required />
      {assets !== null && <p>{say('pool.give-text', { amount: amount(assets) })}</p>}
      {isUnderpriced && (
        <RiskBox label={say('risk.underpriced')} isTicked={allowUnderpriced} changed={setAllowUnderpriced} />
      )}
    </Sending>
  )
}
