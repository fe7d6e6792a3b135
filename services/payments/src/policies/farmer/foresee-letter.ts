/** Counts the SMS of a sale's confirmation before the sale, so that the seller knows what the gateway will bill. */
import { languageOf } from '@nexus/kit/sms-languages'
import { createVoice } from '../../formats/sms/phrases.ts'
import { splitMessage } from '../../formats/sms/split.ts'
import { payoutAmount } from '../local-currency/amounts.ts'
import type { SellerDeps } from '../premiums/deps.ts'
import type { Offer } from '../premiums/offer.ts'
import type { Sale } from '../premiums/sale-types.ts'
import { findUnit } from '../sms/cover.ts'
import { toUnsoldOffer } from '../statement/phases.ts'
import { policyStatement, toTokens } from '../statement/statement.ts'
import { confirmationSentences, countBilled } from './long-letters.ts'

/** @param rate of the sale @returns a function that gives the billed segments of one buyer's letter */
export function createLetterCount(
  { config: { sms }, rates }: Pick<SellerDeps, 'config' | 'rates'>,
  described: Offer & { hasOneSigner?: boolean },
  rate: string,
): (sale: Sale, language?: string) => number {
  const { coverId: cover, maxPayoutWad, windowStartsAt: startsAt, windowEndsAt: endsAt, hasOneSigner } = described
  const offer = { ...toUnsoldOffer(described, findUnit), cover, maxPayoutWad, ...(hasOneSigner && { hasOneSigner }) }
  const counts = new Map<string, number>()

  function count(sale: Sale, language: string): number {
    const { name, currency, sumAssets } = sale
    const sumAmount = sale.totalAmount ?? sale.sumAmount
    const promised = rates && { rate, currency, decimals: offer.assetDecimals }
    const amount = promised
      ? payoutAmount(sumAmount, maxPayoutWad)
      : toTokens(offer, payoutAmount(sumAssets, maxPayoutWad))
    const voice = createVoice(languageOf(language) ?? sms.language)
    const from = `${sms.seller}, ${voice.say('policy', { policy: sale.policy ?? '' })}`
    const sentences = confirmationSentences(voice, from, sms, {
      policy: { name, currency, sumAmount, rate: promised ? rate : null },
      sale: { ...sale, paidAmount: sale.priceAmount },
      offer,
      insured: { kind: 'insured', amount, startsAt, endsAt },
      statement: policyStatement({ sumAmount, sumAssets, rate: promised, currency, offer, payments: [] }),
    })
    return countBilled(splitMessage(sentences, `${from}:`))
  }

  return (sale, language = '') => {
    const key = `${language} ${sale.sumAmount} ${sale.totalAmount} ${sale.priceAmount}`
    const segments = counts.get(key) ?? count(sale, language)
    counts.set(key, segments)
    return segments
  }
}
