import { distributionAbi } from '@nexus/chain/abi/Distribution'
import { distributionFactoryAbi } from '@nexus/chain/abi/DistributionFactory'
import type { Address } from 'viem'
import { type Claim, claimOf, type DistributionList, type DistributionTerms } from '../../terms/distribution/list.ts'
import type { PlannedCall } from '../planned-call.ts'
import type { Readable } from '../reading.ts'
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

export const claimCall = (distribution: Address, { first, entries, proof }: Claim): PlannedCall => ({
  label:
    entries.length === 1 ? `pay ${entries[0]?.account}` : `pay households ${first + 1} to ${first + entries.length}`,
  address: distribution,
  abi: distributionAbi,
  functionName: 'claim',
  args: [BigInt(first), entries, proof.map(BigInt)],
})

/** At most so many households in one transaction: about 1.7 million gas. */
export const MAX_BATCH = 50

export const batchesOf = (list: DistributionList): Claim[] =>
  Array.from({ length: Math.ceil(list.entries.length / MAX_BATCH) }, (_, n) =>
    claimOf(list, n * MAX_BATCH, Math.min(MAX_BATCH, list.entries.length - n * MAX_BATCH)),
  )
