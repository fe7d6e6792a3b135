import path from 'node:path'
import { ExitCode, inputError } from '@nexus/kit/errors'
import { problemAdvice } from '@nexus/kit/remedies'
import { describeHeldPayments } from '@nexus/payments/formats/counterpart'
import { moneyText } from '@nexus/payments/formats/currency'
import { CLOSED_FILE, ledgerHistory } from '@nexus/payments/store/history'
import { requireJournal } from '@nexus/payments/store/journal/payments'
import { folderNotes } from '@nexus/payments/store/notes'
import { openLink, readConnection } from '@nexus/payments/transfers/connections/connection'
import { decideUpload, type UploadFate } from '@nexus/payments/transfers/connections/sftp'
import type { Input } from '../shared/fields.ts'
import { emit } from '../shared/output.ts'
import { commandText } from '../shared/remedies.ts'
import type { uploadOptions } from './fields.ts'
import { openFolderLedger } from './folder-ledger.ts'
import { count, type LedgerOptions, lines } from './shared.ts'

type UploadOptions = Input<typeof uploadOptions>

/** What the bank said about an interrupted upload, if the options have it. */
export function readUpload({ arrived, lost }: UploadOptions): { id: string; fate: UploadFate } | undefined {
  if (arrived !== undefined && lost !== undefined) throw inputError('usage', 'give either --arrived or --lost')
  const id = arrived ?? lost
  return id === undefined ? undefined : { id, fate: arrived === undefined ? 'lost' : 'arrived' }
}

/** Takes files to a bank, and brings its answers. */
export async function exchangeFiles(
  folder: string,
  options: LedgerOptions & UploadOptions & { connection: string },
): Promise<void> {
  const connection = readConnection(options.connection)
  const upload = readUpload(options)
  if (upload) await decideUpload(folderNotes(folder), upload.id, upload.fate)
  const store = openFolderLedger(folder, options)
  const exchange = async () => {
    if (store) requireJournal(store)
    const link = openLink(connection, folder, undefined, undefined, store ? ledgerHistory(store) : undefined)
    return link.exchange().finally(() => link.close())
  }
  const done = await exchange().finally(() => store?.close())
  const { sent, received, refused, waiting, balance } = done
  const unclear = done.unclear.map(one => ({ file: one.file, problem: commandText(problemAdvice(one)) }))
  const left = balance && moneyText(balance.units, balance.currency)
  emit(options.json === true, { folder, ...done, unclear, balance: left }, () =>
    lines(
      `${count(sent.length, 'file')} sent, ${count(received.length, 'new answer')} in ${path.join(folder, 'out')}`,
      left !== null && `Balance: ${left}`,
      ...refused.map(({ file, problem }) => `${path.join(folder, 'in', file)}: ${problem}`),
      ...unclear.map(({ file, problem }) => `${path.join(folder, 'in', file)}: ${problem}`),
      ...(done.skipped ?? []).map(({ file, problem }) => `${file} at the bank: ${problem}`),
      ...(done.withheld ?? []).map(file => `${file}: ${CLOSED_FILE}`),
      describeHeldPayments(done.held) ?? false,
      waiting.length > 0 && `${count(waiting.length, 'file')} for a later day: run this again then`,
      received.length > 0 && 'Next: nexus pay results FILES',
      unclear.length > 0 && `Run this again for ${count(unclear.length, 'file')} without a clear answer`,
    ),
  )
  if (unclear.length > 0) process.exitCode = ExitCode.tryAgain
}
