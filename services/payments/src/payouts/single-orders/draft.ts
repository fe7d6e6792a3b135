/** Single orders, for the money in people's own accounts. */
import { type Address, type LocalAccount, zeroHash } from 'viem'
import {
  currencyHex,
  type Order,
  orderIdOf,
  orderTypedData,
  railHex,
  recipientIdOf,
} from '../../formats/orders/order.ts'
import type { DraftOrder } from '../../store/batches.ts'
import { readAllOwed } from '../../store/onchain/chain.ts'
import { ordersAt } from '../../store/onchain/contract.ts'
import type { SenderNetwork } from '../../store/onchain/known-orders.ts'
import { railOf } from '../../transfers/rail/files.ts'
import type { OrderFile } from '../order-file.ts'
import type { Pricer } from '../price.ts'
import type { DraftPayee, DraftRequest } from '../request.ts'
import { openClaims, readHistories } from './claims.ts'

export interface OrderRequest extends DraftRequest {
  people: readonly DraftPayee[]
}

export async function signDrafts(
  { manifest }: SenderNetwork,
  initiator: LocalAccount,
  orders: readonly DraftOrder[],
): Promise<OrderFile> {
  const file: OrderFile = { chainId: manifest.chainId, contract: ordersAt(manifest).address, orders: [] }
  for (const draft of orders)
    file.orders.push({
      ...draft,
      signature: await initiator.signTypedData(orderTypedData(file.chainId, file.contract, draft.order)),
    })
  return file
}

export async function priceAccounts(
  network: SenderNetwork,
  initiator: Address,
  request: OrderRequest,
  pricer: Pricer,
): Promise<{ orders: DraftOrder[]; notInVault: number }> {
  const { approver, provider, template, asset, due } = request
  const idOf = (order: Order) => orderIdOf(network.manifest.chainId, ordersAt(network.manifest).address, order)
  const wanted = due && new Set(due.owed.map(({ recipientId }) => recipientId))
  const chosen = request.people
    .map(person => {
      const recipient = { initiator, approver, id: person.id }
      return { person, recipient, recipientId: recipientIdOf(recipient) }
    })
    .filter(({ recipientId }) => wanted?.has(recipientId) ?? true)
  const notInVault = wanted ? wanted.size - chosen.length : 0
  const orders: DraftOrder[] = []
  if (chosen.length === 0) return { orders, notInVault }
  const owed = await readAllOwed(
    network,
    chosen.map(({ recipient }) => recipient),
    asset.address,
  )
  const history = await readHistories(network)
  const readClaims = await openClaims(request.book, network, asset.address, history)
  for (const [n, { person, recipient, recipientId }] of chosen.entries()) {
    const funds = { ...(await readClaims(recipientId, owed[n] ?? 0n)), earlier: history.get(recipientId) ?? [] }
    for (const { assets, amount, answerBy, replaced } of await pricer.price(person, funds)) {
      const order: Order = {
        recipientId,
        asset: asset.address,
        assets,
        amount,
        currency: currencyHex(template.currency),
        rail: railHex(railOf(template)),
        provider,
        payee: person.payee,
        sendBy: pricer.sendBy,
        answerBy,
        replaces: replaced ? idOf(replaced) : zeroHash,
      }
      orders.push({ orderId: idOf(order), recipient, order })
    }
  }
  return { orders, notInVault }
}
