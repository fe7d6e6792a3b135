/** The approver signs changed numbers, heirs and undone deaths. */
import { inputError } from '@nexus/kit/errors'
import { html } from '@nexus/kit/markup'
import { checkChanges, keepChanges, type PayeeChange, TEXT_FAILED } from '../../people/payees/changes.ts'
import { CHANGE_WORDS, changesTypedData, digestChanges, hashChange } from '../../people/payees/message.ts'
import { declineChange, listWaitingChanges } from '../../people/payees/waiting.ts'
import { insuredName } from '../../people/register/identity.ts'
import { signingChain } from '../../store/onchain/signature.ts'
import { choiceButton } from '../forms.ts'
import type { Page } from '../layout.ts'
import { type Column, type Content, count, day, link, quiet, table, text, when } from '../parts.ts'
import { connectPayouts } from '../payouts.ts'
import { openPeople } from '../programme.ts'
import type { Routes, Visit } from '../routes.ts'
import type { TaskSource } from '../tasks.ts'
import { readSignatures, signatureForm, typedDataRequests } from './signature.ts'

const PATH = '/payee-changes'
/** As many as a person can check. */
const MAX_AT_ONCE = 50

export const payeeTasks: TaskSource = visit => {
  const officers = visit.settings.readProgramme?.().premiums
  const waiting = officers ? listWaitingChanges(visit.store, openPeople(visit), officers).length : 0
  return waiting === 0 ? [] : [{ role: 'approver', text: `${count(waiting, 'changed payee')} to sign`, href: PATH }]
}

/** It has whole numbers, so auditors do not get it. */
export function changesTable(visit: Visit, changes: readonly PayeeChange[], ...more: Column<PayeeChange>[]): Content {
  const vault = openPeople(visit)
  const number = (to: string) => html`<span class="number" dir="ltr">${to}</span>`
  return table<PayeeChange>(
    'Changed payees',
    [
      {
        title: 'Insured',
        kind: 'lead',
        cell: ({ entry }) =>
          link(`/payees/${entry.payee}`, text(`${insuredName(vault.entries(entry.person))} (${entry.person})`)),
      },
      {
        title: 'Change',
        cell: ({ kind, earlierNumber, hasTextFailed }) => [
          CHANGE_WORDS[kind],
          earlierNumber ? html`, was ${number(earlierNumber)}` : '',
          hasTextFailed ? html`. <strong>${TEXT_FAILED}.</strong>` : '',
        ],
      },
      {
        title: 'Pay to',
        cell: ({ entry }) => [when(entry.isHeir, () => html`${text(entry.name)}, `), number(entry.to)],
      },
      {
        title: 'Entered',
        kind: 'wide',
        cell: ({ entry, kind }) =>
          kind === 'alive' ? '' : text(`${entry.by}, ${day(entry.at)}${entry.isHeir ? `: ${entry.consent}` : ''}`),
      },
      ...more,
    ],
    changes,
  )
}

async function openChanges({ store, settings }: Visit) {
  const { vault, network, terms } = await connectPayouts(store, settings)
  const chain = signingChain(network)
  const waiting = listWaitingChanges(store, vault, terms)
  const changes = waiting.slice(0, MAX_AT_ONCE)
  return { vault, chain, terms, changes, more: waiting.length - changes.length }
}

/** The path names what the page showed. @throws NexusError `outdated` */
async function openShown(visit: Visit) {
  const opened = await openChanges(visit)
  const hashes = opened.changes.map(hashChange)
  const last = hashes.findIndex((_, n) => digestChanges(opened.chain, hashes.slice(0, n + 1)) === visit.id)
  if (last < 0) throw inputError('outdated', 'a payee has changed since you looked: look again, and sign')
  return { ...opened, changes: opened.changes.slice(0, last + 1) }
}

async function changesPage(visit: Visit): Promise<Page> {
  const { forms, user, log } = visit
  const { chain, changes, more } = await openChanges(visit)
  const title = 'Changed payees'
  if (changes.length === 0) return { title, content: quiet('No change waits for a signature.') }
  log('saw', 'saw the changed payees')
  const path = `${PATH}/${digestChanges(chain, changes.map(hashChange))}`
  const decline: Column<PayeeChange> = {
    title: 'If wrong',
    kind: 'side',
    cell: ({ entry, kind }) =>
      kind === 'alive'
        ? 'Record the death again'
        : forms.form(`${path}/decline`, choiceButton('payee', entry.payee, 'Decline', entry.person)),
  }
  return {
    title,
    about: 'Ask the cooperative about each change. None is paid until the approver has signed it.',
    content: [
      changesTable(visit, changes, decline),
      when(more, () => quiet(`${count(more, 'further change')} after these.`)),
      when(user.role === 'approver', () =>
        signatureForm(forms, { action: `${path}/sign`, requests: `${path}/requests`, label: 'Approve in your wallet' }),
      ),
    ],
  }
}

export function addPayeeChanges(routes: Routes): void {
  const again = { again: changesPage }
  routes.get(PATH, ['officer', 'approver'], changesPage)
  routes.get(`${PATH}/:id/requests`, ['approver'], async visit => {
    const { chain, terms, changes } = await openShown(visit)
    const messages = [changesTypedData(chain, changes)]
    return typedDataRequests(visit, { name: 'payees.json', signer: terms.approver, chainId: chain.chainId, messages })
  })
  routes.post(
    `${PATH}/:id/sign`,
    ['approver'],
    async visit => {
      const { store, user, at } = visit
      const { chain, changes } = await openShown(visit)
      const signed = await checkChanges(chain, changes, readSignatures(visit)[0])
      const what = count(changes.length, 'changed payee')
      visit.change(`approved ${what}`, () => keepChanges(store, signed, { by: user.name, at }))
      await visit.background.nudge()
      return { to: PATH, done: `You have approved ${what}.` }
    },
    again,
  )
  routes.post(
    `${PATH}/:id/decline`,
    ['officer', 'approver'],
    async visit => {
      const { store, user, at, sent, log } = visit
      const { vault, changes } = await openShown(visit)
      const change = changes.find(({ entry }) => entry.payee === sent.text('payee'))
      if (!change) throw inputError('outdated', 'this change does not wait any more')
      await declineChange(store, vault, change, { by: user.name, at })
      log('changed', `declined payee ${change.entry.payee.slice(0, 10)}`)
      return { to: PATH, done: 'The change is declined.' }
    },
    again,
  )
}
