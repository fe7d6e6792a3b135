import type { Unit } from '@nexus/actions/asset'
import type { Message } from '@nexus/kit/message'
import type { Address } from 'viem'

/** One row of a confirmation or a result. It is plain JSON, so that the browser can keep it. */
export type Fact =
  | { label: 'from' | 'holder' | 'owner' | 'to' | 'spender' | 'contract'; account: Address }
  | { label: 'price' | 'sum' | 'amount' | 'limit'; assets: string; unit: Unit }
  | { label: 'holders' | 'credits' | 'function' | 'phone' | 'seller'; text: string }
  | { label: 'until'; at: number }

/** One call, as its bytes say. */
export interface CallSummary {
  action:
    | 'approve'
    | 'transfer'
    | 'buy'
    | 'junior'
    | 'senior'
    | 'cancel'
    | 'collect'
    | 'order'
    | 'stop-order'
    | 'subsidy'
    | 'letter'
    | 'credits'
    | 'bond'
    | 'commit'
    | 'feed'
    | 'formula'
    | 'product'
    | 'document'
    | 'pool'
    | 'terms'
    | 'basket'
    | 'list'
    | 'accept'
    | 'end'
    | 'unsubsidise'
    | 'roll'
    /** It has a `sentence`, unless an earlier version of the pages stored it. */
    | 'other'
  /** Of a declared action. It stands in place of `action`. */
  sentence?: Message
  facts: Fact[]
  /** The arguments of a call whose facts do not say them. */
  details?: string
  /** The contract that the wallet names. Earlier versions of the pages did not keep it. */
  to?: Address
  functionName?: string
}

export interface Summary {
  account: Address
  calls: CallSummary[]
}
