import { sentence } from '@nexus/cover/sheet/language'
import { inputError } from '@nexus/kit/errors'
import { html, type Markup, nothing } from '@nexus/kit/markup'
import { findOffer } from '../../policies/offers/records.ts'
import { getPolicy } from '../../policies/policies.ts'
import { policySales } from '../../policies/premiums/sales.ts'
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
import { grossAmount, insuredOf } from './tables.ts'

/** As her texts name them. */
export interface Insurer {
  seller?: string | undefined
  ask?: string | undefined
}

type Insured = Omit<PolicyRows, 'premiums' | 'earlier' | 'claims'>

function scheduleWriter(deps: AccountsDeps, { seller, ask }: Insurer) {
  const { currency } = deps
  const figure = figureWriter(currency)
  return (policy: Insured, premiums: readonly PremiumRow[], terms: Terms | undefined): Markup => {
    const facts = [
      ['Policy number', policy.number],
      ['Insurer', seller],
      ['Insured', insuredOf(deps, policy)],
      ['Cooperative', policy.cooperative],
      ['Cover', policy.name],
      ['Place', policy.place],
      ['Period', terms ? `${terms.firstDay} to ${terms.lastDay} (UTC)` : UNKNOWN],
      ['Sum insured', `${figure(premiums.reduce((sum, { sumAmount }) => sum + sumAmount, 0n))} ${currency}`],
    ] as const
    const premium = sectionTable({
      title: 'Premium',
      columns: ['Date', 'Receipt', 'Sum insured', 'Gross premium', 'Subsidy', 'Your part'],
      figures: 4,
      rows: premiums.map(row => ({
        cells: [
          row.day,
          row.payer ? `through ${row.payer}` : row.receipt,
          ...[row.sumAmount, grossAmount(row), row.subsidyAmount, row.priceAmount].map(figure),
        ],
      })),
    })
    const rate = policy.rate
      ? `The insurer pays you in ${currency} at the fixed rate of ${policy.rate} for each token, whatever the day's rate is.`
      : `The cover is in tokens. You are paid at the day's rate, so the amount in ${currency} can differ.`
    return html`<dl class="amounts">${facts.map(([name, value]) => (value ? html`<div><dt>${name}</dt><dd dir="auto">${value}</dd></div>` : nothing))}</dl>
<h2>Premium, in ${currency}</h2>${premium}
<h2>When it pays</h2>${terms ? html`<ul>${terms.triggers.map(trigger => html`<li>${trigger}</li>`)}</ul><p>It pays at most ${terms.maxPercent}% of the sum insured in all.</p>` : html`<p>${UNKNOWN}</p>`}
<p><strong>A measurement decides, not your loss.</strong> You can have a loss and get nothing. You need not file a claim: a payout goes to your phone. ${rate}</p>${terms?.hasOneSigner ? html`<p><strong>${sentence('en', 'oneSigner')}</strong></p>` : nothing}
${ask ? html`<p>Questions and complaints: ${ask}. Give your policy number.</p>` : nothing}
<p class="quiet"><small>The terms are those of offer <code>${policy.cover}</code>.</small></p>`
  }
}

/** One policy's schedule as it is now. @throws NexusError `no-such-schedule` */
export function policySchedule(deps: AccountsDeps, insurer: Insurer, number: string): Markup {
  const policy = getPolicy(deps.store, number)
  const bought = policy ? policySales(deps.store, number).filter(({ boughtMs }) => typeof boughtMs === 'number') : []
  if (!policy || bought.length === 0)
    throw inputError('no-such-schedule', 'there is no such policy, or its cover is not bought, so it has no schedule')
  const offer = findOffer(deps.store, policy.cover)
  const write = scheduleWriter({ ...deps, currency: policy.currency }, insurer)
  return write(describePolicy(deps, policy), bought.map(toPremiumRow), offer && toTerms(offer))
}

/** A sheet for each policy that was bought or raised in the month, in the order in which cooperatives hand them out. */
export function schedulesPage(deps: AccountsDeps, insurer: Insurer, pages: readonly RowsPage[]): string {
  const write = scheduleWriter(deps, insurer)
  const sheets = pages
    .flatMap(({ policies, terms }) => policies.map(policy => ({ policy, terms: terms[policy.cover] })))
    .filter(({ policy }) => policy.premiums.length > 0)
    .sort((a, b) => a.policy.cooperative.localeCompare(b.policy.cooperative, 'en'))
    .map(
      ({ policy, terms }) =>
        html`<article class="schedule"><h1>Policy schedule</h1>${write(policy, [...policy.earlier, ...policy.premiums], terms)}</article>\n`,
    )
  return printablePage('Policy schedules', html`${sheets}`)
}
