import { inputError } from '@nexus/kit/errors'
import { sealList } from '@nexus/payments/formats/sealed'
import { scrub } from '@nexus/payments/store/encryption/convert'
import { attempt } from '@nexus/payments/store/ledger'
import { exportRows } from '@nexus/payments/transfers/export'
import { eraseBefore } from '@nexus/payments/transfers/records'
import { requireAbsent } from '../shared/files.ts'
import { emit } from '../shared/output.ts'
import { loadRecipients } from './sealed.ts'
import {
  count,
  folderOf,
  type LedgerOptions,
  lines,
  now,
  openLedgerOf,
  type TrialOptions,
  withLedgerOf,
  writePrivate,
} from './shared.ts'

/** Writes all that the ledger has into a table. */
export async function exportLedger(
  file: string,
  options: LedgerOptions & { person?: string; to?: string[] },
): Promise<void> {
  await requireAbsent(file)
  const recipients = options.to && (await loadRecipients(options.to))
  const store = openLedgerOf(options)
  let payments = -1 // the header is no payment
  try {
    const rows = exportRows(store, options.person).map(row => {
      payments++
      return row
    })
    await writePrivate(file, recipients ? await sealList(Buffer.from([...rows].join('')), recipients) : rows)
  } finally {
    store.close()
  }
  emit(options.json === true, { file, payments }, () => `${file}: ${count(payments, 'payment')}`)
}

/** The time before which `--older-than` erases. @throws NexusError `bad-option` */
export function readCutOff(olderThan: string): Date {
  const [, number, unit] = /^(\d{1,4})([my])$/.exec(olderThan) ?? []
  if (number === undefined)
    throw inputError('bad-option', `invalid --older-than "${olderThan}": expected months or years, such as 18m or 7y`)
  const before = new Date(now())
  before.setUTCMonth(before.getUTCMonth() - Number(number) * (unit === 'y' ? 12 : 1))
  return before
}

/** Erases payouts that were kept long enough. */
export function eraseOld(options: TrialOptions & { olderThan: string; writeOff?: true }): void {
  const before = readCutOff(options.olderThan)
  const { dryRun = false } = options
  const erased = withLedgerOf(options, store => {
    const all = attempt(store, dryRun, () => eraseBefore(store, before.toISOString(), now(), !options.writeOff))
    if (!dryRun && all.some(({ open }) => open === 0)) scrub(store, folderOf(options))
    return all
  })
  emit(options.json === true, { before: before.toISOString(), erased, dryRun }, () =>
    lines(
      ...erased.map(({ purpose, payments, open, owed }) =>
        owed
          ? `${purpose}: kept, because ${owed} are still owed. If they will never be paid, add --write-off`
          : open > 0
            ? `${purpose}: kept, because ${count(open, 'payment')} ${open === 1 ? 'has' : 'have'} no clear result`
            : `${purpose}: ${count(payments, 'payment')} ${dryRun ? 'would be erased' : 'erased'}`,
      ),
      erased.length === 0 && `No payout is older than ${before.toISOString().slice(0, 10)}`,
    ),
  )
}
