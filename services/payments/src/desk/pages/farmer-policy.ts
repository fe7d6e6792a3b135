/** One policy on a farmer's page. */
import { html } from '@nexus/kit/markup'
import { moneyText } from '../../formats/currency.ts'
import type { PolicyFile } from '../../policies/farmer/farmer.ts'
import type { Payout } from '../../policies/farmer/payouts.ts'
import { periodText } from '../../policies/farmer/sentence.ts'
import type { OfferPhase } from '../../policies/offers/records.ts'
import type { Sale, SaleState } from '../../policies/premiums/sale-types.ts'
import { lineWords } from '../../policies/statement/words.ts'
import { DENIED_MS } from '../../store/holds.ts'
import { describeFailure } from '../../transfers/connections/failure.ts'
import {
  actions,
  badge,
  type Content,
  capital,
  card,
  figures,
  linkButton,
  quiet,
  type Tone,
  table,
  text,
  when,
} from '../parts.ts'
import { date, ENGLISH, readOut, small, standingBadge, type View } from './farmer-parts.ts'

const SALES: Readonly<Record<SaleState, readonly [string, Tone]>> = {
  new: ['Not asked yet', 'warm'],
  asked: ['Waits for the PIN', 'warm'],
  paid: ['Paid', 'warm'],
  buying: ['Paid', 'warm'],
  covered: ['Cover bought', 'good'],
  declined: ['Not paid', 'bad'],
  refunding: ['Being refunded', 'warm'],
  refunded: ['Refunded', 'plain'],
  unclear: ['Unclear', 'bad'],
  closed: ['Closed by an officer', 'plain'],
}
const PAYOUTS = { pending: ['On its way', 'warm'], paid: ['Paid', 'good'], returned: ['Came back', 'bad'] } as const

const DOUBTS = {
  denied: 'The provider reports it as paid, and the payment committee does not see that.',
  contradictory: "The provider's answers contradict each other.",
  unknown: 'The provider has not said what became of it.',
} as const
const WAITS = `The payment committee does not see it yet. If that lasts ${DENIED_MS / 60_000} minutes, it counts as owed again, and she is told.`
const SMALL =
  'Why it can wait: your provider may pay only whole units, and the keeper leaves amounts below its gas.minTokens in the pool. If the next payout does not list her, ask your administrator to collect it.'

const explain = (view: View, reason: string) => when(reason, () => small(view.id(capital(describeFailure(reason)))))

function premiums(view: View, { policy, sales }: PolicyFile): Content {
  const money = (amount: bigint) => moneyText(amount, policy.currency)
  const isTopUp = ({ totalAmount, sumAmount }: Sale) => (totalAmount ?? 0n) > sumAmount
  return table<Sale>(
    'Premium',
    [
      {
        title: 'Date',
        kind: 'lead',
        cell: one => [
          date(one.paidMs ?? one.createdMs ?? one.sinceMs),
          small(`${isTopUp(one) ? 'Top-up of' : 'To insure'} ${money(one.sumAmount)}`),
        ],
      },
      { title: 'Status', kind: 'wide', cell: one => [badge(...SALES[one.state]), explain(view, one.reason)] },
      { title: 'Receipt', cell: one => text(one.payer ? `Through ${one.payer}` : (one.receipt ?? '')) },
      {
        title: 'Price',
        kind: 'side',
        cell: one => [
          money(one.priceAmount),
          small(one.subsidyAmount ? `and ${money(one.subsidyAmount)} subsidy` : ''),
        ],
      },
    ],
    sales.toReversed(),
  )
}

function readingCell({ reading, words: { en } }: OfferPhase): Content {
  if (!reading) return small('Not measured yet')
  const state = reading.isFinal ? badge('Final') : badge(reading.isDisputed ? 'Disputed' : 'Not final', 'warm')
  const isExplained = en.measured !== ENGLISH.say('measured', { value: en.value })
  return [state, ' ', text(en.value), when(isExplained, () => small(en.measured))]
}

function readings({ standing: { statement } }: PolicyFile): Content {
  if (!statement) return quiet('Unknown: the bridge has not read this offer yet.')
  const rows = statement.lines.map(line => ({
    ...lineWords(ENGLISH, statement, line),
    phase: line.phase,
    isUnmeasured: line.isUnmeasured,
  }))
  return table<(typeof rows)[number]>(
    'Readings',
    [
      {
        title: 'Phase',
        kind: 'lead',
        cell: ({ phase, name }) => [text(name), small(phase ? periodText(ENGLISH, phase) : '')],
      },
      {
        title: 'Reading',
        kind: 'wide',
        cell: ({ phase, isUnmeasured }) =>
          isUnmeasured ? badge('Never measured', 'warm') : phase ? readingCell(phase) : '',
      },
      { title: 'Trigger', kind: 'wide', cell: ({ rule }) => capital(rule) },
      { title: 'Due', kind: 'side', cell: ({ amount }) => amount },
    ],
    rows,
  )
}

function payoutTable(view: View, { policy, standing: { payouts } }: PolicyFile): Content {
  const money = (amount: bigint) => moneyText(amount, policy.currency)
  function status({ state, isReplaced, reason, doubt }: Payout): Content {
    if (doubt?.isLasting)
      return [
        badge('Unconfirmed', 'bad'),
        small(`${DOUBTS[doubt.reason]} Ask her and the provider. Both officers then decide.`),
      ]
    const [label, tone] = PAYOUTS[state]
    if (doubt) return [badge(label, tone), small(WAITS)]
    return [isReplaced ? badge('Ordered again') : badge(label, tone), explain(view, reason)]
  }
  return table<Payout>(
    'Payouts',
    [
      { title: 'Date', kind: 'lead', cell: one => date(one.at * 1_000) },
      { title: 'Status', kind: 'wide', cell: status },
      { title: 'Receipt', cell: one => [text(one.receipt), small(policy.person && one.code && `Code ${one.code}`)] },
      {
        title: 'Amount',
        kind: 'side',
        cell: one => [money(one.amount), small(one.shortAmount > 0n ? "less than promised, at the day's value" : '')],
      },
    ],
    payouts.toReversed(),
  )
}

function totals({ policy, standing: { statement } }: PolicyFile): Content {
  const amount = (units: bigint) => moneyText(units, policy.currency)
  if (!statement) return figures(['Sum insured', amount(policy.sumAmount)], ['Due so far', 'unknown'])
  const doubted = statement.owed.find(({ kind }) => kind === 'unconfirmed')?.amount
  const due = (units: bigint) => [amount(units), small(statement.isEstimate ? 'at the rate of the sale' : '')]
  return figures(
    ['Sum insured', [amount(statement.sumAmount), small(statement.rate ? '' : "varies with the day's rate")]],
    ['Due so far', due(statement.dueAmount)],
    [
      'Paid',
      [amount(statement.paidAmount), small(typeof doubted === 'bigint' ? `and ${amount(doubted)} unconfirmed` : '')],
    ],
    ['Still owed', due(statement.owedAmount)],
  )
}

export function policyCard(view: View, file: PolicyFile, language: string): Content {
  const { policy, standing, offer } = file
  const { number } = policy
  const isInsured = policy.status === 'insured'
  const about = [`Policy ${number}`, policy.place || offer?.place, offer && periodText(ENGLISH, offer)]
  return card(
    html`${text(policy.name)} ${standingBadge(standing)}`,
    html`<div class="policy">${[
      quiet(text(about.filter(Boolean).join(' · '))),
      readOut(view, standing, language),
      when(
        standing.facts.some(({ kind }) => kind === 'small'),
        () => quiet(SMALL),
      ),
      when(isInsured, () => totals(file)),
      when(standing.payouts.length, () => html`<h3>Payouts</h3>${payoutTable(view, file)}`),
      when(isInsured, () => html`<h3>Readings</h3>${readings(file)}`),
      html`<h3>Premium</h3>${premiums(view, file)}`,
      actions(
        when(view.isOfficer && policy.person, () => linkButton(`/policies/${number}/change`, 'Change the policy')),
        when(isInsured, () => linkButton(`/schedules/${number}`, 'Policy schedule')),
      ),
    ]}</div>`,
  )
}
