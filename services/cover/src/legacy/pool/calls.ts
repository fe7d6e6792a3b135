import type { PlannedCall } from '@nexus/actions/planned-call'
import { type Readable, withChainErrors } from '@nexus/actions/reading'
import { juniorSharesAbi } from '@nexus/chain/abi/JuniorShares'
import { seasonPoolAbi } from '@nexus/chain/abi/SeasonPool'
import type { Address } from 'viem'
import type { Holding, PoolView } from './read.ts'

/** Both layers, and pools without seasons, have these functions. */
const onShares = (address: Address, label: string, functionName: string, args: readonly unknown[]): PlannedCall => ({
  ...{ label, address, abi: juniorSharesAbi, functionName, args },
})

/** Ends a season that is over, and opens the next. Anyone can send it. */
export const payOutCall = (pool: Address): PlannedCall => ({
  label: 'pay out',
  address: pool,
  abi: seasonPoolAbi,
  functionName: 'payOut',
  args: [],
})

/** Between seasons, a second call takes the money at once. */
export function leaveCalls(
  pool: PoolView,
  { contract, claimableShares }: Holding,
  shares: bigint,
  who: Address,
): [PlannedCall, ...PlannedCall[]] {
  const ask = onShares(contract, 'ask to leave', 'requestRedeem', [shares, who, who])
  if (pool.kind !== 'seasons' || pool.phase !== 'open') return [ask]
  const take = onShares(contract, 'withdraw', 'redeem', [claimableShares + shares, who, who])
  return [ask, { ...take, afterOthers: true }]
}

/** Rounded up, so that they are worth the amount; no more than there are. */
export async function sharesFor({ client }: Readable, { contract, shares }: Holding, assets: bigint): Promise<bigint> {
  const found = await withChainErrors(() =>
    client.readContract({ address: contract, abi: juniorSharesAbi, functionName: 'convertToShares', args: [assets] }),
  )
  return found < shares ? found + 1n : shares
}

/** Takes out all that is ready, of both layers. */
export const withdrawCalls = (holdings: readonly Holding[], who: Address): PlannedCall[] =>
  holdings.flatMap(({ contract, layer, claimableShares, claimableAssets, released }) => [
    ...(claimableAssets > 0n
      ? [onShares(contract, `withdraw${layer ? `, ${layer}` : ''}`, 'redeem', [claimableShares, who, who])]
      : []),
    ...released.map(({ season }) =>
      onShares(contract, `what season ${season} held back, ${layer}`, 'claimHoldback', [BigInt(season), who, who]),
    ),
  ])
