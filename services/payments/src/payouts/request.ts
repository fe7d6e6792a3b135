/** What an officer asks for when she orders payments, and what she is told of the money that stays. */
import type { Asset } from '@nexus/actions/asset'
import type { DueOrders } from '@nexus/cover/terms/distribution/fiat'
import { inputError } from '@nexus/kit/errors'
import type { Store } from '@nexus/runtime/database/sqlite'
import type { Address, Hex } from 'viem'
import type { Template } from '../formats/template.ts'
import { ordersAt } from '../store/onchain/contract.ts'
import type { SenderNetwork } from '../store/onchain/known-orders.ts'

/** A person's newest payee, with her `recipientKey` and the payee of a cash voucher that may be paid. */
export interface DraftPayee {
  payee: Hex
  id: Hex
  to?: string
  liveVoucher?: Hex | undefined
  isBuyer?: boolean
}

export interface DraftRequest {
  approver: Address
  provider: Address
  template: Template
  asset: Asset
  /** The day's rate: units of the currency for one token; 1e18 = 1. With 0, only money with a published rate is ordered. */
  rateWad: bigint
  /** Has the offers' published rates. Without it, all money is ordered at the day's rate. */
  book?: Store | undefined
  /** Pays no more than the tokens are worth at the day's rate. The rest of the promise stays owed. */
  todaysValue?: boolean | undefined
  /** The provider has so long to take an order, and then so long to answer. */
  sendSeconds: number
  answerSeconds: number
  /** Pays no decimals, which some phone companies reject. */
  wholeUnits?: boolean | undefined
  /** Also pays people whose payment was returned and whose account is still the same. */
  retry: boolean
  /** A keeper's list. Only its people are paid. The keeper is not trusted: amounts are read from the chain. */
  due?: DueOrders | undefined
}

export interface LeftOut {
  /** People without an order because their last payment to the same account was returned. */
  refusedBefore: number
  /** People of the keeper's list who are not in the vault. */
  notInVault: number
  /** People without an order because they are owed less than their voucher is worth. */
  belowVoucher: number
  /** People without an order because a cash voucher may have paid them. */
  heldForVoucher: number
  /** Says what paying no decimals leaves unpaid, if anything. */
  rounding?: string
  /** Say which other money gets no order, and why. */
  leftOwed?: string[]
}

export const isDueByRun = ({ manifest }: SenderNetwork, due: DueOrders): boolean =>
  due.contract === manifest.payoutRuns?.toLowerCase()

/** @throws NexusError `same-person`; `other-orders` if a keeper's list is for another network, token or officer */
export function requireOwn(network: SenderNetwork, initiator: Address, { approver, asset, due }: DraftRequest): void {
  if (approver === initiator)
    throw inputError('same-person', 'the approver must be another account than the one that signs the orders', {
      approver,
    })
  if (!due) return
  const contract = isDueByRun(network, due) ? due.contract : ordersAt(network.manifest).address
  const own = { chainId: network.manifest.chainId, contract, asset: asset.address, initiator, approver }
  for (const field of ['chainId', 'contract', 'asset', 'initiator', 'approver'] as const)
    if (`${due[field]}` !== `${own[field]}`.toLowerCase())
      throw inputError(
        'other-orders',
        `the keeper's file of due orders is for the ${field} ${due[field]}, not ${own[field]}: check your key, manifest and options`,
        { field },
      )
}
