import { type Readable, withChainErrors } from '@nexus/actions/reading'
import { coverBookAbi } from '@nexus/chain/abi/CoverBook'
import { policyBookAbi } from '@nexus/chain/abi/PolicyBook'
import { type PolicyStatus, policyStatusOf } from '@nexus/chain/states'
import { readEvents } from '@nexus/runtime/events/read'
import type { Address } from 'viem'
import type { CoverPart, CoverTerms } from '../terms/covers/terms.ts'
import { publishedCover } from './cover/read.ts'
import { publishedTerms } from './policy/read.ts'

/** The published terms of a policy, which has one part, or of a cover. */
export interface Published {
  /** How the parts of a cover add up; null for a policy. */
  limits: CoverTerms | null
  parts: readonly CoverPart[]
}

/** @param termsIndex the terms' place in the store of policies or covers */
export async function published(network: Readable, kind: 'policy' | 'cover', termsIndex: number): Promise<Published> {
  if (kind === 'policy') {
    const { terms, formula } = await publishedTerms(network, termsIndex)
    return { limits: null, parts: [{ terms, formula }] }
  }
  const { terms, parts } = await publishedCover(network, termsIndex)
  return { limits: terms, parts }
}

/** A policy or cover that somebody bought. */
export interface Sold extends Published {
  kind: 'policy' | 'cover'
  book: Address
  status: PolicyStatus
  paidAssets: bigint
}

/** Finds a policy or cover by its ID; null if nobody bought one with this ID. */
export async function findSold(network: Readable, policyId: bigint): Promise<Sold | null> {
  const { client, manifest } = network
  const books = [
    ...(manifest.policyBook ? [{ kind: 'policy', address: manifest.policyBook } as const] : []),
    ...(manifest.covers ? [{ kind: 'cover', address: manifest.covers.book } as const] : []),
  ] as const
  for (const { kind, address } of books) {
    // both books have this function
    const { termsIndex, status, paidAssets } = await withChainErrors(() =>
      client.readContract({ address, abi: policyBookAbi, functionName: 'policyOf', args: [policyId] }),
    )
    if (termsIndex === 0) continue
    return {
      ...(await published(network, kind, termsIndex)),
      kind,
      book: address,
      status: policyStatusOf(status),
      paidAssets,
    }
  }
  return null
}

interface Choice {
  policyId?: bigint
  /** The first holder. */
  holder?: Address
  fromBlock?: bigint
}

/** Events of sales: first those of policies, then those of covers, each oldest first. */
export async function salesIn({ client, manifest }: Readable, { fromBlock, ...args }: Choice = {}) {
  const range = { args, fromBlock: fromBlock ?? BigInt(manifest.deployedAtBlock), strict: true } as const
  const { policyBook, covers } = manifest
  const [ofPolicies, ofCovers] = await withChainErrors(() =>
    Promise.all([
      policyBook
        ? readEvents(client, { ...range, address: policyBook, abi: policyBookAbi, eventName: 'PolicyBound' })
        : [],
      covers ? readEvents(client, { ...range, address: covers.book, abi: coverBookAbi, eventName: 'CoverBound' }) : [],
    ]),
  )
  return [...ofPolicies, ...ofCovers]
}

/** Events of settlements, in the same order. A settlement may pay nothing. */
export async function settlementsIn(
  { client, manifest }: Readable,
  { fromBlock, policyId }: Omit<Choice, 'holder'> = {},
) {
  const range = {
    args: policyId === undefined ? {} : { policyId },
    fromBlock: fromBlock ?? BigInt(manifest.deployedAtBlock),
    strict: true,
  } as const
  const { policyBook, covers } = manifest
  const [ofPolicies, ofCovers] = await withChainErrors(() =>
    Promise.all([
      policyBook ? readEvents(client, { ...range, address: policyBook, abi: policyBookAbi, eventName: 'Settled' }) : [],
      covers
        ? readEvents(client, { ...range, address: covers.book, abi: coverBookAbi, eventName: 'CoverSettled' })
        : [],
    ]),
  )
  return [...ofPolicies, ...ofCovers]
}
