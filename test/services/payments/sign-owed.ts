/** An initiator who signs single orders outside the desk, on terms of its own choice. */
import { reading } from '@nexus/actions/reading'
import { type OrderRequest, priceAccounts, signDrafts } from '@nexus/payments/payouts/legacy/draft'
import type { OrderFile } from '@nexus/payments/payouts/order-file'
import { createPricer } from '@nexus/payments/payouts/price'
import { type LeftOut, requireOwn } from '@nexus/payments/payouts/request'
import type { DraftOrder } from '@nexus/payments/store/batches'
import type { Network } from '@nexus/payments/store/onchain/known-orders'
import type { Address, LocalAccount } from 'viem'

export interface SignedOrders extends LeftOut {
  file: OrderFile
}

/** Signs an order for each person who is owed money. @throws NexusError `same-person`, `other-orders` */
export async function signOwedOrders(
  network: Network,
  initiator: LocalAccount,
  request: OrderRequest,
): Promise<SignedOrders> {
  const { orders, ...leftOut } = await draftOrders(network, initiator.address, request)
  return { file: await signDrafts(network, initiator, orders), ...leftOut }
}

/** The orders without signatures. */
export async function draftOrders(
  network: Network,
  initiator: Address,
  request: OrderRequest,
): Promise<LeftOut & { orders: DraftOrder[] }> {
  requireOwn(network, initiator, request)
  const { timestamp } = await reading(() => network.client.getBlock())
  const pricer = createPricer(request, Number(timestamp) + request.sendSeconds)
  const { orders, notInVault } = await priceAccounts(network, initiator, request, pricer)
  return { orders, ...pricer.leftOut(notInVault) }
}
