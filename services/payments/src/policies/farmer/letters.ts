/** The words of each text to a farmer. Null stands for none. */

import { languageOf } from '@nexus/kit/sms-languages'
import { preferGsm } from '@nexus/kit/sms-length'
import type { Hex } from 'viem'
import type { PremiumsConfig } from '../../formats/config/premiums.ts'
import { createVoice, type Voice } from '../../formats/sms/phrases.ts'
import { splitMessage } from '../../formats/sms/split.ts'
import { findContact } from '../../people/payees/deaths.ts'
import { insuredName } from '../../people/register/identity.ts'
import { orderOf } from '../../store/orders.ts'
import type { PinPrompt } from '../../transfers/connections/deposits.ts'
import type { Application } from '../applications.ts'
import type { OfferRecord } from '../offers/records.ts'
import { findPolicies, type Policy } from '../policies.ts'
import type { Sale } from '../premiums/sale-types.ts'
import { policySales } from '../premiums/sales.ts'
import { readStatement } from '../statement/from-book.ts'
import { phaseAmounts, phaseSentences, sumSentence } from '../statement/words.ts'
import { chooseForm, confirmationSentences, coverLink } from './long-letters.ts'
import { findReceiptCode } from './payouts.ts'
import { manualPinText, standingSentences, standingText } from './sentence.ts'
import {
  applicationStanding,
  type Book,
  insuredFact,
  payoutFact,
  readStanding,
  refundFacts,
  type Standing,
} from './standing.ts'
import type { Letter } from './text-queue.ts'

export interface Writer extends Book {
  sms: Omit<PremiumsConfig['sms'], 'gateway'>
  nowMs: number
}

const voiceFor = ({ sms }: Writer, language = ''): Voice => createVoice(languageOf(language) ?? sms.language)

/** Writes to her newest number or her heir's. @param compose gets the seller's name with her policy number */
function write(
  writer: Writer,
  { person, number }: Pick<Policy, 'person' | 'number'>,
  compose: (voice: Voice, from: string) => string[],
): Letter | null {
  const contact = findContact(writer.store, writer.vault, person)
  if (!contact) return null
  const voice = voiceFor(writer, contact.language)
  const from = `${writer.sms.seller}, ${voice.say('policy', { policy: number })}`
  return { person, phone: contact.phone ?? contact.to, messages: splitMessage(compose(voice, from), `${from}:`) }
}

/** An heir never bought the cover, and would take money without a reason for fraud. Empty for anybody else. */
export function heirText({ vault }: Book, voice: Voice, person: string): string {
  const entries = vault.entries(person)
  if (!entries.at(-1)?.isHeir) return ''
  const name = insuredName(entries)
  return voice.say('asHeir', { name: name && ` (${name})` })
}

/** A line has no account on chain, so this code is her only way to find it. */
export function receiptText({ store }: Book, voice: Voice, orderId: Hex): string {
  const code = findReceiptCode(store, orderId)
  return code && voice.say('receipt', { code })
}

const withQuestions = (voice: Voice, ask: string, sentences: string[]): string[] =>
  sentences.some(one => one.includes(ask)) ? sentences : [...sentences, voice.say('questions', { ask })]

/** Of a first purchase or a top-up. */
export function confirmationLetter(writer: Writer, policy: Policy, sale: Sale, offer: OfferRecord): Letter | null {
  const insured = insuredFact(policy, offer, policySales(writer.store, policy.number))
  const { statement } = readStatement(writer, policy, writer.nowMs)
  const confirmed = { policy, sale, offer, insured, statement }
  return write(writer, policy, (voice, from) => confirmationSentences(voice, from, writer.sms, confirmed))
}

export const manualPinLetter = (writer: Writer, policy: Policy, sale: Sale, prompt: PinPrompt): Letter | null =>
  write(writer, policy, (voice, from) => [
    `${from}:`,
    ...standingSentences(voice, readStanding(writer, policy, writer.nowMs), writer.sms.ask),
    policy.status === 'insured' ? voice.say('costs', { price: voice.money(sale.priceAmount, sale.currency) }) : '',
    manualPinText(voice, prompt),
  ])

/** She has paid, and waits for her batch. */
export function waitingLetter(writer: Writer, policy: Policy): Letter | null {
  const { ask } = writer.sms
  const standing = readStanding(writer, policy, writer.nowMs)
  // She has paid more than once before her first cover is bought, and only the sum tells her what for.
  const last = policy.status === 'pending' ? policySales(writer.store, policy.number).slice(1).at(-1) : undefined
  const ordered = last && { ...policy, sumAmount: last.totalAmount ?? last.sumAmount }
  return write(writer, policy, (voice, from) =>
    withQuestions(voice, ask, [
      `${from}:`,
      ...standingSentences(voice, standing, ask),
      ordered ? sumSentence(voice, ordered) : '',
    ]),
  )
}

/** Of a sale that was declined, cancelled or refunded. Of one that another has replaced, she hears only the refund. */
export function endedLetter(writer: Writer, policy: Policy, sale: Sale): Letter | null {
  const { ask } = writer.sms
  const standing = readStanding(writer, policy, writer.nowMs)
  const isCurrent =
    sale.cause !== 'replaced' &&
    policySales(writer.store, policy.number).at(-1)?.id === sale.id &&
    standing.facts.some(({ kind }) => kind === 'not-insured' || kind === 'top-up-failed')
  const tell = (facts: Standing['facts']) =>
    write(writer, policy, (voice, from) =>
      withQuestions(voice, ask, [`${from}:`, ...standingSentences(voice, { ...standing, facts }, ask)]),
    )
  if (isCurrent) return tell(standing.facts)
  const [refund] = refundFacts(sale)
  const letter = refund && tell([refund])
  if (!letter) return null
  // The money goes back to the phone that paid, which may have been a stranger's.
  const phone = writer.vault.get(sale.payee)?.to ?? letter.phone
  return phone !== letter.phone || policy.reason === 'replaced'
    ? { ...letter, phone }
    : tell([refund, standing.facts[0]])
}

export function applicationLetter(writer: Writer, application: Application): Letter {
  const { person, phone, language } = application
  const text = standingText(voiceFor(writer, language), applicationStanding(application), writer.sms.ask)
  return { person, phone, messages: [preferGsm(`${writer.sms.seller}: ${text}`)] }
}

/** Her money first, then the readings that decided it. */
export function resultLetter(writer: Writer, policy: Policy, isCorrection = false): Letter | null {
  const { ask, pages } = writer.sms
  const standing = readStanding(writer, policy, writer.nowMs)
  const { statement } = standing
  return write(writer, policy, (voice, from) => {
    const compose = (details: readonly string[]) =>
      withQuestions(voice, ask, [
        ...standingSentences(voice, standing, ask),
        isCorrection ? voice.say('correction') : '',
        heirText(writer, voice, policy.person),
        `${from}: ${policy.name}.`,
        ...details,
      ])
    if (!statement) return compose([])
    const sum = sumSentence(voice, statement)
    const whole = compose([sum, ...phaseSentences(voice, statement, ({ reading }) => reading !== null)])
    if (!pages || statement.lines.filter(({ phase }) => phase).length < 2) return whole
    const amounts = phaseAmounts(voice, statement)
    const unmeasured = phaseAmounts(voice, { ...statement, lines: statement.lines.filter(one => one.isUnmeasured) })
    const forms = [[sum, ...amounts], amounts, unmeasured].map(details => [
      ...compose(details),
      coverLink(pages, policy.cover),
    ])
    return chooseForm(voice, from, [whole, ...forms])
  })
}

export type OrderNews = 'paid' | 'returned' | 'unconfirmed'

/**
 * Tells that an order was paid, came back, or is in doubt. It is one message, because the bridge, the desk and the command share one ID for it.
 * @returns undefined if the book does not have the order in this state, or it pays no policy
 */
export function orderLetter(
  writer: Writer,
  orderId: Hex,
  state: OrderNews,
  isCorrection = false,
): Letter | null | undefined {
  const { store, sms } = writer
  const known = orderOf(store, orderId)
  const paid = findPolicies(store, 'recipientId = ? ORDER BY createdMs', known?.order.recipientId ?? '').flatMap(
    policy => {
      const { statement, payouts } = readStatement(writer, policy, writer.nowMs)
      const order = payouts.find(
        one => one.orderId === orderId && (state === 'unconfirmed' ? one.doubt?.isLasting : one.state === state),
      )
      return order ? { policy, statement, order } : []
    },
  )
  if (!known || !paid[0]) return undefined
  const { policy, statement, order } = paid[0]
  if (order.isReplaced && !isCorrection) return null
  const facts: Standing['facts'] = [payoutFact({ ...order, amount: known.order.amount })]
  // She takes this figure for all that she is owed, so it includes earlier payments that have not arrived.
  if (state === 'paid' && statement?.restAmount) facts.push({ kind: 'rest', amount: statement.owedAmount })
  const number = paid.map(one => one.policy.number).join(', ')
  const letter = write(writer, { ...policy, number }, (voice, from) =>
    withQuestions(voice, sms.ask, [
      ...standingSentences(voice, { ...policy, facts }, sms.ask),
      heirText(writer, voice, policy.person),
      isCorrection ? voice.say('correction') : '',
      `${from}.`,
      facts[0].kind === 'paid' ? voice.say('notReceived', { ask: sms.ask }) : '',
      state === 'paid' ? receiptText(writer, voice, orderId) : '',
    ]),
  )
  return letter && { ...letter, messages: [letter.messages.join(' ')] }
}
