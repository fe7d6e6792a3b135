import { MAX_GIFT } from '@nexus/funding/chain/gift'
import { useState } from 'react'
import { AmountField } from '../ui/amount.tsx'
import * as formats from '../words/formats.ts'
import type { Basket } from './basket.ts'
import { useRoundWords } from './words.ts'

const QUICK = ['5', '10', '25']

/** Puts a gift to one project into the basket. A second press of an amount takes it out again. */
export function Amounts({ basket, projectId, title }: { basket: Basket; projectId: number; title: string }) {
  const { say, locale } = useRoundWords()
  const { typed, asset } = basket
  const value = typed[projectId] ?? ''
  // On the way to 100, the 10 must stay in the field.
  const [isTyping, setTyping] = useState(false)
  const pressed = !isTyping && QUICK.includes(value) ? value : null
  function choose(text: string, isTyped: boolean): void {
    setTyping(isTyped)
    basket.change({ typed: { ...typed, [projectId]: text } })
  }
  return (
    <div className="gift-amounts">
      {QUICK.map(amount => (
        <button
          key={amount}
          type="button"
          aria-pressed={amount === pressed}
          aria-label={say('give.quick', { amount: formats.money(locale, amount, asset.symbol), project: title })}
          onClick={() => choose(amount === pressed ? '' : amount, false)}
        >
          {formats.number(locale, amount)}
        </button>
      ))}
      <AmountField
        label={say('give.amount', { project: title })}
        placeholder={say('give.other')}
        asset={asset}
        most={MAX_GIFT}
        value={pressed ? '' : value}
        changed={text => choose(text, true)}
      />
    </div>
  )
}
