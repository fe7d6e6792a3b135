import { decodeOrder, digestOf } from '@nexus/payments/payouts/passkeys/order'
import { readEvents } from '@nexus/runtime/events/read'
import type { Suite } from '../chain/open.ts'
import type { Outcome, Sent, SentOrder } from '../wallet/sent.ts'
import { contractOf, readAccount } from './state.ts'

/** A reorganisation can put an order into a block with an earlier number. */
const REORGANISED_BLOCKS = 8

/** The outcome of an order, whoever sent it. It follows the account's nonce: no gas payer is believed. */
export async function outcomeOfOrder(suite: Suite, sent: Sent, { data, notUntil }: SentOrder): Promise<Outcome> {
  const { order } = decodeOrder(data)
  const { account, nonce, deadline } = order
  const waiting = { kind: 'waiting', sent, isKnown: true } as const
  const state = await readAccount(suite, account)
  if (state.nonce <= nonce) return state.timestamp > deadline ? { kind: 'replaced' } : waiting
  const contract = contractOf(suite)
  const [executed] = await readEvents(suite.client, {
    ...contract,
    eventName: 'OrderExecuted',
    args: { account, nonce },
    fromBlock: BigInt(Math.max(0, notUntil - REORGANISED_BLOCKS)),
    toBlock: state.blockNumber,
  })
  if (!executed) return waiting // some endpoints have events later than states
  if (executed.args.digest !== digestOf(suite.manifest.chainId, contract.address, order)) return { kind: 'replaced' }
  return { kind: 'mined', receipt: await suite.client.getTransactionReceipt({ hash: executed.transactionHash }) }
}
