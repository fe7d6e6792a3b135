import { findAttester, usesPassport } from '@nexus/funding/chain/admission'
import { type Applicant, listApplicants, type RoundStep, readRoundSteps } from '@nexus/funding/chain/applicants'
import { listMoney, type MoneyEntry, readRoundEvents } from '@nexus/funding/chain/money'
import { forecastAfterRemovals } from '@nexus/funding/chain/removed'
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
  /** Human Passport confirms the donors. */
  hasPassport: boolean
  /** The rail or the NVM, if that is the reviewer. */
  body: Body | null
  /** People can give money now, and there is a project to give it to. */
  isOpen: boolean
  /** Who confirms residents; null if the gate names nobody. */
  attester: Address | null
  /** Who paid into the pool, the largest first. */
  funders: Address[]
  /** What the round has paid, and what it still has to pay. */
  money: MoneyEntry[]
  /** The matches once the removed donors are refunded; null if no refund is pending. */
  afterRemovals: bigint[] | null
}

function listFunders(steps: readonly RoundStep[]): Address[] {
  const paid = new Map<Address, bigint>()
  for (const { eventName, args } of steps)
    if (eventName === 'PoolFunded') paid.set(args.funder, (paid.get(args.funder) ?? 0n) + args.assets)
  return [...paid].sort(([, a], [, b]) => Number(b - a)).map(([funder]) => funder)
}

/** What the pages of a round and of its projects show, at one block. */
export async function readRoundView(suite: Suite, address: Address): Promise<RoundView> {
  const state = await readRoundState(suite, address)
  const { terms, atBlock, phase, projects } = state.round
  const [steps, hasCredits, body, attester, hasPassport] = await Promise.all([
    readRoundSteps(suite, [address], atBlock),
    keepOnce(`is register ${terms.gate}`, () => isRegister(suite, terms.gate)),
    keepOnce(`body ${terms.reviewer}`, () => findBody(suite, terms.reviewer)),
    keepOnce(`attester ${terms.gate}`, () => findAttester(suite, terms.gate)),
    keepOnce(`passport ${terms.gate}`, () => usesPassport(suite, terms.gate)),
  ])
  const isOpen = phase === 'contribution' && !hasCredits && projects.some(({ status }) => status === 'accepted')
  // The donors' events are many, so they are read again only if the round can have paid something.
  const hasPayments =
    phase === 'payout' ||
    phase === 'cancelled' ||
    steps.some(({ eventName }) => ['PersonStruck', 'ProjectDisqualified', 'PaymentOwed'].includes(eventName))
  return {
    state,
    applicants: listApplicants(steps),
    hasCredits,
    hasPassport,
    body,
    isOpen,
    attester,
    funders: listFunders(steps),
    money: listMoney(hasPayments ? await readRoundEvents(suite, state.round) : [], state.description),
    afterRemovals: forecastAfterRemovals(state.round),
  }
}

/** @param id the account that applied, or the number of its project */
export const findApplicant = (applicants: readonly Applicant[], id: string): Applicant | undefined =>
  applicants.find(
    ({ applicant, projectId }) => applicant.toLowerCase() === id.toLowerCase() || `${projectId ?? '-'}` === id,
  )
