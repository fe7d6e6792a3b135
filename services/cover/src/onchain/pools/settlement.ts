import type { Asset } from '@nexus/actions/asset'
import type { PlannedCall } from '@nexus/actions/planned-call'
import { type Sender, simulateCall } from '@nexus/actions/send-calls'
import { coverPoolsAbi } from '@nexus/chain/abi/CoverPools'
import { isMarker } from '@nexus/runtime/pools/checkpoints'
import { type PoolsVersion, readPoolsVersion } from '@nexus/runtime/pools/version'
import { type Address, decodeFunctionResult, encodeFunctionData, type Hex } from 'viem'
import { type CoverLedger, firstVersionLedger, holdersRefund, readCoverLedger, toCoverLedger } from './ledger.ts'
import { type CoverOutcome, coverOutcome } from './outcome.ts'
import { findPacksOrStep } from './packs.ts'
import { coverPoolsOf, readOpenCover } from './read.ts'
import { coverAfter, coverStatuses, type PackListing, type PoolCover, settleCall, trySettleCall } from './settle.ts'
import { payoutOf } from './shares.ts'

/** A cover after its settlement. The amounts are those of all holders together. */
export interface Settlement {
  coverId: Hex
  asset: Asset
  /** `open`: other evidence can still pay more, or a fallback product counts from now on. */
  status: (typeof coverStatuses)[number]
  /** What to tell people: it tells a payout from a result that pays nothing. */
  outcome: CoverOutcome
  sumInsuredAssets: bigint
  windowStartsAt: number
  windowEndsAt: number
  /** With the payouts of earlier settlements. */
  payoutAssets: bigint
  /** The part of that payout that was made while its evidence was disputed. */
  disputedAssets: bigint
  /** The holders' premium that goes back because no evidence came, for all or a part of the period. */
  refundAssets: bigint
  /** No evidence came, and the fallback product counts from now on. */
  usesFallback: boolean
  /** The evidence packs that the contract is shown. */
  aepIds: Hex[]
  /** The evidence is too long for one transaction. This one only reads a part of it: settle again afterwards. */
  isStep?: true
}

/** @throws NexusError `no-such-cover`, `cover-closed`, `history-incomplete`, `would-revert` */
export async function planSettlement(sender: Sender, coverId: Hex): Promise<Settlement & { calls: PlannedCall[] }> {
  const { network } = sender
  const { cover, asset } = await readOpenCover(network, coverId)
  const pools = coverPoolsOf(network.manifest).address
  const version = await readPoolsVersion(network)
  const { packs, step } = await findPacksOrStep(network, coverId, { version }, { recordsZero: true })
  const { after, ledger } = step
    ? { after: cover, ledger: await readCoverLedger(network, coverId, cover, version) }
    : await simulateSettlement(sender, { pools, version, coverId: BigInt(coverId), packs })
  const status = coverStatuses[after.status] ?? 'open'
  return {
    calls: [step ?? settleCall(pools, BigInt(coverId), packs)],
    coverId,
    asset,
    status,
    outcome: coverOutcome(status, after.payoutWad),
    sumInsuredAssets: after.soldAssets,
    windowStartsAt: after.offer.from,
    windowEndsAt: after.offer.to,
    payoutAssets: payoutOf(after.soldAssets, after.payoutWad),
    disputedAssets: ledger.disputedAssets,
    refundAssets: holdersRefund(after, ledger),
    usesFallback: after.offer.productId !== cover.offer.productId,
    aepIds: (step ? step.args[1].flat() : packs).filter(pack => !isMarker(pack)).map(({ aepId }) => aepId),
    ...(step && { isStep: true }),
  }
}

/** Settles and reads the result in one simulated call. */
async function simulateSettlement(
  sender: Sender,
  { pools, version, coverId, packs }: { pools: Address; version: PoolsVersion; coverId: bigint; packs: PackListing[] },
): Promise<{ after: PoolCover; ledger: CoverLedger }> {
  const call = trySettleCall(pools, coverId, packs)
  const [steps] = call.args as [Hex[]] // as `multicall` takes them
  const readLedger = { abi: coverPoolsAbi, functionName: 'coverLedgerOf', args: [coverId] } as const
  const args = [version === 1 ? steps : [...steps, encodeFunctionData(readLedger)]]
  const results = (await simulateCall(sender, { ...call, args })) as readonly Hex[] // what `multicall` returns
  const after = coverAfter(results)
  const data = results[steps.length]
  return {
    after,
    ledger: data ? toCoverLedger(decodeFunctionResult({ ...readLedger, data })) : firstVersionLedger(after),
  }
}
