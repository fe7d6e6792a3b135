import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import type { Hex } from '@nexus/kit/canonical'
import type { Chain, Head } from '@nexus/runtime/chain/chain'
import { createRotation } from '@nexus/runtime/chain/rotation'
import { type AnchorState, type Registry, readStates } from '@nexus/runtime/evidence-registry/registry'
import { readMulticall } from '@nexus/runtime/rpc/multicall'
import type { Job } from './config.ts'
import type { State } from './state.ts'

/** One request has room for these. */
const ANCHORS_A_PASS = 80

/**
 * Each job asks for the state of its anchor until that is final. A pass reads those of new anchors, and of the others a few in turn.
 * @returns a function that gives the registry for one pass
 */
export function createAnchorStates(
  { chain, registry, state }: { chain: Chain; registry: Registry; state: Pick<State, 'job' | 'settle'> },
  address: Hex,
): (jobs: readonly Job[]) => Promise<Registry> {
  const rotation = createRotation<Hex>(ANCHORS_A_PASS)
  let states = new Map<Hex, AnchorState>()
  /** Final packs that were read since the last proof. */
  let verified = { falseCount: 0, aepIds: new Set<Hex>() }
  /** Earlier registries never void a final pack. */
  let hasProofs = true

  /** A proof voids even a final pack. Its job is then open again. */
  async function reopenVoided(head: Head, jobs: readonly Job[]): Promise<void> {
    const finals = jobs.flatMap(job => {
      const record = state.job(job)
      return record.state === 'final' && record.aepId ? { job, aepId: record.aepId } : []
    })
    if (finals.length === 0) return
    const [falseCount] = await readMulticall<number>(chain, head, [
      { address, abi: evidenceRegistryAbi, functionName: 'falseCount' },
    ])
    hasProofs = falseCount !== undefined
    if (!falseCount) return
    if (falseCount !== verified.falseCount) verified = { falseCount, aepIds: new Set() }
    const unread = finals.filter(({ aepId }) => !verified.aepIds.has(aepId))
    const read = await readStates(
      chain,
      head,
      address,
      unread.map(({ aepId }) => aepId),
    )
    for (const { job, aepId } of unread)
      if (read.get(aepId) === 'void') {
        state.settle(job, 'anchored', aepId)
        states.delete(aepId)
      } else if (read.has(aepId)) verified.aepIds.add(aepId)
  }

  return async jobs => {
    const head = registry.head()
    if (!head) return registry
    if (hasProofs) await reopenVoided(head, jobs)
    const next = new Map<Hex, AnchorState>()
    const open: Hex[] = []
    for (const job of jobs) {
      const aepId = registry.anchorsOfWindow(job.feedId, job.window.from, job.window.to).at(-1)?.aepId
      if (!aepId) continue
      const record = state.job(job)
      if (record.state === 'final' && record.aepId === aepId) next.set(aepId, 'final')
      else open.push(aepId)
    }
    const read = await readStates(chain, head, address, [...rotation.due(open)])
    rotation.done(read.keys())
    for (const aepId of open) {
      const known = read.get(aepId) ?? states.get(aepId)
      if (known) next.set(aepId, known)
    }
    states = next
    return { ...registry, stateOf: async aepId => next.get(aepId) ?? registry.stateOf(aepId) }
  }
}
