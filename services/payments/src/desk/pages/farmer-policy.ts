/** One policy on a farmer's page. */
import { html } from '@nexus/kit/markup'
import { moneyText } from '../../formats/currency.ts'
import type { PolicyFile } from '../../policies/farmer/farmer.ts'
import type { Payout } from '../../policies/farmer/payouts.ts'
import { periodText } from '../../policies/farmer/sentence.ts'
import type { OfferPhase } from '../../policies/offers/records.ts'
import type { Sale, SaleState } from '../../policies/premiums/sale-types.ts'
import { sumOf } from '../../policies/shillings/amounts.ts'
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
} as const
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

function readings({ offer, money }: PolicyFile): Content {
  if (!offer) return quiet('Unknown: the bridge has not read this offer yet.')
  const rows = money.lines.map(line => ({ ...line, phase: line.phase === null ? undefined : offer.phases[line.phase] }))
  return table<(typeof rows)[number]>(
    'Readings',
    [
      {
        title: 'Phase',
        kind: 'lead',
        cell: ({ phase, kind }) =>
          phase ? [text(phase.words.en.name), small(periodText(ENGLISH, phase))] : capital(kind),
      },
      { title: 'Reading', kind: 'wide', cell: ({ phase }) => (phase ? readingCell(phase) : '') },
      { title: 'Trigger', kind: 'wide', cell: ({ phase }) => capital(phase?.words.en.rule ?? '') },
      {
        title: 'Due',
        kind: 'side',
        cell: ({ phase, dueAmount }) =>
          dueAmount > 0n || phase?.reading?.payoutWad === 0n ? moneyText(dueAmount, money.currency) : '',
      },
    ],
    rows,
  )
}

function payoutTable(view: View, { policy, payouts }: PolicyFile): Content {
  const money = (amount: bigint) => moneyText(amount, policy.currency)
  function status({ state, isReplaced, reason, doubt }: Payout): Content {
    if (doubt) {
      const advice = doubt.isLasting
        ? 'Ask her and the provider. Both officers then decide.'
        : 'It may need a few minutes.'
      return [badge('Unconfirmed', doubt.isLasting ? 'bad' : 'warm'), small(`${DOUBTS[doubt.reason]} ${advice}`)]
    }
    const [label, tone] = PAYOUTS[state]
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
        cell: one => [
          money(one.amount),
          small(one.shortAmount > 0n ? `${money(one.shortAmount)} less than promised` : ''),
        ],
      },
    ],
    payouts.toReversed(),
  )
}

function totals({ policy, money, payouts }: PolicyFile): Content {
  const doubted = sumOf(
    payouts.filter(({ state, doubt }) => state === 'paid' && doubt),
    'amount',
  )
  const amount = (units: bigint) => moneyText(units, policy.currency)
  const due = (units: bigint) =>
    money.isKnown ? [amount(units), small(money.isEstimate ? 'at the rate of the sale' : '')] : 'unknown'
  return figures(
    ['Sum insured', [amount(policy.sumAmount), small(money.rate ? '' : "varies with the day's rate")]],
    ['Due so far', due(money.dueAmount)],
    ['Paid', [amount(money.paidAmount - doubted), small(doubted > 0n ? `and ${amount(doubted)} unconfirmed` : '')]],
    ['Still owed', due(money.outstandingAmount)],
  )
}

export function policyCard(view: View, file: PolicyFile, language: string): Content {
  const { policy, standing, offer, payouts } = file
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
      when(payouts.length, () => html`<h3>Payouts</h3>${payoutTable(view, file)}`),
      when(isInsured, () => html`<h3>Readings</h3>${readings(file)}`),
      html`<h3>Premium</h3>${premiums(view, file)}`,
      actions(
        when(view.isOfficer && policy.person, () => linkButton(`/policies/${number}/change`, 'Change the policy')),
        when(isInsured, () => linkButton(`/schedules/${number}`, 'Policy schedule')),
      ),
    ]}</div>`,
  )
}
