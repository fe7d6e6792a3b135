import { assetAt } from '@nexus/cover/onchain/asset'
import { verificationError } from '@nexus/kit/errors'
import { formatUtcSeconds } from '@nexus/kit/time'
import { readEvents } from '@nexus/runtime/events'
import { ordersAt } from './contract.ts'
import { type Network, STATES } from './known-orders.ts'
import { receiptCodeOf } from './receipt-code.ts'

/**
 * Finds the payment of a receipt. The code names the block of its order, so the cost does not grow with the age of the chain.
 * @throws NexusError `no-such-payment`
 */
export async function findReceipt(network: Network, { code, blockNumber }: { code: string; blockNumber: bigint }) {
  const { client } = network
  const at = ordersAt(network.manifest)
  const isOfChain = blockNumber >= network.manifest.deployedAtBlock && blockNumber <= (await client.getBlockNumber())
  const range = { fromBlock: blockNumber, toBlock: blockNumber }
  const opened = isOfChain ? await readEvents(client, { ...at, eventName: 'OrderOpened', strict: true, ...range }) : []
  const found = opened.find(({ args }) => receiptCodeOf(blockNumber, args.orderId) === code)
  if (!found)
    throw verificationError(
      'no-such-payment',
      `no payment of this network has the code ${code}: check it for typing errors`,
      { code },
    )
  const { order } = found.args
  // The ID is computed from the order, so the state below is that of these amounts, whatever the endpoint's event says.
  const orderId = await client.readContract({ ...at, functionName: 'orderIdOf', args: [order] })
  const [[state], account, asset, { timestamp }] = await Promise.all([
    client.readContract({ ...at, functionName: 'progressOf', args: [orderId] }),
    client.readContract({ ...at, functionName: 'accountOf', args: [order.recipientId] }),
    assetAt(network, order.asset),
    client.getBlock({ blockNumber }),
  ])
  const approvedAt = formatUtcSeconds(Number(timestamp))
  return {
    orderId,
    order,
    account,
    asset,
    approvedAt,
    state: STATES[state] ?? 'none',
    transaction: found.transactionHash,
  }
}
