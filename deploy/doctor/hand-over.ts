import { leavesOut } from '@nexus/chain/systems'
import { holdersOf } from '@nexus/governance/powers/powers'
import { bad, type Finding, good } from '@nexus/runtime/doctor/finding'
import type { PublicClient } from 'viem'
import type { DeployedNetwork } from '../network/network.ts'

const ADMIN = 0n

/** The admin gives every other role, so the chain's answer counts, whatever the manifest says. */
export async function checkHandOver({ client, manifest }: DeployedNetwork): Promise<Finding> {
  const holders = await holdersOf(client as PublicClient, manifest.accessManager, BigInt(manifest.deployedAtBlock))
  const admins = holders.get(ADMIN) ?? []
  const safe = manifest.governance?.safe
  if (admins.length === 1 && admins[0] === safe) return good('hand-over', `the seats govern, with the Safe ${safe}`)
  if (admins.length === 1 && leavesOut(manifest, 'nvm'))
    return good('admin', `${admins[0]} can give every role, because the network has no seats`)
  return bad(
    'hand-over',
    `${admins.join(', ') || 'nobody'} can give every role, and the manifest names ${safe ? `the Safe ${safe}` : 'no seats'}`,
    'whoever deployed the network runs `nexus deploy hand-over seats.json`, after the other steps. With a network file, add "seats" and apply instead',
  )
}
