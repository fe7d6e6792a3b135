/** A restored database does not know the packs that were anchored after its backup. If the peers were restored too, none lists them. */
import type { Hex } from '@nexus/kit/canonical'
import { clearAlarm, raiseAlarm } from '@nexus/runtime/alarms/alarms'
import type { Store } from '@nexus/runtime/database/sqlite'
import type { AnchorRecord, Registry } from '@nexus/runtime/evidence-registry/registry'
import type { Clock } from '@nexus/runtime/service/clock'
import { errorFields, type Log } from '@nexus/runtime/service/log'
import { signersOf } from './committee.ts'
import { findReceipts } from './complete.ts'
import { openState } from './state.ts'
import { filesWithRoot } from './store.ts'

export interface ReclaimDeps {
  clock: Pick<Clock, 'nowMs'>
  log: Log
  database: Store
  registry: Pick<Registry, 'anchor' | 'configurationOf'>
  operator: Hex
  /** Where a copy may have survived. */
  stores: readonly ((aepId: Hex) => Promise<Uint8Array | undefined>)[]
  /** Whether this relayer keeps such a pack. */
  isKept(anchor: AnchorRecord): boolean
  receive(zip: Uint8Array): Promise<unknown>
}

const LOST = 'pack-lost'
/** Peers get this long to bring a pack, before it is an alarm. */
const PATIENCE_MS = 600_000
const MAX_PAUSE_MS = 600_000

/** @returns one pass, which takes such packs back with their receipts. The peers then pull them as usual */
export function createReclaimer(deps: ReclaimDeps): (signal?: AbortSignal) => Promise<undefined> {
  const { clock, log, database, registry, operator } = deps
  const state = openState(database)
  const attempts = new Map<Hex, { firstAtMs: number; nextAtMs: number }>()

  /** Empty unless the database was lost or restored. */
  const listUnknown = (): AnchorRecord[] =>
    database
      .all<{ aep_id: Hex }>(
        `SELECT aep_id FROM recovery CROSS JOIN anchors
         WHERE block_number <= coalesce(settled_block, block_number) AND aep_id NOT IN (SELECT aep_id FROM packs)`,
      )
      .flatMap(({ aep_id }) => registry.anchor(aep_id) ?? [])
      .filter(deps.isKept)

  /** @returns why it failed */
  async function reclaim({ aepId, receiptsRoot, configVersion }: AnchorRecord): Promise<string | undefined> {
    let failure = 'no store and no peer gives it'
    for (const read of deps.stores)
      try {
        const zip = await read(aepId)
        const files = zip && filesWithRoot(zip, aepId)
        if (!zip || !files) continue
        // Stored first: the intake drops receipts, and the publisher replaces what may be their last copy.
        const receipts = findReceipts(files, aepId, receiptsRoot)
        if (receipts) state.addSet(receiptsRoot, aepId, configVersion, receipts, clock.nowMs())
        await deps.receive(zip)
        return undefined
      } catch (error) {
        failure = errorFields(error).error
      }
    return failure
  }

  return async signal => {
    const unknown = listUnknown()
    const ids = new Set(unknown.map(({ aepId }) => aepId))
    for (const aepId of attempts.keys()) {
      if (ids.has(aepId)) continue
      attempts.delete(aepId)
      clearAlarm(LOST, aepId)
    }
    for (const anchor of unknown) {
      signal?.throwIfAborted()
      const { aepId } = anchor
      const nowMs = clock.nowMs()
      const { firstAtMs = nowMs, nextAtMs = nowMs } = attempts.get(aepId) ?? {}
      if (nowMs < nextAtMs) continue
      const committee = registry.configurationOf(anchor.configVersion)
      if (!committee?.operators.includes(operator)) continue
      attempts.set(aepId, { firstAtMs, nextAtMs: nowMs + Math.min(MAX_PAUSE_MS, (nowMs - firstAtMs) / 2) })
      const failure = await reclaim(anchor)
      if (failure === undefined) log.warn({ aepId }, 'pack is newer than the backup: taken back from a store')
      else if (nowMs - firstAtMs >= PATIENCE_MS && signersOf(committee, anchor.signers).includes(operator))
        raiseAlarm({ code: LOST, subject: aepId, message: `pack ${aepId} is newer than the backup: ${failure}` })
    }
    return undefined
  }
}
