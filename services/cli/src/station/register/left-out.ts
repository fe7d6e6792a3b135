import { policiesOn } from '@nexus/cover/legacy/on-feed'
import type { LeftOutStation } from '@nexus/evidence/aep/left-out'
import { readExclusions } from '@nexus/evidence/stations/register/left-out'
import { parseUtcSeconds } from '@nexus/kit/time'
import type { PackSource } from '@nexus/payout/reconstruct/store'
import type { Hex } from 'viem'
import type { CommandNetwork } from '../../shared/network.ts'

export interface LeftOut extends Pick<LeftOutStation, 'site' | 'date' | 'reason'> {
  /** The evidence that says so. */
  aepId: Hex
  /** Policies and covers that the value of this day counts for. */
  policies: string[]
}

/** The days on which evidence left one of these stations out, each with the covers that it concerns. */
export async function leftOutOf(network: CommandNetwork, packs: PackSource, sites: readonly Hex[]): Promise<LeftOut[]> {
  const found: LeftOut[] = []
  for (const { aepId, feedId, days } of await readExclusions(network, packs, sites)) {
    const sold = await policiesOn(network, feedId)
    for (const { site, date, reason } of days) {
      const at = parseUtcSeconds(date)
      const policies = sold.filter(({ from, to }) => from <= at && at < to).map(({ policyId }) => policyId)
      found.push({ site, date, reason, aepId, policies })
    }
  }
  return found
}
