import type { Manifest } from '@nexus/chain/manifest'
import type { Address } from 'viem'
import type { EventSource, ReadCached } from '../events/cache.ts'
import { matches, type RpcEvent } from '../events/late-events.ts'
import { alternatives } from './format.ts'
import type { Hints } from './hints.ts'
import type { RunReaders } from './run-state.ts'

interface Readers extends Pick<EventSource, 'send'> {
  manifest: Manifest
  hints: Hints
  /** Reads through the operators' indexes. */
  read: ReadCached
  openFullScan(): ReadCached
}

type Verdict = Promise<readonly RpcEvent[] | undefined>

const placeOf = ({ blockNumber, logIndex }: RpcEvent) => `${Number(blockNumber)} ${Number(logIndex)}`

/** Compares what the indexes gave with the state of the contracts. After one contradiction, this reader only scans. */
export function checkedAgainstState(readers: Readers): ReadCached {
  const { hints, read, openFullScan } = readers
  /** Each download of the indexes is checked anew. */
  const verdictsBy = new WeakMap<object, Map<string, Verdict>>()
  let scan: ReadCached | undefined

  return async (filter, blocks) => {
    if (scan) return scan(filter, blocks)
    const events = await read(filter, blocks)
    const { trusted, reads } = hints.use()
    if (trusted.length === 0) return events
    const [{ listStateChecks }, indexes] = await Promise.all([import('./state-rules.ts'), hints.load()])
    const verdicts = verdictsBy.get(indexes) ?? new Map<string, Verdict>()
    verdictsBy.set(indexes, verdicts)
    // A check asks a wider question, so it may find an event that the indexes left out of this answer.
    const given = new Set(events.map(placeOf))
    const isLeftOut = (event: RpcEvent) => {
      const block = BigInt(event.blockNumber)
      const isAsked = blocks.from <= block && block <= blocks.to && matches(filter, event)
      // Indexes cover only final blocks. A reorg may have removed an event that a check saw in a later one.
      return isAsked && !given.has(placeOf(event)) && reads.some(one => block <= one.blocks.to)
    }
    for (const { key, what, confirm } of listStateChecks(readers, filter)) {
      const verdict = verdicts.get(key) ?? confirm()
      verdicts.set(key, verdict)
      verdict.catch(() => verdicts.delete(key)) // the next query asks again
      const confirmed = await verdict
      if (confirmed && !confirmed.some(isLeftOut)) continue
      for (const url of trusted) hints.ignore(url, `the contracts show that it leaves out ${what}`)
      scan ??= openFullScan()
      return scan(filter, blocks)
    }
    return events
  }
}

/** Has the history of payout runs compared with their contract's state, whether it comes from an index, the cache or the endpoint. */
export function withConfirmedRuns(manifest: Manifest, readers: RunReaders): ReadCached {
  const generations = [...(manifest.earlier ?? []), manifest]
  return async (filter, blocks) => {
    const [address, other] = alternatives(filter.address)
    const start = generations.findLast(
      ({ payoutRuns }) => address && payoutRuns?.toLowerCase() === address,
    )?.deployedAtBlock
    const isHistory = start !== undefined && blocks.from <= Math.max(1, start) && filter.topics?.length === 1
    if (!isHistory || other) return readers.read(filter, blocks)
    const { readConfirmedRuns } = await import('./run-state.ts')
    return readConfirmedRuns(readers, { ...filter, address: address as Address }, blocks) // it is the manifest's
  }
}
