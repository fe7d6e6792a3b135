import { ExitCode, inputError, NexusError, tryAgainError } from '@nexus/kit/errors'
import { html } from '@nexus/kit/markup'
import { isWarning, type Listed, listingTable, overviewOf, type View } from '../../payouts/review/listing.ts'
import { type Review, reviewImport } from '../../payouts/review/review.ts'
import { wordOf } from '../../people/lists/columns.ts'
import { listDeadRows } from '../../people/payees/dead-orders.ts'
import { listEarlierNumbers } from '../../people/register/payees.ts'
import { isOnlyAgents, refuseDraft } from '../../store/agent-drafts.ts'
import { rateText } from '../../store/rates.ts'
import { approveImport, rejectImport, rejectionReason } from '../../transfers/approval.ts'
import { checkLimits } from '../../transfers/limits.ts'
import { button } from '../forms.ts'
import { findProvider, isEditor, requireNoEditor, startAutomatically } from '../imports.ts'
import { type Page, READERS } from '../layout.ts'
import { hasNewerList } from '../lists.ts'
import { pageMessage } from '../messages.ts'
import {
  actions,
  badge,
  type Content,
  capital,
  card,
  count,
  facts,
  folded,
  link,
  linkButton,
  note,
  PAGE_ROWS,
  paginate,
  people,
  quiet,
  table,
  text,
  when,
} from '../parts.ts'
import type { Routes, Visit } from '../routes.ts'
import { findingList, maskedFor, type OpenImport, openImport, repeatNotice, withdrawalForm } from './import-frame.ts'
import { leftOutCard } from './left-out.ts'
import { countOpenHits, sanctionsCards, screeningFact } from './sanctions.ts'
import { walletForm } from './wallet.ts'

const PREVIEW_ROWS = 5

const NEWER_LIST = 'an officer has changed the list since, and must submit it again before anybody approves'

/** Auditors see that a cell was typed, but not its text, and no full number. */
function viewFor({ store, settings, user }: Visit, { number, desk, isOnChain, approvedAt }: OpenImport): View {
  const isFull = user.role !== 'auditor'
  const typed = new Map<number, string[]>()
  for (const { row, column, was, now } of desk.changes.cells) {
    const values = isFull && now !== undefined ? `: was ${was || 'empty'}, now ${now}` : ''
    typed.set(row, [...(typed.get(row) ?? []), `${wordOf(column)} typed by the officer${values}`])
  }
  for (const row of listDeadRows(store, number)) typed.set(row, ['has died'])
  const vault = isOnChain && approvedAt === null ? settings.payouts?.openVault() : undefined
  return {
    typed,
    showsNumbers: isFull,
    masksIds: !isFull,
    earlierNumbers: vault && listEarlierNumbers(store, vault),
  }
}

function peopleTable(
  { store, user }: Visit,
  { number, money }: OpenImport,
  list: readonly Listed[],
  view: View,
): Content {
  const personIn = (row: number) =>
    store.get<{ person: string }>('SELECT person FROM payments WHERE import = ? AND row = ?', number, row)?.person ?? ''
  const changes = (one: Listed) => [
    when(one.change, () => badge(one.change, isWarning(one) ? 'warm' : 'plain')),
    (view.typed.get(one.row) ?? []).map(words => [' ', badge(words, 'warm')]),
  ]
  return table<Listed>(
    'People',
    [
      { title: 'Name', kind: 'lead', cell: ({ name }) => text(name) },
      { title: 'Row', kind: 'labelled', cell: ({ row }) => row },
      { title: 'ID', kind: 'labelled', cell: ({ row }) => maskedFor({ user }, personIn(row)) },
      { title: 'Number', cell: ({ to }) => html`<span class="number" dir="ltr">${to}</span>` },
      { title: 'Changed', cell: changes },
      { title: 'Amount', kind: 'side', cell: ({ amount }) => money(BigInt(amount)) },
    ],
    list,
  )
}

function omittedCard(visit: Visit, { desk }: OpenImport): Content {
  const { omitted = [], leftOut } = desk.changes
  return when(omitted.length, () =>
    card('Rows left out', [
      table(
        'Rows left out',
        [
          { title: 'Name', kind: 'lead', cell: ({ name }) => maskedFor(visit, name) },
          { title: 'Row', kind: 'labelled', cell: ({ row }) => row },
          { title: 'Why', kind: 'wide', cell: ({ why }) => text(capital(why)) },
        ],
        omitted,
      ),
      when(leftOut > omitted.length, () => quiet(`And ${count(leftOut - omitted.length, 'more row')}.`)),
    ]),
  )
}

function warnings(
  { store }: Visit,
  one: OpenImport,
  { otherPayees, otherAmounts, heirs = 0 }: ReturnType<typeof overviewOf>,
): Content {
  const { agent, importedBy, desk } = one
  const rows = [...new Set(desk.changes.cells.map(({ row }) => row))].sort((a, b) => a - b)
  const retries =
    store.get<{ count: number }>('SELECT count(replaces) AS count FROM payments WHERE import = ?', one.number)?.count ??
    0
  const agentNote = isOnlyAgents(one)
    ? `${agent} prepared this. Two people have to approve it; you are the first.`
    : `${agent} prepared this. ${importedBy} has approved it; another person has to.`
  return [
    when(agent, () => note(agentNote)),
    when(otherPayees, () =>
      note(`${people(otherPayees)} with another number or name than before: ask them, on the old number.`),
    ),
    when(heirs, () => note(`${count(heirs, 'payment')} to an heir: check the proof.`)),
    when(retries, () => note(`${count(retries, 'payment')} in place of a refused one.`)),
    when(otherAmounts, () => note(`${people(otherAmounts)} with another amount than before.`)),
    when(desk.changes.leftOut, () => note(`${count(desk.changes.leftOut, 'row')} of the file left out, and not paid.`)),
    when(rows.length, () =>
      note(
        `The officer changed ${count(rows.length, 'row')} of the file: ${rows.slice(0, 20).join(', ')}${rows.length > 20 ? '…' : '.'}`,
      ),
    ),
  ]
}

const approveForm = ({ forms, user }: Visit, { number, money, sums, desk }: OpenImport): Content =>
  isEditor(desk, user.name)
    ? quiet('You worked on this list, so another approver must approve it.')
    : forms.form(`/approve/${number}`, button(`Approve ${money(sums.all.units)}`, true))

/** A remark can have a name or a number, which auditors do not see. */
const remarksNote = ({ user }: Visit, remarks: readonly string[]): Content =>
  when(
    remarks.length > 0 && user.role !== 'auditor',
    () =>
      html`<div class="notice"><strong>Remarks in the file</strong><ul>${remarks.map(one => html`<li>${text(one)}</li>`)}</ul></div>`,
  )

/** An import on the approver's first page. */
export function waitingCard(visit: Visit, one: OpenImport): Content {
  const { store, at, log } = visit
  log('saw', `saw the people of import ${one.number}`)
  const check = reviewImport(store, one.number, at)
  const view = viewFor(visit, one)
  const overview = overviewOf(store, one.number, PREVIEW_ROWS, 0, view)
  const repeats = check.repeats
  const isOutdated = hasNewerList(store, one.number)
  const hits = countOpenHits(store, one.number)
  const isAllowed = check.findings.length === 0
  const isShownWhole =
    !one.isOnChain && overview.people <= PREVIEW_ROWS && hits === 0 && repeats.length === 0 && !isOutdated
  return card(
    text(one.headline),
    [
      quiet(one.about),
      when(!isAllowed, () => html`<div class="notice bad">It cannot be approved.${findingList(check.findings)}</div>`),
      when(hits, () => note(`${count(hits, 'sanctions question')} to answer.`)),
      when(isOutdated, () => note(`${capital(NEWER_LIST)}.`)),
      repeatNotice(repeats, overview.people),
      check.warnings.map(warning => note(text(pageMessage(warning)))),
      remarksNote(visit, check.remarks),
      when(check.numbersFrom, () => quiet(text(`Numbers from the column "${check.numbersFrom}".`))),
      warnings(visit, one, overview),
      peopleTable(visit, one, overview.list, view),
      actions(
        when(isAllowed && isShownWhole, () => approveForm(visit, one)),
        linkButton(`${one.path}/approve`, `Review ${people(overview.people)}`, !isShownWhole),
        when(one.agent, () => visit.forms.form(`/refuse/${one.number}`, button('Refuse'))),
      ),
    ],
    'warm',
  )
}

function endedPage({ store }: Visit, one: OpenImport): Page {
  const { refusedBy, refusedAt, listPath, purpose } = one
  if (refusedBy === null) return one.page('Approve', note('A later import of this purpose has replaced this one.'))
  const reason = rejectionReason(store, one.number)
  return one.page(
    'Approve',
    card(
      html`Rejected by ${text(refusedBy)} on ${one.showDay(refusedAt)}`,
      [
        when(reason, () => html`<blockquote dir="auto">${reason}</blockquote>`),
        when(one.isOfficer, () =>
          actions(
            when(listPath, () => linkButton(listPath ?? '', 'Change the list', true)),
            one.isOnChain
              ? linkButton('/payouts', 'Prepare again')
              : linkButton(`/lists/new?${new URLSearchParams({ purpose })}`, 'Upload another file'),
          ),
        ),
      ],
      'bad',
    ),
  )
}

function answerCard(visit: Visit, one: OpenImport, { orderedRate }: Review, isAllowed: boolean): Content {
  const { user, forms } = visit
  if (one.approvedAt !== null)
    return card('Approved', [
      html`<p>By ${text(one.approvedBy ?? '')} on ${one.showDay(one.approvedAt)}.</p>`,
      when(one.isOnChain, () => walletForm(visit, one.number, orderedRate)),
      actions(linkButton(one.path, 'Go on', true)),
      withdrawalForm(visit, one),
    ])
  if (one.isOnChain && user.role !== 'approver')
    return card('Signatures', [
      when(isAllowed, () => walletForm(visit, one.number, orderedRate)),
      when(one.isOfficer, () => actions(linkButton('/payouts', 'Prepare again'))),
    ])
  if (user.role !== 'approver')
    return card('Waits for an approver', [
      quiet('They find it on their first page.'),
      when(one.listPath, () => actions(linkButton(one.listPath ?? '', 'Change the list'))),
    ])
  return card('Your answer', [
    quiet('Compare the people with a list that you trust, such as the signed one.'),
    when(isAllowed, () =>
      one.isOnChain ? walletForm(visit, one.number, orderedRate) : actions(approveForm(visit, one)),
    ),
    folded(
      'Reject, and ask for changes',
      forms.form(`/reject/${one.number}`, forms.field('changes', 'What must change'), actions(button('Reject'))),
    ),
  ])
}

export function approvalPage(visit: Visit): Page {
  const { store, at, query, log, settings } = visit
  const one = openImport(visit)
  if (one.isReplaced) return endedPage(visit, one)
  log('saw', `saw the people of import ${one.number}`)
  const isWaiting = one.approvedAt === null
  const check = reviewImport(store, one.number, at)
  const isAllowed = check.findings.length === 0
  const { offset, links } = paginate(`${one.path}/approve`, query, one.sums.all.people)
  const view = viewFor(visit, one)
  const overview = overviewOf(store, one.number, PAGE_ROWS, offset, view)
  const isOutdated = isWaiting && hasNewerList(store, one.number)
  const rules =
    check.rules && link('/rules', check.findings.some(one => one.check === 'rule') ? 'not kept' : 'all kept')
  const checks = facts(
    ['Provider', text(findProvider(store, settings, one.number)?.name ?? one.layout.title)],
    ['File', text(one.file)],
    check.numbersFrom !== null && ['Numbers from the column', text(check.numbersFrom)],
    check.exchange !== null && ['Exchange', text(check.exchange)],
    one.desk.changes.leftOut > 0 && ['Rows left out', one.desk.changes.leftOut.toLocaleString('en')],
    isWaiting && ['Rules', rules ?? 'none'],
    ...check.rates.map(rate => ['Rate', text(rateText(rate))] as const),
    screeningFact(visit, one),
  )
  const needsRate = one.isOfficer && check.findings.some(({ problem }) => problem !== null)
  return one.page(
    'Approve',
    when(isWaiting && !isAllowed, () =>
      card(
        'It cannot be approved',
        [findingList(check.findings), when(needsRate, () => actions(linkButton('/rules', 'Enter a rate')))],
        'bad',
      ),
    ),
    when(isOutdated, () => note(`${capital(NEWER_LIST)}.`)),
    when(one.sentAt === null, () => repeatNotice(check.repeats, overview.people)),
    sanctionsCards(visit, one),
    when(isWaiting, () => check.warnings.map(warning => note(text(pageMessage(warning))))),
    when(isWaiting, () => remarksNote(visit, check.remarks)),
    when(isWaiting, () => warnings(visit, one, overview)),
    html`<div class="columns">${card('Checks', checks)}${answerCard(visit, one, check, isAllowed && !isOutdated)}</div>`,
    leftOutCard(visit, one),
    card('People', [
      peopleTable(visit, one, overview.list, view),
      links,
      html`<p>${link(`/people/${one.number}`, 'Download all as a table')}</p>`,
    ]),
    omittedCard(visit, one),
  )
}

async function approve(visit: Visit, { number, approvedAt, isReplaced }: OpenImport): Promise<string> {
  const { store, settings, user, at, change } = visit
  requireNoEditor(store, number, user.name)
  const connection = findProvider(store, settings, number)?.connection
  if (connection && approvedAt === null && !isReplaced)
    await checkLimits(store, number, connection).catch(cause => {
      if (!(cause instanceof NexusError) || cause.exitCode !== ExitCode.tryAgain) throw cause
      const problem = `import ${number} is not approved yet: the provider did not answer when asked for its limits. Try again later`
      throw tryAgainError(cause.code, `${problem} (${cause.message})`, { number }, cause)
    })
  const result = change(`approved import ${number}`, () => {
    if (approvedAt === null && !isReplaced && hasNewerList(store, number)) throw inputError('outdated', NEWER_LIST)
    const answer = approveImport(store, { number, by: user.name, at, hasLogin: true })
    return answer === 'approved' && startAutomatically(store, settings, number) ? 'started' : answer
  })
  if (result === 'started') {
    await visit.background.nudge()
    return 'is approved, and the server sends it'
  }
  return result === 'approved' ? 'is approved. An officer can send it now' : 'needs one more approver'
}

function reject({ store, user, at, sent, change }: Visit, { number }: OpenImport): string {
  const reason = sent.required('changes', 'what must change')
  change(`rejected import ${number}`, () => rejectImport(store, { number, by: user.name, at, reason, hasLogin: true }))
  return 'is rejected. The officers see why'
}

/** An AI agent's draft needs no reason. */
function refuse({ store, user, at, change }: Visit, { number }: OpenImport): string {
  change(`refused import ${number}`, () => refuseDraft(store, number, user.name, at))
  return 'is refused'
}

export function addApproval(routes: Routes): void {
  routes.get('/imports/:id/approve', READERS, approvalPage)
  routes.get('/people/:id', READERS, visit => {
    const one = openImport(visit)
    const { number } = one
    visit.log('downloaded', `downloaded the people of import ${number}`)
    return { name: `people-${number}.csv`, body: listingTable(visit.store, number, viewFor(visit, one)) }
  })
  for (const [name, answer] of Object.entries({ approve, reject, refuse }))
    routes.post(
      `/${name}/:id`,
      ['approver'],
      async visit => {
        const one = openImport(visit)
        return { to: '/', done: `Import ${one.number} ${await answer(visit, one)}.` }
      },
      { again: approvalPage },
    )
}
