/** The recovery of a rail that can no longer reach its quorum. IQuorumRecovery.sol has the rules. */

import { hasFunction } from '@nexus/actions/has-function'
import type { PlannedCall } from '@nexus/actions/planned-call'
import { railBookAbi } from '@nexus/chain/abi/RailBook'
import { inputError } from '@nexus/kit/errors'
import { formatUtcSeconds } from '@nexus/kit/time'
import { type Address, type Hex, zeroHash } from 'viem'
import type { CommandLines } from '../command-lines.ts'
import { type GovernedNetwork, type Rail, railsOf } from '../contracts.ts'
import { listRails } from './list.ts'
import { type Voting, votesText } from './votes-text.ts'

const STATES = ['none', 'requested', 'running', 'completed', 'cancelled'] as const

export interface RecoveryView {
  recoveryId: Hex
  /** `expired`: the NVM did not consent in time. */
  state: (typeof STATES)[number] | 'expired'
  /** Unix seconds. Requested: the end of the time to consent. Running: from when it can be completed. */
  deadline: number
  presentVotes: bigint
  silentVotes: bigint
}

type OfRail = Pick<Rail, 'id' | 'governor'>

const bookOf = ({ manifest }: GovernedNetwork) => ({ address: railsOf(manifest).book, abi: railBookAbi }) as const

/** Rails of the first four releases have none. */
export const hasRecoveries = (network: GovernedNetwork): Promise<boolean> =>
  hasFunction(network, bookOf(network).address, 'recoveriesOf(address)')

export const isOpenRecovery = ({ state }: RecoveryView): boolean => state === 'requested' || state === 'running'

/** @param now unix seconds */
export async function readStoredRecovery(network: GovernedNetwork, recoveryId: Hex, now: number) {
  const call = { ...bookOf(network), functionName: 'recoveryOf', args: [recoveryId] } as const
  const { state: index, ...recovery } = await network.client.readContract(call)
  const stored = STATES[index] ?? 'none'
  const state: RecoveryView['state'] = stored === 'requested' && now >= recovery.deadline ? 'expired' : stored
  return { ...recovery, state }
}

async function readById(network: GovernedNetwork, recoveryId: Hex): Promise<RecoveryView & { governor: Address }> {
  const now = Number((await network.client.getBlock()).timestamp)
  const { governor, state, deadline, presentVotes, silentVotes } = await readStoredRecovery(network, recoveryId, now)
  return { recoveryId, governor, state, deadline, presentVotes, silentVotes }
}

/** The open recovery of a rail, or else the one in force, or else the last. Null if it never had one. */
export async function readRecovery(network: GovernedNetwork, { governor }: OfRail): Promise<RecoveryView | null> {
  if (!(await hasRecoveries(network))) return null
  const call = { ...bookOf(network), functionName: 'recoveriesOf', args: [governor] } as const
  const [latestId, inForceId] = await network.client.readContract(call)
  if (latestId === zeroHash) return null
  const latest = await readById(network, latestId)
  return isOpenRecovery(latest) || inForceId === zeroHash ? latest : readById(network, inForceId)
}

/** The recovery that a consent names, or null if the operation is none of this rail's. */
export async function findRecovery(network: GovernedNetwork, timelock: Address, operationId: Hex) {
  if (!(await hasRecoveries(network))) return null
  const recovery = await readById(network, operationId)
  if (recovery.state === 'none') return null
  const rail = (await listRails(network)).find(one => one.governor === recovery.governor && one.timelock === timelock)
  return rail ? { rail, recovery } : null
}

/** It has no stranger's text. */
export function recoveryText(
  { id, votes, membership }: OfRail & Partial<Voting>,
  { state, deadline, presentVotes, silentVotes }: RecoveryView,
  commands: Pick<CommandLines, 'stayInQuorum'>,
  consenter = 'NVM',
): string {
  const time = formatUtcSeconds(deadline)
  const text = (count: bigint) => (votes && membership ? votesText({ votes, membership }, count) : `${count} votes`)
  const count = `${text(silentVotes)} stayed silent, and ${text(presentVotes)} answered`
  const answer = `vote on any proposal, or run: ${commands.stayInQuorum(id)}`
  const open = `So far ${count}. A proposal that reaches its quorum cancels the recovery. To stay in the quorum, ${answer}`
  return {
    none: 'There is no recovery',
    requested: `A voter asks to drop silent members from the quorum. The ${consenter} can consent until ${time}; then members have 90 days. ${open}`,
    running: `Members who stay silent until ${time} are dropped from the quorum. ${open}`,
    completed: `The quorum leaves out silent members: ${count}. To count again, ${answer}`,
    cancelled: `The last recovery was cancelled: a proposal reached its quorum, or the ${consenter} withdrew its consent`,
    expired: `The last request expired at ${time}, without the consent of the ${consenter}`,
  }[state]
}

export type RecoveryStep =
  { kind: 'requestRecovery'; reason: string } | { kind: 'confirmPresence' } | { kind: 'completeRecovery' }

/** @throws NexusError `earlier-rail` */
export async function planRecoveryStep(
  network: GovernedNetwork,
  rail: OfRail,
  step: RecoveryStep,
): Promise<PlannedCall> {
  if (!(await hasRecoveries(network)))
    throw inputError(
      'earlier-rail',
      `rail ${rail.id} has the contracts of an earlier release, which cannot recover a quorum`,
    )
  const args = step.kind === 'requestRecovery' ? [rail.governor, step.reason] : [rail.governor]
  return { ...bookOf(network), label: step.kind, functionName: step.kind, args }
}

/** @throws NexusError `no-consent`, `no-consent-needed` */
export async function planRecoveryConsent(
  network: GovernedNetwork,
  rail: Rail,
  { reasonHash, withdraw }: { reasonHash: Hex; withdraw: boolean },
): Promise<PlannedCall> {
  const recovery = await readRecovery(network, rail)
  if (!recovery || recovery.state !== (withdraw ? 'running' : 'requested'))
    throw inputError(
      withdraw ? 'no-consent' : 'no-consent-needed',
      `rail ${rail.id} has no recovery that ${withdraw ? 'is running' : 'waits for consent'}: see nexus rail show ${rail.id}`,
    )
  const functionName = withdraw ? 'withdrawConsent' : 'consent'
  return {
    ...bookOf(network),
    label: functionName,
    functionName,
    args: [rail.timelock, recovery.recoveryId, reasonHash],
  }
}
