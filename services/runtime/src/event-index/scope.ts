import { listRailFactories } from '@nexus/chain/generations'
import type { Manifest } from '@nexus/chain/manifest'
import { alternatives } from './format.ts'

/** The addresses that a manifest names in any generation, in lower case and sorted. */
export interface NetworkScope {
  /** Nothing of the network happened before this block. */
  fromBlock: number
  /** The accounts of the payment provider count too, because a plan reads the transfers to them. */
  contracts: string[]
  /** The contracts that make rails, rounds and distributions. */
  factories: string[]
  /** Tokens and attestation services may have many events of strangers, so no reader asks for all of theirs. */
  tokens: string[]
  attestations: string[]
}

function addressesIn(value: unknown): string[] {
  if (typeof value === 'string') return /^0x[0-9a-f]{40}$/i.test(value) ? alternatives(value) : []
  return [...new Set(Object.values(value ?? {}).flatMap(addressesIn))].sort()
}

export function scopeOf(manifest: Manifest): NetworkScope {
  const generations = [...(manifest.earlier ?? []), manifest]
  const tokens = addressesIn(generations.map(({ assets }) => assets))
  const attestations = addressesIn(generations.map(({ funding }) => funding?.attestations))
  const named = addressesIn(generations.map(one => ({ ...one, earlier: null, officers: one.officers?.provider })))
  return {
    fromBlock: Math.max(1, Math.min(...generations.map(({ deployedAtBlock }) => deployedAtBlock))),
    contracts: named.filter(address => !tokens.includes(address) && !attestations.includes(address)),
    factories: addressesIn(
      generations.map(one => [listRailFactories(one.rails), one.funding?.factory, one.distributions]),
    ),
    tokens,
    attestations,
  }
}
