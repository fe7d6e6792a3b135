/** Decisions about unclear payments: one login proposes, and another agrees. */
import { inputError } from '@nexus/kit/errors'
import type { Store } from '@nexus/runtime/database/sqlite'
import { personal } from '../store/encryption/personal.ts'
import { heardOf } from '../store/heard.ts'
import { decide } from '../transfers/replies/decisions.ts'

export const RESULTS = ['paid', 'unpaid'] as const

export interface Proposal {
  payment: string
  result: (typeof RESULTS)[number]
  reason: string
  proposedBy: string
  proposedAt: string
  /** How many answers the payment had then. */
  answers: number
}

/** A provider that still does not know says nothing new. */
const countAnswers = (store: Store, payment: string): number =>
  heardOf(store, payment).filter(({ said }) => said !== 'unknown').length

export const findProposal = (store: Store, payment: string): Proposal | undefined =>
  store.get<Proposal>('SELECT * FROM desk_decisions WHERE payment = ?', payment)

export const listProposals = (store: Store): Proposal[] =>
  store.all<Proposal>('SELECT * FROM desk_decisions ORDER BY proposedAt')

export const dropProposal = (store: Store, payment: string): void =>
  void store.run('DELETE FROM desk_decisions WHERE payment = ?', payment)

export function propose(
  store: Store,
  { payment, result, reason, proposedBy, proposedAt }: Omit<Proposal, 'answers'>,
): void {
  dropProposal(store, payment)
  store.run(
    'INSERT INTO desk_decisions (payment, result, reason, proposedBy, proposedAt, answers) VALUES (?, ?, ?, ?, ?, ?)',
    payment,
    result,
    personal(store, reason),
    proposedBy,
    proposedAt,
    countAnswers(store, payment),
  )
}

/**
 * @param seen the result and time of the proposal that the second person saw
 * @returns what somebody must still look at, or null
 * @throws NexusError `outdated`, `bad-decision`
 */
export function agree(store: Store, payment: string, seen: string, by: string): string | null {
  const proposal = findProposal(store, payment)
  if (!proposal || proposalKey(proposal) !== seen)
    throw inputError('outdated', 'this proposal has changed: look at it again')
  if (countAnswers(store, payment) !== proposal.answers)
    throw inputError('outdated', 'the provider has answered since this was proposed: decline it, and read the answer')
  const { result, reason, proposedBy } = proposal
  const decided = decide(store, { payment, result, reason, by: proposedBy, approvedBy: by }, `page ${seen}`)
  if (typeof decided === 'string') throw inputError('bad-decision', decided)
  dropProposal(store, payment)
  return decided.problem
}

export const proposalKey = ({ result, proposedAt }: Proposal): string => `${result} ${proposedAt}`
