/** The programme's people: what is owed, each person's history, and who is left out. */

import { moneyText } from '../../formats/currency.ts'
import { maskAccount } from '../../formats/same-person.ts'
import { type Exclusion, endExclusion, exclude, listExclusions } from '../../people/register/exclusions.ts'
import { type RegisterEvent, readHistory } from '../../people/register/history.ts'
import { balances, balanceText } from '../../store/owed/balances.ts'
import { type KeptHeld, listHeld } from '../../store/owed/held.ts'
import { button, choiceButton } from '../forms.ts'
import { type Page, READERS } from '../layout.ts'
import {
  actions,
  type Content,
  card,
  day,
  facts,
  link,
  PAGE_ROWS,
  paginate,
  quiet,
  table,
  text,
  when,
} from '../parts.ts'
import { type Routes, readNumber, type Visit } from '../routes.ts'
import { maskedFor } from './import-frame.ts'
import { unorderedFacts } from './payouts.ts'

function history({ store, settings, user, forms }: Visit, id: string): Content {
  const events = readHistory(store, settings.payouts?.openVault(), id)
  if (events.length === 0) return quiet('Nobody has this ID.')
  const ids = [...new Set(events.map(({ person }) => person))].map(person => [person, person] as const)
  return [
    table<RegisterEvent>(
      'History',
      [
        { title: 'Name', kind: 'lead', cell: one => text(one.name) },
        { title: 'ID', kind: 'labelled', cell: one => maskedFor({ user }, one.person) },
        { title: 'Number', cell: one => text(one.to && maskAccount(one.to)) },
        { title: 'What', kind: 'wide', cell: one => text(one.what) },
        { title: 'When', kind: 'side', cell: one => text(`${day(one.at)}, ${one.by}`) },
      ],
      events,
    ),
    when(user.role === 'officer', () =>
      forms.form(
        '/register/exclude',
        forms.select('person', 'Leave out of all later lists and payouts', ids),
        forms.field('reason', 'Why'),
        actions(button('Leave out')),
      ),
    ),
  ]
}

async function registerPage(visit: Visit): Promise<Page> {
  await visit.background.watchChain()
  const { store, forms, sent, user, query, log } = visit
  const id = sent.text('id')
  log('saw', id ? 'looked a person up in the register' : 'saw the register')
  const exclusions = listExclusions(store)
  const held = listHeld(store)
  const owed = [...balances(store).map(one => [one.currency, balanceText(one)] as const), ...unorderedFacts(visit)]
  const { offset, links } = paginate('/register', query, Math.max(exclusions.length, held.length))
  const heldTable = table<KeptHeld>(
    'Held rows',
    [
      { title: 'ID', kind: 'lead', cell: one => maskedFor({ user }, one.person) },
      { title: 'Where', kind: 'wide', cell: one => text(`${one.purpose}: row ${one.row} of ${one.file}, ${one.kind}`) },
      { title: 'Owed', kind: 'side', cell: one => moneyText(BigInt(one.amount), one.currency) },
    ],
    held.slice(offset, offset + PAGE_ROWS),
  )
  const leftOut = table<Exclusion>(
    'Left out',
    [
      { title: 'Person', kind: 'lead', cell: one => maskedFor({ user }, `${one.name} ${one.person}`) },
      {
        title: 'Why',
        kind: 'wide',
        cell: one => maskedFor({ user }, `${one.purpose || 'All payouts'}: ${one.reason} (${one.excludedBy})`),
      },
      {
        title: 'Action',
        kind: 'side',
        cell: one =>
          when(user.role === 'officer', () => choiceButton('exclusion', `${one.number}`, 'Include again', one.person)),
      },
    ],
    exclusions.slice(offset, offset + PAGE_ROWS),
  )
  return {
    title: 'Register',
    section: '/register',
    content: [
      when(owed.length, () => card('Amounts owed', facts(...owed))),
      card('Find a person', [
        when(visit.settings.readProgramme, () =>
          quiet([
            'This finds lists and earlier numbers. Whether somebody is insured or paid is under ',
            link('/farmers', 'Farmers'),
            '.',
          ]),
        ),
        forms.form('/register', forms.field('id', 'ID'), actions(button('Find'))),
        when(id, () => history(visit, id)),
      ]),
      when(held.length, () => card('Held rows', heldTable)),
      when(exclusions.length, () => card('Left out', forms.form('/register/include', leftOut))),
      links,
    ],
  }
}

export function addRegister(routes: Routes): void {
  routes.get('/register', READERS, registerPage)
  routes.post('/register', READERS, registerPage) // an ID must not get into a URL
  routes.post(
    '/register/exclude',
    ['officer'],
    ({ store, sent, user, at, change }) => {
      const request = {
        person: sent.required('person', 'the ID'),
        reason: sent.required('reason', 'why'),
        by: user.name,
        at,
      }
      change('left a person out', () => exclude(store, request))
      return {
        to: '/register',
        done: 'This person is left out. What is approved already will still be paid.',
      }
    },
    { again: registerPage },
  )
  routes.post('/register/include', ['officer'], ({ store, sent, user, at, change }) => {
    const number = readNumber(sent.text('exclusion'))
    change(`ended exclusion ${number}`, () => endExclusion(store, number, user.name, at))
    return { to: '/register', done: 'The next list can pay this person.' }
  })
}
