/** The calls that put lists on chain. Publish each list first. */
import { coverPoolsAbi } from '@nexus/chain/abi/CoverPools'
import { payoutRunsAbi } from '@nexus/chain/abi/PayoutRuns'
import { type Address, encodeAbiParameters, encodeFunctionData, type Hex, parseAbiParameters } from 'viem'
import { accountOf, coverGroupId, type Officers } from './groups.ts'
import type { ListRoot } from './list.ts'
import type { FundedRun } from './run.ts'

export interface CoverGroup extends Officers {
  seller: Address
  cover: Hex
}

/** The seller buys a batch's total for its group, and enrols its members: both or neither. */
export function enrolCall(
  { payoutRuns, coverPools }: { payoutRuns: Address; coverPools: Address },
  { initiator, approver, seller, cover }: CoverGroup,
  members: ListRoot,
) {
  const abi = coverPoolsAbi
  const account = accountOf(payoutRuns, { initiator, approver, id: coverGroupId(seller, cover) })
  const fields = parseAbiParameters('address, address, (bytes32 hash, uint128 total, uint32 count)')
  const data = encodeAbiParameters(fields, [initiator, approver, members])
  const calls = [
    encodeFunctionData({ abi, functionName: 'buy', args: [BigInt(cover), members.total, account] }),
    encodeFunctionData({ abi, functionName: 'safeTransferFrom', args: [seller, payoutRuns, BigInt(cover), 0n, data] }),
  ]
  return {
    label: `buy cover for a batch of ${members.count}`,
    address: coverPools,
    // The pools pass a refused enrolment on.
    abi: [...abi, ...payoutRunsAbi.filter(item => item.type === 'error')],
    functionName: 'multicall',
    args: [calls],
  } as const
}

/** @param signatures over `runTypedData` */
export const openCall = (payoutRuns: Address, { run, sources }: FundedRun, signatures: Record<keyof Officers, Hex>) =>
  ({
    label: `open a run of ${run.count} ${run.count === 1 ? 'payment' : 'payments'}`,
    address: payoutRuns,
    abi: payoutRunsAbi,
    functionName: 'open',
    args: [run, sources, signatures.initiator, signatures.approver],
  }) as const
