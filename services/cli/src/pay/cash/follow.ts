/** The officer's steps once the cells pay. */

import path from 'node:path'
import { scaleDecimal } from '@nexus/kit/decimal'
import { ExitCode, inputError, NexusError } from '@nexus/kit/errors'
import { currencyDecimals, moneyText } from '@nexus/payments/formats/currency'
import { attempt, type PaymentState } from '@nexus/payments/store/ledger'
import { takeComplaint } from '@nexus/payments/transfers/cash/complaints'
import { leaveUnpaidToEscrow, payeesTable, proofFiles, retriedWarnings } from '@nexus/payments/transfers/cash/escrow'
import { closeCell, type Delivered, takeFiles } from '@nexus/payments/transfers/cash/reports'
import { duplicateVouchers } from '@nexus/payments/transfers/cash/retries'
import { describeList, householdsTable, issuedLists, type ListStatus } from '@nexus/payments/transfers/cash/status'
import type { Input } from '../../shared/fields.ts'
import { readDocument, requireAbsent } from '../../shared/files.ts'
import { emit, listed, type Row, rows } from '../../shared/output.ts'
import { count, lines, nameOf, now, type TrialOptions, withLedgerOf, writePrivate } from '../shared.ts'
import type { escrowOptions, reasonOptions, showOptions } from './fields.ts'

function statusText(status: ListStatus): string {
  const { currency, cash, local } = status
  const money = (amount: string) => moneyText(scaleDecimal(amount, currencyDecimals(currency)), currency)
  const notes = {
    paid: '',
    unpaid: status.retried > 0 ? `; ${status.retried} retried in a later import` : '',
    unknown: status.stage === 'closed' ? '; two people must decide' : '',
    open: '',
  }
  const states = (['paid', 'unpaid', 'unknown', 'open'] as const)
    .filter(state => status[state].households > 0)
    .map(
      (state): Row => [
        state,
        `${count(status[state].households, 'household')}, ${money(status[state].amount)}${notes[state]}`,
      ],
    )
  const parts = [`${money(cash.paidOut)} paid out`]
  if (cash.counted !== null) parts.push(`${money(cash.counted)} counted`)
  if (Number(cash.unaccounted) !== 0)
    parts.push(`${money(cash.unaccounted)} ${cash.counted === null ? 'not reported' : 'difference'}`)
  const released = local?.releasedBy.length
    ? [`${money(local.paid)} of ${money(local.limit)}, released by ${local.releasedBy.join(' and ')}`]
    : []
  if (local && Number(local.borneByFunder) > 0)
    released.push(`${local.funder} bears ${money(local.borneByFunder)}, unless the office releases this list`)
  return rows(`${status.cell}, import ${status.import}, until ${status.expires}: ${status.stage}`, [
    ...states,
    ['cash', `${money(cash.given)} = ${parts.join(' + ')}`],
    ...listed(
      'overruled',
      Number(cash.overruled) > 0 ? [`${money(cash.overruled)} of what was paid out, found unpaid`] : [],
    ),
    ...listed('local', released),
    ...listed('look at', status.problems),
  ])
}

export async function readReports(names: readonly string[], options: TrialOptions): Promise<void> {
  const { dryRun = false } = options
  const files: { name: string; text: string }[] = []
  const unreadable: Delivered['refused'] = []
  for (const name of names)
    try {
      files.push({ name, text: await readDocument(name) })
    } catch (error) {
      if (!(error instanceof NexusError)) throw error
      unreadable.push({ source: name, problem: error.message })
    }
  const done = withLedgerOf(options, store =>
    attempt(store, dryRun, () => {
      const { taken, incomplete, refused } = takeFiles(store, files, now())
      const lists = issuedLists(store)
        .filter(
          issued =>
            duplicateVouchers(store, issued.id).length > 0 ||
            taken.some(one => one.import === issued.import && one.cell === issued.list.cell),
        )
        .map(issued => describeList(store, issued, now()))
      return { taken, incomplete, refused: [...unreadable, ...refused], lists, dryRun }
    }),
  )
  const changed = done.taken.reduce((sum, one) => sum + one.changed, 0)
  emit(options.json === true, done, () =>
    [
      lines(
        `${count(done.taken.length, 'report')} read, ${count(changed, 'payment')} changed`,
        ...done.taken.flatMap(({ problems }) => problems),
        ...done.incomplete.map(
          ({ report, missing }) => `Report ${report} waits for its QR codes ${missing.join(', ')}`,
        ),
        ...done.refused.map(({ source, problem }) => `Not read, ${source}: ${problem}`),
        dryRun && 'Nothing was written',
      ),
      ...done.lists.map(statusText),
    ].join('\n'),
  )
  if (done.refused.length > 0) process.exitCode = ExitCode.verification
}

export async function show(number: number | undefined, options: Input<typeof showOptions>): Promise<void> {
  const { out } = options
  if (out) await requireAbsent(out)
  const { lists, table } = withLedgerOf(options, store => {
    const issued = issuedLists(store, number)
    return {
      lists: issued.map(one => describeList(store, one, now())),
      table: out ? householdsTable(store, issued) : '',
    }
  })
  if (out) await writePrivate(out, table)
  emit(
    options.json === true,
    { lists },
    () => lists.map(statusText).join('\n') || 'No cell has a list yet: see `nexus pay cash issue`',
  )
}

type ReasonOptions = Input<typeof reasonOptions>

export function close(name: string, options: ReasonOptions & TrialOptions): void {
  const { reason, dryRun = false } = options
  const act = { reason, by: nameOf(options.by), at: now() }
  const closed = withLedgerOf(options, store => attempt(store, dryRun, () => closeCell(store, name, act)))
  emit(options.json === true, { ...closed, dryRun }, () =>
    lines(
      `${closed.cell} is closed: ${count(closed.unknown, 'payment')} became unknown`,
      closed.unknown > 0 &&
        'They are not paid again until two people decide. For their names: nexus pay cash show --out FILE',
      dryRun && 'Nothing was written',
    ),
  )
}

const DECIDE = 'two people look into it, and record paid or unpaid in decisions.csv'
const NEXT: Partial<Record<PaymentState, string>> = {
  sent: 'no report has it yet, so the household can try its cell. If a report then calls it paid, record the complaint again',
  refused: 'this voucher pays no more. If nothing has replaced it, import the household again with --retry',
}

export function complain(voucher: string, options: ReasonOptions): void {
  const act = { reason: options.reason, by: nameOf(options.by), at: now() }
  const found = withLedgerOf(options, store => takeComplaint(store, voucher, act))
  emit(options.json === true, found, () =>
    rows(`Complaint recorded: voucher ${found.voucher} of ${found.cell}, ${found.amount}`, [
      ['household', found.person],
      ['payment', found.payment],
      ['state', found.recordedAt ? `${found.state}; the cashier recorded it at ${found.recordedAt}` : found.state],
      ['next', NEXT[found.state] ?? DECIDE],
    ]),
  )
}

export async function writeForEscrow(number: number, options: Input<typeof escrowOptions>): Promise<void> {
  const { payees, unpaid, out } = options
  if (!payees && !unpaid && !out) throw inputError('usage', 'add --payees FILE, --out FOLDER or --unpaid FILE')
  for (const file of [payees, unpaid]) if (file) await requireAbsent(file)
  const files = new Map<string, string>()
  const warnings: string[] = []
  withLedgerOf(options, store => {
    if (payees) files.set(payees, payeesTable(store, number))
    if (unpaid) {
      const accounts = leaveUnpaidToEscrow(store, number)
      files.set(unpaid, [...accounts, ''].join('\n'))
      warnings.push(...retriedWarnings(store, number, accounts))
    }
    if (out) for (const { name, text } of proofFiles(store, number)) files.set(path.join(out, name), text)
  })
  for (const [file, text] of files) await writePrivate(file, text)
  emit(options.json === true, { files: [...files.keys()], warnings }, () => lines(...files.keys(), ...warnings))
}
