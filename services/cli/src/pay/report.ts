import { mkdir } from 'node:fs/promises'
import path from 'node:path'
import { inputError } from '@nexus/kit/errors'
import { toUtf8 } from '@nexus/kit/tables/table-text'
import type { LedgerReport } from '@nexus/payments/accounts/report/describe'
import { ledgerReportFiles } from '@nexus/payments/accounts/report/files'
import {
  amountText,
  paidTwiceFacts,
  peopleFacts,
  reportSections,
  reportTitle,
  UNKNOWN,
} from '@nexus/payments/accounts/report/lines'
import { readTraits, type Traits } from '@nexus/payments/accounts/report/people'
import { encodingOption } from '../shared/encoding.ts'
import { type Input, optional, optionalRepeated } from '../shared/fields.ts'
import { readBytes, requireAbsent } from '../shared/files.ts'
import { emit, rows } from '../shared/output.ts'
import { ledgerOptions } from './fields.ts'
import { count, MAX_BYTES, now, numberOf, withFileErrors, withLedgerOf, writePrivate } from './shared.ts'

export const reportOptions = {
  purpose: optional('name', 'Only the imports of this purpose'),
  from: optional('date', 'Only imports that were sent on this day or later, such as 2026-01-01'),
  to: optional('date', 'Day after the last one, such as 2027-01-01'),
  currency: optional('code', "The donor's currency, such as USD. State its rates with `nexus pay rate`"),
  people: optionalRepeated(
    'file',
    'A list with IDs and place, sex, and age or date of birth, to count the people paid by these. Repeat it for others',
  ),
  cooperative: optionalRepeated(
    'name',
    'Whose IDs a list has, once for each --people (default: its column "cooperative", if any)',
  ),
  out: optional('folder', 'New folder for report.html, report.csv and report.json'),
  ...encodingOption,
  ...ledgerOptions,
}

export async function writeReport(number: string | undefined, options: Input<typeof reportOptions>): Promise<void> {
  const { purpose, from, to, currency, out } = options
  if (out) await requireAbsent(out)
  const traits = new Map<string, Traits>()
  const { people = [], cooperative = [] } = options
  if (cooperative.length > 0 && cooperative.length !== people.length)
    throw inputError('bad-option', 'give one --cooperative for each --people, in the same order')
  for (const [n, file] of people.entries()) {
    const bytes = await readBytes(file, MAX_BYTES)
    withFileErrors(file, () => readTraits(toUtf8(bytes, options.encoding), now(), traits, cooperative[n]))
  }
  const request = {
    traits: traits.size > 0 ? traits : undefined,
    import: number === undefined ? undefined : numberOf(number),
    purpose,
    from,
    to,
    currency,
    at: now(),
  }
  const { describeLedger } = await import('@nexus/payments/accounts/report/describe') // on demand: cash needs curves
  const report = withLedgerOf(options, store => describeLedger(store, request))
  if (out) {
    await mkdir(out, { recursive: true })
    for (const [name, text] of ledgerReportFiles(report)) await writePrivate(path.join(out, name), text)
  }
  emit(options.json === true, report, () => totalText(report, out))
}

function totalText(report: LedgerReport, out: string | undefined): string {
  const { currency: donor, imports, peoplePaid } = report
  const figures = (reportSections(report)[0]?.lines ?? [])
    .filter(({ payments }) => payments !== '0')
    .map(({ title, payments, amount, currency, converted }) => {
      const amounts = new Set([amountText(amount, currency), donor ? amountText(converted, donor) : ''])
      const money = [...amounts].filter(Boolean).join(' = ')
      return [title, payments ? `${count(Number(payments), 'payment')}, ${money}` : money] as const
    })
  const withoutRate = imports.filter(one => donor && one.currency !== donor && !one.rate)
  const advice = [
    ...new Set(
      withoutRate.map(({ currency, day }) => `nexus pay rate "1 ${donor} = … ${currency}" --day ${day} --source NAME`),
    ),
    ...imports
      .filter(({ fees, sentAt }) => !fees.isComplete && sentAt !== null)
      .map(({ number }) => `nexus pay fees ${number} AMOUNT --source NAME`),
  ]
  return rows(reportTitle(report), [
    ['People paid', peoplePaid?.toLocaleString('en') ?? UNKNOWN],
    ...peopleFacts(report.people),
    ...paidTwiceFacts(report.paidTwice),
    ...figures,
    ...report.cashNotes.map(note => ['Cash', note] as const),
    ...advice.map(command => ['To state', command] as const),
    ...(out ? [['Written', path.join(out, 'report.html')] as const] : []),
  ])
}
