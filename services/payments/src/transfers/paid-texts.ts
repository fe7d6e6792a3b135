import { inputError, NexusError } from '@nexus/kit/errors'
import { languageOf, type SmsLanguage, smsLanguages } from '@nexus/kit/sms-languages'
import type { Store } from '@nexus/runtime/database/sqlite'
import type { Deliver, Sms } from '@nexus/runtime/notify/sms'
import { moneyText } from '../formats/currency.ts'
import { type Sender, smsText } from '../formats/sms/text.ts'
import { isBank, paysPhones } from '../formats/template.ts'
import { importOf, type Payment } from '../store/ledger.ts'
import { sendAll } from '../store/outbox.ts'

export interface Wording extends Sender {
  /** For people whose language is not in the list, or has no texts. Default: English. */
  language?: string | undefined
}

/** The people of an import who are paid. Each is in one count. */
export interface TextCounts {
  /** Accepted by the gateway. */
  sent: number
  /** Not handed over yet, or the gateway could not take it. */
  waiting: number
  /** The gateway refused the number. */
  failed: number
  /** Handed over without an answer. */
  unknown: number
  withoutPhone: number
}

export interface TextRequest {
  wording: Wording
  deliver: Deliver
  /** Whether the gateway ignores a second message with the same ID. */
  knowsCopies: boolean
  /** Also sends this import's failed and unknown texts again. */
  again?: boolean | undefined
  /** Hands over at most so many, so that the caller can free the ledger in between. */
  max?: number | undefined
}

const ROWS_AT_ONCE = 500
/** Follows the payment's ID in the ID of its text. */
export const TEXT_SUFFIX = ':paid'
const PAID = `payments LEFT JOIN sms ON sms.id = payments.id || '${TEXT_SUFFIX}' WHERE import = ? AND payments.state = 'paid'`

/** People who are paid by phone are texted there; others on the number in the list's column `phone`. */
function phoneColumn(store: Store, number: number): 'destination' | 'phone' {
  const { layout } = importOf(store, number)
  return !isBank(layout) && paysPhones(layout) ? 'destination' : 'phone'
}

export function countTexts(store: Store, number: number): TextCounts {
  const kinds = store.all<{ kind: keyof TextCounts; people: number }>(
    `SELECT CASE sms.state WHEN 'sent' THEN 'sent' WHEN 'refused' THEN 'failed' WHEN 'asked' THEN 'unknown'
       ELSE CASE ${phoneColumn(store, number)} WHEN '' THEN 'withoutPhone' ELSE 'waiting' END END AS kind, count(*) AS people
     FROM ${PAID} GROUP BY 1`,
    number,
  )
  const counts = { sent: 0, waiting: 0, failed: 0, unknown: 0, withoutPhone: 0 }
  for (const { kind, people } of kinds) counts[kind] = people
  return counts
}

type Reader = Pick<Payment, 'language' | 'amount'>

/** @throws NexusError `bad-wording`, and the function that it returns `text-too-long` */
function createWriter({ payer, ask, language = 'en' }: Wording, currency: string) {
  const sender = { payer: payer.trim(), ask: ask.trim() }
  if (!sender.payer || !sender.ask)
    throw inputError('bad-wording', 'say who pays and whom to ask: people take other texts about money for fraud')
  const fallback = languageOf(language)
  if (!fallback)
    throw inputError('bad-wording', `unknown language "${language}": use one of ${smsLanguages.join(', ')}`)
  return (reader: Reader): { language: SmsLanguage; text: string } => {
    const spoken = languageOf(reader.language ?? '') ?? fallback
    try {
      const text = smsText(spoken, 'paid', moneyText(BigInt(reader.amount), currency), '', sender)
      return { language: spoken, text: text.trimEnd() }
    } catch (cause) {
      if (!(cause instanceof NexusError) || cause.code !== 'link-too-long') throw cause
      const { length, max } = cause.details
      throw inputError(
        'text-too-long',
        `the text in "${spoken}" has ${length} characters, and ${max} fit into one SMS: shorten who pays or whom to ask. Letters such as ç or ê leave room for only 70`,
        cause.details,
      )
    }
  }
}

export interface TextPreview {
  language: SmsLanguage
  /** With one of the amounts. */
  text: string
  people: number
}

/** One text for each language of those who are paid. It checks that every text fits. @throws NexusError `bad-wording`, `text-too-long` */
export function previewTexts(store: Store, number: number, wording: Wording): TextPreview[] {
  const write = createWriter(wording, importOf(store, number).currency)
  const readers = store.all<Reader & { people: number }>(
    `SELECT language, amount, count(*) AS people FROM payments
     WHERE import = ? AND state = 'paid' AND ${phoneColumn(store, number)} <> '' GROUP BY language, amount ORDER BY min(row)`,
    number,
  )
  const previews = new Map<SmsLanguage, TextPreview>()
  for (const reader of readers) {
    const written = write(reader)
    const preview = previews.get(written.language) ?? { ...written, people: 0 }
    preview.people += reader.people
    previews.set(written.language, preview)
  }
  return [...previews.values()]
}

/**
 * INV-PAY-22: texts each person of an import whose payment is paid, once. Call it again while texts are waiting, and when more people are paid.
 * @throws NexusError `bad-wording`, `text-too-long`, before any text is sent
 */
export async function textPaid(
  store: Store,
  number: number,
  { wording, deliver, knowsCopies, again = false, max = Number.POSITIVE_INFINITY }: TextRequest,
): Promise<TextCounts & { sentNow: number }> {
  previewTexts(store, number, wording)
  const write = createWriter(wording, importOf(store, number).currency)
  const phone = phoneColumn(store, number)
  if (again) store.run(`DELETE FROM sms WHERE state <> 'sent' AND id IN (SELECT sms.id FROM ${PAID})`, number)
  const isDue = knowsCopies ? "(sms.state IS NULL OR sms.state = 'asked')" : 'sms.state IS NULL'
  let isStopped = false
  const deliverUntilStopped: Deliver = async sms => {
    const delivery = await deliver(sms)
    isStopped = delivery === 'unsent'
    return delivery
  }
  let sentNow = 0
  for (let after = 0, left = max; left > 0 && !isStopped;) {
    const due = store.all<Reader & { id: string; row: number; phone: string }>(
      `SELECT payments.id, row, amount, language, ${phone} AS phone FROM ${PAID}
       AND ${isDue} AND ${phone} <> '' AND row > ? ORDER BY row LIMIT ?`,
      number,
      after,
      Math.min(left, ROWS_AT_ONCE),
    )
    const last = due.at(-1)
    if (!last) break
    const messages = due.map((one): Sms => ({ id: one.id + TEXT_SUFFIX, phone: one.phone, text: write(one).text }))
    const done = await sendAll(store, messages, deliverUntilStopped, knowsCopies)
    sentNow += done.sent
    left -= due.length - done.left
    after = last.row
  }
  return { ...countTexts(store, number), sentNow }
}
