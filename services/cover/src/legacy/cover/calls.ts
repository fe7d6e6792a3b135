import type { PlannedCall } from '@nexus/actions/planned-call'
import { coverBookAbi } from '@nexus/chain/abi/CoverBook'
import type { Address } from 'viem'
import type { ListedPack } from '../../terms/covers/counted.ts'

/** Evidence of each part's window, in the order in which the registry lists it. */
type Histories = readonly { packs: readonly Pick<ListedPack, 'aepId' | 'listedAt'>[] }[]

const onParts = (book: Address, functionName: string, policyId: bigint, parts: Histories): PlannedCall => ({
  label: functionName,
  address: book,
  abi: coverBookAbi,
  functionName,
  args: [policyId, parts.map(({ packs }) => packs.map(({ aepId, listedAt }) => ({ aepId, listedAt })))],
})

/** Pays what is certain and was not paid yet, and closes the cover if nothing more can come. */
export const settleCall = (book: Address, policyId: bigint, parts: Histories): PlannedCall =>
  onParts(book, 'settle', policyId, parts)

/** Tells a pool with a queue what the cover can still take, while depositors want to leave. */
export const exposeCall = (book: Address, policyId: bigint, parts: Histories): PlannedCall =>
  onParts(book, 'expose', policyId, parts)

/** Gives a cover back before it begins, for part of its premium. Only its holder can. */
export const cancelCall = (book: Address, policyId: bigint): PlannedCall => ({
  label: 'cancel',
  address: book,
  abi: coverBookAbi,
  functionName: 'cancel',
  args: [policyId],
})
