import type { RailView } from '@nexus/governance/rail/read'
import { useState } from 'react'
import { AmountField, assetsIn } from '../../ui/amount.tsx'
import * as formats from '../../words/formats.ts'
import { useProposeWords } from './words.ts'

/** An amount from the budget: its field, and its base units. `missing` says why a rail without a budget cannot give one. */
export function useBudgetAmount({ budget, isEarlierRelease }: RailView) {
  const { say, locale } = useProposeWords()
  const [text, setText] = useState('')
  if (!budget) {
    const missing = <p role="note">{say(isEarlierRelease ? 'refused.earlier-rail' : 'refused.no-budget')}</p>
    return { assets: 0n, field: null, missing }
  }
  const { asset, leftAssets, heldAssets } = budget
  const hint = say('form.left', {
    left: formats.amount(locale, leftAssets, asset),
    held: formats.amount(locale, heldAssets, asset),
  })
  const field = (
    <AmountField label={say('form.amount')} hint={hint} asset={asset} value={text} changed={setText} required />
  )
  return { assets: assetsIn(text, asset) ?? 0n, field, missing: null }
}
