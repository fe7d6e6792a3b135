import type { Log } from '@nexus/runtime/service/log'
import { findDoubtedOrders, recordOrders } from '../../policies/journal.ts'
import { recordRefusal } from '../../policies/local-currency/account-orders.ts'
import { findAnsweredOrders, findOrders, type KnownOrder, type OpenedOrder, watchedOrders } from '../../store/orders.ts'
import { type Admission, admitOrder, WAIT_CAUSES, type WaitCause } from '../admission.ts'
import { handOver } from '../hand-over.ts'

export type OrderCallName = 'markSent' | 'reportPaid' | 'giveBack' | 'releaseBond'

export interface PayDeps extends Admission {
  /** On the book: those of the orders that nobody has forged there. */
  verifyOrders?: ((orders: KnownOrder[]) => Promise<KnownOrder[]>) | undefined
  /** Orders that a reorganisation could still take back. They are taken now, and paid once that is final. */
  fresh?: readonly OpenedOrder[]
  /** Has the contract called for an order, once. */
  call(step: OrderCallName, order: OpenedOrder): void
  /** Whether it was called and has not refused. What is known of the order can be older. */
  isCalled?(step: OrderCallName, order: OpenedOrder): boolean
  onWait?(cause: WaitCause): void
  nowSeconds(): number
  /** How long the contract keeps the bond of a paid order. */
  bondSeconds?: number | undefined
  log: Log
}

/** How long contracts of earlier releases keep the bond of a paid order. */
const RELEASED_BOND_SECONDS = 14 * 86_400

/**
 * Brings each order as far as it can be. Safe to repeat, and to stop at any moment.
 * @returns how many answers of the provider somebody has to look at
 */
export async function payOrders(deps: PayDeps): Promise<number> {
  const { store, rail } = deps
  const problems = await rail.refresh()
  store.atomically(() => {
    for (const payment of rail.lost?.() ?? [])
      store.run("UPDATE fiat_orders SET is_handed = 0 WHERE payment_id = ? AND state = 'sent'", payment)
  })
  for (const order of findOrders(store, "run_id IS NULL AND state = 'open'")) await take(deps, order)
  for (const order of deps.fresh ?? []) await take(deps, order, true)
  await send(deps)
  for (const order of findAnsweredOrders(store)) read(deps, order)
  for (const order of watchedOrders(store, deps.nowSeconds() - (deps.bondSeconds ?? RELEASED_BOND_SECONDS)))
    watch(deps, order)
  return problems
}

async function take(deps: PayDeps, known: OpenedOrder, isFresh = false): Promise<void> {
  const { call, log } = deps
  const { orderId } = known
  // it is paid as soon as the chain is final: giving it back now would pay the person twice
  if (deps.isCalled?.('markSent', known)) return
  const admitted = await admitOrder(deps, known, deps.nowSeconds(), isFresh)
  if (admitted.kind === 'payable') call('markSent', known)
  else if (admitted.kind === 'waits') {
    const { cause } = admitted
    log[cause === 'rate' || cause === 'screening' ? 'warn' : 'debug']({ order: orderId }, WAIT_CAUSES[cause])
    deps.onWait?.(cause)
  } else if (!isFresh) {
    log.warn({ order: orderId, problem: admitted.problem }, 'order refused')
    recordRefusal(deps.store, orderId, admitted.problem)
    call('giveBack', known)
  }
}

async function send(deps: PayDeps): Promise<void> {
  const { store, vault, rail, call, isCalled, verifyOrders } = deps
  const sent = findOrders(store, "run_id IS NULL AND state = 'sent' AND is_handed = 0")
  const due = verifyOrders ? await verifyOrders(sent) : sent
  const { payable = [], nameless = [] } = Object.groupBy(due, ({ order }) =>
    vault.get(order.payee) ? 'payable' : 'nameless',
  )
  const isOwn = (known: KnownOrder) => isCalled?.('markSent', known) ?? true
  // A restored book can lack the very payee whom its newer copy has paid. A voucher cannot be followed without its account.
  const held = new Set([
    ...recordOrders(store, payable, isOwn),
    ...findDoubtedOrders(store, rail.name === 'cash' ? [] : nameless, isOwn),
  ])
  for (const known of await handOver(deps, due, held)) if (known.sentAt === null) call('giveBack', known) // it never reached the rail
}

function read({ rail, call, log }: PayDeps, known: KnownOrder): void {
  const { orderId, paymentId: payment } = known
  const answer = rail.ask(payment)
  if (answer.kind === 'paid' && !known.isReported) call('reportPaid', known)
  if (answer.kind !== 'refused') return
  log.info({ order: orderId, payment, reason: answer.reason }, 'payment refused')
  call('giveBack', known)
}

/** A bank can return a payment after weeks. */
function watch({ rail, call, nowSeconds, bondSeconds = RELEASED_BOND_SECONDS }: PayDeps, known: KnownOrder): void {
  if (!known.isHanded) return // paid in tokens, or by an earlier ledger
  const answer = rail.ask(known.paymentId)
  if (answer.kind === 'refused') call('giveBack', known)
  else if (answer.kind === 'unknown' && answer.isContradictory) return
  else if (known.hasBond && nowSeconds() >= known.since + bondSeconds) call('releaseBond', known)
}
