import { anchorStateOf } from '@nexus/chain/states'
import type { Hex } from '@nexus/kit/canonical'
import { planCommitteeHolds, planDisputes } from '../../../services/evidence/src/relayer/disputes/policy.ts'
import { CHALLENGE, networkHelpers } from '../evidence/world.ts'
import { attempt, type Game, type SeenPack, WHY } from './parties.ts'

/** One turn of the relayer's own policy. Its tokens suffice for `game.maxDisputes` at a time. */
export async function defend({ w, maxDisputes }: Game, openLies: readonly SeenPack[]): Promise<void> {
  const rules = { now: await networkHelpers.time.latest(), challengeSeconds: CHALLENGE, hasHolds: true }
  const lies = await Promise.all(
    openLies.map(async ({ aepId, report, state, finalAt }) => ({
      ...report,
      feedId: report.feedId as Hex, // a hash
      aepId,
      finalAt,
      state: anchorStateOf(Number(state)),
      isBrief: await w.disputes.isBrief(aepId),
      isOwn: (await w.disputes.disputedBy(aepId)) === w.honest.address,
    })),
  )
  const { dispute, extend } = planDisputes(lies, rules)
  const free = maxDisputes - lies.filter(({ isOwn }) => isOwn).length
  for (const { aepId } of extend) await w.disputes.connect(w.honest).hold(aepId, WHY)
  for (const { aepId } of dispute.slice(0, free)) await w.disputes.connect(w.honest).dispute(aepId, WHY)
  for (const { configVersion } of planCommitteeHolds(dispute.slice(free), rules))
    await attempt(w.bonds.connect(w.honest).holdCommittee(configVersion, WHY))
}
