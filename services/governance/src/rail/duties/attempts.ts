/** Decides whether a member should propose a remedy, given the proposals that tried it before. */
import { type Address, isAddressEqual } from 'viem'
import type { Call } from '../../call.ts'
import type { Content } from '../proposal.ts'

export interface Attempt extends Pick<Content, 'description'> {
  proposer: Address
  isOpen: boolean
}

/** A proposal with further calls is no attempt, because one of those can make it fail. */
export const isAttemptAt = ({ to, value, data }: Call, { calls }: Pick<Content, 'calls'>): boolean =>
  calls.length === 1 && calls.every(call => isAddressEqual(call.to, to) && call.value === value && call.data === data)

/** One other proposer is not enough, because an earlier governor can let it cancel until the execution. */
export function isInHand(attempts: readonly Attempt[], account: Address): boolean {
  const proposers = new Set(attempts.filter(({ isOpen }) => isOpen).map(({ proposer }) => proposer.toLowerCase()))
  return proposers.has(account.toLowerCase()) || proposers.size > 1
}

/** The same text, calls and proposer would give the ID of an earlier proposal, which the governor refuses. */
export function findUnusedText(attempts: readonly Attempt[], description: string): string {
  // Later lines hold the proposer's tag, and any link to a discussion.
  const used = new Set(attempts.map(one => one.description.split('\n')[0]))
  let text = description
  for (let number = 2; used.has(text); number++) text = `${description} This is attempt ${number}.`
  return text
}
