/** The duties of whoever paid the bond of a dispute. */

import { type Duty, toDuty } from '@nexus/actions/duty'
import { unlessRefused } from '@nexus/actions/unless-refused'
import { evidenceBondsAbi } from '@nexus/chain/abi/EvidenceBonds'
import { hasEvidenceBonds } from '@nexus/chain/frozen'
import { parseUtcSeconds } from '@nexus/kit/time'
import { type Address, type Hex, isAddressEqual } from 'viem'
import { shortageOfNetwork } from '../../grievance/network-shortage.ts'
import { eventsNamed } from '../log.ts'
import { say } from '../messages.ts'
import { readBondOutcome } from '../outcome.ts'
import { endOrNull } from '../standing.ts'
import type { Case, CaseContext } from './case.ts'
import { kinds } from './kinds.ts'

/** The bonds that the account has paid, for disputes and for their extensions. */
const listOwnBonds = ({ log, account }: CaseContext) =>
  eventsNamed(log, 'DisputeBonded', 'DisputeHeld').filter(
    ({ args }) => args.bondAssets > 0n && isAddressEqual('by' in args ? args.by : args.disputer, account),
  )

export const listPaidPacks = (context: CaseContext): Hex[] => listOwnBonds(context).map(({ args }) => args.aepId)

/** When a reward that is due lapses: the lost bonds can be divided then. Undefined if none is due. */
async function readRewardEnd({ chain, log }: CaseContext, { aepId, pack }: Case, disputes: Address) {
  const { client, manifest } = chain
  const steps = eventsNamed(log, 'EvidenceProvedFalse', 'DisputerRewarded').filter(({ args }) => args.aepId === aepId)
  if (steps.at(-1)?.eventName !== 'EvidenceProvedFalse' || !manifest.operatorBonds || !hasEvidenceBonds(manifest))
    return undefined
  const bonds = { address: manifest.operatorBonds, abi: evidenceBondsAbi } as const
  const reward = await unlessRefused(() =>
    client.simulateContract({ ...bonds, functionName: 'rewardDisputer', args: [disputes, aepId] }),
  )
  if ('refusal' in reward || reward.value.result === 0n) return undefined
  return endOrNull(await client.readContract({ ...bonds, functionName: 'closesAt', args: [pack.configVersion] }))
}

export async function findPartyDuties(context: CaseContext, one: Case): Promise<Duty[]> {
  const { chain, log, account } = context
  const { aepId, finalAt, page } = one
  const paid = listOwnBonds(context).filter(({ args }) => args.aepId === aepId)
  const [first] = paid
  if (!first) return []
  const [pack, facts] = [{ pack: aepId }, { page, input: { aepId } }]
  if (one.isOpen) {
    const ifSilent = say('ownUpheldBySilence', { time: { at: finalAt } })
    return [toDuty(kinds.follow, aepId, { ...facts, task: say('followTask', pack), ifSilent, deadline: finalAt })]
  }
  const settled = eventsNamed(log, 'BondReturned', 'BondForfeited').filter(
    ({ args }) => args.aepId === aepId && isAddressEqual(args.disputer, account),
  )
  const [outcome, rewardEnd] = await Promise.all([
    settled.length < paid.length ? readBondOutcome(chain, first.address, one) : null,
    first.eventName === 'DisputeBonded' ? readRewardEnd(context, one, first.address) : undefined,
  ])
  if (outcome?.kind === 'kept') {
    const deadline = outcome.until === null ? null : parseUtcSeconds(outcome.until)
    const canHear =
      !!chain.manifest.contracts?.['EvidenceHearings'] && !(await shortageOfNetwork(chain, 'appealPanelSize'))
    const task = say(canHear ? 'proveTask' : 'proveToSeatsTask', pack)
    return [toDuty(kinds.prove, aepId, { ...facts, task, ifSilent: say('ownBondLost'), deadline })]
  }
  if (outcome?.kind !== 'returned' && rewardEnd === undefined) return []
  const hasReward = rewardEnd !== undefined
  const task = say(outcome?.kind === 'returned' ? 'collectTask' : 'rewardTask', pack)
  const ifSilent = say(hasReward ? 'rewardLapses' : 'bondWaits')
  return [toDuty(kinds.collect, aepId, { ...facts, task, ifSilent, deadline: rewardEnd ?? null })]
}
