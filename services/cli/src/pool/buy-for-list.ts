import { preparation } from '@nexus/cover/onchain/distribution/calls'
import { findDistribution } from '@nexus/cover/onchain/distribution/read'
import { coverIdOf, coverPoolsOf } from '@nexus/cover/onchain/pools/read'
import { inputError } from '@nexus/kit/errors'
import { formatUtcSeconds } from '@nexus/kit/time'
import { type Hex, isAddressEqual } from 'viem'
import { listIn } from '../distribution/claims.ts'
import type { Deps } from '../shared/write.ts'
import { planBuy } from './offers.ts'

/**
 * Buys a cover for the holder of a list, and opens the list. Until then its holder looks like any unused account, and a keeper cannot tell
 * that it lacks the file.
 */
export async function planBuyForList(deps: Deps, poolId: Hex, purchase: Parameters<typeof planBuy>[2], file: string) {
  const { network } = deps
  const { terms } = await listIn(file)
  const at = await findDistribution(network, terms)
  const plan = await planBuy(deps, poolId, { ...purchase, holder: at.holder })
  const pools = coverPoolsOf(network.manifest)
  const [{ asset }, { offer }] = await Promise.all([
    network.client.readContract({ ...pools, functionName: 'poolOf', args: [BigInt(poolId)] }),
    network.client.readContract({
      ...pools,
      functionName: 'coverOf',
      args: [BigInt(coverIdOf(poolId, purchase.offer))],
    }),
  ])
  if (!isAddressEqual(asset, terms.asset))
    throw inputError(
      'other-asset',
      `${file} shares the token ${terms.asset}, and the pool pays ${asset}: make the list with --asset ${asset}`,
      { file },
    )
  if (terms.claimsEndAt <= offer.to)
    throw inputError(
      'claims-end-early',
      `the claims of ${file} end at ${formatUtcSeconds(terms.claimsEndAt)}, before the cover can pay: make the list with a --claims-end well after ${formatUtcSeconds(offer.to)}`,
      { file },
    )
  const open = preparation(network, terms, at, { waiting: 0n, collected: 0n, unclaimed: 0n })
  return { ...plan, calls: [...open, ...plan.calls] }
}
