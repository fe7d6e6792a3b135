import { type Applicant, listApplicants, readRoundSteps } from '@nexus/funding/chain/applicants'
import { isRegister } from '@nexus/funding/residents/register'
import type { Address } from 'viem'
import type { Suite } from '../chain/open.ts'
import { keepOnce } from '../ui/read.ts'
import { type RoundState, readRoundState } from './read.ts'
import { type Body, findBody } from './roles.ts'

export interface RoundView {
  state: RoundState
  applicants: Applicant[]
  /** Residents give the city's credits, and nobody gives money. */
  hasCredits: boolean
  /** The rail or the NVM, if that is the reviewer. */
  body: Body | null
}

/** What the pages of a round and of its projects show, at one block. */
export async function readRoundView(suite: Suite, address: Address): Promise<RoundView> {
  const state = await readRoundState(suite, address)
  const { terms, atBlock } = state.round
  const [steps, hasCredits, body] = await Promise.all([
    readRoundSteps(suite, [address], atBlock),
    keepOnce(`is register ${terms.gate}`, () => isRegister(suite, terms.gate)),
    keepOnce(`body ${terms.reviewer}`, () => findBody(suite, terms.reviewer)),
  ])
  return { state, applicants: listApplicants(steps), hasCredits, body }
}

/** @param id the account that applied, or the number of its project */
export const findApplicant = (applicants: readonly Applicant[], id: string): Applicant | undefined =>
  applicants.find(
    ({ applicant, projectId }) => applicant.toLowerCase() === id.toLowerCase() || `${projectId ?? '-'}` === id,
  )
