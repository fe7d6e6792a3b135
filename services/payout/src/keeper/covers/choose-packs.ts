import { coverPoolsAbi } from '@nexus/chain/abi/CoverPools'
import type { Pack, PoolCover } from '@nexus/cover/onchain/pools/settle'
import type { Hex } from '@nexus/kit/canonical'
import { tryAgainError } from '@nexus/kit/errors'
import type { BatchReader } from '@nexus/runtime/batch-reader'
import { askOutcome, createEvidenceReader, historyOf } from '@nexus/runtime/pools/evidence'
import { deadlines, isBeforeDeadline } from '@nexus/runtime/pools/rules'
import type { PoolsContract } from '@nexus/runtime/pools/terms'
import { changesOf } from '@nexus/runtime/pools/timeline'
import type { Packs } from './packs.ts'
import type { RegistryTime } from './when.ts'

export interface SettlementPacksDeps {
  pools: Hex
  registry: Hex
  contract: PoolsContract
  packs: Pick<Packs, 'ofWindow'>
}

export interface SettlementPacks {
  /** What `settle` takes now. Undefined if it would change nothing. */
  packs: readonly Pack[] | undefined
  /** When time alone can next change that, in unix seconds. */
  lookAt?: number | undefined
}

/** Chooses the packs that settle a cover of the second version, at one block. */
export function createPackChooser(deps: SettlementPacksDeps, reader: BatchReader, time: RegistryTime) {
  const { pools, registry, contract } = deps
  const now = time.nowSeconds
  const pausedSeconds = time.pausedSeconds + Math.max(0, time.pausedUntil - now)
  const readEvidence = createEvidenceReader({
    reader,
    registry,
    clock: { pausedSeconds, challengeSeconds: time.challengeSeconds },
    listedIn: (feedId, { from, to }) => deps.packs.ofWindow(feedId, from, to),
  })

  /** @throws NexusError retryable */
  return async (coverId: bigint): Promise<SettlementPacks> => {
    const terms = await contract.termsOf(reader, coverId)
    const timelines = await readEvidence(terms)
    const lookAt = changesOf(timelines).reduce((next, at) => (at > now ? Math.min(next, at) : next), Infinity)
    const [first] = timelines
    if (terms.isBasket || !first) return { packs: historyOf(timelines), lookAt }
    const isEarly = isBeforeDeadline(deadlines(first.product, terms.query), {
      now,
      runningTime: now - time.pausedSeconds,
    })
    if (!first.product.paysAnyReading || !isEarly) return { packs: historyOf([first]), lookAt }

    // Until its deadline, an any-reading product takes the one reading that pays most. It would take one that adds nothing, too.
    if (first.accepted.length === 0) return { packs: undefined, lookAt }
    const [answer, cover] = await Promise.all([
      askOutcome(reader, terms, timelines),
      reader.read<PoolCover>({ address: pools, abi: coverPoolsAbi, functionName: 'coverOf', args: [coverId] }),
    ])
    if (!answer.ok) throw tryAgainError('read-failed', `cannot read its outcome: ${answer.refusal ?? 'it reverts'}`)
    const { payoutWad, readings } = answer.result
    const highest = readings.map(({ aepId }) => ({ aepId, listedAt: 0 })) // the contract does not look at the time
    return { packs: payoutWad > cover.payoutWad ? highest : undefined, lookAt }
  }
}
