/** The search for a farmer, and her page. */
import { inputError } from '@nexus/kit/errors'
import { html } from '@nexus/kit/markup'
import { knownName, memberId, readScope } from '../../people/register/identity.ts'
import type { Application } from '../../policies/applications.ts'
import { type Farmer, type Profile, readFarmer } from '../../policies/farmer/farmer.ts'
import { searchFarmers } from '../../policies/farmer/search.ts'
import { applicationStanding, isCurrent, readStanding } from '../../policies/farmer/standing.ts'
import type { FarmerText } from '../../policies/farmer/text-queue.ts'
import { parsePolicyNumber } from '../../policies/number.ts'
import { isPhoneId, isRegistered } from '../../policies/premiums/person.ts'
import { reasonTexts } from '../../policies/reasons.ts'
import { button } from '../forms.ts'
import { type Page, READERS } from '../layout.ts'
import { deskText } from '../messages.ts'
import {
  actions,
  badge,
  type Content,
  capital,
  card,
  facts,
  link,
  linkButton,
  note,
  people,
  quiet,
  type Tone,
  table,
  text,
  when,
} from '../parts.ts'
import type { Outcome, Routes, Visit } from '../routes.ts'
import { complaintTable, farmerComplaints } from './complaints.ts'
import { date, openView, readOut, small, standingBadge, type View } from './farmer-parts.ts'
import { policyCard } from './farmer-policy.ts'

const nameOf = ({ name, person, phone }: Profile): string =>
  name || (person || phone ? 'No name on record' : 'Erased person')

function membership(view: View, profile: Profile): Content {
  const person = profile.entry?.listedId ?? profile.person
  if (!isRegistered(person)) return 'Not on a list'
  const member = person === '' || isPhoneId(person) ? '' : `Member ${memberId(person)}`
  return view.id([member, readScope(person)].filter(Boolean).join(' of '))
}

function results(view: View, found: readonly Profile[]): Content {
  function status({ policies: [policy], applications: [row] }: Profile): Content {
    if (policy) return standingBadge(readStanding(view.book, policy, view.nowMs))
    return row ? standingBadge(applicationStanding(row)) : badge('No policy')
  }
  return table<Profile>(
    'Farmers',
    [
      {
        title: 'Name',
        kind: 'lead',
        cell: one => [link(`/farmers/${one.key}`, text(nameOf(one))), small(membership(view, one))],
      },
      { title: 'Phone', cell: one => view.number(one.phone) },
      {
        title: 'Policy',
        kind: 'wide',
        cell: ({ policies: [one] }) => (one ? [one.number, small(text(one.name))] : ''),
      },
      { title: 'Status', kind: 'side', cell: status },
    ],
    found,
  )
}

function searchPage(visit: Visit): Outcome {
  const view = openView(visit)
  const { forms, sent, query, log } = visit
  // Only a policy number may come in an address, which proxies and browsers keep.
  const typed = sent.text('q') || (parsePolicyNumber(query.get('q') ?? '') ?? '')
  const { farmers, complaints, hasMore } = searchFarmers(view.book, typed, view.country)
  if (typed) log('saw', 'searched for a farmer')
  const [only, other] = [
    ...farmers.map(({ key }) => `/farmers/${key}`),
    ...complaints.map(({ reference }) => `/complaints/${reference}`),
  ]
  if (only && !other) return { to: only }
  const hint =
    'Three letters of a name are enough. You can also use a member or national ID, and a policy or complaint number.'
  return {
    title: 'Farmers',
    section: '/farmers',
    content: [
      card(
        'Find a farmer',
        forms.form('/farmers', forms.field('q', 'Phone, name, ID or number', { hint }), actions(button('Find', true))),
      ),
      when(typed && !only, () =>
        note('Nobody was found. Check the spelling, or try a phone number or one name alone.'),
      ),
      when(farmers.length, () =>
        card(`${hasMore ? 'The first ' : ''}${people(farmers.length)}`, [
          results(view, farmers),
          when(hasMore, () => quiet('There are more. Add another name, or use the phone number.')),
        ]),
      ),
      when(complaints.length, () => card('Complaints', complaintTable(view, complaints))),
    ],
  }
}

/** Who is insured all the same is not told that she is not. */
function applicationCard(view: View, { policies }: Farmer, application: Application): Content {
  const { status, reason, problem, atMs, language, cooperative } = application
  return card(
    `A row of ${date(atMs)} was ${status}`,
    [
      when(!policies.some(one => isCurrent(view.book.store, one)), () =>
        readOut(view, applicationStanding(application), language),
      ),
      html`<p>${capital(reasonTexts[reason])}.</p>`,
      quiet(view.typed(deskText(problem))),
      when(view.isOfficer, () =>
        actions(
          linkButton(`/policies?${new URLSearchParams({ show: status, cooperative })}`, 'Correct or confirm the row'),
        ),
      ),
    ],
    'warm',
  )
}

function deathCard(view: View, { death, heir, isHeirApproved }: Farmer): Content {
  if (!death) return ''
  const approval = isHeirApproved ? badge('Approved', 'good') : badge('Waits for the approver', 'warm')
  const named = heir
    ? html`${text(knownName(heir))}, ${view.number(heir.to)} ${approval}`
    : 'None yet. Payouts stay owed.'
  return card(`Died on ${date(Date.parse(death.diedOn))}`, facts(['Heir', named]), 'warm')
}

const DELIVERIES: Readonly<Record<FarmerText['state'], readonly [string, Tone]>> = {
  waiting: ['Not sent yet', 'warm'],
  sent: ['Sent', 'good'],
  refused: ['Refused by the gateway', 'bad'],
  unknown: ['Not confirmed', 'warm'],
  withheld: ['Not sent', 'plain'],
}

function textsCard(view: View, { texts, policies }: Farmer): Content {
  const item = ({ atMs, phone, state, words }: FarmerText) =>
    html`<li><small>${date(atMs)}, to ${view.number(phone)}</small> ${badge(...DELIVERIES[state])}<p dir="auto">${words}</p></li>`
  return card('Texts', [
    texts.length > 0 ? html`<ul class="thread">${texts.map(item)}</ul>` : quiet('None.'),
    when(
      policies.some(({ rate }) => rate === null),
      () => quiet('Earlier releases did not keep their texts.'),
    ),
  ])
}

function farmerPage(visit: Visit): Page {
  const view = openView(visit)
  const farmer = readFarmer(view.book, visit.id, view.nowMs)
  if (!farmer) throw inputError('no-such-page', 'there is no such farmer: search for her again')
  const { entry, phone, nationalId, files, applications } = farmer
  visit.log(
    'saw',
    files.length > 0 ? `saw the page of policy ${farmer.key}` : 'saw the page of a person without a policy',
  )
  const details = [
    membership(view, farmer),
    view.number(phone),
    when(nationalId, () => ['National ID ', view.number(nationalId)]),
  ]
  const change = view.isOfficer && entry ? link(`/payees/${entry.payee}`, 'Number, death or heir') : ''
  return {
    title: nameOf(farmer),
    tabTitle: 'Farmer',
    section: '/farmers',
    about: html`<span class="details">${[...details, change].map(one => html`<span>${one}</span>`)}</span>`,
    content: [
      deathCard(view, farmer),
      applications.map(one => applicationCard(view, farmer, one)),
      files.map(file => policyCard(view, file, farmer.language)),
      when(files.length + applications.length === 0, () =>
        note('This person is registered, and NOT insured: no cover was ordered.'),
      ),
      html`<div class="columns">${textsCard(view, farmer)}${farmerComplaints(view, farmer)}</div>`,
    ],
  }
}

export function addFarmers(routes: Routes): void {
  routes.get('/farmers', READERS, searchPage)
  routes.post('/farmers', READERS, searchPage)
  routes.get('/farmers/:id', READERS, farmerPage)
}
