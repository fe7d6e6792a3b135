/** Lists, records and answers complaints. The bridge sends their texts. */

import { readPhone } from '@nexus/kit/destination'
import { inputError } from '@nexus/kit/errors'
import { html } from '@nexus/kit/markup'
import { languageOf } from '@nexus/kit/sms-languages'
import { complaintTextId, isFromDead } from '../../policies/complaints/complaints.ts'
import {
  type Complaint,
  countComplaints,
  IS_OPEN,
  MAX_ANSWER,
  openComplaintRecords,
} from '../../policies/complaints/records.ts'
import { type Farmer, findProfile } from '../../policies/farmer/farmer.ts'
import { readStanding } from '../../policies/farmer/standing.ts'
import { parsePolicyNumber } from '../../policies/number.ts'
import { policySales } from '../../policies/premiums/sales.ts'
import { bookNowMs } from '../../store/calendar.ts'
import { isSent } from '../../store/outbox.ts'
import { button } from '../forms.ts'
import { type Page, READERS } from '../layout.ts'
import {
  actions,
  badge,
  type Content,
  card,
  count,
  folded,
  link,
  linkButton,
  note,
  PAGE_ROWS,
  paginate,
  quiet,
  table,
  tabs,
  text,
  when,
} from '../parts.ts'
import type { Outcome, Routes, Visit } from '../routes.ts'
import type { TaskSource } from '../tasks.ts'
import { date, openView, readOut, small, type View } from './farmer-parts.ts'

const openRecords = ({ book }: View) => openComplaintRecords(book.store, book.vault)
const status = ({ answers }: Complaint) => (answers.length > 0 ? badge('Answered', 'good') : badge('Open', 'warm'))
const complaintLink = ({ reference }: Complaint) => link(`/complaints/${reference}`, reference)

export function complaintTable(view: View, complaints: readonly Complaint[]): Content {
  function sender({ policy = '', phone }: Complaint): Content {
    const profile = findProfile(view.book, policy)
    return [profile ? link(`/farmers/${policy}`, text(profile.name || policy)) : 'No policy', small(view.number(phone))]
  }
  return table<Complaint>(
    'Complaints',
    [
      { title: 'Number', kind: 'lead', cell: one => [complaintLink(one), small(date(one.madeAtMs))] },
      { title: 'From', cell: sender },
      { title: 'Complaint', kind: 'wide', cell: one => view.typed(one.text) },
      { title: 'Status', kind: 'side', cell: status },
    ],
    complaints,
  )
}

function thread(view: View, complaint: Complaint): Content {
  const answers = complaint.answers.map(({ number, answer, officer, answeredAtMs }) => {
    const delivery = isSent(view.book.store, complaintTextId(complaint.reference, number))
      ? badge('Sent', 'good')
      : badge('Not sent yet', 'warm')
    return html`<li class="reply"><small>${text(officer)}, ${date(answeredAtMs)}</small> ${delivery}<p>${view.typed(answer)}</p></li>`
  })
  return html`<ul class="thread"><li><small>${complaintLink(complaint)}, ${date(complaint.madeAtMs)}</small> ${status(complaint)}<p>${view.typed(complaint.text)}</p></li>${answers}</ul>`
}

const recordForm = ({ forms }: View, phone = '', policy = ''): Content =>
  forms.form(
    '/complaints',
    forms.field('words', 'What is wrong'),
    forms.field('phone', 'Phone for the answer', { value: phone }),
    forms.field('policy', 'Policy number', {
      value: policy,
      isOptional: true,
      hint: 'Leave it empty if there is none.',
    }),
    actions(button('Record the complaint')),
  )

export const farmerComplaints = (view: View, { complaints, person, phone, death, heir, policies }: Farmer): Content =>
  card('Complaints', [
    complaints.length > 0 ? complaints.map(one => thread(view, one)) : quiet('None.'),
    when(view.isOfficer && person, () =>
      folded('Record a complaint', recordForm(view, death ? heir?.to : phone, policies[0]?.number)),
    ),
  ])

function listPage(visit: Visit): Page {
  const view = openView(visit)
  const isOpen = !visit.query.has('answered')
  const where = isOpen ? IS_OPEN : `NOT (${IS_OPEN})`
  const total = countComplaints(visit.store, where)
  const { offset, links } = paginate('/complaints', visit.query, total)
  const order = `ORDER BY madeAtMs ${isOpen ? 'ASC' : 'DESC'}, reference`
  const found = openRecords(view).find(`${where} ${order} LIMIT ? OFFSET ?`, PAGE_ROWS, offset)
  visit.log('saw', 'saw the complaints')
  return {
    title: 'Complaints',
    section: '/complaints',
    content: [
      tabs('Complaints', [
        { href: '/complaints', label: 'Open', isCurrent: isOpen },
        { href: '/complaints?answered=yes', label: 'Answered', isCurrent: !isOpen },
      ]),
      card(
        count(total, `${isOpen ? 'open' : 'answered'} complaint`),
        when(total, () => [complaintTable(view, found), links]),
      ),
      when(view.isOfficer, () => card('Record a complaint', recordForm(view))),
    ],
  }
}

function requireComplaint(view: View, reference: string): Complaint {
  const complaint = openRecords(view).get(reference)
  if (!complaint) throw inputError('no-such-complaint', 'no complaint has this number')
  return complaint
}

function complaintPage(visit: Visit): Page {
  const view = openView(visit)
  const { book, forms } = view
  const complaint = requireComplaint(view, visit.id)
  const { reference, language } = complaint
  const profile = findProfile(book, complaint.policy ?? '')
  const [policy] = profile?.policies ?? []
  visit.log('saw', `saw complaint ${reference}`)
  const spoken = new Intl.DisplayNames('en', { type: 'language' }).of(language)
  const hint = `It goes by SMS as you write it. Use ${spoken}, and at most ${MAX_ANSWER} characters.`
  return {
    title: `Complaint ${reference}`,
    section: '/complaints',
    about: ['From ', view.number(complaint.phone)],
    content: [
      policy
        ? card(text(profile?.name || policy.number), [
            readOut(view, readStanding(book, policy, view.nowMs), language),
            actions(linkButton(`/farmers/${policy.number}`, "Open the farmer's page")),
          ])
        : '',
      when(isFromDead(book, complaint), () => note('This farmer has died since, so an answer is kept and not sent.')),
      card('Complaint and answer', [
        thread(view, complaint),
        when(view.isOfficer, () =>
          forms.form(
            `/complaints/${reference}`,
            forms.field('answer', 'Your answer', { hint }),
            actions(button('Send the answer', true)),
          ),
        ),
      ]),
    ],
  }
}

function record(visit: Visit): Outcome {
  const view = openView(visit)
  const { store, sent, change } = visit
  const number = readPhone(sent.text('phone'), view.country)
  if ('problem' in number) throw inputError('bad-form', number.problem)
  const profile = findProfile(view.book, parsePolicyNumber(sent.text('policy')) ?? '')
  if (sent.text('policy') && !profile)
    throw inputError('bad-form', 'no policy has this number: check it, or leave it empty')
  const received = {
    phone: number.to,
    text: sent.required('words', 'what is wrong'),
    language: languageOf(profile?.language ?? '') ?? view.sms.language,
    sale: (profile && policySales(store, profile.key).at(-1)?.id) ?? '',
  }
  // The menu tells who has too many open complaints to call, so the desk has no limit.
  const reference = change('recorded a complaint', () =>
    openRecords(view).add(received, bookNowMs(store, view.nowMs), Infinity),
  )
  return {
    to: `/complaints/${reference}`,
    done: `The complaint is recorded. Its number, ${reference}, goes out by SMS.`,
  }
}

function answer(visit: Visit): Outcome {
  const view = openView(visit)
  const { store, sent, user, change } = visit
  const { reference } = requireComplaint(view, visit.id)
  const words = sent.required('answer', 'your answer')
  if (words.length > MAX_ANSWER)
    throw inputError('too-long', `the answer has more than ${MAX_ANSWER} characters: shorten it`)
  change(`answered complaint ${reference}`, () =>
    openRecords(view).answer(reference, words, user.name, bookNowMs(store, view.nowMs)),
  )
  return { to: `/complaints/${reference}`, done: 'The complaint is answered.' }
}

export const complaintTasks: TaskSource = ({ store }) => {
  const open = countComplaints(store, IS_OPEN)
  return open > 0 ? [{ role: 'officer', text: `Answer ${count(open, 'complaint')}`, href: '/complaints' }] : []
}

export function addComplaints(routes: Routes): void {
  routes.get('/complaints', READERS, listPage)
  routes.post('/complaints', ['officer'], record, { again: listPage })
  routes.get('/complaints/:id', READERS, complaintPage)
  routes.post('/complaints/:id', ['officer'], answer, { again: complaintPage })
}
