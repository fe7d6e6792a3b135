/** One uploaded list of members, from its questions to its sale. */
import { inputError } from '@nexus/kit/errors'
import { html } from '@nexus/kit/markup'
import type { ListResult, SaleList } from '../../policies/sell-list.ts'
import type { Job } from '../jobs.ts'
import type { Page } from '../layout.ts'
import { type Answers, changeList, discardList, listVersion } from '../lists.ts'
import { type Content, note, text, when } from '../parts.ts'
import { describeFailure, type Handler, type Outcome, type Routes, readNumber, type Visit } from '../routes.ts'
import {
  askMemberColumns,
  type MemberList,
  readMemberList,
  readRowsToSell,
  settleMemberList,
  startPreview,
  startSale,
} from '../sale-lists.ts'
import { changesCard, discardForm, readRowChange, withoutChanges } from './list-changes.ts'
import { readEdits } from './list-confirmations.ts'
import { questionCard, readAnswer } from './list-questions.ts'
import { chosenOffer, needsOffer, offerCard, readOfferAnswer } from './sale-offer.ts'
import { countsText, salePreview } from './sale-preview.ts'

const PATIENCE_MS = 5_000
const FIELDS = ['person', 'name', 'phone', 'place', 'amount', 'nationalId'] as const

const openList = ({ store, id }: Visit): MemberList => readMemberList(store, readNumber(id))

const frame = ({ file, purpose }: MemberList, ...content: Content[]): Page => ({
  title: file,
  about: when(purpose, () => html`Members of ${text(purpose)}`),
  section: '/sell',
  content,
})

const progressPage = (list: MemberList, doing: string, { done }: Job<ListResult>, { buyers }: SaleList): Page => ({
  ...frame(
    list,
    html`<p role="status">${doing}: ${done} of ${buyers.length} rows. It goes on if you leave this page.</p>
<progress value="${done}" max="${buyers.length}" aria-label="${doing}"></progress>`,
  ),
  refresh: `/sell/${list.number}`,
})

async function followSale(
  { background }: Visit,
  list: MemberList,
  job: Job<ListResult>,
  rows: SaleList,
): Promise<Outcome> {
  const result = await background.sales.wait(job, PATIENCE_MS)
  if (!result) return progressPage(list, 'Selling', job, rows)
  background.sales.forget(list.number)
  const counts = countsText(result)
  if (result.counts.unknown > 0)
    return { to: `/sell/${list.number}`, done: `${counts}. Sell the list again for the rest: nobody is asked twice.` }
  const query = new URLSearchParams({ cooperative: list.purpose })
  return { to: `/policies?${query}`, done: html`${text(list.file)}: ${counts}.` }
}

async function listPage(visit: Visit): Promise<Outcome> {
  const { background, forms, query, log } = visit
  const { previews, sales } = background
  const list = openList(visit)
  log('saw', `saw list ${list.number}`)
  try {
    const rows = readRowsToSell(visit, list)
    if ('about' in rows) return frame(list, questionCard(visit, list, rows), discardForm(forms, list))
    const sale = sales.find(list.number)
    if (sale) return await followSale(visit, list, sale, rows)
    if (needsOffer(visit, list)) return frame(list, offerCard(visit, list), discardForm(forms, list))
    // Turning the pages of a preview asks the bridge nothing. Opening it again does.
    if (query.size === 0 && previews.find(list.number)?.isRead) previews.forget(list.number)
    const job = startPreview(visit, list, rows)
    const result = await previews.wait(job, PATIENCE_MS)
    if (!result) return progressPage(list, 'Checking', job, rows)
    return frame(
      list,
      chosenOffer(visit, list),
      salePreview(visit, list, rows, result),
      changesCard(visit, list, rows.columns, FIELDS, rows.read.problems, rows.table.reading.describe()),
    )
  } catch (error) {
    const advice = 'Reload this page to see what is left to sell. Nobody is asked twice.'
    return frame(list, note(`${describeFailure(error).problem} ${advice}`), discardForm(forms, list))
  }
}

function columnsPage(visit: Visit): Page {
  const list = openList(visit)
  visit.log('saw', `saw list ${list.number}`)
  return frame(list, questionCard(visit, list, askMemberColumns(visit, list)))
}

function offerPage(visit: Visit): Page {
  const list = openList(visit)
  return frame(list, offerCard(visit, list))
}

function requireIdle({ background }: Visit, { number }: MemberList): void {
  const sale = background.sales.find(number)
  if (sale && !sale.result) throw inputError('outdated', 'this list is being sold: change it afterwards')
  background.sales.forget(number)
}

/** A change after which the list cannot be read is not kept. */
function applyChange(visit: Visit, list: MemberList, what: string, changes: Partial<Answers>) {
  const { store, user, at, change } = visit
  requireIdle(visit, list)
  change(`${what} of list ${list.number}`, () => {
    changeList(store, list, changes, user.name, at)
    settleMemberList(visit, list.number)
  })
  return { to: `/sell/${list.number}` }
}

function requireRows(visit: Visit, list: MemberList): SaleList {
  const rows = readRowsToSell(visit, list)
  if ('about' in rows || needsOffer(visit, list))
    throw inputError('open-question', 'answer the question about this list first')
  return rows
}

function sell(visit: Visit, list: MemberList): Outcome {
  const typed = readEdits(visit.sent, list)
  if (typed) {
    const done = 'Your changes are saved. Nothing is sold yet: check the total, then sell.'
    return { ...applyChange(visit, list, typed.what, typed.changes), done }
  }
  if (visit.sent.text('seen') !== listVersion(list))
    throw inputError('outdated', 'the list was changed on another page, so nothing is sold: check it, and sell again')
  const rows = requireRows(visit, list)
  visit.log('changed', `sold list ${list.number}`)
  startSale(visit, list, rows)
  return { to: `/sell/${list.number}` }
}

export function addSaleList(routes: Routes): void {
  const post = (name: string, work: (visit: Visit, list: MemberList) => Outcome, again: Handler = listPage) =>
    routes.post(`/sell/:id/${name}`, ['officer'], visit => work(visit, openList(visit)), { again })
  routes.get('/sell/:id', ['officer'], listPage)
  routes.get('/sell/:id/columns', ['officer'], columnsPage)
  post(
    'answers',
    (visit, list) =>
      applyChange(visit, list, 'chose the layout', readAnswer(visit.sent, list, askMemberColumns(visit, list))),
    columnsPage,
  )
  routes.get('/sell/:id/offer', ['officer'], offerPage)
  post(
    'offer',
    (visit, list) => applyChange(visit, list, 'chose the offer', { sale: readOfferAnswer(visit, list) }),
    offerPage,
  )
  post('cells', (visit, list) => {
    const typed = readEdits(visit.sent, list)
    if (typed) applyChange(visit, list, typed.what, typed.changes)
    // The tabs and the pager send the form too, and name the rows to show next.
    return { to: `/sell/${list.number}${visit.query.size > 0 ? `?${visit.query}` : ''}` }
  })
  post('row', (visit, list) => {
    const { buyers, refused } = requireRows(visit, list)
    const { what, changes } = readRowChange(visit.sent, list, row =>
      [...buyers, ...refused].some(one => one.row === row),
    )
    return applyChange(visit, list, what, changes)
  })
  post('undo', (visit, list) => {
    const row = readNumber(visit.sent.text('row'))
    return applyChange(visit, withoutChanges(list, row), `restored row ${row}`, {})
  })
  post('discard', (visit, list) => {
    requireIdle(visit, list)
    visit.change(`discarded list ${list.number}`, () => discardList(visit.store, list.number))
    visit.background.previews.forget(list.number)
    return { to: '/sell', done: 'The list is discarded.' }
  })
  post('sell', sell)
}
