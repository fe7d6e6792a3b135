import type { Hex } from '@nexus/kit/canonical'
import type { Log } from '@nexus/runtime/log'
import type { Store } from '@nexus/runtime/sqlite'
import { findDoubtedOrders, recordOrders } from '../journal/bridge.ts'
import type { PayeeVerdict } from '../payees/guard.ts'
import type { Screened } from '../sanctions/check-result.ts'
import { recordRefusal } from '../shillings/account-orders.ts'
import { findOrderRate, type OfferRate } from '../shillings/offer-rates.ts'
import type { PublishedRates } from '../shillings/publish.ts'
import { type Accepted, isPayable, restIn } from '../shillings/rate-rule.ts'
import { findAnsweredOrders, findOrders, type KnownOrder, type OpenedOrder, ordersIn, watchedOrders } from './book.ts'
import { currencyCode, type Order, railName } from './order.ts'
import type { Rail, Transfer } from './rail.ts'
import type { Payee, Vault, VaultEntry } from './vault-types.ts'

export { type Accepted, isWorth } from '../shillings/rate-rule.ts'

export type Step = 'markSent' | 'reportPaid' | 'giveBack' | 'releaseBond'

export interface PayDeps {
  store: Store
  vault: Pick<Vault, 'get'>
  rail: Rail
  accepts: readonly Accepted[]
  /** The rates that this bridge has promised as a seller. It pays them whatever `accepts` says. */
  rates?: Pick<PublishedRates, 'find'> | undefined
  /** On the book: only these accounts get those rates and their rests, because a sale can be forged there. */
  isOwnAccount?: ((order: Order) => boolean) | undefined
  /** Whether somebody may be paid. Without a clear answer, or with a `question` for a person, the order waits. */
  screen?: ((payee: VaultEntry, orderId: Hex) => Promise<Screened | 'question'>) | undefined
  /** On the book: whether the order's payee is the approved one. */
  checkPayee?: ((order: Order) => PayeeVerdict) | undefined
  /** On the book: those of the orders that nobody has forged there. */
  verifyOrders?: ((orders: KnownOrder[]) => Promise<KnownOrder[]>) | undefined
  /** Orders that a reorganisation could still take back. They are taken now, and paid once that is final. */
  fresh?: readonly OpenedOrder[]
  /** Has the contract called for an order, once. */
  call(step: Step, order: OpenedOrder): void
  /** Whether it was called and has not refused. What is known of the order can be older. */
  isCalled?(step: Step, order: OpenedOrder): boolean
  nowSeconds(): number
  /** How long the contract keeps the bond of a paid order. */
  bondSeconds?: number | undefined
  log: Log
}

/** The provider is asked about a held payment by its ID alone. */
const NOBODY: Payee = { name: '', to: '', bank: '', town: '', country: '' }
/** Banks answer within days; with less time, an order is not taken. */
const MIN_ANSWER_SECONDS = 3 * 86_400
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
  for (const order of ordersIn(store, 'open')) await take(deps, order)
  for (const order of deps.fresh ?? []) await take(deps, order, true)
  await handOver(deps)
  for (const order of findAnsweredOrders(store)) read(deps, order)
  for (const order of watchedOrders(store, deps.nowSeconds() - (deps.bondSeconds ?? RELEASED_BOND_SECONDS)))
    watch(deps, order)
  return problems
}

async function take(deps: PayDeps, known: OpenedOrder, isFresh = false): Promise<void> {
  const { vault, call, log, screen } = deps
  const { orderId, order } = known
  // it is paid as soon as the chain is final: giving it back now would pay the person twice
  if (deps.isCalled?.('markSent', known)) return
  const named = deps.rates && deps.isOwnAccount?.(order) !== false ? findOrderRate(deps.store, order) : undefined
  const rate = named && deps.rates?.find(named.cover)
  if (named && !rate) return log.warn({ order: orderId }, "the offer's rate is not verified yet")
  // Only the book's order of events tells a rest from its repeat.
  if (isFresh && rate && restIn(order, rate) > 0n) return
  const payee = vault.get(order.payee)
  const screened = payee && screen ? await screen(payee, orderId) : 'clear'
  const verdict = payee ? deps.checkPayee?.(order) : undefined
  const problem =
    problemOf(deps, known, payee, rate) ??
    (verdict?.kind === 'refused' ? verdict.problem : null) ??
    (screened === 'hit' ? 'the sanctions check found the name' : null)
  if (problem !== null && isFresh) return // there is time to give it back
  if (problem !== null) {
    log.warn({ order: orderId, problem }, 'order refused')
    recordRefusal(deps.store, orderId, problem)
    call('giveBack', known)
  } else if (screened === 'unknown') log.warn({ order: orderId }, 'the sanctions check gave no clear answer')
  else if (verdict?.kind === 'unsigned')
    log.debug({ order: orderId }, "a changed payee waits for the approver's signature")
  else if (screened === 'question') log.debug({ order: orderId }, 'a hit of the sanctions check waits for a person')
  else if (deps.rail.isReady?.(order) === false) log.debug({ order: orderId }, "the voucher's list is not in out/ yet")
  else if (payee) call('markSent', known)
  else log.debug({ order: orderId }, 'the payee is not in the vault yet') // there is time until `sendBy`
}

function problemOf(
  { store, rail, accepts, nowSeconds }: PayDeps,
  known: OpenedOrder,
  payee: Payee | null,
  rate: OfferRate | undefined,
): string | null {
  const { order } = known
  if (nowSeconds() >= order.sendBy) return 'it was not sent in time'
  if (railName(order.rail) !== rail.name || currencyCode(order.currency) !== rail.currency)
    return `this provider pays ${rail.currency} by ${rail.name}`
  if (order.answerBy - nowSeconds() < MIN_ANSWER_SECONDS) return 'the time to answer is too short'
  if (!isPayable(store, known, rate, accepts)) return 'the amount is above the agreed rate'
  return payee && (rail.check(payee) ?? rail.checkOrder?.(order, payee) ?? null)
}

/**
 * INV-FIAT-6: the ledger knows of a payment before the rail does. After a stop in between, the rail gets the same bytes again; once it has
 * them, it is only asked.
 */
async function handOver({ store, vault, rail, call, isCalled, verifyOrders, log }: PayDeps): Promise<void> {
  const now = new Date().toISOString()
  const transfers: (Transfer & { orderId: Hex })[] = []
  const sent = findOrders(store, "state = 'sent' AND is_handed = 0")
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
  if (held.size > 0)
    log.error({ orders: held.size }, 'orders are held: another copy of this database may have paid them')
  for (const known of due) {
    const { orderId, paymentId, order, sentAt } = known
    const payee = vault.get(order.payee) ?? (held.has(known) ? NOBODY : null)
    if (payee)
      transfers.push({
        orderId,
        id: paymentId,
        payee,
        amount: order.amount,
        sentAt: sentAt ?? now,
        isHeld: held.has(known),
      })
    else {
      log.error({ order: orderId }, 'the payee is not in the vault any more')
      if (sentAt === null) call('giveBack', known) // it never reached the rail
    }
  }
  if (transfers.length === 0) return
  store.atomically(() => {
    for (const { sentAt, orderId } of transfers)
      store.run('UPDATE fiat_orders SET sent_at = ? WHERE order_id = ?', sentAt, orderId)
  })
  await rail.send(transfers)
  store.atomically(() => {
    for (const { orderId } of transfers) store.run('UPDATE fiat_orders SET is_handed = 1 WHERE order_id = ?', orderId)
  })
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
