import path from 'node:path'
import { writeFileDurably } from '@nexus/kit/durable'
import { ExitCode } from '@nexus/kit/errors'
import type { AnswerFile } from '@nexus/payments/formats/counterpart'
import { moneyText } from '@nexus/payments/formats/currency'
import { readConnection } from '@nexus/payments/transfers/connections/connection'
import type { Input } from '../shared/fields.ts'
import { emit } from '../shared/output.ts'
import { commandText } from '../shared/remedies.ts'
import { readUpload } from './exchange.ts'
import type { syncOptions } from './fields.ts'
import { warnOfJournal } from './journal.ts'
import { count, lines, numberOf, openLedgerOf, reasonLines, statesText } from './shared.ts'

const MAX_PROBLEMS = 100

/** Sends, fetches and reconciles through a connection. */
export async function syncImports(text: string | undefined, options: Input<typeof syncOptions>): Promise<void> {
  const { syncPayments } = await import('@nexus/payments/transfers/sync') // it needs the XML parser
  const { out } = options
  const request = {
    connection: readConnection(options.connection),
    number: text === undefined ? undefined : numberOf(text),
    fetchOnly: options.fetchOnly,
    upload: readUpload(options),
    keep: out ? ({ name, bytes }: AnswerFile) => writeFileDurably(path.join(out, name), bytes, 0o600) : undefined,
  }
  const store = openLedgerOf(options)
  warnOfJournal(store)
  const done = await syncPayments(store, request).finally(() => store.close())
  const { sent, waiting, received, imports, others, isUnclear, hasDoublePayment } = done
  const problems = done.problems.map(commandText)
  const balance = done.balance && moneyText(done.balance.units, done.balance.currency)
  const isOpen = imports.some(({ states }) => states.sent || states.unknown)
  emit(options.json === true, { ...done, problems, balance }, () =>
    lines(
      `${count(sent.length, 'file')} sent, ${count(received.length, 'new answer')}`,
      ...imports.flatMap(({ number, states, reasons }) => [
        `Import ${number}: ${statesText(states)}`,
        ...reasonLines(reasons),
      ]),
      balance !== null && `Balance: ${balance}`,
      ...problems.slice(0, MAX_PROBLEMS),
      problems.length > MAX_PROBLEMS && `and ${problems.length - MAX_PROBLEMS} more`,
      hasDoublePayment === true && 'Somebody may have been paid twice: ask the bank or provider',
      waiting.length > 0 && `${count(waiting.length, 'file')} for a later day: run this again then`,
      ...others.map(number => `Import ${number} is open. If it is for this connection: nexus pay sync ${number}`),
      (isOpen || isUnclear) && 'Run this again later: it pays nobody twice',
    ),
  )
  if (isUnclear) process.exitCode = ExitCode.tryAgain
}
