import { type Asset, amountText } from '@nexus/actions/asset'
import type { CaseView } from '@nexus/governance/grievance/case'
import type { NextStep } from '@nexus/governance/grievance/next'
import { formatUtcSeconds } from '@nexus/kit/time'
import { zeroAddress } from 'viem'
import { rows } from '../shared/output.ts'
import { historyRows } from './history.ts'
import { plain } from './options.ts'

/** For machines. */
export const caseDocument = (view: CaseView, next?: NextStep): Record<string, unknown> => ({
  ...(plain(view) as Record<string, unknown>),
  deadline: view.deadline === 0 ? null : formatUtcSeconds(view.deadline),
  ...(next ? { waitsFor: next.turn, nextStep: next.text } : {}),
  orders: view.orders.map(one => ({ ...one, until: formatUtcSeconds(one.until) })),
  timeline: view.timeline.map(({ at, event, args }) => ({ at: formatUtcSeconds(at), event, args: plain(args) })),
})

const BASE_UNITS: Asset = { address: zeroAddress, symbol: 'base units', decimals: 0 }

/** For people. */
export function caseText(view: CaseView, next?: NextStep, token: Asset = BASE_UNITS): string {
  const { state, outcome, instance, ruling, complainant, respondent } = view
  const isSilent = !view.answered && state !== 'answering'
  const standing = rows(`Case ${view.caseId}`, [
    ...(next ? [['next', next.text] as const] : []),
    ['state', state === 'closed' ? `closed: ${outcome}` : `${state}, panel ${instance}`],
    ...(ruling === null ? [] : [['ruling', ruling] as const]),
    ['complainant', `${complainant}${view.takenOver ? ' (has taken over the case)' : ''}`],
    ['respondent', `${respondent}${isSilent ? ' (did not answer)' : ''}`],
    ...(view.subject ? [['about', subjectText(view.subject)] as const] : []),
    ['asks for', `${amountText(view.claimedAssets, token)}${view.requested.map(one => `, ${one}`).join('')}`],
    ...view.seats.map(seat => [`panel ${seat.instance}`, `${seat.arbiter} ${seat.ruling ?? seat.state}`] as const),
    ...view.orders.map(order => {
      const until = order.state === 'open' ? `, until ${formatUtcSeconds(order.until)}` : ''
      return ['order', `${order.kind}: ${order.state}${until}`] as const
    }),
  ])
  return `${standing}\n${rows('History', historyRows(view, token))}`
}

/** Policies go by their number everywhere else. */
const subjectText = ({ kind, id }: NonNullable<CaseView['subject']>): string =>
  `${kind} ${kind === 'policy' ? BigInt(id) : id}`
