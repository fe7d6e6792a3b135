/** The letters that spell out a cover's phases. With a page to link to, they leave out what would make them dear. */
import { countSegments } from '@nexus/kit/sms-length'
import type { Hex } from 'viem'
import type { Voice } from '../../formats/sms/phrases.ts'
import { splitMessage } from '../../formats/sms/split.ts'
import { payoutAmount } from '../local-currency/amounts.ts'
import type { OfferRecord } from '../offers/records.ts'
import type { Policy } from '../policies.ts'
import type { Sale } from '../premiums/sale-types.ts'
import type { Statement } from '../statement/statement.ts'
import { phaseSentences, sumSentence } from '../statement/words.ts'
import type { Fact } from './facts.ts'
import { periodText, standingSentences } from './sentence.ts'

export const countBilled = (messages: readonly string[]): number =>
  messages.reduce((sum, text) => sum + countSegments(text), 0)

/** A segment of Arabic or Amharic holds fewer than half as many characters. */
const maxSegments = ({ language }: Voice): number => (language === 'ar' || language === 'am' ? 6 : 3)

/** The first form of a letter that keeps within the limit, or else the last. @param forms the sentences of each, the fullest first */
export function chooseForm(voice: Voice, from: string, forms: readonly string[][]): string[] {
  const fits = (sentences: string[]) => countBilled(splitMessage(sentences, `${from}:`)) <= maxSegments(voice)
  return forms.find(fits) ?? forms.at(-1) ?? []
}

export const coverLink = (pages: string, cover: Hex): string => `${pages}/#/cover/${cover}`

export interface Confirmed {
  policy: Pick<Policy, 'name' | 'currency' | 'sumAmount' | 'rate'>
  sale: Pick<Sale, 'payer' | 'paidAmount' | 'sumAmount' | 'totalAmount' | 'currency'>
  offer: Pick<OfferRecord, 'cover' | 'phases' | 'maxPayoutWad' | 'hasOneSigner'>
  insured: Fact
  statement: Statement | undefined
}

/** The triggers come late, so that only they run over into a second message. @param from the seller's name with her policy number */
export function confirmationSentences(
  voice: Voice,
  from: string,
  { ask, pages }: { ask: string; pages?: string | undefined },
  { policy, sale, offer, insured, statement }: Confirmed,
): string[] {
  const { payer, paidAmount, sumAmount, totalAmount, currency } = sale
  const money = (amount: bigint) => voice.money(amount, currency)
  const isInPercent = offer.phases.some(({ terms }) => !terms)
  const isBelowSum = policy.rate !== null && payoutAmount(policy.sumAmount, offer.maxPayoutWad) < policy.sumAmount
  const compose = (rules: readonly string[], isShort = true, warning = voice.say('decides')) => [
    `${from}:`,
    payer ? voice.say('prepaid', { payer }) : voice.say('youPaid', { money: money(paidAmount) }),
    (totalAmount ?? 0n) > sumAmount ? voice.say('toppedUp', { money: money(sumAmount) }) : '',
    ...standingSentences(voice, { ...policy, facts: [insured] }, ask),
    warning,
    offer.hasOneSigner ? voice.say('oneSigner') : '',
    isBelowSum && isInPercent && !isShort ? voice.say('percentOf', { sum: money(policy.sumAmount) }) : '',
    isBelowSum && (isShort || !isInPercent) && statement ? sumSentence(voice, statement) : '',
    ...rules,
    `${voice.say('questions', { ask })}${pages ? `. ${coverLink(pages, offer.cover)}` : ''}`,
  ]
  const whole = compose(statement ? phaseSentences(voice, statement) : [], false)
  if (!pages || offer.phases.length < 2) return whole
  const limits = offer.phases.map(phase => {
    const sum = money(payoutAmount(policy.sumAmount, phase.maxPayoutWad))
    return policy.rate === null
      ? `${periodText(voice, phase)}.`
      : `${periodText(voice, phase)}: ${voice.say('atMost', { sum })}`
  })
  const brief = voice.say('notLoss')
  return chooseForm(voice, from, [
    whole,
    compose(limits),
    compose(limits, true, brief),
    compose([]),
    compose([], true, brief),
  ])
}
