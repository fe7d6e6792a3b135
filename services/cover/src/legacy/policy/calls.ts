import type { PlannedCall } from '@nexus/actions/planned-call'
import { policyBookAbi } from '@nexus/chain/abi/PolicyBook'
import type { Address, Hex } from 'viem'

const onBook = (book: Address, functionName: string, ...args: readonly unknown[]): PlannedCall => ({
  label: functionName,
  address: book,
  abi: policyBookAbi,
  functionName,
  args,
})

/** Pays what final evidence makes due, less what was paid. */
export const settleCall = (book: Address, policyId: bigint, aepId: Hex): PlannedCall =>
  onBook(book, 'settle', policyId, aepId)

/** Closes a policy: on final evidence of its whole window, which settles it first, or without any after its reporting deadline. */
export const lapseCall = (book: Address, policyId: bigint, aepId?: Hex): PlannedCall =>
  aepId === undefined ? onBook(book, 'lapse', policyId) : onBook(book, 'lapse', policyId, aepId)

/** Keeps a policy open while this evidence is not decided. */
export const holdCall = (book: Address, policyId: bigint, aepId: Hex): PlannedCall =>
  onBook(book, 'hold', policyId, aepId)

/** Ends a hold, once its evidence is decided. */
export const releaseCall = (book: Address, policyId: bigint, aepId: Hex): PlannedCall =>
  onBook(book, 'release', policyId, aepId)
