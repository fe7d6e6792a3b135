import { seasonPoolAbi } from '@nexus/chain/abi/SeasonPool'
import { payOutCall } from '@nexus/cover/legacy/pool/calls'
import type { Hex } from '@nexus/kit/canonical'
import type { Chain, Head } from '@nexus/runtime/chain/chain'
import { readMulticall } from '@nexus/runtime/rpc/multicall'
import type { Submit } from '@nexus/runtime/sender/submit'
import { encodeFunctionData } from 'viem'

/** Pays out the seasons of pools that are due. A pool that somebody else paid out is in its next season. */
export function createSeasonWork(deps: {
  chain: Chain
  submit: Submit
  pools: readonly Hex[]
}): (head: Head) => Promise<number> {
  const { chain, submit, pools } = deps
  return async head => {
    const answers = await readMulticall<bigint>(
      chain,
      head,
      pools.flatMap(address =>
        (['season', 'paysOutAt'] as const).map(functionName => ({ address, abi: seasonPoolAbi, functionName })),
      ),
    )
    return pools.filter((to, n) => {
      const [season, paysOutAt] = answers.slice(2 * n, 2 * n + 2)
      const isDue = paysOutAt !== undefined && BigInt(head.timestamp) >= paysOutAt
      return isDue && submit({ key: `pay-out:${to}:${season}`, to, data: encodeFunctionData(payOutCall(to)) })
    }).length
  }
}
