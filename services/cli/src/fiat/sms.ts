import path from 'node:path'
import { markedCsvLines } from '@nexus/kit/csv'
import { inputError } from '@nexus/kit/errors'
import { languageOf, smsLanguages } from '@nexus/kit/sms-languages'
import { readOrderNews, writeOrderTexts } from '@nexus/payments/payouts/texts'
import {
  adoptOrderOutbox,
  openOrderOutbox,
  orderTextId,
  releaseOrderTexts,
} from '@nexus/payments/policies/sms/order-outbox'
import { findTextedOrders } from '@nexus/payments/store/batches'
import { isNew, isSent, type Sent, sendAll, writeAll } from '@nexus/payments/store/outbox'
import { httpGateway, readGateway, type Sms } from '@nexus/runtime/notify/sms'
import { count, lines, using, writePrivate } from '../pay/shared.ts'
import type { Input } from '../shared/fields.ts'
import { requireAbsent } from '../shared/files.ts'
import { look } from '../shared/look.ts'
import { emit } from '../shared/output.ts'
import type { smsOptions } from './fields.ts'
import { openProgramme, openRegister, withProgramme } from './shared.ts'

type SmsOptions = Input<typeof smsOptions>

/** Tells people what became of their payments, each time once. */
export async function sendSms(options: SmsOptions): Promise<void> {
  const { out, gateway: gatewayFile, dryRun = false } = options
  if ((out === undefined) === (gatewayFile === undefined))
    throw inputError('usage', 'give either --out with a new file, or --gateway with the settings of a gateway')
  const language = languageOf(options.language)
  if (!language)
    throw inputError('bad-option', `unknown language "${options.language}": use one of ${smsLanguages.join(', ')}`)
  if (options.pages === undefined && !options.payer)
    throw inputError('usage', 'give --payer and --ask, or --pages: people must know where to ask')
  if (options.pages !== undefined && !/^https?:\/\/[\x21-\x7e]+$/.test(options.pages))
    throw inputError('bad-option', `invalid --pages "${options.pages}": expected the URL of your web pages`)
  const pages = options.pages?.replace(/\/*(#.*)?$/, '')
  if ((options.payer === undefined) !== (options.ask === undefined))
    throw inputError('usage', 'give both --payer and --ask: people must know who pays them, and whom to ask')
  const sender = options.payer && options.ask ? { payer: options.payer, ask: options.ask } : undefined
  if (out) await requireAbsent(out)
  const gateway = gatewayFile === undefined ? null : readGateway(gatewayFile)
  const problems = new Set<string>()
  const deliver = gateway && httpGateway(gateway, process.env, problem => problems.add(problem))

  const vault = await openRegister(options)
  const { ledger: _, ...ofVault } = options
  const openOutbox = () => (vault.isOnBook ? openProgramme(ofVault) : openOrderOutbox(vault.keyFile))
  if (vault.isOnBook) using(openOutbox(), book => adoptOrderOutbox(book, vault.keyFile))
  const texted = await withProgramme(options, findTextedOrders)
  const { messages, withoutPhone, errors } = await look(options, async network => {
    const news = await readOrderNews(network, vault)
    const untold = using(openOutbox(), outbox =>
      news.filter(
        ({ orderId, event }) =>
          !(event === 'paid' && texted.has(orderId)) && !isSent(outbox, orderTextId(orderId, event)),
      ),
    )
    return withProgramme(options, store =>
      writeOrderTexts(network, vault, untold, { language, sender, pages, book: { store, vault } }),
    )
  })

  const store = openOutbox()
  try {
    if (options.again && !dryRun) releaseOrderTexts(store)
    const done: Sent = dryRun
      ? { sent: messages.filter(({ id }) => isNew(store, id)).length, refused: 0, unknown: 0, left: 0 }
      : deliver
        ? await sendAll(store, messages, deliver, gateway?.knowsCopies ?? false)
        : await writeAll(store, messages, path.resolve(`${out}`), list => writePrivate(`${out}`, tableOf(list)))
    emit(
      options.json === true,
      { ...done, withoutPhone, dryRun, ...(problems.size > 0 && { problems: [...problems] }) },
      () =>
        lines(
          `${count(done.sent, 'message')} ${dryRun ? 'would be sent' : out && done.sent > 0 ? `in ${out}` : 'sent'}`,
          done.refused > 0 && `${count(done.refused, 'message')} refused by the gateway`,
          done.unknown > 0 &&
            `${count(done.unknown, 'message')} without an answer. Look at the gateway: if it has not sent them, add --again`,
          done.left > 0 && `${count(done.left, 'message')} not sent yet. Repeat the command`,
          ...problems,
          withoutPhone > 0 && `${count(withoutPhone, 'payment')} of people without a phone number in the vault`,
        ),
    )
  } finally {
    store.close()
  }
  if (errors.length > 0) throw errors[0]
}

/** Without the plus, which spreadsheets take for a formula. */
const tableOf = (messages: readonly Sms[]): string =>
  markedCsvLines([['Phone', 'Message'], ...messages.map(({ phone, text }) => [phone.slice(1), text])])
