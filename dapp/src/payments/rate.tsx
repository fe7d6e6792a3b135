import type { Asset } from '@nexus/actions/asset'
import type { Order } from '@nexus/payments/formats/orders/order'
import { compareRate, findPeg, formatRate, MAX_PERCENT } from '@nexus/payments/policies/local-currency/compare-rate'
import { useState } from 'react'
import { AmountField } from '../ui/amount.tsx'
import { Facts } from '../ui/lists.tsx'
import * as formats from '../words/formats.ts'
import { usePaymentWords } from './words.ts'

/** The page has no ledger, and must not take the reference from the file's author. So the approver states it. */
export function RateReview({
  orders,
  asset,
  currency,
}: {
  orders: readonly Pick<Order, 'amount' | 'assets'>[]
  asset: Asset
  currency: string
}) {
  const { say, locale } = usePaymentWords()
  const [stated, setStated] = useState('')
  const isPegged = findPeg(asset.symbol, currency) === currency
  const expected = isPegged ? 1 : Number(stated)
  const reference = expected > 0 ? { rate: expected, maxPercent: MAX_PERCENT } : null
  const { rate, far } = compareRate(orders, asset, currency, reference)
  const token = formats.money(locale, '1', asset.symbol)
  const show = (value: number) => `${token} = ${formats.money(locale, formatRate(value), currency)}`
  return (
    <>
      <Facts rows={[[say('approve.rate'), show(rate)]]} />
      {!isPegged && (
        <AmountField
          label={say('approve.rate.today', { token })}
          asset={{ ...asset, symbol: currency, decimals: 12 }}
          value={stated}
          changed={setStated}
        />
      )}
      {far === undefined ? (
        <p>{reference ? say('approve.rate.near', { percent: MAX_PERCENT }) : say('approve.rate.unchecked')}</p>
      ) : (
        <p role="alert">
          {say('approve.rate.far', { rate: show(far), percent: MAX_PERCENT, expected: show(expected) })}
        </p>
      )}
    </>
  )
}
