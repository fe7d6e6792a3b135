/** Two officers decide a payout of the book's bridge: one proposes, both sign, and the bridge checks the signatures. */
import { inputError } from '@nexus/kit/errors'
import type { Store } from '@nexus/runtime/database/sqlite'
import { errorFields, type Log } from '@nexus/runtime/service/log'
import { type Hex, hashTypedData } from 'viem'
import { type Recipient, recipientIdOf } from '../formats/orders/order.ts'
import { plainText } from '../formats/same-person.ts'
import type { Officer } from '../payouts/messages.ts'
import {
  decisionTypedData,
  isSignedByBoth,
  type SignedDecision,
  signedDecisionSchema,
  toAnswer,
} from '../people/payees/decision-message.ts'
import { personal } from '../store/encryption/personal.ts'
import { hear, heardOf } from '../store/heard.ts'
import { DENIED_MS, unknownSince } from '../store/holds.ts'
import { requireSignature, type SigningChain } from '../store/onchain/signature.ts'
import { findOrders, type KnownOrder, orderOf } from '../store/orders.ts'

export interface PayoutDecision extends SignedDecision {
  reason: string
  proposedBy: string
  proposedAt: string
  approvedBy: string
  /** `initiator` → `approver` (who signs next) → `signed` → `applied`. Until it is applied, it can be `dropped`. */
  state: Officer | 'signed' | 'applied' | 'dropped'
}

const findDecisions = (store: Store, where: string, ...values: string[]): PayoutDecision[] =>
  store
    .all<Omit<PayoutDecision, 'recipient'> & { recipient: string }>(
      `SELECT * FROM payout_decisions WHERE ${where} ORDER BY round`,
      ...values,
    )
    .map(row => {
      const [initiator = '0x', approver = '0x', id = '0x'] = row.recipient.split(',') as Hex[] // the bridge parses them
      return { ...row, recipient: { initiator, approver, id } }
    })

export const lastDecision = (store: Store, orderId: Hex): PayoutDecision | undefined =>
  findDecisions(store, 'orderId = ?', orderId).at(-1)

/** Payouts whose answers contradict each other or the committee's, those that are unknown after a day, and those with an open proposal. */
export const listUndecided = (store: Store, nowMs: number): KnownOrder[] =>
  findOrders(
    store,
    `order_id IN (SELECT order_id FROM held_orders WHERE reason = 'contradictory'
       UNION SELECT order_id FROM held_orders JOIN fiat_orders USING (order_id) WHERE reason = 'denied' AND state = 'sent' AND since_ms <= ?
       UNION SELECT order_id FROM payments CROSS JOIN fiat_orders
         WHERE payments.state = 'unknown' AND payment_id = payments.id AND fiat_orders.state = 'sent' AND since <= ?
       UNION SELECT orderId FROM payout_decisions WHERE state IN ('initiator', 'approver'))`,
    nowMs - DENIED_MS,
    unknownSince(store, nowMs),
  )

/** A provider that repeats itself, or still does not know, says nothing new. */
const countAnswers = (store: Store, { paymentId }: KnownOrder): number =>
  new Set(heardOf(store, paymentId).flatMap(({ said }) => (said === 'unknown' ? [] : said))).size

/** Withdraws a proposal that lacks a signature. Its round is never used again. */
export function dropDecision(store: Store, orderId: Hex): void {
  store.run(
    "UPDATE payout_decisions SET state = 'dropped' WHERE orderId = ? AND state IN ('initiator', 'approver')",
    orderId,
  )
}

/** @throws NexusError `not-sent`, `not-approver`, `outdated` */
export function proposeDecision(
  store: Store,
  known: KnownOrder,
  {
    recipient,
    result,
    reason,
    by,
    at,
  }: Pick<PayoutDecision, 'result' | 'reason'> & { recipient: Recipient; by: string; at: string },
): void {
  const { orderId } = known
  if (!known.isHanded) throw inputError('not-sent', 'this payment was never sent')
  if (recipientIdOf(recipient) !== known.order.recipientId)
    throw inputError(
      'not-approver',
      "other officers have ordered this payout, or its person is erased: decide it in the bridge's decisions.csv",
    )
  store.atomically(() => {
    const last = lastDecision(store, orderId)
    if (last?.state === 'signed')
      throw inputError('outdated', 'a signed decision waits for the bridge: start the bridge first')
    dropDecision(store, orderId)
    store.run(
      `INSERT INTO payout_decisions (orderId, round, result, reason, answers, recipient, proposedBy, proposedAt, initiatorSignature,
         approvedBy, approverSignature, state) VALUES (?, ?, ?, ?, ?, ?, ?, ?, '0x', '', '0x', 'initiator')`,
      orderId,
      (last?.round ?? 0) + 1,
      result,
      personal(store, reason),
      countAnswers(store, known),
      [recipient.initiator, recipient.approver, recipient.id].join(),
      by,
      at,
    )
  })
}

/** @throws NexusError `outdated` */
export function requireProposal(store: Store, known: KnownOrder, officer: Officer): PayoutDecision {
  const decision = lastDecision(store, known.orderId)
  if (decision?.state !== officer) throw inputError('outdated', 'no proposal waits for your signature: look again')
  if (decision.answers !== countAnswers(store, known))
    throw inputError('outdated', 'the provider has answered since this was proposed: withdraw it, and read the answer')
  return decision
}

/** @throws NexusError `outdated`, `bad-signature`, `same-person` */
export async function signDecision(
  { store, chain }: { store: Store; chain: SigningChain },
  known: KnownOrder,
  { officer, by, signature }: { officer: Officer; by: string; signature: string | undefined },
): Promise<void> {
  const decision = requireProposal(store, known, officer)
  if (officer === 'approver' && plainText(by) === plainText(decision.proposedBy))
    throw inputError('same-person', 'you proposed this, so another approver must agree')
  const hash = hashTypedData(decisionTypedData(chain, known, decision))
  const checked = await requireSignature(
    chain,
    { signer: decision.recipient[officer], hash, what: 'this decision' },
    signature,
  )
  const columns =
    officer === 'initiator'
      ? "initiatorSignature = ?, proposedBy = ?, state = 'approver'"
      : "approverSignature = ?, approvedBy = ?, state = 'signed'"
  const { changes } = store.run(
    `UPDATE payout_decisions SET ${columns} WHERE orderId = ? AND round = ? AND state = ?`,
    checked,
    by,
    known.orderId,
    decision.round,
    officer,
  )
  if (changes === 0) throw inputError('outdated', 'this proposal has changed: look at it again')
}

/** @returns false if the book hides an answer that came after the decision */
function tellWitness(witness: Store, known: KnownOrder, decision: SignedDecision): boolean {
  const answer = toAnswer(decision)
  if (heardOf(witness, known.paymentId).some(({ source, said }) => source === answer.source && said === answer.said))
    return true
  if (countAnswers(witness, known) > decision.answers + countFindings(witness, known)) return false
  witness.atomically(() => hear(witness, known.paymentId, answer))
  return true
}

/** A restored book lacks the officers' earlier decisions, and must not stop their next. */
const countFindings = (store: Store, { paymentId }: KnownOrder): number =>
  new Set(heardOf(store, paymentId).flatMap(({ said }) => (said.startsWith('found') ? said : []))).size

interface ApplyDeps {
  store: Store
  chain: SigningChain
  /** The bridge's own reading of the provider's answers. */
  witness?: { store: Store } | undefined
  /** With forged terms, the signatures of any two accounts would do. */
  isGenuine(known: KnownOrder): boolean
  log: Log
}

/** INV-FIAT-10: the bridge takes a decision with both signatures, unless the provider has said something new since. */
export async function applyDecisions({ store, chain, witness, isGenuine, log }: ApplyDeps): Promise<void> {
  for (const decision of findDecisions(store, "state = 'signed'")) {
    const { orderId, round } = decision
    const known = orderOf(store, orderId)
    try {
      const isSigned =
        known &&
        isGenuine(known) &&
        signedDecisionSchema.safeParse(decision).success &&
        (await isSignedByBoth(chain, known, decision))
      store.atomically(() => {
        const isValid =
          isSigned &&
          decision.answers === countAnswers(store, known) &&
          (!witness || tellWitness(witness.store, known, decision))
        if (isValid) hear(store, known.paymentId, toAnswer(decision))
        else
          log.error({ order: orderId }, 'a decision lacks a signature, or is older than an answer, and does not count')
        store.run(
          'UPDATE payout_decisions SET state = ? WHERE orderId = ? AND round = ?',
          isValid ? 'applied' : 'dropped',
          orderId,
          round,
        )
      })
    } catch (error) {
      log.warn({ order: orderId, ...errorFields(error) }, 'a decision is checked later')
    }
  }
}

/** For the committee, without the reason and the officers' names. */
export const listPaidDecisions = (store: Store, orderIds: readonly Hex[]): SignedDecision[] =>
  findDecisions(store, "state = 'applied' AND result = 'paid'")
    .filter(({ orderId }) => orderIds.includes(orderId))
    .flatMap(decision => signedDecisionSchema.safeParse(decision).data ?? [])
