import { type SignedReport, signedReport } from '@nexus/evidence/onchain/anchor-call'
import type { Hex } from '@nexus/kit/canonical'
import { NexusError } from '@nexus/kit/errors'
import { unpackHeader } from '@nexus/kit/report'
import { type Head, readChain } from '@nexus/runtime/chain/chain'
import type { Store } from '@nexus/runtime/database/sqlite'
import type { Transport } from '@nexus/runtime/http/transport'
import { errorFields, type Log } from '@nexus/runtime/service/log'
import { askContradictions } from '@nexus/staking/proofs/contradictions'
import { signedBoth } from '@nexus/staking/proofs/signed-both'
import { type AccuseDeps, accuse } from './accuse.ts'

const ASK_SECONDS = 600
const MAX_REMEMBERED = 10_000

/** The same report can be shown with the signatures of others. */
const idOf = ({ aepId, header, signatures }: SignedReport) => `${aepId}${header}${signatures}`

interface AnchorRow {
  aep_id: Hex
  header: Hex
  receipts_root: Hex
  tx_hash: Hex
}

/**
 * Accuses the operators who signed two packs for one feed and sequence. One of the two is anchored; relayers that had gathered
 * signatures for the other one show it. The contract decides; the keeper only brings both.
 */
export function createEquivocations(
  deps: AccuseDeps & {
    store: Store
    log: Log
    transport: Transport
    registry: Hex
    /** URLs of operators. */
    relayers: readonly string[]
  },
): (head: Head) => Promise<number> {
  const { chain, store, log, transport, registry, relayers } = deps
  const done = new Set<string>()
  let askedAt = 0

  const shownBy = (url: string): Promise<SignedReport[]> =>
    askContradictions(transport, url).catch(error => {
      if (!(error instanceof NexusError)) throw error
      log.debug({ url, ...errorFields(error) }, 'a relayer did not say which reports contradict anchored ones')
      return []
    })

  /** The pack that was anchored in the place of this report. */
  async function anchoredInstead({ feedId, aepId }: SignedReport, sequence: number): Promise<SignedReport | null> {
    const row = store.get<AnchorRow>(
      'SELECT aep_id, header, receipts_root, tx_hash FROM anchors WHERE feed_id = ? AND sequence = ? AND aep_id <> ?',
      ...[feedId, sequence, aepId],
    )
    if (!row) return null
    const { input } = await readChain(() => chain.client.getTransaction({ hash: row.tx_hash }))
    return signedReport(input, { feedId, aepId: row.aep_id, receiptsRoot: row.receipts_root, header: row.header })
  }

  async function compare(head: Head, shown: SignedReport): Promise<boolean> {
    const { sequence } = unpackHeader(shown.header)
    const anchored = await anchoredInstead(shown, sequence)
    if (!anchored) return false
    const args = await signedBoth({ chainId: chain.config.chainId, registry }, [anchored, shown])
    const subject = `${anchored.feedId}:${sequence}`
    const outcome = await accuse(deps, head, { subject, functionName: 'accuseEquivocation', args })
    if (outcome === 'refused') done.add(idOf(shown)) // too few may have signed both
    const packs = [anchored.aepId, shown.aepId]
    if (outcome === 'accused') log.warn({ packs }, 'operators signed two packs for one sequence: they are accused')
    return outcome === 'accused'
  }

  return async head => {
    if (head.timestamp < askedAt + ASK_SECONDS) return 0
    askedAt = head.timestamp
    if (done.size > MAX_REMEMBERED) done.clear()
    let queued = 0
    for (const shown of (await Promise.all(relayers.map(shownBy))).flat())
      if (!done.has(idOf(shown)) && (await compare(head, shown))) queued++
    return queued
  }
}
