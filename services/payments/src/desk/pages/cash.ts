/** An approved import that is paid in cash: phones, lists, vouchers, the release and the cells' reports. */

import { inputError } from '@nexus/kit/errors'
import { html } from '@nexus/kit/markup'
import { decodeText } from '@nexus/kit/tables/text'
import { personal } from '../../store/encryption/personal.ts'
import { issueLists, releaseLists, sealForPhone } from '../../transfers/cash/issue.ts'
import { addCell, type Issued } from '../../transfers/cash/office.ts'
import { takeFiles } from '../../transfers/cash/reports.ts'
import { duplicateWarnings } from '../../transfers/cash/retries.ts'
import { describeList, householdsTable, issuedLists } from '../../transfers/cash/status.ts'
import { slipsPage, voucherSlips } from '../../transfers/cash/vouchers.ts'
import { screenBeforeSend } from '../../transfers/screening/screen-import.ts'
import { button, hidden } from '../forms.ts'
import { lastWording } from '../imports.ts'
import type { Page } from '../layout.ts'
import { actions, type Content, card, facts, folded, note, quiet, text, when } from '../parts.ts'
import type { Outcome, Routes, Visit } from '../routes.ts'
import { type OpenImport, openImport, withdrawalForm } from './import-frame.ts'
import { sanctionsCards } from './sanctions.ts'

const findRequest = ({ store }: Visit, { import: number, list }: Issued) =>
  store.get<{ reason: string; proposedBy: string }>(
    'SELECT reason, proposedBy FROM desk_releases WHERE import = ? AND cell = ?',
    number,
    list.cell,
  )

function cellCard(visit: Visit, { path, isOfficer }: OpenImport, issued: Issued): Content {
  const { store, at, forms, user } = visit
  const status = describeList(store, issued, at)
  const request = findRequest(visit, issued)
  const wording = lastWording(store)
  const form = (step: string, label: string, ...fields: Content[]) =>
    forms.form(`${path}/cash/${step}`, hidden('cell', status.cell), fields, actions(button(label)))
  const states = (['paid', 'unpaid', 'unknown', 'open'] as const).map(
    state => [state, `${status[state].households}: ${status[state].amount} ${status.currency}`] as const,
  )
  const isOpen = issued.closedAt === null
  return card(text(`${status.cell}: ${status.stage}`), [
    facts(['until', status.expires], ...states),
    [...new Set([...status.problems, ...duplicateWarnings(store, issued)])].map(problem => note(text(problem))),
    when(request, () => note(text(`${request?.proposedBy} asked for the release: ${request?.reason}`))),
    when(isOpen && isOfficer, () => [
      form('list', "Download the phone's list"),
      form('households', 'Download who gets which voucher'),
      folded(
        'Print the vouchers',
        form(
          'vouchers',
          'Download the vouchers',
          forms.field('payer', 'Who pays', { value: wording?.payer ?? '' }),
          forms.field('ask', 'Number for questions', { value: wording?.ask ?? '' }),
        ),
      ),
      when(!request, () =>
        folded('Release the cash', form('request', 'Ask an approver', forms.field('reason', 'Why now'))),
      ),
    ]),
    when(isOpen && request && user.role === 'approver', () => form('release', 'Release, and show the code')),
  ])
}

export function cashPage(visit: Visit): Page {
  const { store, forms } = visit
  const one = openImport(visit)
  const path = `${one.path}/cash`
  const file = (label: string) => forms.field('file', label, { type: 'file' })
  if (one.sentAt !== null)
    return one.page(
      'Send',
      issuedLists(store, one.number).map(issued => cellCard(visit, one, issued)),
      when(one.isOfficer, () =>
        card("A cell's report", forms.uploadForm(`${path}/report`, file('Report'), actions(button('Read the report')))),
      ),
    )
  const steps = () => [
    card(
      "Add a cell's phone",
      forms.uploadForm(
        `${path}/cell`,
        forms.field('cell', 'Place, as in the list'),
        file('File from "This phone" in the app'),
        actions(button('Add the phone')),
      ),
    ),
    card(
      'Issue the vouchers',
      forms.form(`${path}/issue`, forms.field('expires', 'Last day', { type: 'date' }), actions(button('Issue', true))),
    ),
  ]
  return one.page(
    'Send',
    sanctionsCards(visit, one),
    one.isOfficer ? steps() : quiet('An officer issues the vouchers.'),
    withdrawalForm(visit, one),
  )
}

function chosenList({ store, sent }: Visit, number: number): Issued {
  const found = issuedLists(store, number).find(
    ({ list, closedAt }) => list.cell === sent.fields.get('cell') && closedAt === null,
  )
  if (!found) throw inputError('no-such-cell', `import ${number} has no open list for this cell`)
  return found
}

export function addCash(routes: Routes): void {
  const again = { again: cashPage }
  const step = (name: string, work: (visit: Visit, number: number) => Content | Promise<Content>) =>
    routes.post(
      `/imports/:id/cash/${name}`,
      [name === 'release' ? 'approver' : 'officer'],
      async (visit): Promise<Outcome> => {
        const { number, path } = openImport(visit)
        return { to: `${path}/send`, done: await work(visit, number) }
      },
      name === 'cell' || name === 'report' ? { ...again, isUpload: true } : again,
    )
  const download = (
    name: string,
    ending: string,
    write: (visit: Visit, issued: Issued) => string | Promise<Uint8Array>,
  ) =>
    routes.post(
      `/imports/:id/cash/${name}`,
      ['officer'],
      async visit => {
        const issued = chosenList(visit, openImport(visit).number)
        const body = await write(visit, issued)
        visit.log('downloaded', `downloaded a cell's ${name} of import ${issued.import}`)
        return { name: `${issued.list.cell}-${issued.import}-${name}.${ending}`, body }
      },
      again,
    )

  step('cell', ({ store, sent, user, at, change }) => {
    const document = decodeText(sent.upload().bytes)
    const { cell, phoneId } = change("added a cell's phone", () =>
      addCell(store, sent.required('cell', 'the place'), document, { by: user.name, at }),
    )
    return text(`${cell} has the phone ${phoneId}: compare this ID with its screen.`)
  })
  step('issue', async ({ store, sent, user, at, origin, change }, number) => {
    const expires = sent.required('expires', 'the last day')
    const { isReady, heldIn } = await screenBeforeSend(store, number, at)
    if (!isReady) throw inputError('not-screened', 'everybody in this import waits for the sanctions check')
    const url = origin.startsWith('https:') ? origin : undefined
    change(`issued the vouchers of import ${number}`, () =>
      issueLists(store, { number, expires, url, by: user.name, at }),
    )
    return `Load each list on its phone.${heldIn ? ` Some people wait for the sanctions check, in import ${heldIn}.` : ''}`
  })
  download('list', 'age', (_, issued) => sealForPhone(issued))
  download('households', 'csv', ({ store }, issued) => householdsTable(store, [issued]))
  download('vouchers', 'html', ({ store, sent }, issued) =>
    slipsPage(
      issued.list.cell,
      voucherSlips(store, issued, {
        payer: sent.required('payer', 'who pays'),
        ask: sent.required('ask', 'the number for questions'),
      }),
    ),
  )
  step('request', (visit, number) => {
    const { store, sent, user, change } = visit
    const values = [
      number,
      chosenList(visit, number).list.cell,
      personal(store, sent.required('reason', 'why')),
      user.name,
    ]
    change(`asked to release cash of import ${number}`, () =>
      store.run('INSERT OR IGNORE INTO desk_releases VALUES (?, ?, ?, ?)', ...values),
    )
    return 'An approver can release it on this page.'
  })
  step('release', (visit, number) => {
    const { store, user, at, change } = visit
    const issued = chosenList(visit, number)
    const request = findRequest(visit, issued)
    if (!request) throw inputError('not-asked', 'an officer must ask for the release first')
    const release = {
      number,
      cells: [issued.list.cell],
      reason: request.reason,
      by: request.proposedBy,
      approvedBy: user.name,
      at,
    }
    return change(`released cash of import ${number}`, () => releaseLists(store, release)).map(
      ({ cell, code, warnings }) =>
        html`Send the cashier of ${text(cell)} this code: <code>${code}</code> ${warnings.join('. ')}`,
    )
  })
  step('report', ({ store, sent, at, change }) => {
    const { name, bytes } = sent.upload()
    const { taken, incomplete, refused } = change("read a cell's report", () =>
      takeFiles(store, [{ name, text: decodeText(bytes) }], at),
    )
    if (refused[0]) throw inputError('bad-document', refused[0].problem)
    if (incomplete[0]) return `The report waits for its QR codes ${incomplete[0].missing.join(', ')}.`
    return text(['The report is read.', ...taken.flatMap(({ problems }) => problems)].join(' '))
  })
}
