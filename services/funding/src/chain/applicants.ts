/** Each account that applied to a round, and what became of its project. All of it follows from events. */

import type { Readable } from '@nexus/actions/reading'
import { quadraticRoundAbi } from '@nexus/chain/abi/QuadraticRound'
import { readEvents } from '@nexus/runtime/events/read'
import type { Address } from 'viem'
import { roundsOn } from './network.ts'
import type { Application } from './round.ts'

/** These grow with the number of donors. */
const OF_DONORS = ['Contributed', 'ContributionRefunded', 'PersonRegistered', 'BallotsVoided']
const stepsAbi = quadraticRoundAbi.filter(item => item.type === 'event' && !OF_DONORS.includes(item.name))

/** The events of rounds without those of donors, in one request. */
export const readRoundSteps = (network: Readable, rounds: readonly Address[], toBlock?: bigint) =>
  readEvents(network.client, {
    address: [...rounds],
    abi: stepsAbi,
    fromBlock: roundsOn(network).fromBlock,
    toBlock,
    strict: true,
  })

export type RoundStep = Awaited<ReturnType<typeof readRoundSteps>>[number]

export interface Applicant extends Application {
  /** `removed`: it was disqualified, or left. */
  status: 'waiting' | 'rejected' | 'accepted' | 'removed'
  projectId: number | null
  /** The account that is paid. */
  recipient: Address
  /** `from`: when it can accept, in unix seconds. */
  proposed: { account: Address; from: number } | null
  /** Unix seconds; 0 without a hold, or if it was ended. */
  heldUntil: number
  /** Milestones, with the first, which needs no release. Time releases the others without an event. */
  released: number
  isForfeited: boolean
  /** The applications of this account that were rejected before, oldest first. */
  earlier: Application[]
  steps: RoundStep[]
}

function changeOf({ eventName, args }: RoundStep): Partial<Applicant> {
  switch (eventName) {
    case 'ProjectRejected':
      return { status: 'rejected' }
    case 'ProjectAccepted':
      return { status: 'accepted', projectId: args.projectId }
    case 'ProjectDisqualified':
      return { status: 'removed' }
    case 'RecipientProposed':
      return { proposed: { account: args.recipient, from: args.from } }
    case 'RecipientRejected':
      return { proposed: null }
    case 'RecipientChanged':
      return { proposed: null, recipient: args.recipient }
    case 'PayoutsHeld':
      return { heldUntil: args.until }
    case 'HoldEnded':
      return { heldUntil: 0 }
    case 'MilestoneReleased':
      return { released: args.released }
    case 'MilestonesForfeited':
      return { isForfeited: true }
    default:
      return {}
  }
}

/** In the order of their present applications. @param steps of one round */
export function listApplicants(steps: readonly RoundStep[]): Applicant[] {
  const byAccount = new Map<Address, Applicant>()
  const byProject = new Map<number, Applicant>()
  function applicantOf({ eventName, args }: RoundStep): Applicant | undefined {
    if (eventName === 'ProjectAccepted') return byAccount.get(args.recipient)
    if ('applicant' in args) return byAccount.get(args.applicant)
    return 'projectId' in args ? byProject.get(args.projectId) : undefined
  }
  for (const step of steps) {
    if (step.eventName === 'ProjectApplied') {
      const { applicant } = step.args
      const before = byAccount.get(applicant)
      byAccount.delete(applicant)
      byAccount.set(applicant, {
        ...step.args,
        status: 'waiting',
        projectId: null,
        recipient: applicant,
        proposed: null,
        heldUntil: 0,
        released: 1,
        isForfeited: false,
        earlier: before ? [...before.earlier, { applicant, dossierHash: before.dossierHash, uri: before.uri }] : [],
        steps: before?.steps ?? [],
      })
    }
    const one = applicantOf(step)
    if (!one) continue
    Object.assign(one, changeOf(step)).steps.push(step)
    if (one.projectId !== null) byProject.set(one.projectId, one)
  }
  return [...byAccount.values()]
}

/** Latin letters, and the digits, Cyrillic and Greek letters that look like them in either case. */
const LOOKALIKES = {
  a: 'аα',
  b: 'вβ',
  c: 'с',
  e: 'еε',
  h: 'нη',
  j: 'ј',
  k: 'кκ',
  l: 'i1ıіӏι',
  m: 'мμ',
  o: '0оο',
  p: 'рρ',
  s: 'ѕ',
  t: 'тτ',
  x: 'хχ',
  y: 'у',
}
const latinOf = new Map(
  Object.entries(LOOKALIKES).flatMap(([latin, others]) => [...others].map(one => [one, latin] as const)),
)

/** What two names share if a reader would take them for the same. */
export const nameKey = (name: string): string =>
  name
    .normalize('NFKD')
    .toLowerCase()
    .replace(/[^\p{L}\p{N}]/gu, '')
    .replace(/./gu, character => latinOf.get(character) ?? character)
    .replaceAll('rn', 'm') || name
