import type { Readable } from '@nexus/actions/reading'
import { type Hex, toHex } from 'viem'
import { soldOn } from '../onchain/pools/sold.ts'
import type { Terms } from '../terms/terms.ts'
import { findSold, salesIn } from './sold.ts'

/** A policy, or a part of a cover, that pays on a feed. */
export interface OnFeed extends Pick<Terms, 'from' | 'to'> {
  /** A number; of a cover from a pool with fixed offers, its ID in hex. */
  policyId: string
}

/** All that were ever bought: covers from pools first, then those of earlier books, each oldest first. */
export async function policiesOn(network: Readable, feedId: Hex): Promise<OnFeed[]> {
  const found = (await soldOn(network, feedId)).map(
    ({ coverId, from, to }): OnFeed => ({ policyId: toHex(coverId, { size: 32 }), from, to }),
  )
  for (const { args } of await salesIn(network)) {
    const { policyId } = args
    for (const { terms } of (await findSold(network, policyId))?.parts ?? [])
      if (terms.feedId.toLowerCase() === feedId.toLowerCase())
        found.push({ policyId: `${policyId}`, from: terms.from, to: terms.to })
  }
  return found
}
