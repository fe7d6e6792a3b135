/** Plain Safes, as the admin and officers have them. */

import type { Call } from '@nexus/governance/call'
import { addressOfSafe, createSafe, type SafeOptions, SENTINEL } from '@nexus/governance/create-safe'
import { safeContracts } from '@nexus/governance/establish'
import { safeAbi } from '@nexus/governance/safe'
import { readOwners } from '@nexus/payout/control/admin-keys'
import { ensureDeployed, ensureSingletonFactory, placed, safeArtifact, type Wiring } from '@nexus/runtime/chain/create2'
import { type Address, encodeFunctionData, type Hex, keccak256, stringToHex } from 'viem'
import type { DeployedNetwork } from '../../network/network.ts'

export interface Owners {
  owners: readonly Address[]
  threshold: number
}

export const ownersText = ({ owners, threshold }: Owners): string => `${threshold} of ${owners.join(', ')}`

/** Lists the accounts for which a signer needs nobody else. Safes can own each other, also in a circle. */
export function listControlled(safes: ReadonlyMap<Address, Owners | undefined>, signer: Address): Set<Address> {
  const controlled = new Set([signer])
  for (const _ of controlled)
    for (const [address, safe] of safes)
      if (safe && safe.owners.filter(owner => controlled.has(owner)).length >= safe.threshold) controlled.add(address)
  return controlled
}

export interface Safe extends Owners {
  address: Address
  nonce: number
}

/** Unlike the seats' Safe, these sign messages (ERC-1271). */
const parts = {
  ...safeContracts,
  fallbackHandler: 'handler/CompatibilityFallbackHandler.sol/CompatibilityFallbackHandler',
}

export const locatePart = (name: keyof typeof parts): Address => placed(safeArtifact(parts[name])).address

export const ensurePart = (wiring: Wiring, name: keyof typeof parts): Promise<Address> =>
  ensureDeployed(wiring, name, safeArtifact(parts[name]))

const toOptions = (name: string, { owners, threshold }: Owners): SafeOptions => ({
  owners: owners.toSorted(),
  threshold,
  saltNonce: BigInt(keccak256(stringToHex(name))),
  safeSingleton: locatePart('safeSingleton'),
  safeProxyFactory: locatePart('safeProxyFactory'),
  fallbackHandler: locatePart('fallbackHandler'),
})

/** The address follows from the name and the first owners, so it can get money before the Safe exists. */
export const predictSafe = (name: string, first: Owners): Address => addressOfSafe(toOptions(name, first))

export async function deploySafe(wiring: Wiring, name: string, first: Owners): Promise<Address> {
  await ensureSingletonFactory(wiring)
  for (const part of ['safeSingleton', 'safeProxyFactory', 'fallbackHandler', 'multiSend'] as const)
    await ensurePart(wiring, part)
  return createSafe(wiring, toOptions(name, first))
}

/** Undefined for a key, and for any other contract. */
export async function readSafe(client: DeployedNetwork['client'], address: Address): Promise<Safe | undefined> {
  const found = await readOwners(client, address)
  if (typeof found === 'string') return undefined
  const nonce = await client.readContract({ address, abi: safeAbi, functionName: 'nonce' })
  return { ...found, address, nonce: Number(nonce) }
}

/** They must be one transaction, because the threshold is 1 in between. */
export function createOwnerCalls(safe: Safe, wanted: Owners): Call[] {
  const abi = safeAbi
  const added = wanted.owners.filter(owner => !safe.owners.includes(owner))
  const calls: Hex[] = added.map(owner =>
    encodeFunctionData({ abi, functionName: 'addOwnerWithThreshold', args: [owner, 1n] }),
  )
  // The owners are a linked list, with the newest first.
  let previous = added[0] ?? SENTINEL
  for (const owner of safe.owners)
    if (wanted.owners.includes(owner)) previous = owner
    else calls.push(encodeFunctionData({ abi, functionName: 'removeOwner', args: [previous, owner, 1n] }))
  if (calls.length > 0 || wanted.threshold !== safe.threshold)
    calls.push(encodeFunctionData({ abi, functionName: 'changeThreshold', args: [BigInt(wanted.threshold)] }))
  return calls.map(data => ({ to: safe.address, value: 0n, data }))
}
