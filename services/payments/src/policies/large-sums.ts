/** A bought sum cannot be lowered, so one with a digit too many must be found before the sale. */
import type { Store } from '@nexus/runtime/database/sqlite'
import type { Hex } from 'viem'
import { currencyDecimals, moneyText, readUnits } from '../formats/currency.ts'
import { findUsualAmount, isFarAbove } from '../formats/usual-amount.ts'
import type { Offer } from './premiums/offer.ts'

/** What a sum is compared with, as far as it is known. */
export interface Yardsticks {
  usualAmount?: bigint | undefined
  limitAmount?: bigint | undefined
}

/** A term sheet's limit can be for one acre, so several times as much is still ordinary. */
const LIMIT_FACTOR = 10n

export const findUsualSum = (store: Store, cover: Hex): bigint | undefined =>
  findUsualAmount(
    store.all<{ amount: string; count: number }>(
      "SELECT wantedAmount AS amount, count(*) AS count FROM policies WHERE cover = ? AND status IN ('pending', 'insured') GROUP BY wantedAmount",
      cover,
    ),
  )

/** An offer's limit has no unit. It counts only if the wording names that amount in the seller's currency. */
export function findStatedLimit({ untrustedDocument: document }: Offer, currency: string): bigint | undefined {
  if (!document?.limit) return undefined
  const limit = BigInt(document.limit)
  const wording = document.wording.join('\n')
  if (wording.includes(` ${moneyText(limit, currency)}`)) return limit
  // A term sheet that writes a sign for its currency, such as FCFA or KSh, counts in hundredths.
  const amount = (limit * 10n ** BigInt(currencyDecimals(currency))) / 100n
  const stated: string[] = wording.match(/(?<= )\d[\d,.]* [\p{L}\p{Sc}]+/gu) ?? []
  return stated.some(text => !text.endsWith(currency) && readUnits(text, currency, '.') === amount) ? amount : undefined
}

export function whyTooLarge(
  sum: bigint,
  { usualAmount, limitAmount }: Yardsticks,
  currency: string,
): string | undefined {
  const compare = (what: string, other: bigint) =>
    `${moneyText(sum, currency)} is ${sum / other} times ${what} of ${moneyText(other, currency)}, and a bought sum cannot be lowered`
  if (limitAmount && sum >= LIMIT_FACTOR * limitAmount) return compare("the term sheet's limit", limitAmount)
  return usualAmount && isFarAbove(sum, usualAmount) ? compare('the usual sum', usualAmount) : undefined
}
