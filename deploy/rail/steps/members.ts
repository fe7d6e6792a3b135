/** The file admits members. Only the members remove one, or take one back. */

import { accountsIn } from '@nexus/governance/rail/actions/members'
import { motionKey } from '@nexus/governance/rail/file/proposals'
import { warning } from '../../engine/items.ts'
import { callsOf, fact, type RailItem } from '../step.ts'
import type { RailWorld } from '../world.ts'

export async function planMembers(world: RailWorld): Promise<RailItem[]> {
  const { rail, terms, everMembers, proposals } = world
  if (!rail) return []
  const members = rail.members.map(({ account }) => account)
  const unlisted = members.filter(account => !terms.founders.includes(account))
  const items = terms.founders
    .filter(account => !members.includes(account))
    .map((account): RailItem => {
      if (everMembers.includes(account))
        return warning(`${account} is no longer a member: take it out of founders, or propose it with nexus rail join`)
      const asked = proposals.findLast(
        one => one.fileHash === null && accountsIn(rail, one.calls, 'admit').includes(account),
      )
      if (asked)
        return warning(`not proposed: admit ${account}. Proposal ${asked.number} asks for that, and is ${asked.state}`)
      return {
        kind: 'motion',
        key: motionKey('member', account),
        text: `admit ${account}`,
        createCalls: callsOf(world, { kind: 'admit', accounts: [account] }),
        alone: 'members',
      }
    })
  if (unlisted.length > 0)
    items.push(
      fact(
        `Members that the file does not list: ${unlisted.join(', ')}. Apply removes nobody: nexus rail remove proposes that`,
      ),
    )
  return items
}
