import { type Hex, isHash } from 'viem'
import { packSealed, type Sealed, unpackSealed } from './sealed.ts'

export const reasons = ['not-arrived', 'too-little', 'nothing', 'other'] as const
export type Reason = (typeof reasons)[number]

/** A complaint that is not filed yet. Its link holds all of it: who opens the link can file it, or see what became of it. */
export interface Draft {
  /** Number of the cover. */
  cover: string
  reason: Reason | null
  /** The amount asked for, as a decimal number of the token that complaints are paid in. */
  amount: string
  /** The transaction of the payout that the complaint is about. */
  payout: Hex | null
  claim: Sealed | null
}

/** Whether a link opens the questions again, with the answers. */
export const isEdited = (query: string): boolean => new URLSearchParams(query).has('edit')

export function draftOf(query: string): Draft {
  const given = new URLSearchParams(query)
  const matching = (name: string, form: RegExp) => form.exec(given.get(name) ?? '')?.[0] ?? ''
  const payout = given.get('payout') ?? ''
  return {
    cover: matching('cover', /^[1-9]\d{0,77}$/),
    reason: reasons.find(one => one === given.get('why')) ?? null,
    amount: matching('amount', /^\d{1,18}(\.\d{1,18})?$/),
    payout: isHash(payout) ? payout : null,
    claim: unpackSealed(given.get('claim')),
  }
}

/** The address of a draft, from the `#` on. */
export function linkOf({ cover, reason, amount, payout, claim }: Partial<Draft>): string {
  const given = { cover, why: reason, amount, payout, claim: claim && packSealed(claim) }
  return complaintLink('new', given)
}

/** The address of a complaint, from the `#` on, with what it shows of words that are not on the chain. */
export function complaintLink(
  id: bigint | 'new' | 'arbiters',
  given: Readonly<Record<string, string | null | undefined>>,
): string {
  const query = new URLSearchParams(Object.entries(given).flatMap(([name, value]) => (value ? [[name, value]] : [])))
  return `#/complaint/${id}${query.size > 0 ? `?${query}` : ''}`
}

/** The whole address, to send to somebody. */
export const urlOf = (link: string): string => new URL(link, window.location.href).href
