import { INDEX_CLAIM } from '@nexus/evidence/aep/leaves'
import { proveClaim } from '@nexus/evidence/aep/prove'
import { unzipPack } from '@nexus/evidence/aep/zip'
import { signedReport } from '@nexus/evidence/onchain/anchor-call'
import type { Hex } from '@nexus/kit/canonical'
import { NexusError } from '@nexus/kit/errors'
import { type Head, readChain } from '@nexus/runtime/chain/chain'
import type { Store } from '@nexus/runtime/database/sqlite'
import type { Log } from '@nexus/runtime/service/log'
import type { PackSource } from '../reconstruct/store.ts'
import { type AccuseDeps, accuse } from './accuse.ts'

/** For the keeper's own database: anchors whose report was compared with its pack. */
export const accusationsMigration = `
  CREATE TABLE packs_compared (aep_id TEXT PRIMARY KEY) STRICT;
`

/** Anchors that a pass looks at. A pack can have hundreds of megabytes. */
const MAX_ANCHORS = 4

interface AnchorRow {
  aep_id: Hex
  feed_id: Hex
  header: Hex
  receipts_root: Hex
  tx_hash: Hex
}

/** Accuses the operators who signed a report that its own pack contradicts. The contract decides; the keeper only finds it. */
export function createAccusations(
  deps: AccuseDeps & {
    store: Store
    log: Log
    packs: PackSource
  },
): (head: Head) => Promise<number> {
  const { chain, store, log, packs } = deps
  const isDone = (aepId: Hex) => void store.run('INSERT INTO packs_compared VALUES (?) ON CONFLICT DO NOTHING', aepId)

  /** The call that accuses the signers; null if no pack of this id can be read now. */
  async function accusation({ aep_id: aepId, ...row }: AnchorRow): Promise<readonly [object, object] | null> {
    const zip = await packs.zip(aepId)
    if (!zip) return null
    const claim = proveClaim(unzipPack(zip), INDEX_CLAIM)
    const { input } = await readChain(() => chain.client.getTransaction({ hash: row.tx_hash }))
    const report = signedReport(input, {
      ...{ feedId: row.feed_id, aepId, receiptsRoot: row.receipts_root, header: row.header },
    })
    return report && [report, { ...claim, index: BigInt(claim.index), size: BigInt(claim.size) }]
  }

  async function compare(head: Head, row: AnchorRow): Promise<boolean> {
    const { aep_id: aepId } = row
    const args = await accusation(row).catch(error => {
      if (!(error instanceof NexusError)) throw error
      log.warn({ aepId, code: error.code }, 'an evidence pack could not be compared with its report')
      return null
    })
    if (!args) return false
    const outcome = await accuse(deps, head, { subject: aepId, functionName: 'accuseMisstatement', args })
    if (outcome === 'refused') isDone(aepId) // the report may say what its pack says
    if (outcome === 'accused') log.warn({ aepId }, 'a report contradicts its evidence pack: its signers are accused')
    return outcome === 'accused'
  }

  return async head => {
    const rows = store.all<AnchorRow>(
      `SELECT aep_id, feed_id, header, receipts_root, tx_hash FROM anchors
       WHERE aep_id NOT IN (SELECT aep_id FROM packs_compared) ORDER BY block_number DESC LIMIT ?`,
      MAX_ANCHORS,
    )
    let queued = 0
    for (const row of rows) if (await compare(head, row)) queued++
    return queued
  }
}
