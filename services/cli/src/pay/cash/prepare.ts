/** The officer's steps until the cells can pay. */

import path from 'node:path'
import { writeFileDurably } from '@nexus/kit/durable'
import { ExitCode, inputError } from '@nexus/kit/errors'
import { shortId } from '@nexus/payments/formats/cash/codes'
import { moneyText } from '@nexus/payments/formats/currency'
import { attempt } from '@nexus/payments/store/ledger'
import { issueLists, releaseLists, sealForPhone } from '@nexus/payments/transfers/cash/issue'
import { readLocalPlan } from '@nexus/payments/transfers/cash/local-rules'
import { addCell, type Issued, requireLists } from '@nexus/payments/transfers/cash/office'
import { duplicateWarnings } from '@nexus/payments/transfers/cash/retries'
import { householdsTable } from '@nexus/payments/transfers/cash/status'
import { cardSlips, slipsPage, textVouchers, voucherSlips } from '@nexus/payments/transfers/cash/vouchers'
import type { Store } from '@nexus/runtime/database/sqlite'
import { httpGateway, readGateway } from '@nexus/runtime/notify/sms'
import type { Input } from '../../shared/fields.ts'
import { readDocument, requireAbsent } from '../../shared/files.ts'
import { emit } from '../../shared/output.ts'
import { warnOfJournal } from '../journal.ts'
import { screenForSending } from '../screen.ts'
import { count, lines, nameOf, now, openLedgerOf, withLedgerOf, writePrivate } from '../shared.ts'
import { loadApp } from './app.ts'
import type { actOptions, issueOptions, releaseOptions, voucherOptions } from './fields.ts'

/** Different cells get different names, and none leads out of its folder. */
const fileStem = ({ list, import: number }: Issued): string =>
  `${list.cell.replace(/[^\p{L}\p{M}\p{N}-]/gu, sign => (sign === ' ' ? '_' : `%${sign.codePointAt(0)?.toString(16)}`))}-${number}`

export async function writeApp(folder: string, json: boolean): Promise<void> {
  await requireAbsent(folder)
  const files = await loadApp()
  for (const [name, bytes] of files) await writeFileDurably(path.join(folder, name), bytes, 0o644)
  emit(json, { folder, files: [...files.keys()] }, () =>
    lines(`Put ${folder} on an HTTPS server, and open it once on each phone. Its address must never change`),
  )
}

export async function registerCell(name: string, file: string, options: Input<typeof actOptions>): Promise<void> {
  const text = await readDocument(file)
  const added = withLedgerOf(options, store => addCell(store, name, text, { by: nameOf(options.by), at: now() }))
  emit(options.json === true, added, () =>
    lines(`${added.cell} has the phone ${added.phoneId}: compare this ID with its screen`),
  )
}

export async function issue(number: number, options: Input<typeof issueOptions>): Promise<void> {
  const { from, expires, url, dryRun = false } = options
  const limits = new Map(options.limit)
  const local = new Map(options.local.map(([cell, file]) => [cell, readLocalPlan(file)]))
  const request = { number, from, expires, limits, local, url, by: nameOf(options.by), at: now() }
  const store = openLedgerOf(options)
  const all = await screenForSending(store, number, request.at, dryRun)
    .then(() => {
      const issued = attempt(store, dryRun, () => issueLists(store, request))
      warnOfJournal(store, number)
      return issued
    })
    .finally(() => store.close())
  const open = all.filter(({ closedAt }) => closedAt === null)
  const fileFor = (issued: Issued) => path.join(options.out, `${fileStem(issued)}.age`)
  if (!dryRun) for (const issued of open) await writePrivate(fileFor(issued), await sealForPhone(issued))
  const lists = open.map(issued => ({
    cell: issued.list.cell,
    list: shortId(issued.id),
    file: fileFor(issued),
    vouchers: issued.list.vouchers.length,
    cash: moneyText(BigInt(issued.list.limit), issued.list.currency),
  }))
  emit(options.json === true, { number, lists, dryRun }, () =>
    lines(
      ...lists.map(one => `${one.file}: ${count(one.vouchers, 'voucher')}, ${one.cash} in cash, list ${one.list}`),
      dryRun
        ? 'Nothing was written'
        : `Load each file on its phone, and back up the ledger. Next: nexus pay cash vouchers ${number}`,
    ),
  )
}

type VoucherOptions = Input<typeof voucherOptions>

export async function handOutVouchers(number: number, options: VoucherOptions): Promise<void> {
  const { out, gateway } = options
  if (out === undefined && gateway === undefined)
    throw inputError('usage', 'add --out FOLDER to print the vouchers, --gateway FILE to text them, or both')
  const store = openLedgerOf(options)
  try {
    const lists = requireLists(store, number, options.cell)
    const files = out === undefined ? [] : await print(store, lists, out, options)
    const texts = gateway === undefined ? null : await text(store, lists, gateway, options)
    const warnings = lists.flatMap(issued => duplicateWarnings(store, issued))
    emit(options.json === true, { files, texts, warnings }, () =>
      lines(
        ...files,
        ...warnings.map(warning => `Left out one voucher. ${warning}`),
        files.length > 0 &&
          'Print the pages, and delete them: each code is worth its amount. The tables say who gets which number',
        texts !== null &&
          `${count(texts.sentNow, 'text')} sent now, ${texts.waiting} waiting, ${texts.failed} failed, ${texts.unknown} without an answer, ${texts.withoutPhone} without a phone`,
      ),
    )
    if (texts?.waiting) process.exitCode = ExitCode.tryAgain
  } finally {
    store.close()
  }
}

async function print(
  store: Store,
  lists: readonly Issued[],
  folder: string,
  options: VoucherOptions,
): Promise<string[]> {
  const written: string[] = []
  for (const issued of lists) {
    const stem = fileStem(issued)
    const cards = cardSlips(store, issued)
    const files = new Map([
      ['vouchers.html', slipsPage(stem, voucherSlips(store, issued, options))],
      ['households.csv', householdsTable(store, [issued])],
    ])
    if (cards.length > 0) files.set('cards.html', slipsPage(stem, cards))
    for (const [ending, content] of files) {
      const file = path.join(folder, `${stem}-${ending}`)
      await writePrivate(file, content)
      written.push(file)
    }
  }
  return written
}

function text(store: Store, lists: readonly Issued[], file: string, options: VoucherOptions) {
  const gateway = readGateway(file)
  const deliver = httpGateway(gateway, process.env, problem => console.error(lines(problem)))
  return textVouchers(store, lists, {
    wording: options,
    deliver,
    knowsCopies: gateway.knowsCopies,
    again: options.again,
  })
}

export async function release(number: number, options: Input<typeof releaseOptions>): Promise<void> {
  const { cell: cells, approvedBy, reason, out } = options
  if (out) await requireAbsent(out)
  const request = { number, cells, approvedBy, reason, by: nameOf(options.by), at: now() }
  const codes = withLedgerOf(options, store => releaseLists(store, request))
  const slips = codes.map(({ cell, code, warnings }) => ({
    heading: 'Release code',
    title: cell,
    advice: [reason, ...warnings].join('. '),
    code,
  }))
  if (out) await writePrivate(out, slipsPage('Release codes', slips))
  emit(options.json === true, { number, codes }, () =>
    lines(
      ...codes.flatMap(({ cell, code, warnings }) => [
        `${cell}: ${code}`,
        ...warnings.map(warning => `Send with it: ${warning}`),
      ]),
      'Send each cashier their code by SMS, radio or on paper',
    ),
  )
}
