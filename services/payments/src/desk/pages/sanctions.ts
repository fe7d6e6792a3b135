/** A hit of the sanctions check is a question, which an approver answers. */

import { inputError } from '@nexus/kit/errors'
import { html } from '@nexus/kit/markup'
import type { Store } from '@nexus/runtime/database/sqlite'
import { decideHit, listHits } from '../../transfers/screening/hits.ts'
import { countScreened, screenImport } from '../../transfers/screening/screen-import.ts'
import { button, hidden } from '../forms.ts'
import { requireNoEditor } from '../imports.ts'
import { actions, type Content, card, count, day, quiet, table, text, when } from '../parts.ts'
import type { Routes, Visit } from '../routes.ts'
import { importPath, maskedFor, type OpenImport, openImport, payeeName } from './import-frame.ts'

const MAX_CARDS = 5
const ANSWERS = [
  ['', 'Choose'],
  ['cleared', 'Another person: pay'],
  ['confirmed', 'The listed person: do not pay'],
] as const

export const countOpenHits = (store: Store, number: number): number =>
  listHits(store, number).filter(({ decision }) => decision === null).length

export function screeningFact({ store, forms, user }: Visit, one: OpenImport): readonly [string, Content] {
  const isScreened = one.layout.screening !== undefined
  if (!isScreened && listHits(store, one.number).length === 0) return ['Sanctions', 'not checked']
  const counts = countScreened(store, one.number)
  const open = counts.unknown + counts.unchecked
  const words = [
    [counts.clear + counts.cleared, 'clear'],
    [counts.hit, 'to answer'],
    [counts.confirmed, 'listed'],
    [open, 'not checked'],
  ] as const
  const canAsk = isScreened && open > 0 && one.sentAt === null && user.role !== 'auditor'
  return [
    'Sanctions',
    [
      words.flatMap(([n, word]) => (n > 0 ? `${n.toLocaleString('en')} ${word}` : [])).join(', '),
      counts.problems.slice(0, 1).map(problem => html`<br><small>${text(problem)}</small>`),
      when(canAsk, () => forms.form(`${one.path}/screen`, button('Check now'))),
    ],
  ]
}

/** The open questions of an import. */
export function sanctionsCards({ store, user, forms, log }: Visit, one: OpenImport): Content {
  const open = listHits(store, one.number).filter(({ decision }) => decision === null)
  if (open.length > 0) log('saw', `saw the sanctions questions of import ${one.number}`)
  const cards = open.slice(0, MAX_CARDS).map(hit => {
    const matches = table(
      'Entries of sanctions lists',
      [
        { title: 'Listed name', kind: 'lead', cell: ({ name }) => text(name) },
        { title: 'Born', kind: 'labelled', cell: ({ birthDate }) => text(birthDate || 'unknown') },
        {
          title: 'Lists',
          kind: 'wide',
          cell: ({ lists, id }) => html`${text(lists.join(', '))} <small>${text(id)}</small>`,
        },
      ],
      hit.matches,
    )
    const answer = () =>
      forms.form(
        `${one.path}/sanctions`,
        hidden('payment', hit.payment),
        forms.select(`decision.${hit.payment}`, 'Who is this?', ANSWERS),
        forms.field(`reason.${hit.payment}`, 'How do you know?'),
        actions(button('Record the answer')),
      )
    return card(
      html`Is ${payeeName(hit)} on a sanctions list?`,
      [
        quiet(
          html`ID ${maskedFor({ user }, hit.person)}, born ${hit.birthDate || 'unknown'}. Found by ${text(hit.service)} on ${day(hit.at)}.`,
        ),
        when(hit.matches.length, () => matches),
        user.role === 'approver' ? answer() : quiet('This payment waits until an approver answers. The others can go.'),
      ],
      'warm',
    )
  })
  return [
    cards,
    when(open.length > MAX_CARDS, () => quiet(`${count(open.length - MAX_CARDS, 'more question')} after these.`)),
  ]
}

export function addSanctions(routes: Routes): void {
  routes.post('/imports/:id/screen', ['officer', 'approver'], async visit => {
    const one = openImport(visit)
    visit.log('changed', `screened import ${one.number}`)
    await screenImport(visit.store, one.number, visit.at)
    return { to: `${one.path}/approve` }
  })
  routes.post('/imports/:id/sanctions', ['approver'], visit => {
    const { store, user, at, sent, change } = visit
    const one = openImport(visit)
    requireNoEditor(store, one.number, user.name)
    const payment = sent.text('payment')
    if (!listHits(store, one.number).some(hit => hit.payment === payment))
      throw inputError('outdated', `import ${one.number} has no such question any more: open it again`)
    const decision = sent.oneOf(`decision.${payment}`, ['cleared', 'confirmed'], 'an answer')
    const reason = sent.required(`reason.${payment}`, 'how you know')
    change(`${decision} the sanctions hit of payment ${payment}`, () =>
      decideHit(store, payment, { decision, by: user.name, reason, at, hasLogin: true }),
    )
    return {
      to: importPath(one),
      done: decision === 'cleared' ? 'This person can be paid.' : 'This person is not paid.',
    }
  })
}
