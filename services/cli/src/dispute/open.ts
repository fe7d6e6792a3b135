import { amountText } from '@nexus/actions/asset'
import { prepareCommitteeHold } from '@nexus/governance/disputes/committee-holds'
import { prepareDispute, prepareHold } from '@nexus/governance/disputes/open'
import type { Hex } from 'viem'
import { withChainErrors } from '../shared/network.ts'
import { rows } from '../shared/output.ts'
import type { Deps, Plan } from '../shared/write.ts'
import { withSubject } from './subject.ts'
import { costText, subjectRows } from './words.ts'

/** @throws NexusError `no-such-evidence`, `not-disputable`, `not-held` */
export async function planOpen(deps: Deps, aepId: Hex, reasonHash: Hex): Promise<Plan> {
  const { calls, dispute } = await prepareDispute(deps, aepId, reasonHash)
  const { state, finalAt, cost } = dispute
  const text = rows('Dispute evidence', [
    ['pack', aepId],
    ...subjectRows(await withSubject(deps.network, dispute)),
    ['bond', costText(dispute)],
    ['effect', 'payouts wait for a ruling, or until the time for one is over, unless their pool pays during a dispute'],
    ['possible', `until ${finalAt}`],
    ['reason', `${reasonHash} (hash): with --publish-reason, those who rule can read the text`],
  ])
  const effects = { aepId, state, reasonHash, bondAssets: cost?.bondAssets ?? 0n, disputableUntil: finalAt }
  return { calls, effects, text }
}

/** @throws NexusError `no-such-evidence`, `not-brief`, `not-held` */
export async function planHold(deps: Deps, aepId: Hex, reasonHash: Hex): Promise<Plan> {
  const { calls, dispute, cost, isOperator } = await prepareHold(deps, aepId, reasonHash)
  const { bondAssets, asset } = cost
  const bond = isOperator
    ? 'nothing, since you are an operator'
    : `${amountText(bondAssets, asset)}, returned if the evidence is ruled void or proved false`
  const text = rows('Hold a dispute', [
    ['pack', aepId],
    ['bond', bond],
    ['effect', `without a ruling, the dispute ends 14 days later than ${dispute.finalAt}`],
  ])
  return { calls, effects: { aepId, reasonHash, bondAssets, until: dispute.finalAt }, text }
}

/** @throws NexusError `no-such-evidence`, `earlier-registry` */
export async function planCommitteeHold({ network }: Deps, aepId: Hex, reasonHash: Hex): Promise<Plan> {
  const { call, configVersion } = await withChainErrors(() => prepareCommitteeHold(network, aepId, reasonHash))
  const text = rows(`Hold all open packs of committee ${configVersion}`, [
    ['effect', 'none becomes final for 14 days, unless the seats lift the hold; you can do this once'],
    ['risk', 'your operator’s bond, if the seats find that the hold had no grounds'],
    ['next', `dispute a false pack, so that they can rule on it: nexus dispute open ${aepId}`],
  ])
  return { calls: [call], effects: { aepId, reasonHash, configVersion }, text }
}
