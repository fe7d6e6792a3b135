/** Anybody can enrol a group for two officers, give it money, and add to its cover. None of that may stop their runs. */

import { type Readable, withChainErrors } from '@nexus/actions/reading'
import { payoutRunsAbi } from '@nexus/chain/abi/PayoutRuns'
import { coverPoolsOf, poolIdOf } from '@nexus/cover/onchain/pools/read'
import { perOwner } from '@nexus/cover/runs/cache'
import type { Payer } from '@nexus/cover/runs/groups'
import { findGroup } from '@nexus/cover/runs/history'
import type { FundedRun } from '@nexus/cover/runs/run'
import type { RunsView } from '@nexus/cover/runs/view'
import { revertDataOf } from '@nexus/runtime/rpc/failures'
import { type Abi, type Address, type Hex, isAddressEqual, toFunctionSelector } from 'viem'

/** `releaseSurplus` gets this far only if the money has moved. */
const NO_SURPLUS = toFunctionSelector('Runs_NoSurplus(bytes32)')

const poolAssetsOf = perOwner(() => new Map<Hex, Address>())
const endedCoversOf = perOwner(() => new Set<Hex>())

/** `groupOf` and `open` call the pool's token, and a stranger's can revert at will. This does not call it. */
export async function isCoverIn(network: Readable, cover: Hex, asset: Address): Promise<boolean> {
  const poolId = poolIdOf(cover)
  const call = { ...coverPoolsOf(network.manifest), functionName: 'poolOf', args: [BigInt(poolId)] } as const
  const own =
    poolAssetsOf(network).get(poolId) ?? (await withChainErrors(() => network.client.readContract(call))).asset
  poolAssetsOf(network).set(poolId, own)
  return isAddressEqual(own, asset)
}

/** Until then, any purchase for a group outdates a run that names it. Its cover pays nothing before, so only gifts wait. */
export async function hasSaleEnded(network: Readable, payoutRuns: Address, cover: Hex): Promise<boolean> {
  if (endedCoversOf(network).has(cover)) return true
  const { client } = network
  const call = {
    address: payoutRuns,
    abi: payoutRunsAbi,
    functionName: 'enrolmentEndOf',
    args: [BigInt(cover)],
  } as const
  const [endsAt, { timestamp }] = await withChainErrors(() =>
    Promise.all([client.readContract(call), client.getBlock()]),
  )
  if (timestamp >= endsAt) endedCoversOf(network).add(cover)
  return timestamp >= endsAt
}

/**
 * Whether the token refuses to move a group's money, as its issuer's blacklist does. `open` would then fail for every group of the run.
 * It simulates a call that collects as `open` does.
 * @param id of the source
 */
export function isBlocked({ client }: Readable, view: RunsView, payer: Payer, id: Hex): Promise<boolean> {
  const { initiator, approver, asset } = payer
  const group = findGroup(view, payer, id)
  const call = group
    ? {
        functionName: 'releaseSurplus',
        args: [{ initiator, approver, seller: group.seller, coverId: BigInt(group.cover) }],
      }
    : { functionName: 'collect', args: [{ initiator, approver, id }, asset] }
  const abi: Abi = payoutRunsAbi
  return withChainErrors(async () => {
    try {
      await client.readContract({ address: view.payoutRuns, abi, ...call })
      return false
    } catch (error) {
      const data = revertDataOf(error)
      if (data === undefined) throw error
      return !data.startsWith(NO_SURPLUS)
    }
  })
}

/** Whether a run that is not on chain cannot be opened for that reason. */
export async function hasBlockedSource(
  network: Readable,
  view: RunsView,
  { run, sources }: FundedRun,
): Promise<boolean> {
  for (const { id } of sources) if (await isBlocked(network, view, run, id)) return true
  return false
}
