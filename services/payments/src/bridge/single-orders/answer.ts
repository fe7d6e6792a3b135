import { fiatOrdersAbi } from '@nexus/chain/abi/FiatOrders'
import { isFinal } from '@nexus/chain/states'
import type { Hex } from '@nexus/kit/canonical'
import type { Store } from '@nexus/runtime/database/sqlite'
import type { Registry } from '@nexus/runtime/evidence-registry/registry'
import type { Call } from '@nexus/runtime/sender/calls'
import { type Clock, systemClock } from '@nexus/runtime/service/clock'
import type { Log } from '@nexus/runtime/service/log'
import { encodeFunctionData } from 'viem'
import { type Answers, aepIdOf, proverOf } from '../../formats/orders/answers.ts'
import { holdOrders, readHolds, releaseOrders } from '../../store/holds.ts'
import { findOrders, type OpenedOrder, orderOf } from '../../store/orders.ts'
import type { Rail } from '../../transfers/rail/rail.ts'
import { anchorData, findDenied, packOf, type Reply } from '../committee.ts'

/** `asking` → `done`, once all its orders are answered; → `denied` if members do not confirm it; → `dropped` if it lost its number, or a ruling voids it. */
type PackState = 'asking' | 'done' | 'denied' | 'dropped'

export interface CommitteeDeps {
  store: Store
  registry: Pick<Registry, 'configuration' | 'latestSequence' | 'stateOf' | 'head'>
  at: { chainId: number; registry: Hex }
  /** Of the provider's answers. */
  feedId: Hex
  /** By its former accounts, in lower case. Their orders can no longer be reported. */
  formerFeeds?: ReadonlyMap<string, Hex>
  rail: Pick<Rail, 'ask'>
  /** Has all members look at answers. */
  ask(answers: Answers): Promise<Reply[]>
  submit(call: Call): void
  /** Whether a call waits for its transaction. */
  isUnderWay(key: string): boolean
  /** Has the contract of the orders called once for a key. */
  call(key: string, dataOf: () => Hex): void
  log: Log
  clock?: Pick<Clock, 'nowMs'>
}

/** Has the payment committee answer for what was paid, and brings final answers to the orders. Safe to repeat. */
export async function answerOrders(deps: CommitteeDeps): Promise<void> {
  const { store } = deps
  const open = store.all<{ aep_id: Hex }>("SELECT aep_id FROM answer_packs WHERE state = 'asking' ORDER BY sequence")
  let isAsking = false
  let isPending = false
  for (const [n, { aep_id: aepId }] of open.entries()) {
    // Packs become final in their order, and only the last can lack its anchor.
    if (isPending && n < open.length - 1) continue
    const answers = packOf(store, aepId)
    const state = answers && (await bringOn(deps, aepId, answers))
    isAsking ||= state === 'none'
    isPending ||= state === 'anchored'
  }
  if (!isAsking) await propose(deps)
}

/** A member asks its provider about each. */
const MAX_ANSWERS = 500

async function propose(deps: CommitteeDeps): Promise<void> {
  const { store, registry, formerFeeds = new Map<string, Hex>(), rail, clock = systemClock } = deps
  const feedFor = ({ order }: OpenedOrder) => formerFeeds.get(order.provider.toLowerCase()) ?? deps.feedId
  const head = registry.head()
  const holds = readHolds(store, clock.nowMs())
  const isDue = `is_reported = 1${' OR provider = ?'.repeat(formerFeeds.size)}`
  const unasked = findOrders(
    store,
    `run_id IS NULL AND state = 'sent' AND (${isDue}) AND aep_id IS NULL`,
    ...formerFeeds.keys(),
  )
  const choose = (hold: 'due' | undefined) =>
    unasked
      .values()
      .filter(({ orderId, paymentId }) => holds.get(orderId) === hold && rail.ask(paymentId).kind === 'paid')
      .take(MAX_ANSWERS)
      .toArray()
  const fresh = choose(undefined)
  const chosen = fresh.length > 0 ? fresh : choose('due')
  if (!chosen[0] || !head) return
  const feedId = feedFor(chosen[0])
  const paid = chosen.filter(known => feedFor(known) === feedId)
  const last = store.get<{ last: number | null }>('SELECT max(sequence) AS last FROM answer_packs')?.last ?? 0
  const anchored = await registry.latestSequence(feedId)
  const answers: Answers = {
    feedId,
    // The last pack may have failed because restored members sign only numbers above the time of their restart.
    sequence: last > anchored ? Math.max(last + 1, head.timestamp - 86_400) : anchored + 1,
    from: head.timestamp - 86_400,
    to: head.timestamp,
    answers: paid.map(({ orderId }) => ({ orderId, isPaid: true })),
  }
  const aepId = aepIdOf(answers)
  store.atomically(() => {
    store.run(
      "INSERT INTO answer_packs (aep_id, sequence, answers, state) VALUES (?, ?, ?, 'asking')",
      aepId,
      answers.sequence,
      JSON.stringify(answers),
    )
    for (const { orderId } of paid) store.run('UPDATE fiat_orders SET aep_id = ? WHERE order_id = ?', aepId, orderId)
  })
}

/** @returns the state of the pack on chain */
async function bringOn(deps: CommitteeDeps, aepId: Hex, answers: Answers) {
  const { store, registry, call, log } = deps
  const end = (state: PackState) =>
    store.atomically(() => {
      // Only the number of the last one matters.
      if (state === 'denied')
        store.run("DELETE FROM answer_packs WHERE state = 'denied' AND sequence < ?", answers.sequence)
      store.run('UPDATE answer_packs SET state = ? WHERE aep_id = ?', state, aepId)
      if (state !== 'done') store.run('UPDATE fiat_orders SET aep_id = NULL WHERE aep_id = ?', aepId)
    })
  const state = await registry.stateOf(aepId)
  const next = state === 'none' ? await anchor(deps, aepId, answers) : 'asking'
  if (next !== 'asking') end(next)
  if (state === 'void') {
    log.error({ aepId }, 'a ruling voided answers on our orders: look what was wrong')
    end('dropped')
  }
  if (!isFinal(state)) return state
  const waiting = answers.answers
    .flatMap(({ orderId }) => orderOf(store, orderId) ?? [])
    .filter(one => one.state === 'sent')
  let prove: ReturnType<typeof proverOf> | undefined
  for (const { orderId, order } of waiting)
    call(`answer:${orderId}:${aepId}`, () => {
      prove ??= proverOf(answers)
      return encodeFunctionData({ abi: fiatOrdersAbi, functionName: 'answer', args: [order, prove(orderId)] })
    })
  if (waiting.length === 0) end('done')
  return state
}

async function anchor(deps: CommitteeDeps, aepId: Hex, answers: Answers): Promise<PackState> {
  const { store, registry, at, ask, submit, isUnderWay, log, clock = systemClock } = deps
  const key = `anchor:${aepId}`
  const committee = registry.configuration()
  if (!committee || isUnderWay(key)) return 'asking'
  const orderIds = answers.answers.map(({ orderId }) => orderId)
  const holds = readHolds(store, clock.nowMs())
  if (orderIds.every(orderId => holds.get(orderId) === 'paused')) return 'asking'
  // Another pack can have taken its number, such as one of `nexus fiat unpaid`.
  if ((await registry.latestSequence(answers.feedId)) >= answers.sequence)
    return (await registry.stateOf(aepId)) === 'none' ? 'dropped' : 'asking'
  const replies = await ask(answers)
  const { data, signatures, unconfirmed } = await anchorData(at, committee, answers, replies)
  if (data) {
    releaseOrders(store, orderIds)
    submit({ key, to: at.registry, data })
    return 'asking'
  }
  log.info({ aepId, signatures, unconfirmed, quorum: committee.quorum }, 'too few members confirm the answers')
  const denied = findDenied(orderIds, replies, committee.quorum - signatures)
  holdOrders(store, denied ?? orderIds, denied ? 'denied' : 'silent', clock.nowMs())
  return denied ? 'denied' : 'asking'
}
