import { assetAt } from '@nexus/actions/asset'
import { findOrigin } from '@nexus/cover/runs/check'
import { accountOf } from '@nexus/cover/runs/groups'
import { readProgress } from '@nexus/cover/runs/one-line'
import { runsOf } from '@nexus/cover/runs/reader'
import { publicLists } from '@nexus/cover/runs/stores'
import { tryAgainError, verificationError } from '@nexus/kit/errors'
import { formatUtcSeconds } from '@nexus/kit/time'
import { readEvents } from '@nexus/runtime/events/read'
import { type ReceiptCode, receiptCodeOf } from '../formats/orders/receipt-code.ts'
import { ordersAt } from '../store/onchain/contract.ts'
import { type SenderNetwork, STATES } from '../store/onchain/known-orders.ts'
import { findLine } from './line-receipt.ts'

async function findOrder(network: SenderNetwork, { code, blockNumber }: ReceiptCode) {
  const { client } = network
  const at = ordersAt(network.manifest)
  const isOfChain = blockNumber >= network.manifest.deployedAtBlock && blockNumber <= (await client.getBlockNumber())
  const range = { fromBlock: blockNumber, toBlock: blockNumber }
  const opened = isOfChain ? await readEvents(client, { ...at, eventName: 'OrderOpened', strict: true, ...range }) : []
  const found = opened.find(({ args }) => receiptCodeOf(blockNumber, args.orderId) === code)
  if (!found) return undefined
  const { order } = found.args
  // The ID is computed from the order, so the state below is that of these amounts, whatever the endpoint's event says.
  const orderId = await client.readContract({ ...at, functionName: 'orderIdOf', args: [order] })
  const [[state], account] = await Promise.all([
    client.readContract({ ...at, functionName: 'progressOf', args: [orderId] }),
    client.readContract({ ...at, functionName: 'accountOf', args: [order.recipientId] }),
  ])
  return {
    orderId,
    order,
    account,
    state: STATES[state] ?? 'none',
    transaction: found.transactionHash,
    line: undefined,
    inRun: undefined,
  } as const
}

async function findInRun(network: SenderNetwork, wanted: ReceiptCode) {
  if (!network.manifest.payoutRuns) return undefined
  const view = await runsOf(network, publicLists(network)).read()
  const found = await findLine(view, wanted)
  if (!found) return undefined
  const { record, line, order, orderId } = found
  const { state, isKnown } = await readProgress(view, found)
  if (!isKnown)
    throw tryAgainError(
      'list-unread',
      `${wanted.code} was ordered, and its state is unknown: no store gives the latest list of its run. Try again later`,
    )
  const id = findOrigin(view, record, line.origin)?.source.id ?? line.origin
  return {
    orderId,
    order,
    account: accountOf(view.payoutRuns, { ...record.run, id }),
    state: state === 'open' && record.taken ? 'sent' : state,
    transaction: record.opened.transactionHash,
    line: { runId: record.runId, number: line.number },
    /** Gives what `readLineStatement` needs. */
    inRun: () => ({ view, found }),
  } as const
}

/**
 * Finds the payment of a receipt. The code names its block and line, so the cost does not grow with the number of payments.
 * @throws NexusError `no-such-payment`, `list-unread`
 */
export async function findReceipt(network: SenderNetwork, wanted: ReceiptCode) {
  const { code, blockNumber, line } = wanted
  const found = await (line === undefined ? findOrder(network, wanted) : findInRun(network, wanted))
  if (!found)
    throw verificationError(
      'no-such-payment',
      `no payment of this network has the code ${code}: check it for typing errors`,
      { code },
    )
  const [asset, { timestamp }] = await Promise.all([
    assetAt(network, found.order.asset),
    network.client.getBlock({ blockNumber }),
  ])
  return { ...found, asset, approvedAt: formatUtcSeconds(Number(timestamp)) }
}
