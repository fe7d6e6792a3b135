/** An officer corrects, tops up or cancels one policy, or asks for its premium again. The bridge decides what is allowed. */

import { inputError, tryAgainError } from '@nexus/kit/errors'
import { html } from '@nexus/kit/markup'
import { refusal } from '@nexus/kit/refusal'
import { moneyText, readTypedMoney } from '../../formats/currency.ts'
import { insuredName, ownEntries } from '../../people/register/identity.ts'
import { type Correction, policyActions, requirePolicy } from '../../policies/actions.ts'
import { listOffers } from '../../policies/offers/records.ts'
import type { Policy } from '../../policies/policies.ts'
import { policySales } from '../../policies/premiums/sales.ts'
import type { Started } from '../../policies/premiums/sales-request.ts'
import { reasonTexts } from '../../policies/reasons.ts'
import { describeFailure } from '../../transfers/connections/failure.ts'
import { button, hidden } from '../forms.ts'
import type { Page } from '../layout.ts'
import { pageMessage } from '../messages.ts'
import { actions, type Content, capital, card, facts, link, linkButton, note, quiet, text, when } from '../parts.ts'
import { openPeople, withSales } from '../programme.ts'
import type { Outcome, Routes, Visit } from '../routes.ts'

const LABELS = { sum: 'New sum insured', name: 'New name', phone: 'New phone', place: 'New place' } as const

const CHANGES = {
  'top-up': 'This is a top-up.',
  replaced: 'This replaces her earlier sale. Whatever she paid for that goes back.',
  details: 'Her details change, and her premium stays.',
  number: 'Her new number counts once the approver has signed it.',
  undo: 'Her top-up is cancelled.',
} as const

/** What the bridge does, or would do. @throws NexusError `sale-refused`, `no-answer` */
export function describeOutcome(outcome: Started, currency: string): string {
  if ('problem' in outcome)
    throw outcome.kind === 'unknown'
      ? tryAgainError('no-answer', outcome.problem)
      : refusal('sale-refused', outcome.problem, {}, outcome.remedies)
  const { kind, change, payer, priceAmount, addedAmount = 0n, creditAmount, warning } = outcome
  const [price, added] = [priceAmount, addedAmount].map(amount => moneyText(amount, currency))
  const sentences = [
    change && CHANGES[change],
    kind === 'started' && `${payer ? `${payer} owes you` : 'Her phone is asked for'} ${price}, to insure ${added}.`,
    creditAmount && `The earlier ${moneyText(creditAmount, currency)} are no longer owed.`,
    warning && pageMessage(warning),
  ]
  return sentences.filter(Boolean).join(' ') || 'Nothing changes.'
}

const pathOf = ({ number }: Policy, action: string): string => `/policies/${number}/${action}`

function frame(visit: Visit, policy: Policy, ...content: Content[]): Page {
  const { number, person, place, sumAmount, wantedAmount, currency, reason } = policy
  const entries = person ? openPeople(visit).entries(person) : []
  visit.log('saw', `saw policy ${number}`)
  return {
    title: `Change policy ${number}`,
    about: link(`/farmers/${number}`, text(insuredName(entries) || 'Her page')),
    section: '/policies',
    isNarrow: true,
    content: [
      facts(
        ['State', reason ? capital(reasonTexts[reason]) : 'Insured'],
        sumAmount > 0n && ['Sum insured', moneyText(sumAmount, currency)],
        wantedAmount > sumAmount && ['Sum asked for', moneyText(wantedAmount, currency)],
        ['Place', text(place)],
        ['Phone', text(ownEntries(entries).at(-1)?.to ?? '')],
      ),
      content,
    ],
  }
}

function changePage(visit: Visit): Page {
  const { store, forms, id } = visit
  const policy = requirePolicy(store, id)
  const allowed = new Set(policyActions(store, policy))
  const unclear = policySales(store, policy.number).filter(({ state }) => state === 'unclear')
  const field = (name: keyof typeof LABELS, suggestions: string[] = []) =>
    forms.field(name, LABELS[name], { isOptional: true, suggestions })
  const edit = (advice: string, ...more: Content[]) =>
    forms.form(
      pathOf(policy, 'check'),
      quiet(advice),
      field('sum'),
      field('name'),
      more,
      actions(button('Check the change', true)),
    )
  const press = (action: string, label: string) => forms.form(pathOf(policy, action), button(label))
  const places = () => [...new Set(listOffers(store).map(({ place }) => place))]
  return frame(
    visit,
    policy,
    actions(
      when(allowed.has('ask-again'), () => press('ask', 'Ask again')),
      when(allowed.has('cancel'), () => press('cancel', policy.sumAmount ? 'Cancel the top-up' : 'Cancel the policy')),
    ),
    when(allowed.has('correct'), () =>
      card('Correct', edit('Fill in only what changes.', field('phone'), field('place', places()))),
    ),
    when(allowed.has('top-up'), () =>
      card(
        'Top up',
        edit('Her cover is bought, so its sum can only rise, while the sale is open. Enter the whole sum.'),
      ),
    ),
    unclear.map(sale =>
      card(
        'An unclear sale',
        forms.form(
          pathOf(policy, 'close'),
          note(text(pageMessage(describeFailure(sale.reason)))),
          quiet('Settle it with her and the provider first. Closing moves no money.'),
          hidden('sale', sale.id),
          actions(button('Close the sale')),
        ),
        'warm',
      ),
    ),
    when(allowed.size + unclear.length === 0, () =>
      note('This policy cannot be changed now. If her cover is being bought, reload in a minute.'),
    ),
  )
}

function readCorrection({ sent, user }: Visit, { number, currency }: Policy): Correction {
  const [sum, name, phone, place] = Object.keys(LABELS).map(field => sent.text(field) || undefined)
  if (!(sum ?? name ?? phone ?? place)) throw inputError('no-change', 'nothing was changed: fill in a field')
  const sumAmount = sum === undefined ? undefined : readTypedMoney(sum, currency)
  if (sumAmount === 0n) throw inputError('bad-amount', 'the sum insured must be above zero')
  const isConfirmed = sent.fields.has('confirmed')
  return {
    policy: number,
    by: user.name,
    sumAmount,
    name,
    phone,
    place,
    isConfirmed,
  }
}

/** A bought cover cannot be taken back, so the officer sees the price first. */
async function checkChange(visit: Visit, policy: Policy): Promise<Page> {
  const { forms, sent } = visit
  const correction = readCorrection(visit, policy)
  const attempt = (isConfirmed: boolean) =>
    withSales(visit, client => client.correct({ ...correction, isConfirmed, isTrial: true }))
  const first = await attempt(false)
  const doubt = 'problem' in first && first.isHeld ? first.problem : ''
  const typed = Object.entries(LABELS).filter(([name]) => sent.text(name))
  const { sumAmount = 0n } = correction
  const show = (name: string) => (name === 'sum' ? moneyText(sumAmount, policy.currency) : sent.text(name))
  const form = forms.form(
    pathOf(policy, 'change'),
    typed.map(([name]) => hidden(name, sent.text(name))),
    facts(...typed.map(([name, label]) => [label, text(show(name))] as const)),
    when(doubt, () => [
      note(text(pageMessage(doubt))),
      forms.checkbox('confirmed', 'I have checked that this is right'),
    ]),
    html`<p>${describeOutcome(doubt ? await attempt(true) : first, policy.currency)}</p>`,
    actions(button('Make the change', true), linkButton(pathOf(policy, 'change'), 'Back')),
  )
  return frame(visit, policy, card('If you go on', form, 'warm'))
}

/** Another place means another policy. */
function finish({ log }: Visit, { number, currency }: Policy, verb: string, outcome: Started): Outcome {
  const done = describeOutcome(outcome, currency)
  log('changed', `${verb} policy ${number}`)
  return { to: `/farmers/${('policy' in outcome && outcome.policy) || number}`, done }
}

async function cancel(visit: Visit, { number, currency }: Policy): Promise<Outcome> {
  const { refundAmount, prepaidAmount } = await withSales(visit, client => client.cancel(number, visit.user.name))
  visit.log('changed', `cancelled the sale of policy ${number}`)
  const done = [
    'It is cancelled.',
    when(refundAmount, () => ` ${moneyText(refundAmount, currency)} go back to her phone.`),
    when(prepaidAmount, () => ` Return ${moneyText(prepaidAmount, currency)} to whoever paid for her.`),
  ]
  return { to: `/farmers/${number}`, done }
}

export function addPolicyChange(routes: Routes): void {
  const post = (name: string, work: (visit: Visit, policy: Policy) => Promise<Outcome>) =>
    routes.post(`/policies/:id/${name}`, ['officer'], visit => work(visit, requirePolicy(visit.store, visit.id)), {
      again: changePage,
    })
  routes.get('/policies/:id/change', ['officer'], changePage)
  post('check', checkChange)
  post('change', async (visit, policy) =>
    finish(visit, policy, 'changed', await withSales(visit, client => client.correct(readCorrection(visit, policy)))),
  )
  post('ask', async (visit, policy) =>
    finish(
      visit,
      policy,
      'asked again for',
      await withSales(visit, client => client.askAgain(policy.number, visit.user.name)),
    ),
  )
  post('cancel', cancel)
  post('close', async (visit, { number }) => {
    const sale = visit.sent.oneOf(
      'sale',
      policySales(visit.store, number).map(({ id }) => id),
      'a sale of this policy',
    )
    await withSales(visit, client => client.close(sale, visit.user.name))
    visit.log('changed', `closed an unclear sale of policy ${number}`)
    return { to: `/farmers/${number}`, done: 'The sale is closed.' }
  })
}
