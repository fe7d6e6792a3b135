/** A member's own look at the provider, for the lines of a run. */
import type { RunRecord } from '@nexus/cover/runs/history'
import { isMarked } from '@nexus/cover/runs/rule'
import type { RunsView } from '@nexus/cover/runs/view'
import type { Store } from '@nexus/runtime/database/sqlite'
import type { Hex } from 'viem'
import { linePaymentId } from '../../formats/orders/order.ts'
import { heardOf } from '../../store/heard.ts'
import { stateOf, type Word } from '../../store/verdict.ts'
import type { Sight } from '../confirm.ts'
import type { Observation } from './findings.ts'
import { pageLines } from './lines.ts'

export interface ObserveDeps {
  store: Store
  /** The IDs of lines and runs that people at this institution found not to be paid. */
  readUnpaid(): ReadonlySet<string>
  applyDecision(orderId: Hex, payment: string): void
}

interface Subject {
  view: RunsView
  record: RunRecord
  sight: Sight
  /** Whether somebody says that the line is paid. One request then settles it. */
  isCalledPaid?: ((number: number) => boolean) | undefined
}

/** All lines, because a file of answers that names an unknown payment is read again each time. */
async function expectLines(store: Store, { view, record, sight }: Subject): Promise<void> {
  const { runId, run } = record
  if (store.get('SELECT id FROM payments WHERE id = ?', linePaymentId(runId, run.count - 1))) return
  for await (const lines of pageLines(view, record))
    store.atomically(() => {
      for (const { number, amount } of lines) sight.answers.expect({ id: linePaymentId(runId, number), amount })
    })
}

/** @param isKnown whether the provider has the payment, if it was asked that */
function toAnswer(store: Store, sight: Sight, id: string, isKnown: boolean | 'unclear' | undefined): Observation {
  const { kind } = sight.answers.ask(id)
  if (kind === 'paid') return { answer: 'paid' }
  const heard = heardOf(store, id)
  const has = (...words: Word[]) => heard.some(({ said }) => words.includes(said))
  const wasPaid = has('settled', 'booked', 'returned', 'found paid')
  // A connection calls a payment refused once it has been missing for a while. But the bridge may not have sent it yet.
  if (!wasPaid && (isKnown === false || isKnown === 'unclear'))
    return { answer: isKnown === false ? 'missing' : 'unknown', isFoundUnpaid: has('found unpaid') }
  if (kind === 'refused') return { answer: 'refused', wasPaid }
  return { answer: has('refused', 'file refused') && stateOf(heard) === 'refused' ? 'failed' : 'unknown', wasPaid }
}

export async function observeLines(
  { store, readUnpaid, applyDecision }: ObserveDeps,
  subject: Subject,
  numbers: readonly number[],
): Promise<(number: number) => Observation> {
  const { view, record, sight, isCalledPaid } = subject
  const { runId, run } = record
  await expectLines(store, subject)
  const asked: { id: string; amount: bigint; currency: Hex }[] = []
  const doubted: string[] = []
  // A provider can pay after it has refused, so only what is known to be paid is not asked again.
  for await (const lines of pageLines(view, record, numbers))
    for (const { number, amount } of lines) {
      const id = linePaymentId(runId, number)
      const [isSaid, isSeen] = [isCalledPaid?.(number), sight.answers.ask(id).kind === 'paid']
      if (!isSaid || !isSeen) asked.push({ id, amount, currency: run.currency })
      if (!isSaid && !isSeen && isMarked(run)) doubted.push(id)
    }
  const known = await sight.lookUp(doubted)
  if (numbers.length > 0) {
    await sight.fetch(asked.filter(({ id }) => (known.get(id) ?? true) === true))
    sight.answers.refresh()
  }
  const isAnyMissing = known.values().some(isKnown => isKnown === false)
  const accountDoubt = isAnyMissing ? await sight.findAccountDoubt?.() : null
  const unpaid = readUnpaid()
  const observations = new Map<number, Observation>()
  for await (const lines of pageLines(view, record, numbers))
    for (const { number } of lines) {
      const id = linePaymentId(runId, number)
      const row = store.get<{ order_id: Hex }>('SELECT order_id FROM fiat_orders WHERE payment_id = ?', id)
      if (row) applyDecision(row.order_id, id)
      const observation = toAnswer(store, sight, id, known.get(id))
      if (unpaid.has(runId) || (row && unpaid.has(row.order_id))) observation.isFoundUnpaid = true
      if (accountDoubt && observation.answer === 'missing') observation.accountDoubt = accountDoubt
      observations.set(number, observation)
    }
  return number => observations.get(number) ?? { answer: 'unknown' }
}
