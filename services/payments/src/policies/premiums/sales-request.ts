import type { Remedy } from '@nexus/kit/remedies'
import type { Address, Hex } from 'viem'
import type { Objection, Reason } from '../reasons.ts'
import type { SaleState } from './sale-types.ts'

export interface Buyer {
  /** A permanent ID, such as a member number. */
  person: string
  phone: string
  /** Tells her from a stranger with the same ID. */
  name?: string | undefined
  /** Finds her under another ID. */
  nationalId?: string | undefined
  /** The phone company, for a ported number. */
  network?: string | undefined
  language?: string | undefined
  /** Chooses her offer among those of a pool. */
  place?: string | undefined
  /** The sum insured, in the currency's smallest unit. */
  sumAmount: bigint
  /** What another row of her list has too. */
  repeats?: readonly ('phone' | 'nationalId')[] | undefined
  /** The officer has checked this row, so it is not held. */
  isConfirmed?: boolean | undefined
}

export interface SalesRequest {
  /** A cover's ID, or a pool's. May be left out if the seller has only one offer, or the buyers have places. */
  cover?: Hex | undefined
  buyers: readonly Buyer[]
  consent: string
  by: string
  /** Asks those again whose sale was declined or refunded. */
  retry?: boolean | undefined
  /** Who has paid the seller for these people, such as their cooperative. No phone is asked. */
  payer?: string | undefined
  /** Its place among the requests of one list, from 0. */
  part?: { index: number; isLast: boolean } | undefined
  /** The officer has not named the sum now, so it is not held for its size. */
  isSumKept?: boolean | undefined
  /** The usual sum of the whole list. By default, that of the offer's policies. */
  usualAmount?: bigint | undefined
  /** Each place finds its offer, also while another peril is on sale. */
  isByPlace?: boolean | undefined
  /** Prices, and keeps nothing. */
  isTrial?: boolean | undefined
  /**
   * `list`: rows, which may be outdated. `policy`: an officer corrects one policy. `self`: she orders by USSD or in the shop, and her sum is
   * added to what she has. By default, an officer has named each buyer.
   */
  channel?: 'list' | 'policy' | 'self' | undefined
}

/** It names nobody. `unknown`: the provider or the chain gave no answer, so repeat the request. */
export type Started =
  | {
      kind: 'started' | 'known' | 'corrected'
      sale: string
      state: SaleState
      holder: Address
      priceAmount: bigint
      policy?: string | undefined
      payer?: string
      /** What a started sale insures, and at which rate. */
      addedAmount?: bigint
      rate?: string
      /** `number` waits for the approver. `undo` has cancelled a top-up. */
      change?: 'top-up' | 'replaced' | 'details' | 'number' | 'undo'
      /** The price of a prepaid sale that this one replaces. */
      creditAmount?: bigint
      /** In a preview: how many SMS the gateway will bill for its confirmation. */
      smsCount?: number
      /** Why a known sale has ended. */
      cause?: Reason
      warning?: string
      /** Those of the warning. */
      remedies?: readonly Remedy[] | undefined
    }
  | ({ kind: 'refused' | 'unknown'; problem: string } & Partial<Objection>)
