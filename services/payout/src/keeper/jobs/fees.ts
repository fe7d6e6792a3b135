import { coverPoolsAbi } from '@nexus/chain/abi/CoverPools'
import { feedFeesAbi } from '@nexus/chain/abi/FeedFees'
import { listHistories } from '@nexus/cover/onchain/pools/packs'
import type { CoverParts } from '@nexus/cover/onchain/pools/parts'
import type { Hex } from '@nexus/kit/canonical'
import { HOUR } from '@nexus/kit/time'
import type { Store } from '@nexus/runtime/database/sqlite'
import { type CoverFeesDeps, planCoverFees } from '@nexus/staking/fees/cover-fees'
import { encodeFunctionData, keccak256 } from 'viem'
import { storedHistory } from '../covers/packs.ts'
import { eventsOf, type Job, type Plan, sourceOf, type View } from '../tasks/job.ts'
import { idText, poolIdOf, SHARES_INDEX } from './pool-tokens.ts'
import { possible } from './possible.ts'
import { MAX_EVIDENCE_GAS } from './settlements.ts'
import type { Tokens } from './tokens.ts'

export interface FeesDeps extends Omit<CoverFeesDeps, 'readHistories'> {
  store: Store
  tokens: Tokens
  budgetOf(poolId: bigint): string
}

const KIND = 'cover-fees'

/** Credits the operators' share of each closed cover's premium to the signers of its evidence. */
export function createFeesJob(deps: FeesDeps): Job {
  const { fees, store, tokens, budgetOf } = deps
  const pools = { address: deps.pools, abi: coverPoolsAbi } as const
  const readHistories = async (parts: CoverParts) => listHistories(parts, window => storedHistory(store, window))

  async function plan(id: string, view: View): Promise<Plan> {
    const coverId = BigInt(id)
    const poolId = poolIdOf(coverId)
    const bps = await view.read<bigint>({ ...pools, functionName: 'balanceOf', args: [fees, poolId + SHARES_INDEX] })
    if (bps === 0n) return {}
    // Contracts of earlier releases lack these functions.
    const [shared, budget] = await view.simulate<bigint>([
      { ...pools, functionName: 'sharedPremium', args: [coverId] },
      { address: fees, abi: feedFeesAbi, functionName: 'coverBudget', args: [deps.pools, coverId] },
    ])
    if (!shared?.ok || !budget?.ok || shared.result === 0n) return {}
    const [{ asset }, { shareBps }] = await Promise.all([
      view.read<{ asset: Hex }>({ ...pools, functionName: 'poolOf', args: [poolId] }),
      view.read<{ shareBps: number }>({ ...pools, functionName: 'poolLedgerOf', args: [poolId] }),
    ])
    const assets = (shared.result * bps) / BigInt(shareBps)
    const command = `nexus feed pay ${id} --cover`
    const skip = (why: string) => ({ skipped: [{ what: `pay the operators of cover ${id}`, why, command }] })
    if (!tokens.isAllowed(asset)) return skip(`its token ${asset} is not in chain.assets`)
    const token = await tokens.get(view, asset)
    if (assets < token.minAssets) return skip(`it is less than ${token.text(token.minAssets)} (gas.minTokens)`)

    const now = view.head.timestamp
    const next = await planCoverFees({ ...deps, readHistories }, coverId, now)
    if (next.kind !== 'call') return next.kind === 'wait' ? { lookAt: next.freeAt } : {}
    const step = {
      key: `cover-fees:${id}:${keccak256(encodeFunctionData(next.call))}`,
      call: next.call,
      what: `${next.call.label}, for cover ${id}`,
      command,
      budget: budgetOf(poolId),
      weight: token.wholeTokens(assets),
      maxGas: MAX_EVIDENCE_GAS,
    }
    // The plan reads the latest block, so its step may not be possible in the view's block yet.
    return { steps: await possible(view, [step]), lookAt: now + HOUR }
  }

  const closed = sourceOf(KIND, deps.pools, eventsOf(coverPoolsAbi, 'CoverClosed'), ({ args }) => [
    { kind: KIND, id: idText(args.coverId) },
  ])
  return { kind: KIND, sources: [closed], plan }
}
