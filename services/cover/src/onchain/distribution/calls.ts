import type { PlannedCall } from '@nexus/actions/planned-call'
import type { Readable } from '@nexus/actions/reading'
import { distributionAbi } from '@nexus/chain/abi/Distribution'
import { distributionFactoryAbi } from '@nexus/chain/abi/DistributionFactory'
import type { Address } from 'viem'
import type { Claim, DistributionTerms, ListView } from '../../terms/distribution/list.ts'
import { proofOf } from '../../terms/distribution/sum-tree.ts'
import { type DistributionAt, factoryOf, type Money, structOf } from './read.ts'

/** The steps before a claim: opening the distribution, and collecting what policies paid. */
export function preparation({ manifest }: Readable, terms: DistributionTerms, at: DistributionAt, money: Money) {
  const calls: PlannedCall[] = []
  if (!at.isOpen)
    calls.push({
      label: 'open the distribution',
      address: factoryOf(manifest),
      abi: distributionFactoryAbi,
      functionName: 'open',
      args: [structOf(terms)],
    })
  if (money.waiting > 0n)
    calls.push({
      label: 'collect what was paid',
      address: at.distribution,
      abi: distributionAbi,
      functionName: 'collect',
      args: [],
      ...(at.isOpen ? {} : { afterOthers: true as const }),
    })
  return calls
}

/** The arguments are made when they are read, so that the calls of a large list take little memory. A spread would keep them. */
export function claimCall(distribution: Address, claim: Claim): PlannedCall {
  const { first, entries } = claim
  return {
    label:
      entries.length === 1 ? `pay ${entries[0]?.account}` : `pay households ${first + 1} to ${first + entries.length}`,
    address: distribution,
    abi: distributionAbi,
    functionName: 'claim',
    get args() {
      return [BigInt(first), claim.entries, claim.proof.map(BigInt)]
    },
  }
}

/** At most so many households in one transaction: about 1.7 million gas. */
export const MAX_BATCH = 50

/** Entries and proofs are made when they are read, for the same reason. */
export const batchesOf = ({ terms, entries, tree }: ListView): Claim[] =>
  Array.from({ length: Math.ceil(entries.length / MAX_BATCH) }, (_, n) => {
    const first = n * MAX_BATCH
    const count = Math.min(MAX_BATCH, entries.length - first)
    return {
      terms,
      first,
      get entries() {
        return entries.slice(first, first + count)
      },
      get proof() {
        return proofOf(tree, first, count)
      },
    }
  })
