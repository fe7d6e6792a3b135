import type { OpenedPack } from '@nexus/evidence/aep/pack'
import type { Hex } from '@nexus/kit/canonical'
import { unscaleDecimal } from '@nexus/kit/decimal'
import { formatUtcSeconds } from '@nexus/kit/time'
import type { FloodOutcome, PolicyOutcome } from '../outcome.ts'
import type { FloodScenario } from './scenario.ts'
import type { FloodTold } from './story.ts'

/** The result of the evidence and the policy about the flood. */
export function floodOutcome(
  { highGauges, sirenAt, floodAt }: FloodTold,
  { cover, stations }: FloodScenario,
  { policies, packs }: { policies: readonly PolicyOutcome[]; packs: ReadonlyMap<Hex, OpenedPack> },
): FloodOutcome {
  const policy = policies.find(({ feed }) => feed === cover.feedId)
  const claims = policy && packs.get(policy.aepId)?.documents['claims.json']
  if (!claims) throw new Error(`there is no evidence for ${cover.name}`)
  const leftOut = claims.observations.flatMap(({ attributes }) => `${attributes['leftOut'] ?? ''}`.split(','))
  return {
    policyId: policy.policyId,
    aepId: policy.aepId,
    level: unscaleDecimal(BigInt(claims.index.scaled), cover.feed.decimals),
    paidAssets: policy.paidAssets,
    sites: stations.map(({ site }) => site),
    leftOut: stations.flatMap(({ site }) => (leftOut.includes(site) ? [site] : [])),
    highGauges,
    sirenAt: formatUtcSeconds(sirenAt),
    floodAt: formatUtcSeconds(floodAt),
  }
}
