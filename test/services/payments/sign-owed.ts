/** An initiator who signs single orders outside the desk, on terms of its own choice. */
import { withChainErrors } from '@nexus/actions/reading'
import type { OrderFile } from '@nexus/payments/payouts/order-file'
import { createPricer } from '@nexus/payments/payouts/price'
import { type LeftOut, requireOwn } from '@nexus/payments/payouts/request'
import { type OrderRequest, priceAccounts, signDrafts } from '@nexus/payments/payouts/single-orders/draft'
import type { DraftOrder } from '@nexus/payments/store/batches'
import type { SenderNetwork } from '@nexus/payments/store/onchain/known-orders'
import type { Address, LocalAccount } from 'viem'

export interface SignedOrders extends LeftOut {
  file: OrderFile
}

/** Signs an order for each person who is owed money. @throws NexusError `same-person`, `other-orders` */
export async function signOwedOrders(
  network: SenderNetwork,
  initiator: LocalAccount,
  request: OrderRequest,
): Promise<SignedOrders> {
  const { orders, ...leftOut } = await draftOrders(network, initiator.address, request)
  return { file: await signDrafts(network, initiator, orders), ...leftOut }
}

/** The orders without signatures. */
export async function draftOrders(
  network: SenderNetwork,
  initiator: Address,
  request: OrderRequest,
): Promise<LeftOut & { orders: DraftOrder[] }> {
  requireOwn(network, initiator, request)
  const { timestamp } = await withChainErrors(() => network.client.getBlock())
  const pricer = createPricer(request, Number(timestamp) + request.sendSeconds)
  const { orders, notInVault } = await priceAccounts(network, initiator, request, pricer)
  return { orders, ...pricer.leftOut(notInVault) }
}
