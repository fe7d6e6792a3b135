/** A statement in her language: as sentences for a phone, and as rows for a page or a terminal. It also runs in browsers. */

import type { SmsLanguage } from '@nexus/kit/sms-languages'
import type { Phrase, Voice } from '../../formats/sms/phrases.ts'
import { factSentences, periodText } from '../farmer/sentence.ts'
import type { OfferPhase, PhaseTerms } from '../offers/records.ts'
import { MAX_PHONE_STEPS, type OwnSum, ruleText } from './rule.ts'
import type { Statement, StatementLine } from './statement.ts'

/** Without a published rate she is promised no amount, so her rules stay in per cent. */
export const ownSum = ({ rate, sumAmount, currency }: OwnSum & Pick<Statement, 'rate'>): OwnSum | undefined =>
  rate === null ? undefined : { sumAmount, currency }

/** The book's record of an offer lacks the languages that came after it was read. */
const inLanguage = <T>(texts: Record<SmsLanguage, T>, { language }: Voice): T => texts[language] ?? texts.en

/** Gives one sentence with a phase's index, dates and rule. */
export const termsText = (voice: Voice, { headings, rule }: PhaseTerms, own?: OwnSum, maxSteps?: number): string =>
  `${inLanguage(headings, voice)}: ${ruleText(voice, rule, own, maxSteps)}.`

/** Gives each phase's rule and final index. Her amount for it follows, unless that is her whole payout. */
export function phaseSentences(voice: Voice, statement: Statement, isShown = (_: OfferPhase) => true): string[] {
  const { lines, currency } = statement
  const own = ownSum(statement)
  return lines.flatMap(({ phase, amount, isUnmeasured }) => {
    if (!phase || !(isUnmeasured || isShown(phase))) return []
    const { trigger, measured } = inLanguage(phase.words, voice)
    const hasAmount = own && amount !== null && lines.length > 1 && !isUnmeasured
    const terms = phase.terms && { ...phase.terms, headings: phase.terms.shortHeadings ?? phase.terms.headings }
    const sentences = [
      terms ? termsText(voice, terms, own, MAX_PHONE_STEPS) : trigger,
      isUnmeasured ? voice.say('neverMeasured') : measured,
      hasAmount && voice.say('phaseAmount', { money: voice.money(amount, currency) }),
    ]
    return sentences.filter(Boolean).join(' ')
  })
}

/** Gives the dates and her amount of each decided phase, without its rule. */
export const phaseAmounts = (voice: Voice, { lines, rate, currency }: Statement): string[] =>
  lines.flatMap(({ phase, amount, isUnmeasured }) => {
    if (!phase) return []
    if (isUnmeasured) return `${periodText(voice, phase)}: ${voice.say('unmeasured')}.`
    return amount === null || rate === null ? [] : `${periodText(voice, phase)}: ${voice.money(amount, currency)}.`
  })

export const sumSentence = (
  { say, money }: Voice,
  { rate, sumAmount, currency }: Pick<Statement, 'rate' | 'sumAmount' | 'currency'>,
): string => (rate === null ? '' : `${say('sumInsured')}: ${money(sumAmount, currency)}.`)

/** A field is empty where it does not apply, or is not known yet. */
export type LineWords = Record<'name' | 'index' | 'rule' | 'amount', string>

export function lineWords(voice: Voice, statement: Statement, { kind, phase, amount }: StatementLine): LineWords {
  const money = amount === null ? '' : voice.money(amount, statement.currency)
  if (!phase)
    return {
      name: voice.say(kind === 'compensation' || kind === 'added' ? kind : 'premiumBack'),
      index: '',
      rule: '',
      amount: money,
    }
  const { name, value, rule } = inLanguage(phase.words, voice)
  return {
    name,
    index: value,
    rule: phase.terms ? ruleText(voice, phase.terms.rule, ownSum(statement)) : rule,
    amount: money,
  }
}

export interface StatementRow {
  name: string
  amount: string
  /** The sentences that explain the amount. */
  notes: string[]
}

function lineRow(voice: Voice, statement: Statement, line: StatementLine): StatementRow {
  const { name, index, rule, amount } = lineWords(voice, statement, line)
  const notes = [
    line.isUnmeasured ? voice.say('neverMeasured') : index && voice.say('measured', { value: index }),
    rule && `${rule.charAt(0).toUpperCase()}${rule.slice(1)}.`,
    amount && line.phase?.reading?.isFinal !== false ? '' : voice.say('notFinal'),
  ]
  return { name, amount, notes: notes.filter(Boolean) }
}

/** @param ask the number that she can call. A public statement has none, and gives no advice */
export function statementRows(voice: Voice, statement: Statement, ask = ''): StatementRow[] {
  const { currency, owed } = statement
  const total = (name: Phrase, amount: bigint, notes: string[] = []) => ({
    name: voice.say(name),
    amount: voice.money(amount, currency),
    notes,
  })
  // The chain confirms a payment days after her text has called it paid.
  const sent = ask === '' ? owed.find(({ kind }) => kind === 'under-way') : undefined
  const why = owed.flatMap(fact =>
    fact === sent && typeof fact.amount === 'bigint'
      ? voice.say('awaitsConfirmation', { money: voice.money(fact.amount, currency) })
      : factSentences(voice, fact, { name: '', currency }, ask),
  )
  return [
    total('sumInsured', statement.sumAmount),
    ...statement.lines.map(line => lineRow(voice, statement, line)),
    total('dueSoFar', statement.dueAmount),
    total(sent ? 'paidAndConfirmed' : 'paid', statement.paidAmount),
    total('stillOwed', statement.owedAmount, why),
  ]
}
