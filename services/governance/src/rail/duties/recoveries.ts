/** What the recovery of a quorum asks of those who had votes when it was requested. */

import { type Duty, type DutyContext, toDuty } from '@nexus/actions/duty'
import { railBookAbi } from '@nexus/chain/abi/RailBook'
import { railMembershipAbi } from '@nexus/chain/abi/RailMembership'
import { readEvents } from '@nexus/runtime/events/read'
import type { Hex } from 'viem'
import { type Rail, railsOf } from '../../contracts.ts'
import { nameOf, numberOf } from '../declared/common.ts'
import { say } from '../messages.ts'
import { isVoter, type Part } from '../parts.ts'
import { readStoredRecovery } from '../recovery.ts'
import { kinds } from './kinds.ts'

async function readAnswer({ chain, account, now }: DutyContext, rail: Rail, recoveryId: Hex) {
  const book = { address: railsOf(chain.manifest).book, abi: railBookAbi } as const
  const [recovery, hasAnswered] = await Promise.all([
    readStoredRecovery(chain, recoveryId, now),
    chain.client.readContract({ ...book, functionName: 'hasAnswered', args: [recoveryId, account] }),
  ])
  const votes = await chain.client.readContract({
    address: rail.votes,
    abi: railMembershipAbi,
    functionName: 'getPastVotes',
    args: [account, BigInt(recovery.snapshotAt)],
  })
  return { ...recovery, isSilent: !hasAnswered && votes > 0n }
}

async function findOfRail(context: DutyContext, part: Part, untrusted: string): Promise<Duty[]> {
  const { chain, now } = context
  const { rail } = part
  const [latestId, inForceId] = await chain.client.readContract({
    address: railsOf(chain.manifest).book,
    abi: railBookAbi,
    functionName: 'recoveriesOf',
    args: [rail.governor],
  })
  const named = nameOf(rail)
  const where = { page: `#/rail/${rail.id}`, input: numberOf(rail) }
  const { state, deadline, isSilent } = await readAnswer(context, rail, latestId)
  if (isSilent && (state === 'requested' || state === 'running')) {
    const facts = { task: say('presentTask', named), ifSilent: say(`${state}Silent`), deadline, untrusted }
    return [toDuty(kinds.present, `${latestId}:${state}`, { ...where, ...facts })]
  }
  if (state === 'running' && now >= deadline && isVoter(part)) {
    const facts = { task: say('completeTask', named), ifSilent: say('completeSilent'), deadline: null }
    return [toDuty(kinds.complete, latestId, { ...where, ...facts })]
  }
  if (BigInt(inForceId) === 0n || !(await readAnswer(context, rail, inForceId)).isSilent) return []
  const facts = { task: say('returnTask', named), ifSilent: say('runningSilent'), deadline: null }
  return [toDuty(kinds.present, `${inForceId}:completed`, { ...where, ...facts })]
}

/** The book of an earlier release has no such event, so nothing else is asked of it. */
export async function findRecoveryDuties(context: DutyContext, parts: readonly Part[]): Promise<Duty[]> {
  const { chain, readItem } = context
  const requests = await readEvents(chain.client, {
    address: railsOf(chain.manifest).book,
    abi: railBookAbi,
    eventName: 'RecoveryRequested',
    args: { governor: parts.map(({ rail }) => rail.governor) },
    fromBlock: BigInt(chain.manifest.deployedAtBlock),
    strict: true,
  })
  const found = parts.map(async part => {
    const request = requests.findLast(({ args }) => args.governor === part.rail.governor)
    const read = request && (() => findOfRail(context, part, request.args.reason))
    return (read && (await readItem(`the recovery of rail ${part.rail.id}`, read))) ?? []
  })
  return (await Promise.all(found)).flat()
}
