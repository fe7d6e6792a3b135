import { inputError } from '@nexus/kit/errors'
import type { Store } from '@nexus/runtime/database/sqlite'
import { requireDay } from '../formats/day.ts'
import { plainText } from '../formats/same-person.ts'
import { addMonths, toDay, toMonth } from '../store/calendar.ts'
import { sumAmounts } from './amounts.ts'
import type { AccountsDeps } from './deps.ts'
import { findEntries, post } from './entries.ts'

/** A cooperative's payment for its members' premiums. */
export interface Remittance {
  cooperative: string
  day: string
  amount: bigint
  /** The bank's, or a receipt's number. */
  reference: string
}

const MAX_AMOUNT = 10n ** 15n
/** An older day is probably a typing error, and would add months to close. */
const MAX_MONTHS_AHEAD = 3

/**
 * Records a payment once for each reference. Another amount or day corrects it, and zero takes it back.
 * @throws NexusError `unknown-cooperative`, `bad-day`, `bad-amount`, `missing`
 */
export function recordRemittance(
  { store, nowMs }: AccountsDeps,
  { cooperative, day, amount, reference }: Remittance,
): void {
  const payers = store.all<{ payer: string; firstMs: number }>(
    "SELECT payer, min(coalesce(boughtMs, createdMs, sinceMs)) AS firstMs FROM sales WHERE payer <> '' GROUP BY payer ORDER BY payer",
  )
  const found = payers.find(({ payer }) => plainText(payer) === plainText(cooperative))
  if (!found)
    throw inputError(
      'unknown-cooperative',
      `"${cooperative}" pays for no policy. Those that do: ${payers.map(({ payer }) => payer).join(', ') || 'none'}`,
    )
  const earliest = `${addMonths(toMonth(toDay(found.firstMs)), -MAX_MONTHS_AHEAD)}-01`
  if (requireDay(day) > toDay(nowMs) || day < earliest)
    throw inputError('bad-day', `${day} is not between ${earliest} and today, ${toDay(nowMs)}`)
  if (amount < 0n || amount > MAX_AMOUNT) throw inputError('bad-amount', 'the amount is negative or too large')
  if (plainText(reference) === '') throw inputError('missing', "enter the bank's reference, or the receipt's number")
  const subject = `remittance ${JSON.stringify([found.payer, reference].map(plainText))}`
  post(store, [
    [
      subject,
      [
        {
          kind: 'remittance',
          day,
          debit: 'bank',
          credit: 'cooperatives',
          amount,
          item: day,
          party: found.payer,
          reference,
        },
      ],
    ],
  ])
}

/** Those that were posted in a month, with their corrections. */
export function listRemittances(store: Store, month: string): Remittance[] {
  const entries = findEntries(store, "subject > 'remittance ' AND subject < 'remittance!'").filter(
    entry => entry.month === month,
  )
  return [...Map.groupBy(entries, ({ subject, day }) => `${subject} ${day}`).values()].flatMap(all => {
    const [first] = all
    return first && sumAmounts(all) !== 0n
      ? { cooperative: first.party, day: first.day, amount: sumAmounts(all), reference: first.reference }
      : []
  })
}
