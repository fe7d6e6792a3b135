/** Gets back the money of single orders whose provider is silent, or whose "paid" was false. */

import type { PlannedCall } from '@nexus/actions/planned-call'
import { withChainErrors } from '@nexus/actions/reading'
import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { tryAgainError } from '@nexus/kit/errors'
import { refusal } from '@nexus/kit/refusal'
import { httpTransport } from '@nexus/runtime/http/transport'
import { decodeFunctionData, encodeFunctionData } from 'viem'
import { type Answers, proverOf } from '../../formats/orders/answers.ts'
import { feedOf, railName } from '../../formats/orders/order.ts'
import { ordersAt } from '../../store/onchain/contract.ts'
import { type KnownOrder, knownOrders, type SenderNetwork } from '../../store/onchain/known-orders.ts'
import { readCommittee, readLatestSequence } from '../../store/onchain/read-committee.ts'
import { anchorData, askMembers } from '../committee.ts'

const TIMEOUT_MS = 30_000

/** "Not paid" can answer an order that a provider took, and correct one that was answered "paid". */
const canBeUnpaid = ({ state, order }: KnownOrder): boolean =>
  state === 'sent' || (state === 'paid' && railName(order.rail) !== 'token')

/**
 * Asks the payment committee to sign that orders of one provider were not paid, and plans the call that anchors this.
 * @throws NexusError `wrong-order`, `no-committee`, `not-confirmed`
 */
export async function planUnpaid(
  network: SenderNetwork,
  ids: readonly string[],
  memberUrls: readonly string[],
): Promise<{ call: PlannedCall; answers: Answers; signatures: number }> {
  const { client, manifest } = network
  const at = ordersAt(manifest)
  const orders = (await withChainErrors(() => knownOrders(network))).filter(({ orderId }) => ids.includes(orderId))
  const [first] = orders
  const wrong = orders.find(one => !canBeUnpaid(one) || one.order.provider !== first?.order.provider)
  if (!first || orders.length < new Set(ids).size || wrong)
    throw refusal(
      'wrong-order',
      'give the IDs of orders that one provider took and that are not returned',
      {
        order: wrong?.orderId ?? null,
      },
      [{ name: 'listOrders', value: true }],
    )
  const feedId = feedOf(manifest.chainId, at.address, first.order.provider)
  const { timestamp } = await withChainErrors(() => client.getBlock())
  const answers: Answers = {
    feedId,
    sequence: Math.max((await readLatestSequence(client, manifest.registry, feedId)) + 1, Number(timestamp) - 86_400),
    from: Number(timestamp) - 86_400,
    to: Number(timestamp),
    answers: orders.map(({ orderId }) => ({ orderId, isPaid: false })),
  }
  const transport = httpTransport()
  const replies = await askMembers(transport, memberUrls, answers, TIMEOUT_MS).finally(() => transport.close())
  const committee = await readCommittee(network.client, network.manifest.registry)
  const { data, signatures } = await anchorData(
    { chainId: manifest.chainId, registry: manifest.registry },
    committee,
    answers,
    replies,
  )
  if (!data)
    throw tryAgainError(
      'not-confirmed',
      `${signatures} of ${committee.quorum} needed members confirm this: ask the others to look`,
      {
        signatures,
        quorum: committee.quorum,
      },
    )
  const { functionName, args = [] } = decodeFunctionData({ abi: evidenceRegistryAbi, data })
  const label = 'state that they were not paid'
  const call = { label, address: manifest.registry, abi: evidenceRegistryAbi, functionName, args }
  return { call, answers, signatures }
}

/** Plans the call that applies final answers of the committee to the orders that they still change. */
export async function planAnswers(
  network: SenderNetwork,
  answers: Answers,
): Promise<{ calls: PlannedCall[]; orders: number }> {
  const at = ordersAt(network.manifest)
  const isPaid = new Map(answers.answers.map(answer => [answer.orderId, answer.isPaid]))
  const orders = (await withChainErrors(() => knownOrders(network))).filter(
    one => isPaid.has(one.orderId) && (isPaid.get(one.orderId) ? one.state === 'sent' : canBeUnpaid(one)),
  )
  const prove = proverOf(answers)
  const data = orders.map(({ orderId, order }) =>
    encodeFunctionData({ abi: at.abi, functionName: 'answer', args: [order, prove(orderId)] }),
  )
  const calls = data.length === 0 ? [] : [{ ...at, label: 'answer', functionName: 'multicall', args: [data] }]
  return { calls, orders: orders.length }
}
