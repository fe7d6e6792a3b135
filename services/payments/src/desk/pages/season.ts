/** An insurer's offers with their phases, and what is sold, paid and owed. It names nobody. */
import { html } from '@nexus/kit/markup'
import type { Hex } from 'viem'
import { moneyText } from '../../formats/currency.ts'
import { listOffers, type OfferPhase, type OfferRecord } from '../../policies/offers/records.ts'
import { phasePayouts } from '../../policies/offers/shares.ts'
import { sumPolicies } from '../../policies/policies.ts'
import { bookNowMs, toDay } from '../../store/calendar.ts'
import { escrowText } from '../escrow.ts'
import { badge, type Content, card, count, figures, folded, note, quiet, table, text, when } from '../parts.ts'
import { requireProgramme } from '../programme.ts'
import type { Visit } from '../routes.ts'
import { type OfferMoney, readMoneyVersion, sumOfferMoney } from '../season.ts'

const PATIENCE_MS = 1_000

const firstDay = (startsAt: number): string => toDay(startsAt * 1_000)
const lastDay = (endsAt: number): string => toDay(endsAt * 1_000 - 1)
/** Rounded down to a hundredth. */
const percentText = (wad: bigint): string => `${Number(wad / 10n ** 14n) / 100} %`

/** The phase shows its newest reading, and an earlier one may have settled what is paid. */
function paidState(
  { outcome, payoutWad, maxPayoutWad }: OfferRecord,
  { reading }: OfferPhase,
  paidWad: bigint,
): Content {
  const paid = percentText(paidWad)
  if (!reading || outcome !== 'open') return badge(`pays ${paid}`, 'good')
  const isBehind = reading.payoutWad > paidWad && percentText(reading.payoutWad) !== paid && payoutWad < maxPayoutWad
  const settled = badge(isBehind ? `${paid} settled so far` : `pays ${paid}`, 'good')
  if (reading.isFinal) return settled
  const mark = reading.isDisputed ? badge('disputed', 'bad') : badge('not final yet', 'warm')
  return isBehind ? html`would pay ${percentText(reading.payoutWad)} ${mark} ${settled}` : html`${settled} ${mark}`
}

function phaseState(offer: OfferRecord, phase: OfferPhase, paidWad: bigint, now: number): Content {
  const { startsAt, endsAt, reading } = phase
  if (paidWad > 0n) return paidState(offer, phase, paidWad)
  if (reading?.isDisputed) return badge('disputed', 'bad')
  if (offer.outcome !== 'open') return badge(reading ? 'pays nothing' : 'never measured')
  if (reading?.isFinal) return reading.payoutWad > 0n ? badge('final', 'warm') : badge('pays nothing')
  if (reading) return badge('not final yet', 'warm')
  if (now >= endsAt) return badge('not measured yet', 'warm')
  return badge(now < startsAt ? `from ${firstDay(startsAt)}` : `until ${lastDay(endsAt)}`)
}

function phaseList(offer: OfferRecord, now: number): Content {
  const paid = phasePayouts(offer)
  return offer.phases.map((phase, n) => {
    const { name, value } = phase.words.en
    return html`<small title="${name}">${text(name.split(':')[0] ?? name)}${when(value, () => html`: <strong>${text(value)}</strong>`)} ${phaseState(offer, phase, paid[n] ?? 0n, now)}</small>`
  })
}

function progressText(offers: readonly OfferRecord[], now: number): string {
  const saleEndsAt = Math.max(...offers.map(one => one.saleEndsAt))
  if (now < saleEndsAt) return `The last day of the sale is ${lastDay(saleEndsAt)}.`
  const phases = offers.flatMap(one => one.phases)
  const ended = phases.filter(({ endsAt }) => endsAt <= now)
  const readings = phases.flatMap(({ reading }) => reading ?? [])
  const final = readings.filter(({ isFinal }) => isFinal)
  const closed = offers.filter(({ outcome }) => outcome !== 'open')
  return `Phases: ${ended.length} ended, ${readings.length} measured, ${final.length} final. Offers: ${closed.length} of ${offers.length} closed.`
}

/** Undefined while a large book is being added up. */
function readMoney({ store, background }: Visit): Promise<Map<Hex, OfferMoney> | undefined> {
  const { totals, withLedger } = background
  const last = totals.find('all')
  const job =
    last && !last.result ? last : totals.start('all', readMoneyVersion(store), () => withLedger(sumOfferMoney))
  return totals.wait(job, PATIENCE_MS)
}

/** One card for each pool, the latest first. */
export async function seasonCards(visit: Visit): Promise<Content> {
  const { store, at } = visit
  const { template, premiums } = requireProgramme(visit)
  const now = bookNowMs(store, Date.parse(at)) / 1_000
  const totals = await readMoney(visit)
  const sold = new Map(sumPolicies(store).flatMap(one => (one.status === 'insured' ? [[one.cover, one] as const] : [])))
  // Nobody measures an offer that sold nothing.
  const all = listOffers(store).filter(({ cover, saleEndsAt }) => sold.has(cover) || now < saleEndsAt)
  const unread = [...sold.keys()].filter(cover => !all.some(one => one.cover === cover)).length

  const policies = (offers: OfferRecord[]) =>
    offers.reduce((sum, { cover }) => sum + (sold.get(cover)?.count ?? 0), 0).toLocaleString('en')
  const addUp = (amounts: (bigint | undefined)[]) =>
    moneyText(
      amounts.reduce((sum: bigint, one) => sum + (one ?? 0n), 0n),
      template.currency,
    )
  const insured = (offers: OfferRecord[]) => addUp(offers.map(({ cover }) => sold.get(cover)?.sumAmount))
  function money(offers: OfferRecord[], field: 'paidAmount' | 'outstandingAmount'): string {
    if (!totals) return 'being added up'
    const own = offers.flatMap(({ cover }) => totals.get(cover) ?? [])
    const isEstimate = field === 'outstandingAmount' && own.some(one => one.isEstimate)
    return `${isEstimate ? 'about ' : ''}${addUp(own.map(one => one[field]))}`
  }

  function poolCard(offers: OfferRecord[], index: number): Content {
    const rows = table<OfferRecord>(
      'Offers',
      [
        { title: 'Place', kind: 'lead', cell: one => text(one.place) },
        { title: 'Phases', kind: 'wide', cell: one => phaseList(one, now) },
        { title: 'Policies', kind: 'labelled', cell: one => policies([one]) },
        { title: 'Insured', kind: 'labelled', cell: one => insured([one]) },
        { title: 'Owed', kind: 'labelled', cell: one => money([one], 'outstandingAmount') },
      ],
      offers,
    )
    const isPast = index > 0 && offers.every(({ outcome }) => outcome !== 'open')
    const [from, to] = [Math.min(...offers.map(one => one.startsAt)), Math.max(...offers.map(one => one.endsAt))]
    return card(`Cover from ${firstDay(from)} to ${lastDay(to)}`, [
      quiet(progressText(offers, now)),
      figures(
        ['Policies', policies(offers)],
        ['Sum insured', insured(offers)],
        ['Paid out', money(offers, 'paidAmount')],
        ['Owed', money(offers, 'outstandingAmount')],
      ),
      isPast ? folded(count(offers.length, 'offer'), rows) : rows,
    ])
  }

  const pools = Map.groupBy(
    all.toSorted((a, b) => b.endsAt - a.endsAt),
    ({ pool }) => pool,
  )
  const whyEmpty =
    premiums.offers.length === 0
      ? 'No pool is on sale. Add one to "offers" in the network file, and apply it.'
      : 'The bridge has not read an offer that is on sale yet.'
  const escrow = escrowText(store, visit.background.chainContact().confirmedSequence)
  return [
    when(escrow, () => quiet(escrow)),
    when(unread, () => note(`The bridge has yet to read ${count(unread, 'sold offer')}, which these figures lack.`)),
    pools.size === 0 ? card('Offers', quiet(whyEmpty)) : [...pools.values()].map(poolCard),
  ]
}
