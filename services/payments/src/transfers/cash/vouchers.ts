/** Vouchers as households get them: on paper, or by SMS. Neither has personal data. */

import { inputError } from '@nexus/kit/errors'
import { escapeHtml, Markup } from '@nexus/kit/markup'
import { htmlPage } from '@nexus/kit/page'
import { fillPlaceholders } from '@nexus/kit/placeholders'
import { languageOf } from '@nexus/kit/sms-languages'
import type { Store } from '@nexus/runtime/database/sqlite'
import { encodeQR } from 'qr'
import { grouped, listTag } from '../../formats/cash/codes.ts'
import { moneyText } from '../../formats/currency.ts'
import { sendAll } from '../../store/outbox.ts'
import { VOUCHER_SUFFIX } from '../../store/tables/cash.ts'
import type { TextRequest, Wording } from '../paid-texts.ts'
import { type Issued, listPayments, officeCodes } from './office.ts'
import { duplicateVouchers } from './retries.ts'

/** Model-written. All but Arabic use only letters of GSM. */
const TEXTS: Readonly<Record<string, string>> = {
  en: 'Cash at {cell} once announced, until {day}. Keep the code secret. Not paid? {ask}',
  fr: "Espèces à {cell} après l'annonce, jusqu'au {day}. Gardez le code secret. Pas payé? {ask}",
  es: 'Efectivo en {cell} tras el aviso, hasta el {day}. No comparta la clave. ¿Sin pago? {ask}',
  pt: 'Dinheiro em {cell} depois do aviso, até {day}. Guarde a senha em segredo. Sem pagamento? {ask}',
  sw: 'Pesa {cell} baada ya tangazo, hadi {day}. Tunza msimbo kwa siri. Hujalipwa? {ask}',
  ar: 'نقدًا في {cell} بعد الإعلان، حتى {day}. احفظ الرمز سرًا. لم تستلم؟ {ask}',
}

/** The vouchers of a list that can still be paid. @throws NexusError `bad-wording` */
function openVouchers(store: Store, { id, list }: Issued, { payer, ask, language = 'en' }: Wording) {
  if (!payer.trim() || !ask.trim()) throw inputError('bad-wording', 'say who pays, and where a household can complain')
  const fallback = TEXTS[languageOf(language) ?? '']
  if (!fallback)
    throw inputError('bad-wording', `unknown language "${language}": use one of ${Object.keys(TEXTS).join(', ')}`)
  const codes = officeCodes(store)
  const values: Record<string, string> = { cell: list.cell, day: list.expires, ask }
  const duplicates = new Set(duplicateVouchers(store, id))
  return listPayments(store, id).flatMap((payment, index) => {
    if (payment.state !== 'sent' || duplicates.has(index + 1)) return []
    const text = TEXTS[languageOf(payment.language ?? '') ?? ''] ?? fallback
    // Without isolation, the groups of a date or phone number swap places in Arabic.
    const fill = (name: string) => (text === TEXTS['ar'] ? `\u2068${values[name]}\u2069` : `${values[name]}`)
    return {
      payment,
      number: index + 1,
      tag: listTag(id),
      money: moneyText(BigInt(payment.amount), list.currency),
      code: grouped(codes.voucher(list.phone, payment.id)),
      advice: fillPlaceholders(text, fill),
    }
  })
}

export interface Slip {
  heading: string
  title: string
  advice: string
  code: string
}

const STYLE = `@page { margin: 10mm }
body { margin: 0; width: 190mm; font: 9pt/1.3 system-ui, sans-serif; color: #000; background: #fff }
article { display: inline-grid; grid-template-columns: 34mm 1fr; gap: 0 2mm; align-content: center; align-items: center; vertical-align: top;
  box-sizing: border-box; width: 95mm; min-height: 51mm; padding: 3mm; border: 1px dashed #777; break-inside: avoid; overflow-wrap: anywhere }
h2 { margin: 1mm 0; font-size: 16pt } p { margin: 0 }
code { grid-column: 1 / -1; font: bold 11pt monospace; text-align: center }`

/** A page to print and cut: each slip has its code as QR and as text. */
export function slipsPage(name: string, slips: readonly Slip[]): string {
  const articles = slips.map(
    ({ heading, title, advice, code }) =>
      `<article>${encodeQR(code, 'svg', { ecc: 'quartile', border: 4 })}<div><p>${escapeHtml(heading)}</p><h2>${escapeHtml(title)}</h2>
<p dir="auto">${escapeHtml(advice)}</p></div><code>${code}</code></article>`,
  )
  return htmlPage({ title: name, style: STYLE }, new Markup(articles.join('')))
}

export const voucherSlips = (store: Store, issued: Issued, wording: Wording): Slip[] =>
  openVouchers(store, issued, wording).map(({ number, tag, money, advice, code }) => ({
    heading: `#${number} · ${wording.payer} · ${issued.list.purpose} ${tag}`,
    title: money,
    advice,
    code,
  }))

/** The cards of the people who may release a list locally. */
export const cardSlips = (store: Store, { list }: Issued): Slip[] =>
  (list.local?.people ?? []).map(({ name }) => ({
    heading: `${list.cell} · ${list.purpose}`,
    title: name,
    advice: 'Show this card to the cashier only if you agree that paying starts. The report will name you.',
    code: grouped(officeCodes(store).card(list.releaseHash, name)),
  }))

/** Texts each household its voucher, once. */
export async function textVouchers(store: Store, lists: readonly Issued[], request: Omit<TextRequest, 'max'>) {
  const { wording, deliver, knowsCopies, again } = request
  const vouchers = lists.flatMap(issued => openVouchers(store, issued, wording))
  const messages = vouchers.flatMap(({ payment: { id, phone }, number, tag, money, code, advice }) =>
    phone
      ? { id: id + VOUCHER_SUFFIX, phone, text: `${wording.payer} ${tag} #${number} ${money}\n${code}\n${advice}` }
      : [],
  )
  if (again) for (const { id } of messages) store.run("DELETE FROM sms WHERE id = ? AND state <> 'sent'", id)
  const { sent: sentNow } = await sendAll(store, messages, deliver, knowsCopies)
  const states = messages.map(({ id }) => store.get<{ state: string }>('SELECT state FROM sms WHERE id = ?', id)?.state)
  const count = (state?: string) => states.filter(one => one === state).length
  return {
    sentNow,
    waiting: count(),
    failed: count('refused'),
    unknown: count('asked'),
    withoutPhone: vouchers.length - messages.length,
  }
}
