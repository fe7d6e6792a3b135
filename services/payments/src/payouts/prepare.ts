import type { Asset } from '@nexus/cover/onchain/asset'
import { hasFunction } from '@nexus/cover/onchain/has-function'
import { scaleDecimal } from '@nexus/kit/decimal'
import { inputError } from '@nexus/kit/errors'
import { DAY } from '@nexus/kit/time'
import type { Store } from '@nexus/runtime/sqlite'
import { type Address, getAbiItem, type Hex, toFunctionSignature } from 'viem'
import { currencyDecimals } from '../currency.ts'
import { ordersAt } from '../fiat-bridge/contract.ts'
import { recipientIdOf } from '../fiat-bridge/order.ts'
import { draftOrders } from '../fiat-bridge/sign-orders.ts'
import { findPayees, listPayees, listRecipientKeys, type RegisteredPayee } from '../register/payees.ts'
import { carryHits } from '../sanctions/earlier-hits.ts'
import { sumOf } from '../shillings/amounts.ts'
import { openClaims } from '../shillings/claims.ts'
import { recordDayRate, requireRate } from '../shillings/day-rate.ts'
import type { Template } from '../template.ts'
import { listOrders, listPending } from './batches.ts'
import { dustAssets, readAllOwed } from './chain.ts'
import { followOrders, type PayoutDeps } from './follow.ts'
import { dropBatch, recordBatch } from './record.ts'

/** Who acts for a programme's people, and who pays them. */
export interface PayoutTerms {
  initiator: Address
  approver: Address
  provider: Address
  template: Template
  asset: Asset
  wholeUnits?: boolean | undefined
}

export interface OwedPayout extends RegisteredPayee {
  assets: bigint
  /** What is promised at published rates, with any rest, and the tokens that it takes. */
  promised?: { amount: bigint; assets: bigint }
}

/** The people with an order that is not on chain yet, by their ID there. */
export const findOrdered = (store: Store, state: 'imported' | 'sent'): Set<Hex> =>
  new Set(
    listPending(store, state).flatMap(number =>
      listOrders(store, number)
        .filter(one => one.isPending)
        .map(one => one.recipient.id),
    ),
  )

/** Who has money on chain or a rest to get, also if she is held. It leaves out the two cents or less that rounding leaves behind. */
export async function listOwedPayouts(
  { store, vault, network }: PayoutDeps,
  { initiator, approver, asset, template, wholeUnits }: PayoutTerms,
): Promise<OwedPayout[]> {
  const ids = listRecipientKeys(store, vault)
  const owed = await readAllOwed(
    network,
    ids.map(id => ({ initiator, approver, id })),
    asset.address,
  )
  const dust = dustAssets(asset)
  const minAmount = wholeUnits ? 10n ** BigInt(currencyDecimals(template.currency)) : 1n
  const readClaims = await openClaims(store, network, asset.address)
  const found: OwedPayout[] = []
  const due = new Map(ids.flatMap((id, n) => (owed[n] ? [[id, owed[n]] as const] : [])))
  for (const payee of await findPayees(store, vault, new Set(due.keys()))) {
    const assets = due.get(payee.id) ?? 0n
    const { claims } = await readClaims(recipientIdOf({ initiator, approver, id: payee.id }), assets)
    const own = claims.filter(({ rate }) => rate.currency === template.currency)
    const promised = { amount: sumOf(own, 'amount'), assets: sumOf(own, 'assets') }
    if (own.some(({ amount }) => amount >= minAmount)) found.push({ ...payee, assets, promised })
    else if (assets - promised.assets > dust) found.push({ ...payee, assets })
  }
  return found
}

export interface Preparation {
  /** The day's rate: units of the currency for one token, such as `129.50`. Money with a published rate needs none. */
  rate?: string | undefined
  /** Pays no more than the tokens are worth at that rate. The rest stays owed. */
  todaysValue?: boolean | undefined
  /** Also orders for people whose last order to the same number was returned. */
  retry?: boolean | undefined
  by: string
  at: string
}

/** Drafts an order for everybody who is owed money, in place of a batch that waits. @returns its import @throws NexusError `bad-rate`, `nobody-to-pay` */
export async function preparePayouts(
  deps: PayoutDeps,
  terms: PayoutTerms,
  { rate, todaysValue, retry = false, by, at }: Preparation,
): Promise<number> {
  const { store, vault, network } = deps
  const { template, asset } = terms
  const rateWad = rate === undefined ? 0n : scaleDecimal(requireRate(rate), 18)
  await followOrders({ ...deps, terms }, at, template)
  const ordered = findOrdered(store, 'sent')
  const people = listPayees(store, vault).filter(({ id, held }) => held === null && !ordered.has(id))
  const request = {
    ...terms,
    people,
    rateWad,
    book: store,
    todaysValue,
    retry,
    sendSeconds: 7 * DAY,
    answerSeconds: 21 * DAY,
  }
  const drafted = await draftOrders(network, terms.initiator, request)
  const { address: contract, abi } = ordersAt(network.manifest)
  const signsOnce = await hasFunction(network, contract, toFunctionSignature(getAbiItem({ abi, name: 'openBatch' })))
  return store.atomically(() => {
    const approvedSince = findOrdered(store, 'sent')
    const orders = drafted.orders.filter(({ recipient }) => !approvedSince.has(recipient.id))
    if (orders.length === 0) {
      const why =
        drafted.refusedBefore > 0
          ? `: ${drafted.refusedBefore} were refused before. Correct their numbers, or try the same ones again`
          : ''
      throw inputError('nobody-to-pay', [`nobody can get an order now${why}`, ...(drafted.leftOwed ?? [])].join('. '))
    }
    for (const number of listPending(store, 'imported')) dropBatch(store, number)
    const number = recordBatch(store, vault, {
      orders,
      template,
      by,
      at,
      chainId: network.manifest.chainId,
      contract,
      asset,
      signsOnce,
      rounding: drafted.rounding,
      leftOwed: drafted.leftOwed,
    })
    recordDayRate(store, orders, rate)
    carryHits(store, number)
    return number
  })
}
