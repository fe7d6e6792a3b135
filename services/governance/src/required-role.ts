import { accessManagerAbi } from '@nexus/chain/abi/AccessManager'
import type { Address, Hex } from 'viem'
import type { GovernedNetwork } from './contracts.ts'
import { holdersOf } from './powers/powers.ts'
import { roleName } from './powers/roles.ts'

export interface RequiredRole {
  role: string
  holders: Address[]
}

/** Reads the role that the AccessManager requires for a function of a contract, and the accounts that hold it. */
export async function getRequiredRole(
  { client, manifest }: GovernedNetwork & { client: Parameters<typeof holdersOf>[0] },
  target: Address,
  selector: Hex,
): Promise<RequiredRole> {
  const role = await client.readContract({
    address: manifest.accessManager,
    abi: accessManagerAbi,
    functionName: 'getTargetFunctionRole',
    args: [target, selector],
  })
  const holders = await holdersOf(client, manifest.accessManager, BigInt(manifest.deployedAtBlock))
  return { role: roleName(role), holders: holders.get(role) ?? [] }
}
