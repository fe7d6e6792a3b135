import type { OfferDescription } from '@nexus/cover/onchain/pools/describe-offer'
import { WAD } from '@nexus/kit/bigint'
import { priceInAmount } from '@nexus/payments/policies/premiums/price'
import { shopQuote } from '@nexus/payments/policies/premiums/shop-api'
import { useState } from 'react'
import { bytesToHex } from 'viem'
import { AmountField, assetsIn } from '../ui/amount.tsx'
import { Field, Form } from '../ui/form.tsx'
import * as formats from '../words/formats.ts'
import { useMoneyWords } from '../words/money/texts.ts'
import { inLatin } from '../words/read-decimal.ts'
import { askShop, type Shop } from './client.ts'
import type { Order } from './orders.ts'
import { useShopWords } from './words.ts'

/** The shop reads amounts of up to 18 digits. */
const MAX_AMOUNT = 10n ** 18n - 1n

interface OrderFormProps {
  cover: OfferDescription
  shop: Shop
  /** In the shop's currency. */
  initialSum: string
  quoted(order: Order): void
}

/** Asks the shop for its price. No phone rings yet. */
export function OrderForm({ cover, shop, initialSum, quoted }: OrderFormProps) {
  const { say, locale, language } = useShopWords()
  const money = useMoneyWords()
  const [text, setText] = useState(initialSum)
  const [problem, setProblem] = useState('')
  const [isAsking, setAsking] = useState(false)
  const { seller, contact } = shop
  const unit = { symbol: shop.currency, decimals: shop.decimals }
  const amount = (units: bigint) => formats.amount(locale, units, unit)
  const sum = assetsIn(text, unit)
  // Phone companies round up to a whole unit at most.
  const maxPrice = (sumAmount: bigint) => priceInAmount(cover, sumAmount, 10n ** BigInt(shop.decimals))

  async function quote(phone: string): Promise<void> {
    if (sum === null) return setProblem(money.say('pool.no-amount'))
    if (sum > MAX_AMOUNT) return setProblem(say('shop.too-large'))
    const wanted = { cover: cover.coverId, sumAmount: `${sum}` }
    const answer = shopQuote.parse(await askShop(shop, 'quote', { ...wanted, phone: inLatin(phone).digits }))
    if (answer.kind === 'refused') return setProblem(say(`shop.${answer.reason}`, { seller, contact }))
    if (BigInt(answer.priceAmount) > maxPrice(sum)) return setProblem(say('shop.overpriced'))
    const ticket = bytesToHex(crypto.getRandomValues(new Uint8Array(16)))
    quoted({ shop, request: { ...wanted, ticket, phone: answer.phone, priceAmount: answer.priceAmount, language } })
  }
  async function submit(phone: string): Promise<void> {
    setProblem('')
    setAsking(true)
    await quote(phone).catch(() => setProblem(say('shop.busy')))
    setAsking(false)
  }

  return (
    <Form sent={typed => isAsking || submit(typed('phone'))}>
      <AmountField label={money.say('fact.sum')} asset={unit} value={text} changed={setText} required />
      <Field label={say('shop.number')} name="phone" type="tel" autoComplete="tel" maxLength={30} isCode required />
      {sum !== null && (
        <p className="price" translate="no">
          {say('shop.price', { price: amount(maxPrice(sum)), most: amount((sum * cover.maxPayoutWad) / WAD) })}
        </p>
      )}
      <div className="actions">
        <button type="submit" className="main" aria-disabled={isAsking}>
          {money.say('send.go-on')}
        </button>
      </div>
      {problem && (
        <p role="alert" key={problem}>
          {problem}
        </p>
      )}
    </Form>
  )
}
