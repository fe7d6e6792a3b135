import { LANGUAGES, sentence } from '@nexus/cover/sheet/language'
import { inputError } from '@nexus/kit/errors'
import { html, type Markup, nothing } from '@nexus/kit/markup'
import { fillPlaceholders } from '@nexus/kit/placeholders'
import { languageOf, type SmsLanguage } from '@nexus/kit/sms-languages'
import { createVoice, type Voice } from '../../formats/sms/phrases.ts'
import { localMoney } from '../../formats/sms/text.ts'
import { sumOf } from '../../policies/local-currency/amounts.ts'
import { findOffer } from '../../policies/offers/records.ts'
import { getPolicy } from '../../policies/policies.ts'
import { policySales } from '../../policies/premiums/sales.ts'
import { readStatement } from '../../policies/statement/from-book.ts'
import { type OwnSum, shareText } from '../../policies/statement/rule.ts'
import type { Statement } from '../../policies/statement/statement.ts'
import { ownSum, statementRows, termsText } from '../../policies/statement/words.ts'
import { figureWriter } from '../amounts.ts'
import {
  describePolicy,
  type PolicyRows,
  type PremiumRow,
  type RowsPage,
  type Terms,
  toPremiumRow,
  toTerms,
} from '../bordereaux.ts'
import type { AccountsDeps } from '../deps.ts'
import { UNKNOWN } from '../report/lines.ts'
import { printablePage, sectionTable } from './print.ts'
import words from './schedule-words.json' with { type: 'json' }
import { grossAmount, insuredOf } from './tables.ts'

/** As her texts name them. */
export interface Insurer {
  seller?: string | undefined
  ask?: string | undefined
  /** The language for people whose own is not known. */
  language?: SmsLanguage | undefined
}

type Insured = Omit<PolicyRows, 'premiums' | 'earlier' | 'claims'>

interface Schedule {
  policy: Insured
  premiums: readonly PremiumRow[]
  terms: Terms | undefined
  /** A month's schedules are those of the sale, and have none. */
  statement?: Statement | undefined
}

const say = ({ language }: Voice, key: keyof typeof words.en, values: Record<string, string> = {}): string =>
  fillPlaceholders(words[language][key], values)

/** Terms that an earlier release has kept exist only in English. */
function chooseVoice({ vault }: AccountsDeps, { language = 'en' }: Insurer, { policy, terms }: Schedule): Voice {
  const own = languageOf((policy.payee && vault.get(policy.payee)?.language) ?? '')
  return createVoice(terms?.rules ? (own ?? language) : 'en')
}

function rulesPart(voice: Voice, { rules, triggers, maxPercent }: Terms, own: OwnSum | undefined): Markup {
  const phases = rules?.phases.map(phase => termsText(voice, phase, own)) ?? triggers
  const max =
    rules && own
      ? say(voice, 'maxAmount', { money: shareText(voice, rules.maxPayoutWad, own) })
      : say(voice, 'maxPercent', { percent: localMoney(voice.language, `${maxPercent}`) })
  return html`<ul>${phases.map(phase => html`<li>${phase}</li>`)}</ul><p>${max}</p>`
}

function statementPart(voice: Voice, statement: Statement | undefined, ask: string | undefined): Markup {
  if (!statement?.lines.some(({ amount }) => amount !== null)) return nothing
  const rows = statementRows(voice, statement, ask).map(
    ({ name, amount, notes }) => html`<li>${name}: <strong>${amount}</strong> ${notes.join(' ')}</li>`,
  )
  return html`<h2>${say(voice, 'statement')}</h2><ul>${rows}</ul>`
}

function oneSignerText(voice: Voice): string {
  const language = LANGUAGES.find(one => one === voice.language)
  return language ? sentence(language, 'oneSigner') : voice.say('oneSigner')
}

function scheduleWriter(deps: AccountsDeps, { seller, ask }: Insurer) {
  const { currency } = deps
  const write = figureWriter(currency)
  return (voice: Voice, { policy, premiums, terms, statement }: Schedule): Markup => {
    const figure = (amount: bigint | null) => localMoney(voice.language, write(amount))
    const word = (key: keyof typeof words.en) => say(voice, key, { currency })
    const sumAmount = sumOf(premiums, 'sumAmount')
    const facts = [
      [word('number'), policy.number],
      [word('insurer'), seller],
      [word('insured'), insuredOf(deps, policy)],
      [word('cooperative'), policy.cooperative],
      [word('cover'), policy.name],
      [word('place'), policy.place],
      [word('period'), terms ? `${voice.say('period', { from: terms.firstDay, to: terms.lastDay })} (UTC)` : UNKNOWN],
      [voice.say('sumInsured'), `${figure(sumAmount)} ${currency}`],
    ] as const
    const premium = sectionTable({
      title: word('premium'),
      columns: [
        word('date'),
        word('receipt'),
        voice.say('sumInsured'),
        word('gross'),
        word('subsidy'),
        word('ownPart'),
      ],
      figures: 4,
      rows: premiums.map(row => ({
        cells: [
          row.day,
          row.payer ? say(voice, 'through', { payer: row.payer }) : row.receipt,
          ...[row.sumAmount, grossAmount(row), row.subsidyAmount, row.priceAmount].map(figure),
        ],
      })),
    })
    const rate = policy.rate
      ? say(voice, 'fixedRate', { currency, rate: localMoney(voice.language, policy.rate) })
      : word('dayRate')
    const rules = terms
      ? rulesPart(voice, terms, ownSum({ rate: policy.rate, sumAmount, currency }))
      : html`<p>${UNKNOWN}</p>`
    return html`<dl class="amounts">${facts.map(([name, value]) => (value ? html`<div><dt>${name}</dt><dd dir="auto">${value}</dd></div>` : nothing))}</dl>
<h2>${word('premiumIn')}</h2>${premium}
<h2>${word('when')}</h2>${rules}
<p><strong>${voice.say('notLoss')}</strong> ${word('noClaim')} ${rate}</p>${terms?.hasOneSigner ? html`<p><strong>${oneSignerText(voice)}</strong></p>` : nothing}
${statementPart(voice, statement, ask)}${ask ? html`<p>${say(voice, 'questions', { ask })}</p>` : nothing}
<p class="quiet"><small>${word('offer')} <code>${policy.cover}</code>.</small></p>`
  }
}

/** The page around a schedule is in English. */
const inLanguage = ({ language }: Voice, body: Markup): Markup =>
  language === 'en' ? body : html`<div lang="${language}" dir="${language === 'ar' ? 'rtl' : 'ltr'}">${body}</div>`

/** One policy's schedule as it is now. @throws NexusError `no-such-schedule` */
export function policySchedule(deps: AccountsDeps, insurer: Insurer, number: string): Markup {
  const policy = getPolicy(deps.store, number)
  const bought = policy ? policySales(deps.store, number).filter(({ boughtMs }) => typeof boughtMs === 'number') : []
  if (!policy || bought.length === 0)
    throw inputError('no-such-schedule', 'there is no such policy, or its cover is not bought, so it has no schedule')
  const offer = findOffer(deps.store, policy.cover)
  const write = scheduleWriter({ ...deps, currency: policy.currency }, insurer)
  const schedule = {
    policy: describePolicy(deps, policy),
    premiums: bought.map(toPremiumRow),
    terms: offer && toTerms(offer),
    statement: readStatement(deps, policy).statement,
  }
  const voice = chooseVoice(deps, insurer, schedule)
  return inLanguage(voice, write(voice, schedule))
}

/** A sheet for each policy that was bought or raised in the month, in the order in which cooperatives hand them out. */
export function schedulesPage(deps: AccountsDeps, insurer: Insurer, pages: readonly RowsPage[]): string {
  const write = scheduleWriter(deps, insurer)
  const sheets = pages
    .flatMap(({ policies, terms }) => policies.map(policy => ({ policy, terms: terms[policy.cover] })))
    .filter(({ policy }) => policy.premiums.length > 0)
    .sort((a, b) => a.policy.cooperative.localeCompare(b.policy.cooperative, 'en'))
    .map(({ policy, terms }) => {
      const schedule = { policy, premiums: [...policy.earlier, ...policy.premiums], terms }
      const voice = chooseVoice(deps, insurer, schedule)
      const sheet = html`<h1>${say(voice, 'title')}</h1>${write(voice, schedule)}`
      return html`<article class="schedule">${inLanguage(voice, sheet)}</article>\n`
    })
  return printablePage('Policy schedules', html`${sheets}`)
}
