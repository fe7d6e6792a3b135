/** The duties of an upgraded network. */

import type { Duty, DutyArea, DutyContext } from '@nexus/actions/duty'
import { generationOf, listGenerations } from '@nexus/chain/generations'
import { nvmDuties } from '@nexus/governance/nvm/duties'
import { officerArea } from '@nexus/governance/officers/duties'
import { railArea } from '@nexus/governance/rail/duties/area'
import { stringify } from 'viem'
import { roundArea } from './round-area.ts'

/** In these, one ID is one duty. Cases and committees are numbered anew in each generation. */
const WITH_SHARED_IDS: readonly DutyArea[] = [nvmDuties, officerArea, railArea, roundArea]

export async function findInGenerations(area: DutyArea, context: DutyContext): Promise<Duty[]> {
  const { chain, readItem } = context
  if (!chain.manifest.earlier) return area.findDuties(context)
  const hasSharedIds = WITH_SHARED_IDS.includes(area)
  const lists = listGenerations(chain.manifest).map(async manifest => {
    const generation = generationOf(manifest)
    const read = () => area.findDuties({ ...context, chain: { ...chain, manifest } })
    return ((await readItem(`generation ${generation}`, read)) ?? []).map((duty): [string, Duty] => {
      const id = hasSharedIds || generation === 1 ? duty.id : `${duty.id}:g${generation}`
      const page = `?generation=${generation}${duty.page}`
      const earlier = manifest !== chain.manifest && { generation, page }
      return [hasSharedIds ? duty.id : stringify(duty), { ...duty, id, ...earlier }]
    })
  })
  // A duty from a contract that stayed is found in each generation, and counts as the newest's.
  return [...new Map((await Promise.all(lists)).flat()).values()]
}
