import type { Hex } from '@nexus/kit/canonical'
import type { Registry } from '@nexus/runtime/evidence-registry/registry'
import { errorFields, type Log } from '@nexus/runtime/service/log'
import { receiptName, receiptsRoot } from '../aep/receipt.ts'
import { verifyPack } from '../aep/verify.ts'
import { unzipPack } from '../aep/zip.ts'
import { signersOf } from './committee.ts'
import type { Peer } from './peers.ts'
import type { State, StoredReceipt } from './state.ts'
import type { AnyPackStore } from './store.ts'

export interface CompleteDeps {
  log: Log
  state: State
  store: Omit<AnyPackStore, 'isWhole'>
  registry: Pick<Registry, 'anchor' | 'configurationOf'>
  peers: ReadonlyMap<Hex, Peer>
}

/**
 * Puts into each anchored pack we serve the receipts that its anchor commits to: ours where we attested, else from peers that have
 * them. The root on chain says which they are, so it does not matter who hands them over.
 * @returns how many packs still lack theirs
 */
export async function completePacks(deps: CompleteDeps): Promise<number> {
  const { state, store, log } = deps
  let lacking = 0
  for (const { aepId, receiptsRoot: root } of state.incomplete()) {
    const receipts =
      state.receiptSet(root) ?? ownReceipts(deps, aepId, root) ?? (await receiptsFromPeers(deps, aepId, root))
    if (!receipts) {
      lacking++
      continue
    }
    try {
      await store.keep(aepId, receipts)
    } catch (error) {
      // One lost pack or failed request holds up no other pack.
      log.warn({ aepId, ...errorFields(error) }, 'receipts not stored, will retry')
      lacking++
      continue
    }
    state.markComplete(aepId, root)
    log.info({ aepId, receipts: receipts.length }, 'pack complete: it carries the receipts of its anchor')
  }
  return lacking
}

/** The signers' receipts as we know them, when they are those of the anchor. */
function ownReceipts({ state, registry }: CompleteDeps, aepId: Hex, root: Hex): StoredReceipt[] | undefined {
  const anchor = registry.anchor(aepId)
  const configuration = anchor && registry.configurationOf(anchor.configVersion)
  if (!configuration) return undefined
  const signers = new Set(signersOf(configuration, anchor.signers))
  const receipts = state.receiptsOf(aepId, anchor.configVersion).filter(({ operator }) => signers.has(operator))
  return receipts.length > 0 && receiptsRoot(receipts) === root ? receipts : undefined
}

/** The receipts in a pack's files, if they are those of its anchor. */
export function findReceipts(files: Map<string, Uint8Array>, aepId: Hex, root: Hex): StoredReceipt[] | undefined {
  const { aepId: theirs, receipts } = verifyPack(files)
  if (theirs !== aepId) return undefined
  const found = receipts.flatMap(({ operator }) => {
    const bytes = files.get(receiptName(operator))
    return bytes ? [{ operator: operator.toLowerCase() as Hex, bytes }] : []
  })
  return found.length > 0 && receiptsRoot(found) === root ? found : undefined
}

async function receiptsFromPeers(
  { peers, log }: CompleteDeps,
  aepId: Hex,
  root: Hex,
): Promise<StoredReceipt[] | undefined> {
  for (const peer of peers.values()) {
    try {
      const zip = await peer.pack(aepId)
      const found = zip && findReceipts(unzipPack(zip), aepId, root)
      if (found) return found
    } catch (error) {
      log.info({ peer: peer.operator, aepId, ...errorFields(error) }, 'peer did not help')
    }
  }
  return undefined
}
