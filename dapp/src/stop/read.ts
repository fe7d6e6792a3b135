import { policyBookAbi } from '@nexus/chain/abi/PolicyBook'
import { findBrake } from '@nexus/governance/brake'
import { type EmergencyView, readEmergencies } from '@nexus/governance/emergencies'
import type { Address } from 'viem'
import type { Suite } from '../chain/open.ts'

/** A part of the system that can be stopped; each has a text of its own. */
export interface Part {
  name: 'pools' | 'facilities' | 'registry' | 'policies' | 'covers'
  address: Address
  /** Unix seconds; null while it runs. */
  pausedUntil: number | null
}

export interface Stops {
  parts: readonly Part[]
  /** Newest first. */
  past: readonly EmergencyView[]
}

/** All parts that can be stopped have these functions. */
export const pausableAbi = policyBookAbi

export async function readStops(suite: Suite): Promise<Stops> {
  const { client, manifest } = suite
  const { registry, policyBook, covers, governance } = manifest
  const [pools, facilities] = await Promise.all([findBrake(suite, 'pools'), findBrake(suite, 'facilities')])
  const known = {
    pools: pools?.address,
    facilities: facilities?.address,
    registry,
    policies: policyBook,
    covers: covers?.book,
  }
  const { timestamp } = await client.getBlock()
  const parts = (['pools', 'facilities', 'registry', 'policies', 'covers'] as const).flatMap(name => {
    const address = known[name]
    return address ? [{ name, address }] : []
  })
  return {
    parts: await Promise.all(
      parts.map(async part => {
        const until = await client.readContract({
          ...{ address: part.address, abi: pausableAbi, functionName: 'pausedUntil' },
        } as const)
        return { ...part, pausedUntil: until > timestamp ? Number(until) : null }
      }),
    ),
    past: governance ? (await readEmergencies(suite)).toReversed() : [],
  }
}
