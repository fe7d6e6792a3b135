import { expect } from 'chai'
import { currencyHex } from '../../../../services/payments/src/formats/orders/order.ts'
import { payoutAmount } from '../../../../services/payments/src/policies/local-currency/amounts.ts'
import { toClaim } from '../../../../services/payments/src/policies/local-currency/claims.ts'
import { exposureText } from '../../../../services/payments/src/policies/local-currency/exposure.ts'
import type { OfferRate } from '../../../../services/payments/src/policies/local-currency/offer-rates.ts'
import { priceClaim } from '../../../../services/payments/src/policies/local-currency/price-claim.ts'
import { isPayable } from '../../../../services/payments/src/policies/local-currency/rate-rule.ts'
import { spend } from '../../../../services/payments/src/policies/local-currency/spend.ts'
import { quote } from '../../../../services/payments/src/policies/premiums/price.ts'
import { openLedger } from '../../../../services/payments/src/store/ledger.ts'
import type { ChainOrder } from '../../../../services/payments/src/store/onchain/chain.ts'
import { addOrder } from '../../../../services/payments/src/store/orders.ts'
import { orderOf, word } from '../fiat-bridge/world.ts'

const WAD = 10n ** 18n

describe('orders at a published rate', () => {
  it('add up to her share of the sum insured, whatever was paid in between, and the bridge takes each', () => {
    const store = openLedger(null)
    let seed = 1
    const random = (max: number) => {
      seed = (seed * 48_271) % 2_147_483_647
      return seed % max
    }
    for (let n = 1; n <= 400; n++) {
      const blank = orderOf(n, word(1), { currency: currencyHex('KES'), sendBy: 0, answerBy: 86_399 })
      const decimals = random(2) ? 6 : 18
      const rate = {
        rate: `${(5_000 + random(400_000)) / 100}`,
        currency: 'KES',
        decimals,
        reference: 1,
        asset: blank.asset,
      } as OfferRate // all that is read
      const step = random(2) ? 1n : 100n
      const sums = Array.from({ length: 1 + random(3) }, () => BigInt(500 + random(20_000)) * 100n)
      const sumAmount = sums.reduce((a, b) => a + b)
      const sumAssets = sums.reduce(
        (sum, one) =>
          sum + quote({ premiumPpm: 0, subsidy: null }, one, { ...rate, assetDecimals: decimals, step }).sumAssets,
        0n,
      )
      const history: ChainOrder[] = []
      let [parts, payoutWad, collected, paid, spent] = [0n, 0n, 0n, 0n, 0n]
      for (let phase = 0; phase < 6; phase++) {
        const isLast = phase === 5
        const more = isLast ? 0n : BigInt(random(3) * random(21))
        parts += more
        payoutWad += (more * WAD) / 210n
        collected += (sumAssets * ((more * WAD) / 210n)) / WAD
        if (isLast || random(2)) for (const one of history) one.state = 'paid'
        const todaysRate =
          !isLast && random(2) ? ((Number(rate.rate) * (7_000 + random(4_000))) / 10_000).toFixed(2) : undefined
        const claim = toClaim(rate, collected, payoutAmount(sumAmount, payoutWad), history)
        const { amount, assets } = priceClaim(claim, { provider: blank.provider, step, todaysRate })
        const successor = { provider: word(2), formerAccounts: [blank.provider], step, todaysRate }
        expect(priceClaim(claim, successor), 'under a new key').to.include({ amount, assets })
        if (amount === 0n) continue
        const opened = { orderId: word(10 * n + phase), order: { ...blank, amount, assets } }
        paid += amount
        spent += assets
        expect([isPayable(store, opened, rate, []), assets > 0n, spent <= collected], `season ${n}`).to.not.include(
          false,
        )
        addOrder(store, { ...opened, paymentId: opened.orderId, since: 0 })
        history.push({ ...opened, state: 'open', blockNumber: 0n })
      }
      expect(paid, `season ${n}`).to.equal(((sumAmount * parts) / 210n / step) * step)
    }
    store.close()
  })

  it("round up to the provider's minimum the cents that whole units have left, once her cover has ended", () => {
    const blank = orderOf(1, word(1), { currency: currencyHex('KES'), sendBy: 0, answerBy: 86_399 })
    const rate = { rate: '125', currency: 'KES', decimals: 6, reference: 1, asset: blank.asset } as OfferRate // all that is read
    const paid = { orderId: word(1), order: { ...blank, amount: 183_000n, assets: 14_640_000n } }
    const claimAt = (hasEnded: boolean) => toClaim(rate, 14_643_200n, 183_040n, [{ ...paid, state: 'paid' }], hasEnded)
    const terms = { provider: blank.provider, step: 100n, roundUpAmount: 1_000n }
    expect(priceClaim(claimAt(false), terms)).to.include({ amount: 0n, roundedAmount: 40n })
    const { amount, assets } = priceClaim(claimAt(true), terms)
    expect([amount, assets]).to.deep.equal([1_000n, 3_200n])
    const last = { orderId: word(2), order: { ...blank, amount, assets } }
    expect(spend({ claims: [claimAt(true)], dayAssets: 0n, isAltered: false }, last.order, 1_000n)).to.equal(null)
    const store = openLedger(null)
    addOrder(store, { ...paid, paymentId: 'N1', since: 0 })
    expect(isPayable(store, last, rate, [], 1_000n)).to.equal(true)
    store.close()
  })

  it('cost the insurer a tenth of the sum if the token falls by a tenth', () => {
    expect(exposureText({ sumAmount: 500_000n, currency: 'KES' })).to.contain('500 KES if the token falls 10 %')
  })
})
