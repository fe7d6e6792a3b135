/** One payment: all that was said of it, and the decision of two people if that is unclear. */

import { inputError } from '@nexus/kit/errors'
import { html } from '@nexus/kit/markup'
import { maskId } from '../../formats/same-person.ts'
import { RESULT_WORDS } from '../../people/payees/decision-message.ts'
import { type Heard, heardOf } from '../../store/heard.ts'
import type { Payment } from '../../store/ledger.ts'
import { orderOfPayment } from '../../store/orders.ts'
import { button, choiceButton, hidden } from '../forms.ts'
import { asShown } from '../imports.ts'
import { type Page, READERS } from '../layout.ts'
import { pageMessage, reasonWords } from '../messages.ts'
import { actions, type Content, capital, card, day, facts, folded, link, quiet, table, text, when } from '../parts.ts'
import { agree, dropProposal, findProposal, proposalKey, propose, RESULTS } from '../proposals.ts'
import type { Routes, Visit } from '../routes.ts'
import { addDecisions, payoutDecisionCard, proposeForPayout } from './decision.ts'
import { maskedFor, openImport, payeeNumber, stateBadge } from './import-frame.ts'

function openPayment({ store, id }: Visit): Payment {
  const payment = store.get<Payment>('SELECT * FROM payments WHERE id = ?', id)
  if (!payment) throw inputError('no-such-payment', 'the ledger has no such payment')
  return payment
}

function decisionCard(visit: Visit, { id, part, state }: Payment): Content {
  const { store, user, forms } = visit
  const proposal = findProposal(store, id)
  if (proposal)
    return card(
      html`${text(proposal.proposedBy)} proposes`,
      [
        html`<p>${RESULT_WORDS[proposal.result]}.</p><blockquote dir="auto">${proposal.reason}</blockquote>`,
        user.role === 'approver'
          ? forms.form(
              `/payments/${id}/answer`,
              hidden('seen', proposalKey(proposal)),
              actions(choiceButton('answer', 'agree', 'Agree'), choiceButton('answer', 'decline', 'Decline')),
            )
          : quiet(`Proposed on ${day(proposal.proposedAt)}. It counts once an approver agrees.`),
      ],
      'warm',
    )
  const order = orderOfPayment(store, id)
  const form = forms.form(
    `/payments/${id}/propose`,
    forms.select('result', 'What did you find?', [
      ['', 'Choose'],
      ...RESULTS.map(one => [one, RESULT_WORDS[one]] as const),
    ]),
    forms.field('reason', 'How do you know?', { hint: "Such as the provider's letter of 3 May." }),
    actions(button(order ? 'Propose it' : 'Ask an approver to agree', true)),
  )
  if (order) return payoutDecisionCard(visit, order, form)
  if (user.role !== 'officer' || part === null) return ''
  return state === 'unknown'
    ? card('Decide it with a second person', form, 'warm')
    : folded('The provider is wrong or silent', form)
}

function paymentPage(visit: Visit): Page {
  const payment = openPayment(visit)
  const { id, name, person, reason, amount, replaces } = payment
  const one = openImport(visit, payment.import)
  visit.log('saw', `saw payment ${id}`)
  const heard = heardOf(visit.store, id).filter(
    (answer, n, all) => answer.said !== all[n + 1]?.said || answer.reason !== all[n + 1]?.reason,
  )
  const history = table<Heard>(
    'Answers',
    [
      { title: 'Answer', kind: 'lead', cell: ({ said }) => capital(said) },
      {
        title: 'Details',
        kind: 'wide',
        cell: answer => [
          maskedFor(visit, reasonWords(answer.reason)),
          answer.reason && answer.receipt && ', ',
          text(answer.receipt),
        ],
      },
      { title: 'Day', kind: 'side', cell: answer => text(day(answer.day)) },
    ],
    heard,
  )
  return {
    title: name || maskId(person),
    about: link(one.path, html`${text(one.purpose)}, import ${one.number}`),
    isNarrow: true,
    content: [
      facts(
        ['State', stateBadge(asShown(visit.store, payment, visit.at).state)],
        reason !== '' && ['Reason', maskedFor(visit, reasonWords(reason))],
        ['Amount', one.money(BigInt(amount))],
        ['Number', payeeNumber(payment)],
        ['ID', maskedFor(visit, person)],
        ['Payment', html`<code>${id}</code>`],
        replaces !== null && ['Replaces', link(`/payments/${replaces}`, html`<code>${replaces}</code>`)],
      ),
      decisionCard(visit, payment),
      when(heard.length, () => card('What was said', history)),
    ],
  }
}

export function addPayment(routes: Routes): void {
  routes.get('/payments/:id', READERS, paymentPage)
  addDecisions(routes, paymentPage)
  routes.post(
    '/payments/:id/propose',
    ['officer'],
    async visit => {
      const { store, user, at, sent, change } = visit
      const { id, part } = openPayment(visit)
      const order = orderOfPayment(store, id)
      if (part === null && !order) throw inputError('not-sent', 'this payment was never sent')
      const [result, reason] = [
        sent.oneOf('result', RESULTS, 'what you found'),
        sent.required('reason', 'how you know'),
      ]
      if (order) await proposeForPayout(visit, order, { result, reason })
      else
        change(`proposed that payment ${id} is ${result}`, () =>
          propose(store, { payment: id, result, reason, proposedBy: user.name, proposedAt: at }),
        )
      return { to: `/payments/${id}` }
    },
    { again: paymentPage },
  )
  routes.post(
    '/payments/:id/answer',
    ['approver'],
    visit => {
      const { store, user, sent, change } = visit
      const { id } = openPayment(visit)
      const to = `/payments/${id}`
      if (sent.oneOf('answer', ['agree', 'decline'], 'an answer') === 'decline') {
        change(`declined the proposal for payment ${id}`, () => dropProposal(store, id))
        return { to, done: 'The proposal is declined.' }
      }
      const problem = change(`agreed to the proposal for payment ${id}`, () =>
        agree(store, id, sent.text('seen'), user.name),
      )
      return { to, done: `The decision is recorded.${problem === null ? '' : ` ${pageMessage(problem)}`}` }
    },
    { again: paymentPage },
  )
}
