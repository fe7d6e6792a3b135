import { inputError } from '@nexus/kit/errors'
import { html } from '@nexus/kit/markup'
import { paysCash } from '../../formats/template.ts'
import { releaseFile } from '../../store/handovers.ts'
import { withdrawApproval } from '../../transfers/approval.ts'
import { screenBeforeSend } from '../../transfers/screening/screen-import.ts'
import { send } from '../../transfers/send.ts'
import { button } from '../forms.ts'
import { chooseRoute, findProvider, keepOrigin } from '../imports.ts'
import { type Page, READERS } from '../layout.ts'
import { actions, type Content, card, count, folded, linkButton, note, quiet, text, when } from '../parts.ts'
import type { Routes, Visit } from '../routes.ts'
import { cashPage } from './cash.ts'
import { contactNotes, untakenNote } from './follow.ts'
import { type OpenImport, openImport, withdrawalForm } from './import-frame.ts'
import { sanctionsCards } from './sanctions.ts'

function filesCard({ store, at }: Visit, one: OpenImport): Content {
  const { files } = store.atomically(() => send(store, one.number, at))
  return card('Files for the provider', [
    note(
      'Upload each file once. Downloading it again gives the same file, until a payment in it is refused or decided.',
    ),
    actions(
      files.map(({ name, payments }, n) =>
        linkButton(`${one.path}/file?part=${n + 1}`, `Download ${name} (${count(payments, 'payment')})`, true),
      ),
    ),
    actions(linkButton(`${one.path}/reply`, "Upload the provider's reply")),
  ])
}

function readyCard(visit: Visit, one: OpenImport): Content {
  const { store, settings, forms } = visit
  const provider = findProvider(store, settings, one.number)
  const { route } = one.desk
  const byFile = (isMain: boolean) => [
    quiet("You get the provider's file, and upload it there yourself."),
    actions(forms.form(`${one.path}/files`, button('Make the file', isMain))),
  ]
  if (!provider?.connection || route === 'file') return card('Ready to send', byFile(true))
  return card(route === '' ? 'Ready to send' : 'Not sent yet: the server keeps trying', [
    when(route, () => contactNotes(visit, provider)),
    html`<p>The server hands the payments to ${text(provider.name)}, and follows them. They cannot be called back.</p>`,
    actions(forms.form(`${one.path}/send`, button(`Send ${one.money(one.sums.approved.units)}`, true))),
    when(route === '', () => folded('Download a file instead', byFile(false))),
  ])
}

function sendPage(visit: Visit): Page {
  const one = openImport(visit)
  if (one.approvedAt === null) return one.page('Send', note('This import is not approved.'))
  if (paysCash(one.layout)) return cashPage(visit)
  if (one.sentAt === null)
    return one.page(
      'Send',
      sanctionsCards(visit, one),
      one.isOfficer ? readyCard(visit, one) : card('Ready to send', quiet('An officer sends it.')),
      withdrawalForm(visit, one),
    )
  if (one.desk.route === 'file' && one.isOfficer) return one.page('Send', filesCard(visit, one))
  return one.page(
    'Send',
    untakenNote(visit, one),
    card(`Sent on ${one.showDay(one.sentAt)}`, actions(linkButton(`${one.path}/follow`, 'Follow the payments', true))),
  )
}

function openApproved(visit: Visit): OpenImport {
  const one = openImport(visit)
  if (one.approvedAt === null) throw inputError('not-approved', `import ${one.number} needs an approver first`)
  return one
}

export function addSend(routes: Routes): void {
  routes.get('/imports/:id/send', READERS, sendPage)
  routes.post(
    '/imports/:id/send',
    ['officer'],
    async visit => {
      const { store, settings, background, change } = visit
      const { number, path } = openApproved(visit)
      const provider = findProvider(store, settings, number)
      if (!provider?.connection) throw inputError('no-connection', 'the server has no connection to this provider')
      change(`sent import ${number} to ${provider.name}`, () => chooseRoute(store, number, 'connection', provider.name))
      await background.nudge()
      return { to: path }
    },
    { again: sendPage },
  )
  routes.post(
    '/imports/:id/files',
    ['officer'],
    async visit => {
      const { store, at, change } = visit
      const { number, path, desk } = openApproved(visit)
      const { isReady, heldIn } = await screenBeforeSend(store, number, at)
      if (!isReady) throw inputError('not-screened', 'everybody in this import waits for the sanctions check')
      change(`made the provider's files of import ${number}`, () => {
        chooseRoute(store, number, 'file', desk.provider)
        send(store, number, at)
      })
      const held = heldIn ? { done: `Some people wait for the sanctions check, in import ${heldIn}.` } : {}
      return { to: `${path}/send`, ...held }
    },
    { again: sendPage },
  )
  routes.post(
    '/imports/:id/withdraw',
    ['officer', 'approver'],
    visit => {
      const { store, user, at, sent, change } = visit
      const { number, path, desk } = openImport(visit)
      const reason = sent.required('why', 'what is wrong')
      change(`withdrew the approval of import ${number}`, () => {
        keepOrigin(store, number, desk) // a sanctions copy finds its origin by the approval
        withdrawApproval(store, { number, by: user.name, at, reason })
      })
      return { to: `${path}/approve`, done: 'The approval is withdrawn. Nothing of this import was sent.' }
    },
    { again: sendPage },
  )
  routes.get('/imports/:id/file', ['officer'], visit => {
    const { store, at, query, log } = visit
    const { number, desk } = openImport(visit)
    const files = desk.route === 'file' ? store.atomically(() => send(store, number, at)).files : []
    const file = files[Number(query.get('part')) - 1]
    if (!file) throw inputError('no-such-file', `import ${number} has no such file to download`)
    const { name, text: body } = file
    const problem = store.atomically(() => releaseFile(store, number, { name, text: body }))
    if (problem !== null) throw inputError('withheld', `${name}: ${problem}`)
    log('downloaded', `downloaded ${name}`)
    return { name, body }
  })
}
