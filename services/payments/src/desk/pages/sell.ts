/** Where an officer uploads a cooperative's list. */

import { readScope, scopedId } from '../../people/register/identity.ts'
import { parse, salesRequest } from '../../policies/requests.ts'
import { button, type Choice } from '../forms.ts'
import type { Page } from '../layout.ts'
import { addList, KEPT_DAYS } from '../lists.ts'
import { actions, badge, card, count, folded, link, quiet, table, text, when } from '../parts.ts'
import type { Outcome, Routes, Visit } from '../routes.ts'
import { listCooperatives, listMemberLists, settleMemberList } from '../sale-lists.ts'
import type { TaskSource } from '../tasks.ts'
import { listOfferChoices } from './sale-offer.ts'
import { openUpload } from './upload.ts'

const PAYERS: readonly Choice[] = [
  ['members', 'Each member, from her phone'],
  ['cooperative', 'The cooperative: no phone is asked'],
]

export const sellTasks: TaskSource = ({ store }) => {
  const { length } = listMemberLists(store).filter(({ isOpen }) => isOpen)
  return length ? [{ role: 'officer', text: `Sell or discard ${count(length, 'uploaded list')}`, href: '/sell' }] : []
}

function sellPage(visit: Visit): Page {
  const { store, forms } = visit
  const upload = forms.uploadForm(
    '/sell',
    forms.field('file', 'List of members', {
      type: 'file',
      hint: 'CSV or Excel, with ID, name, phone, place and sum insured. A corrected list changes only what differs.',
    }),
    forms.field('cooperative', 'Cooperative', {
      hint: 'Give the same name each time. Leave it empty only if the IDs are your own.',
      suggestions: listCooperatives(store),
      isOptional: true,
    }),
    forms.field('consent', 'Consent', { hint: 'How they agreed that you keep their data, such as "signed forms".' }),
    forms.select('payer', 'Who pays the premiums', PAYERS),
    folded('More choices', [
      forms.select('cover', 'Offer', [['', "That of each row's place"], ...listOfferChoices(visit)]),
      forms.checkbox('retry', 'Ask those again who did not pay'),
    ]),
    actions(button('Check the list', true)),
  )
  const lists = listMemberLists(store)
  const uploaded = table(
    'Uploaded lists',
    [
      { title: 'File', kind: 'lead', cell: one => link(`/sell/${one.number}`, text(one.file)) },
      { title: 'Cooperative', kind: 'labelled', cell: one => text(one.purpose) },
      { title: 'State', kind: 'side', cell: one => (one.isOpen ? badge('open', 'warm') : badge('sold', 'good')) },
    ],
    lists,
  )
  return {
    title: 'Sell',
    section: '/sell',
    content: [
      card("A cooperative's list", upload),
      when(lists.length, () => card('Uploaded lists', [uploaded, quiet(`Each is kept for ${KEPT_DAYS} days.`)])),
    ],
  }
}

async function uploadList(visit: Visit): Promise<Outcome> {
  const { store, sent, user, at, log } = visit
  const { file, bytes } = await openUpload(visit)
  const cooperative = sent.text('cooperative') || undefined
  const isPrepaid = sent.oneOf('payer', ['members', 'cooperative'], 'who pays the premiums') === 'cooperative'
  const sale = parse(salesRequest.pick({ consent: true, payer: true, cover: true }), {
    consent: sent.required('consent', 'how these people agreed'),
    payer: isPrepaid ? sent.required('cooperative', 'the cooperative that pays') : undefined,
    cover: sent.text('cover') || undefined,
  })
  const answers = {
    corrections: [],
    leftOut: [],
    awaitsChanges: true,
    cooperative,
    retry: sent.fields.has('retry'),
    sale,
  }
  const purpose = readScope(scopedId(cooperative, ''))
  return store.atomically(() => {
    const number = addList(store, { purpose, provider: '', file, bytes, answers, editors: [user.name], changedAt: at })
    settleMemberList(visit, number) // a file that cannot be read is not kept
    log('changed', `uploaded list ${number}`)
    return { to: `/sell/${number}` }
  })
}

export function addSell(routes: Routes): void {
  routes.get('/sell', ['officer'], sellPage)
  routes.post('/sell', ['officer'], uploadList, { again: sellPage, isUpload: true })
}
