import type { Hex } from '@nexus/kit/canonical'
import { clearAlarm, raiseAlarm } from '@nexus/runtime/alarms/alarms'
import { errorFields, type Log } from '@nexus/runtime/service/log'
import { verifyPack } from '../aep/verify.ts'
import { unzipPack } from '../aep/zip.ts'
import { findReceipts } from './complete.ts'
import type { Peer } from './peers.ts'
import { isStoreFailure } from './s3/client.ts'
import type { State } from './state.ts'
import type { AnyPackStore } from './store.ts'

export interface RepairDeps {
  log: Log
  state: Pick<State, 'servedAfter' | 'markComplete'>
  store: Pick<AnyPackStore, 'isWhole' | 'receive' | 'keep' | 'discard'>
  peers: ReadonlyMap<Hex, Pick<Peer, 'operator' | 'pack'>>
  /** The operator's own public store. After the loss of a machine that ran all operators, only it has the packs. */
  published?: Pick<Peer, 'operator' | 'pack'> | undefined
  /** Null for a pack that is not on chain, whose loss harms nobody. */
  receiptsRootOf?(aepId: Hex): Hex | null
  /** Packs whose window ended before this are removed from the disk (unix seconds); left out, all are kept. */
  keepFrom?: number | undefined
  /** Where the packs are, for messages. Left out, "on the disk". */
  place?: string | undefined
  /** The store could not tell whether a pack is whole, or could not take it. */
  onStoreFailure?(): void
}

/** Packs looked at in one pass. */
const MAX_PER_PASS = 50
const LOST = 'pack-lost'

/**
 * Looks whether the packs that this operator serves are in its store and whole, and fetches those that are not from peers.
 * @param after the position where the last pass ended
 * @returns where the next pass goes on; 0 to begin again
 */
export async function repairPacks(deps: RepairDeps, after: number): Promise<number> {
  const packs = deps.state.servedAfter(after, MAX_PER_PASS)
  for (const { aepId, report } of packs)
    try {
      if (deps.keepFrom !== undefined && report.to < deps.keepFrom) deps.store.discard(aepId)
      else if (!(await deps.store.isWhole(aepId))) {
        await repair(deps, aepId)
        continue
      }
      clearAlarm(LOST, aepId)
    } catch (error) {
      if (!isStoreFailure(error)) throw error
      deps.onStoreFailure?.()
    }
  return packs.length < MAX_PER_PASS ? 0 : (packs.at(-1)?.position ?? 0)
}

async function repair(deps: RepairDeps, aepId: Hex): Promise<void> {
  const { log, state, store, peers, published, place = 'on the disk' } = deps
  const root = deps.receiptsRootOf?.(aepId)
  const files = await fromPeers([...(published && root ? [published] : []), ...peers.values()], log, aepId)
  if (!files) {
    if (root === null) return
    const message = `pack ${aepId} is missing or damaged ${place}, and no peer has it`
    raiseAlarm({ code: LOST, subject: aepId, message })
    return
  }
  await store.receive(aepId, files)
  // The publisher replaces the public copy with this one, which must not lose its receipts.
  const receipts = (root && findReceipts(files, aepId, root)) || []
  try {
    await store.keep(aepId, receipts)
  } finally {
    // It may have no receipts now, even if the upload only seemed to fail: those of its anchor are put in again.
    state.markComplete(aepId, '0x')
  }
  if (root && receipts.length > 0) state.markComplete(aepId, root)
  clearAlarm(LOST, aepId)
  log.warn({ aepId }, `pack was missing or damaged ${place}: fetched again from a peer`)
}

async function fromPeers(
  peers: readonly Pick<Peer, 'operator' | 'pack'>[],
  log: Log,
  aepId: Hex,
): Promise<Map<string, Uint8Array> | undefined> {
  for (const peer of peers) {
    try {
      const zip = await peer.pack(aepId)
      const files = zip && unzipPack(zip)
      if (files && verifyPack(files, { aepId }).ok) return files
    } catch (error) {
      log.info({ peer: peer.operator, aepId, ...errorFields(error) }, 'peer did not help')
    }
  }
  return undefined
}
