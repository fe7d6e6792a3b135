/** The rail of a file, as the chain has it. */

import { parseStoredAmount } from '@nexus/actions/asset'
import { railGovernorAbi } from '@nexus/chain/abi/RailGovernor'
import { railTreasuryAbi } from '@nexus/chain/abi/RailTreasury'
import type { Rail } from '@nexus/governance/contracts'
import { ruleOf } from '@nexus/governance/decisions'
import { readDecisionSeconds } from '@nexus/governance/rail/actions/limits'
import { readMemberships } from '@nexus/governance/rail/activity'
import {
  type AdoptedFile,
  type FileProposal,
  hasFailed,
  hasPassed,
  readRailFile,
} from '@nexus/governance/rail/file/proposals'
import { listRepeated, type NumberedProposal, readNumberedProposals } from '@nexus/governance/rail/file/repeats'
import { listRails } from '@nexus/governance/rail/list'
import { findRail, type RailView, readRail } from '@nexus/governance/rail/read'
import { readVotes } from '@nexus/governance/rail/roster'
import { max, sum } from '@nexus/kit/bigint'
import { findTwoReadings } from '@nexus/kit/decimal'
import { NexusError } from '@nexus/kit/errors'
import { type Address, decodeFunctionData, isAddressEqual } from 'viem'
import { yearOf } from './days.ts'
import { badRail, type RailInput } from './input.ts'
import type { VoteSeconds } from './schedule.ts'

export type { NumberedProposal }

export interface RailState extends RailInput {
  /** Of the chain, in unix seconds. */
  now: number
  year: number
  /** Undefined until it is open. */
  rail: RailView | undefined
  everMembers: readonly Address[]
  /** Oldest first. Where anybody can propose, a stranger's count only once they have passed. */
  proposals: NumberedProposal[]
  proposalCount: number
  /** Whether the sender has the votes for it. */
  canPropose: boolean
  adopted: AdoptedFile | null
  seconds: VoteSeconds
}

export async function readState(input: RailInput): Promise<RailState> {
  const { network, file, clerk } = input
  const found = await findOwnRail(input)
  // Before the rail: what a keeper executes meanwhile is then seen as under way, and never as missing.
  const all = found ? await readNumberedProposals(network, found) : []
  const [rail, memberships, adopted, seconds, { timestamp }] = await Promise.all([
    found && readRail(network, found),
    readMemberships(network, found ? [found] : []),
    found ? readRailFile(network, found) : null,
    readVoteSeconds(input, found),
    network.client.getBlock(),
  ])
  const everMembers = memberships.map(({ account }) => account)
  const counts = ({ proposer, state }: FileProposal) =>
    rail?.settings.proposalThreshold !== 0n ||
    [clerk, input.sender, ...everMembers].includes(proposer) ||
    hasPassed({ state })
  const counted = all.filter(counts)
  // The end of a repetition is no verdict on its motions.
  const proposals = counted.filter(one => !hasFailed(one) || listRepeated(counted, one).length === 0)
  const now = Number(timestamp)
  const year = file.year ?? yearOf(now)
  const { sender } = input
  const canPropose =
    !rail || !sender || (await readProposerVotes(input, rail, sender, timestamp)) >= rail.settings.proposalThreshold
  return { ...input, canPropose, now, year, rail, everMembers, proposals, proposalCount: all.length, adopted, seconds }
}

/** The governor counts credentials too, but tells only the past, in which a new rail had no members. */
async function readProposerVotes({ network }: RailInput, rail: Rail, account: Address, now: bigint): Promise<bigint> {
  const [held, past] = await Promise.all([
    readVotes(network, rail, account),
    network.client.readContract({
      address: rail.governor,
      abi: railGovernorAbi,
      functionName: 'getVotes',
      args: [account, now - 1n],
    }),
  ])
  return max(held, past)
}

async function findOwnRail({ network, file, fileName, folder, terms }: RailInput): Promise<Rail | undefined> {
  if (file.rail !== undefined) return findRail(network, `${file.rail}`)
  const rails = await listRails(network)
  // Another editor may store an accent or a space otherwise, which must not open a second rail.
  const named = rails.filter(({ name }) => name.normalize('NFKC') === file.name.normalize('NFKC'))
  const locked = rails.find(({ governor }) => governor === folder.lock.governor)
  if (locked && named.includes(locked)) return locked
  if (locked && named.length === 0)
    throw badRail(
      fileName,
      `this folder is that of rail ${locked.id}, whose name "${locked.name}" cannot change. For another rail, use a folder without the lock file`,
    )
  const isOwn = (await readMemberships(network, named)).some(({ account }) => terms.founders.includes(account))
  if (named.length === 0 || (named.length === 1 && isOwn)) return named[0]
  throw badRail(
    fileName,
    `"${file.name}" is the name of rail ${named.map(({ id }) => id).join(' and ')}: if yours is open, add "rail" with its number, or else choose another name`,
  )
}

async function readVoteSeconds({ network, file }: RailInput, rail: Rail | undefined): Promise<VoteSeconds> {
  const rule = network.manifest.governance && (await ruleOf(network, 'ratification'))
  const delays = file.voting.delaySeconds + file.timelockDelaySeconds
  const { least, usual } = rail
    ? await readDecisionSeconds(network, rail)
    : { least: delays, usual: delays + file.voting.periodSeconds }
  return { min: least, usual, consent: rule ? rule.voteSeconds + rule.delaySeconds : 0 }
}

/** An amount of the file, in the budget's token. One that is left out is 0. */
export function amountAt({ fileName, asset }: RailInput, place: string, text = '0'): bigint {
  if (findTwoReadings(text.trim().replace(/[^\d.].*/, '')))
    throw badRail(
      fileName,
      `${place}: the point in "${text}" may separate thousands: remove it, or add a fourth decimal`,
    )
  try {
    return parseStoredAmount(text, asset)
  } catch (error) {
    throw error instanceof NexusError ? badRail(fileName, `${place}: ${error.message}`) : error
  }
}

/** A treasury acts only by proposals, so these tell all that it has paid or will pay, also without the file. */
export const listTreasuryCalls = ({ rail }: RailState, proposals: readonly FileProposal[]) =>
  proposals
    .flatMap(({ calls }) => calls)
    .filter(({ to }) => to === rail?.treasury)
    .flatMap(({ data }) => {
      try {
        return [decodeFunctionData({ abi: railTreasuryAbi, data })]
      } catch {
        return [] // the treasury refuses it too
      }
    })

/** What these proposals take from the budget. */
export const sumSpending = (state: RailState, proposals: readonly FileProposal[]): bigint =>
  sum(
    listTreasuryCalls(state, proposals).map(({ functionName, args }) => {
      if (functionName === 'spend' || functionName === 'fundRound') return args[1]
      if (functionName === 'deposit') return args[2]
      if (functionName === 'subsidise') return args[3]
      return functionName === 'openRound' ? args[4] : 0n
    }),
  )

/** The newest executed proposal with a call that begins so. */
export const findExecuted = ({ proposals }: RailState, to: Address, prefix: string) =>
  proposals.findLast(
    ({ state, calls }) =>
      state === 'executed' && calls.some(call => isAddressEqual(call.to, to) && call.data.startsWith(prefix)),
  )
