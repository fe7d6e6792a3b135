import { accessManagerAbi } from '@nexus/chain/abi/AccessManager'
import { addressAt, placed } from '@nexus/chain/contracts'
import type { Manifest } from '@nexus/chain/manifest'
import { roleId } from '@nexus/governance/powers/roles'
import { readChain } from '@nexus/runtime/chain/chain'
import { isDeployed } from '@nexus/runtime/chain/create2'
import type { PublicClient } from 'viem'

/**
 * Finds out whether a release with other code began a deployment, and how far it came. A deployment gives all roles in one
 * transaction, after its last contract. Until then no contract has a power, so today's can take their places.
 * @param known the manifest that the earlier run wrote
 * @param planned what this version would deploy with the same key and parameters
 * @returns null if both name the same contracts
 */
export async function readEarlierRelease(
  client: PublicClient,
  known: Manifest,
  planned: Manifest,
): Promise<'complete' | 'unfinished' | null> {
  const differs = placed.some(([, place]) => {
    if (place === 'disputeBond') return false // the hand-over may have replaced it
    const [before, now] = [addressAt(known, place), addressAt(planned, place)]
    return before !== undefined && now !== undefined && before !== now
  })
  if (!differs) return null
  const { accessManager: address, operatorBonds } = known
  const holder = operatorBonds ?? (known.systems && known.registries?.component)
  if (!holder) return 'complete' // no release began a whole network without bonds
  if (!(await readChain(() => isDeployed({ client }, address)))) return 'unfinished'
  const args = [roleId(operatorBonds ? 'COMMITTEE' : 'CAPPING'), holder] as const
  const [hasRole] = await readChain(() =>
    client.readContract({ address, abi: accessManagerAbi, functionName: 'hasRole', args }),
  )
  return hasRole ? 'complete' : 'unfinished'
}
