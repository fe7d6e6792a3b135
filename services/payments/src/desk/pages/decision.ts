/** Both officers decide, in their wallets, a payout on which the provider contradicts itself. */
import { inputError } from '@nexus/kit/errors'
import { html } from '@nexus/kit/markup'
import { moneyText } from '../../formats/currency.ts'
import { currencyCode } from '../../formats/orders/order.ts'
import type { Officer } from '../../payouts/messages.ts'
import {
  dropDecision,
  lastDecision,
  listUndecided,
  type PayoutDecision,
  proposeDecision,
  requireProposal,
  signDecision,
} from '../../payouts/payout-decisions.ts'
import { decisionTypedData, RESULT_WORDS } from '../../people/payees/decision-message.ts'
import type { Payment } from '../../store/ledger.ts'
import { signingChain } from '../../store/onchain/signature.ts'
import { type KnownOrder, orderOfPayment } from '../../store/orders.ts'
import { button } from '../forms.ts'
import { type Page, READERS } from '../layout.ts'
import {
  actions,
  type Content,
  card,
  count,
  folded,
  link,
  note,
  PAGE_ROWS,
  paginate,
  quiet,
  table,
  text,
  when,
} from '../parts.ts'
import { connectPayouts } from '../payouts.ts'
import type { Handler, Routes, Visit } from '../routes.ts'
import type { TaskSource } from '../tasks.ts'
import { date } from './farmer-parts.ts'
import { payeeName } from './import-frame.ts'
import { readSignatures, signatureForm, typedDataRequests } from './signature.ts'

const OFFICERS = ['officer', 'approver'] as const

const signsAs = ({ user }: Visit): Officer => (user.role === 'approver' ? 'approver' : 'initiator')

function waitsFor({ store }: Visit, { orderId }: KnownOrder) {
  const state = lastDecision(store, orderId)?.state
  return state === 'signed' ? 'bridge' : state === 'approver' ? 'approver' : 'officer'
}

export const decisionTasks: TaskSource = visit => {
  const roles = listUndecided(visit.store, Date.parse(visit.at)).map(known => waitsFor(visit, known))
  return OFFICERS.filter(role => roles.includes(role)).map(role => ({
    role,
    text: `${count(roles.filter(one => one === role).length, 'unclear payout')} to decide`,
    href: '/decisions',
  }))
}

function nameOf({ store }: Visit, id: string): Content {
  const payment = store.get<Payment>('SELECT * FROM payments WHERE id = ?', id)
  return payment?.person ? payeeName(payment) : 'No name on record'
}

function decisionsPage(visit: Visit): Page {
  const orders = listUndecided(visit.store, Date.parse(visit.at))
  const title = 'Unclear payouts'
  if (orders.length === 0) return { title, content: quiet('Nothing waits for a decision.') }
  visit.log('saw', 'saw the unclear payouts')
  const { offset, links } = paginate('/decisions', visit.query, orders.length)
  const rows = table<KnownOrder>(
    'Payouts',
    [
      {
        title: 'Name',
        kind: 'lead',
        cell: ({ paymentId }) => link(`/payments/${paymentId}`, nameOf(visit, paymentId)),
      },
      { title: 'Payment', kind: 'wide', cell: ({ paymentId }) => html`<code>${paymentId}</code>` },
      { title: 'Amount', cell: ({ order }) => moneyText(order.amount, currencyCode(order.currency)) },
      { title: 'Deadline', cell: ({ state, order }) => when(state === 'sent', () => date(order.answerBy * 1_000)) },
      { title: 'Waits for', kind: 'side', cell: known => `the ${waitsFor(visit, known)}` },
    ],
    orders.slice(offset, offset + PAGE_ROWS),
  )
  return {
    title,
    about:
      "Look for each on the provider's statement, or ask the provider. A payout that is still unconfirmed after its deadline can cost you its bond.",
    content: [rows, links],
  }
}

/** On the payment's page. @param form proposes a result */
export function payoutDecisionCard(visit: Visit, known: KnownOrder, form: Content): Content {
  const { store, user, forms, at } = visit
  const decision = lastDecision(store, known.orderId)
  const finding = ({ result, reason }: PayoutDecision) =>
    html`<p>${RESULT_WORDS[result]}.</p>${when(user.role !== 'auditor', () => html`<blockquote dir="auto">${reason}</blockquote>`)}`
  if (decision?.state === 'initiator' || decision?.state === 'approver') {
    const path = `/decisions/${known.paymentId}-${decision.round}`
    const step =
      user.role !== 'auditor' && signsAs(visit) === decision.state
        ? signatureForm(forms, { action: `${path}/sign`, requests: `${path}/requests`, label: 'Sign in your wallet' })
        : quiet('It counts once an officer and an approver have signed.')
    const decline = when(user.role !== 'auditor', () =>
      forms.form(`${path}/drop`, button(user.role === 'officer' ? 'Withdraw' : 'Decline')),
    )
    return card(html`${text(decision.proposedBy)} proposes`, [finding(decision), step, actions(decline)], 'warm')
  }
  const decided =
    decision && decision.state !== 'dropped'
      ? card(html`${text(decision.proposedBy)} and ${text(decision.approvedBy)} have decided`, finding(decision))
      : ''
  if (decision?.state === 'signed') return [decided, quiet('The bridge has yet to check the signatures.')]
  const isUnclear = listUndecided(store, Date.parse(at)).some(({ orderId }) => orderId === known.orderId)
  return [
    decided,
    when(isUnclear, () =>
      note("The provider's answers contradict each other or give no result, or the committee cannot confirm them."),
    ),
    when(user.role === 'officer' && known.isHanded, () =>
      isUnclear
        ? card('Decide it with a second person', form, 'warm')
        : folded('The provider is wrong or silent', form),
    ),
  ]
}

export async function proposeForPayout(
  visit: Visit,
  known: KnownOrder,
  found: Pick<PayoutDecision, 'result' | 'reason'>,
): Promise<void> {
  const { store, settings, user, at, change } = visit
  const { vault, terms } = await connectPayouts(store, settings)
  const id = vault.recipientKey(vault.get(known.order.payee)?.person ?? '')
  const recipient = { initiator: terms.initiator, approver: terms.approver, id }
  change(`proposed that payment ${known.paymentId} is ${found.result}`, () =>
    proposeDecision(store, known, { ...found, recipient, by: user.name, at }),
  )
}

/** The path names the payment, and the round that its page showed. */
function openProposal({ store, id }: Visit): KnownOrder {
  const [payment = '', round] = id.split('-')
  const known = orderOfPayment(store, payment)
  if (known && lastDecision(store, known.orderId)?.round === Number(round)) return known
  throw inputError('outdated', 'this proposal has changed: look at it again')
}

export function addDecisions(routes: Routes, paymentPage: Handler): void {
  const again: Handler = visit => paymentPage({ ...visit, id: visit.id.replace(/-.*/, '') })
  const connect = async ({ store, settings }: Visit) => signingChain((await connectPayouts(store, settings)).network)
  routes.get('/decisions', READERS, decisionsPage)
  routes.get('/decisions/:id/requests', OFFICERS, async visit => {
    const chain = await connect(visit)
    const known = openProposal(visit)
    const decision = requireProposal(visit.store, known, signsAs(visit))
    const messages = [decisionTypedData(chain, known, decision)]
    return typedDataRequests(visit, {
      name: `decision-${visit.id}.json`,
      signer: decision.recipient[signsAs(visit)],
      chainId: chain.chainId,
      messages,
    })
  })
  routes.post(
    '/decisions/:id/sign',
    OFFICERS,
    async visit => {
      const { store, user, log } = visit
      const chain = await connect(visit)
      const known = openProposal(visit)
      await signDecision({ store, chain }, known, {
        officer: signsAs(visit),
        by: user.name,
        signature: readSignatures(visit)[0],
      })
      log('changed', `signed the decision on payment ${known.paymentId}`)
      return { to: `/payments/${known.paymentId}`, done: 'You have signed the decision.' }
    },
    { again },
  )
  routes.post(
    '/decisions/:id/drop',
    OFFICERS,
    visit => {
      const { orderId, paymentId } = openProposal(visit)
      visit.change(`declined the proposal for payment ${paymentId}`, () => dropDecision(visit.store, orderId))
      return { to: `/payments/${paymentId}` }
    },
    { again },
  )
}
