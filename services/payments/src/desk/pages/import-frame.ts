/** What the pages of one import share. */

import { html } from '@nexus/kit/markup'
import { moneyText } from '../../formats/currency.ts'
import { type Finding, findingAdvice } from '../../formats/finding.ts'
import { maskAccount, maskId } from '../../formats/same-person.ts'
import { findBatch, toBookTime } from '../../store/batches.ts'
import { type ImportRow, importOf, type Payment, type PaymentState } from '../../store/ledger.ts'
import type { Repeat } from '../../transfers/repeats.ts'
import { button } from '../forms.ts'
import { readDeskImport, type Sum, type Sums, sumImport } from '../imports.ts'
import type { DeskStage, Page } from '../layout.ts'
import { hasList } from '../lists.ts'
import { deskText } from '../messages.ts'
import { actions, badge, type Content, day, folded, link, people, quiet, type Tone, text, when } from '../parts.ts'
import { readNumber, type Visit } from '../routes.ts'

export const STATES: Readonly<Record<PaymentState, { label: string; tone: Tone }>> = {
  imported: { label: 'not approved', tone: 'plain' },
  approved: { label: 'not sent', tone: 'plain' },
  sent: { label: 'waiting', tone: 'plain' },
  paid: { label: 'paid', tone: 'good' },
  refused: { label: 'refused', tone: 'bad' },
  unknown: { label: 'unknown', tone: 'warm' },
}
export const SENT_STATES = ['paid', 'sent', 'refused', 'unknown'] as const
export const stateBadge = (state: PaymentState): Content => badge(STATES[state].label, STATES[state].tone)

/** Auditors see no full number, and an ID or a reason can contain one. */
export const maskedFor = ({ user }: Pick<Visit, 'user'>, words: string): Content =>
  text(user.role === 'auditor' ? maskId(words) : words)

export const payeeName = ({ name, person }: Pick<Payment, 'name' | 'person'>): Content => text(name || maskId(person))
export const payeeNumber = ({ destination }: Payment): Content =>
  html`<span class="number" dir="ltr">${maskAccount(destination)}</span>`

export const findingList = (findings: readonly Finding[]): Content =>
  html`<ul>${findings.map(finding => html`<li>${text(deskText(findingAdvice(finding)))}</li>`)}</ul>`

const MAX_REPEATS = 3

function repeatLine({ other, people: n }: Repeat, all: number): Content {
  const standing =
    other.sentAt === null
      ? other.approvedAt === null
        ? 'which waits for approval'
        : 'which is approved'
      : `sent on ${day(other.sentAt)}`
  return html`<li>${n.toLocaleString('en')} of ${people(all)} with the same number and amount in ${link(importPath(other), `import ${other.number}`)}, ${standing}: ${text(other.purpose)} (${text(other.file)})</li>`
}

/** @param all how many people the list pays */
export const repeatNotice = (repeats: readonly Repeat[], all: number): Content =>
  when(
    repeats.length,
    () =>
      html`<div class="notice bad"><strong>This may pay people twice.</strong><ul>${repeats.slice(0, MAX_REPEATS).map(one => repeatLine(one, all))}</ul><p>If it is the same payout, the list must be uploaded with that purpose. Go on only if they are to be paid once more.</p></div>`,
  )

function reachedStep({ approvedAt, sentAt }: ImportRow, sums: Sums): DeskStage {
  if (approvedAt === null) return 'Approve'
  if (sentAt === null) return 'Send'
  return sums.sent.people + sums.unknown.people > 0 ? 'Follow' : 'Report'
}

/** Where the work on an import goes on. */
export const importPath = ({ number, approvedAt, sentAt }: ImportRow): string =>
  `/imports/${number}/${approvedAt === null ? 'approve' : sentAt === null ? 'send' : 'follow'}`

export function openImport({ store, id, user, at: now }: Visit, number = readNumber(id)) {
  const found = importOf(store, number)
  const sums = sumImport(store, number, now)
  const desk = readDeskImport(store, number)
  const path = `/imports/${number}`
  const isOfficer = user.role === 'officer'
  const listPath = isOfficer && hasList(store, desk.list) ? `/lists/${desk.list}` : undefined
  const money = (units: bigint) => moneyText(units, found.currency)
  const links = {
    ...(listPath ? { List: listPath } : {}),
    Approve: `${path}/approve`,
    ...(found.approvedAt === null ? {} : { Send: `${path}/send` }),
    ...(found.sentAt === null ? {} : { Follow: `${path}/follow`, Report: `${path}/report` }),
  }
  const headline =
    sums.all.people === 0 ? found.purpose : `${found.purpose}: ${people(sums.all.people)}, ${money(sums.all.units)}`
  const showDay = (at: string | null) => day(at && toBookTime(store, number, at))
  const about = html`Import ${number}, by ${text(found.importedBy)} on ${showDay(found.importedAt)}${when(found.approvedBy, () => html`, approved by ${text(found.approvedBy ?? '')}`)}`
  return {
    ...found,
    sums,
    desk,
    isOnChain: findBatch(store, number) !== undefined,
    path,
    listPath,
    isOfficer,
    headline,
    about,
    showDay,
    money,
    sumText: ({ people, units }: Sum): Content => html`${people.toLocaleString('en')} <small>${money(units)}</small>`,
    page: (current: DeskStage, ...content: Content[]): Page => ({
      title: headline,
      about,
      stepper: { current, reached: reachedStep(found, sums), links },
      content,
    }),
  }
}
export type OpenImport = ReturnType<typeof openImport>

/** For an approved import. Stopping money needs no second person. */
export const withdrawalForm = ({ forms, user }: Visit, { path, sentAt }: OpenImport): Content =>
  when(sentAt === null && user.role !== 'auditor', () =>
    folded(
      'Withdraw the approval',
      forms.form(
        `${path}/withdraw`,
        quiet('The import then counts as rejected. The list can be corrected and submitted again.'),
        forms.field('why', 'What is wrong'),
        actions(button('Withdraw')),
      ),
    ),
  )
