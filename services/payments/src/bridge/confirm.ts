/** What a member of the payment committee sees of one provider, and what it confirms by that. */
import type { Hex } from '@nexus/kit/canonical'
import { unscaleDecimal } from '@nexus/kit/decimal'
import type { Log } from '@nexus/runtime/log'
import type { Store } from '@nexus/runtime/sqlite'
import type { MemberConfig } from '../formats/config/bridge.ts'
import { currencyDecimals } from '../formats/currency.ts'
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
  close(): void
}

export function openSight(store: Store, { address, payments }: MemberConfig['providers'][number], log: Log): Sight {
  const { folder } = payments
  const template = readTemplate(payments.template)
  const openAnswers = paysVouchers(template) ? voucherRail : providerAnswers
  const answers = openAnswers(store, { template, purpose: 'checked', folder })
  const delivery = openDelivery(payments, log)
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
    close: delivery.close,
  }
}

interface Claim {
  /** On chain. */
  state: OrderState
  /** What the member is asked to sign. */
  isPaid: boolean
  answer: RailAnswer
  /** By people at the member's institution. */
  isFoundUnpaid: boolean
}

export function isConfirmed({ state, isPaid, answer: { kind }, isFoundUnpaid }: Claim): boolean {
  // A "paid" is corrected only by what the bank or two people said since. Silence is not enough.
  if (state === 'paid') return !isPaid && kind === 'refused'
  if (state !== 'sent') return false
  return isPaid ? kind === 'paid' : kind === 'refused' || (kind === 'unknown' && isFoundUnpaid)
}
