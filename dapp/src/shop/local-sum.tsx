import type { Unit } from '@nexus/actions/asset'
import { scaleDecimal, trimDecimal, unscaleDecimal } from '@nexus/kit/decimal'
import { useState } from 'react'
import { AmountField, assetsIn } from '../ui/amount.tsx'
import * as formats from '../words/formats.ts'
import { useMoneyWords } from '../words/money/texts.ts'
import type { LocalMoney } from './local-money.ts'

interface LocalSumProps {
  local: LocalMoney
  asset: Unit
  /** The sum in tokens, as `AmountField` has it. */
  value: string
  changed(value: string): void
}

/** Enough to give the typed sum back, and short enough to read. */
const TOKEN_DECIMALS = 4

/** A sum insured in the local currency. It fills in the sum in tokens, rounded down, and follows that. */
export function LocalSumField({ local, asset, value, changed }: LocalSumProps) {
  const { say, locale } = useMoneyWords()
  const [typed, setTyped] = useState('')
  const { currency, rate } = local
  const unit = { symbol: currency, decimals: 2 }
  function toTokens(text: string): string {
    const amount = assetsIn(text, unit)
    if (amount === null) return ''
    const decimals = Math.min(asset.decimals, TOKEN_DECIMALS)
    const tokens = (amount * 10n ** BigInt(18 + decimals - unit.decimals)) / scaleDecimal(rate, 18)
    return trimDecimal(unscaleDecimal(tokens, decimals))
  }
  const assets = assetsIn(value, asset)
  const converted = assets === null ? '' : local.decimal(assets)
  return (
    <AmountField
      label={say('local.sum', { currency })}
      hint={say('local.rate', { token: asset.symbol, rate: formats.money(locale, rate, currency) })}
      asset={unit}
      value={toTokens(typed) === value ? typed : converted}
      changed={text => {
        setTyped(text)
        changed(toTokens(text))
      }}
    />
  )
}
