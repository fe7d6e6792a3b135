import { coverPoolsAbi } from '@nexus/chain/abi/CoverPools'
import type { PoolCover } from '@nexus/cover/onchain/pools/settle'
import type { Hex } from '@nexus/kit/canonical'
import { DAY } from '@nexus/kit/time'
import { eventsOf, type Job, type Plan, sourceOf, type View } from '../tasks/job.ts'
import { type CoverLedger, idText, poolIdOf } from './pool-tokens.ts'
import { possible } from './possible.ts'
import type { Tokens } from './tokens.ts'

export interface SubsidiesDeps {
  /** The CoverPools contract. */
  pools: Hex
  tokens: Tokens
  budgetOf(poolId: bigint): string
}

const KIND = 'subsidies'
const OPEN = 0
/** A payment in a plain token takes about 60,000 gas. */
const MAX_GAS = 300_000

/** Sends a sponsor what is left of its budget once sales are over, and its part of a refunded premium. */
export function createSubsidiesJob({ pools, tokens, budgetOf }: SubsidiesDeps): Job {
  const contract = { address: pools, abi: coverPoolsAbi } as const

  async function plan(id: string, view: View): Promise<Plan> {
    const now = view.head.timestamp
    const coverId = BigInt(id)
    const [{ subsidy }, { offer, status }, { asset, endsAt }] = await Promise.all([
      view.read<CoverLedger>({ ...contract, functionName: 'coverLedgerOf', args: [coverId] }),
      view.read<PoolCover>({ ...contract, functionName: 'coverOf', args: [coverId] }),
      view.read<{ asset: Hex; endsAt: number }>({ ...contract, functionName: 'poolOf', args: [poolIdOf(coverId)] }),
    ])
    const salesEndAt = Math.min(offer.from - offer.waitingSeconds, endsAt)
    // The manager can end the pool at any time.
    if (now < salesEndAt) return { lookAt: Math.min(salesEndAt, now + DAY) }
    // An endpoint can lose the event of a refund.
    const lookAt = status === OPEN && subsidy.paidAssets > 0n ? Math.max(offer.to, now) + DAY : undefined
    const { sponsor, budgetAssets } = subsidy
    if (budgetAssets === 0n) return { lookAt }

    const command = `nexus pool sponsor ${id} --withdraw`
    const skip = (why: string) => [{ what: `return the unspent subsidy of cover ${id}`, why, command }]
    if (!tokens.isAllowed(asset)) return { skipped: skip(`its token ${asset} is not in chain.assets`) }
    const token = await tokens.get(view, asset)
    if (budgetAssets < token.minAssets)
      return { skipped: skip(`it is less than ${token.text(token.minAssets)} (gas.minTokens)`), lookAt }
    const steps = await possible(view, [
      {
        key: `withdraw-subsidy:${id}:${budgetAssets}`,
        call: { ...contract, functionName: 'withdrawSubsidy', args: [coverId, sponsor] },
        what: `return ${token.text(budgetAssets)} to the sponsor of cover ${id}`,
        command,
        budget: budgetOf(poolIdOf(coverId)),
        weight: token.wholeTokens(budgetAssets),
        maxGas: MAX_GAS,
      },
    ])
    return { steps, skipped: steps.length > 0 ? [] : skip(`the token refuses ${sponsor}`), lookAt: now + DAY }
  }

  const events = eventsOf(coverPoolsAbi, 'SubsidyFunded', 'SubsidyWithdrawn', 'PremiumRefunded')
  const source = sourceOf(KIND, pools, events, ({ eventName, args }) =>
    eventName === 'PremiumRefunded' && args.sponsorAssets === 0n ? [] : [{ kind: KIND, id: idText(args.coverId) }],
  )
  return { kind: KIND, sources: [source], plan }
}
