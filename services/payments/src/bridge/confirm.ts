/** What a member of the payment committee sees of one provider, and what it confirms by that. */
import type { Hex } from '@nexus/kit/canonical'
import { unscaleDecimal } from '@nexus/kit/decimal'
import type { Store } from '@nexus/runtime/database/sqlite'
import { errorFields, type Log } from '@nexus/runtime/service/log'
import type { MemberConfig } from '../formats/config/bridge.ts'
import { currencyDecimals } from '../formats/currency.ts'
import { inTurns } from '../formats/in-turns.ts'
import { currencyCode } from '../formats/orders/order.ts'
import { paysVouchers, readTemplate } from '../formats/template.ts'
import type { OrderState } from '../store/orders.ts'
import { voucherRail } from '../transfers/cash/rail.ts'
import { openDelivery } from '../transfers/rail/delivery.ts'
import { listPayments, type ProviderAnswers, providerAnswers } from '../transfers/rail/provider-answers.ts'
import type { RailAnswer } from '../transfers/rail/rail.ts'

export interface Sight {
  /** The provider's present account. */
  address: Hex
  answers: ProviderAnswers
  /** Brings the provider's answers into the folder. Some providers must be asked for each payment. */
  fetch(payments: readonly { id: string; amount: bigint; currency: Hex }[]): Promise<void>
  /** Whether the provider has each payment. Empty if it has no way to say so. */
  lookUp(ids: readonly string[]): Promise<Map<string, boolean | 'unclear'>>
  /** Why this member's access may be to another account than the provider's, or null. */
  findAccountDoubt?(): Promise<string | null>
  close(): void
}

/** After so many failed requests in a row, the provider counts as down. */
const MAX_FAILURES = 32

export function openSight(
  store: Store,
  { address, payments }: MemberConfig['providers'][number],
  log: Log,
  reportClock?: () => number,
): Sight {
  const { folder } = payments
  const template = readTemplate(payments.template)
  const openAnswers = paysVouchers(template) ? voucherRail : providerAnswers
  const answers = openAnswers(store, { template, purpose: 'checked', folder })
  const delivery = openDelivery(payments, log, undefined, undefined, reportClock)
  return {
    address,
    answers,
    async fetch(asked) {
      await listPayments(
        folder,
        asked.map(({ id, amount, currency }) => ({
          id,
          amount: unscaleDecimal(amount, currencyDecimals(currencyCode(currency))),
        })),
      )
      await delivery.exchange()
    },
    async lookUp(ids) {
      const { knows } = delivery
      if (!knows) return new Map()
      const known = new Map<string, boolean | 'unclear'>(ids.map(id => [id, 'unclear']))
      let failures = 0
      await inTurns(ids, async id => {
        if (failures >= MAX_FAILURES) return
        try {
          known.set(id, await knows(id))
          failures = 0
        } catch (error) {
          if (failures++ === 0) log.warn({ payment: id, ...errorFields(error) }, 'the provider gives no clear answer')
        }
      })
      return known
    },
    findAccountDoubt: async () =>
      delivery
        .findAccountDoubt?.()
        .catch(error => `the provider does not name the account: ${errorFields(error).error}`) ?? null,
    close: delivery.close,
  }
}

interface Claim {
  /** On chain. */
  state: OrderState
  /** What the member is asked to sign. */
  isPaid: boolean
  answer: Pick<RailAnswer, 'kind'>
  /** By people at the member's institution. */
  isFoundUnpaid: boolean
}

export function isConfirmed({ state, isPaid, answer: { kind }, isFoundUnpaid }: Claim): boolean {
  // A "paid" is corrected only by what the bank or two people said since. Silence is not enough.
  if (state === 'paid') return !isPaid && kind === 'refused'
  if (state !== 'sent') return false
  return isPaid ? kind === 'paid' : kind === 'refused' || (kind === 'unknown' && isFoundUnpaid)
}
