import type { Hex } from '@nexus/kit/canonical'
import type { Configuration } from '@nexus/runtime/evidence-registry/registry'
import type { Clock } from '@nexus/runtime/service/clock'
import { errorFields, type Log } from '@nexus/runtime/service/log'
import { type Peer, untilEnough } from './peers.ts'
import { requireReceipt } from './receipts.ts'
import type { PackRecord } from './state.ts'

/** The refusal of an operator that is asked for a receipt while it needs those of its peers itself. */
export const RESTORED = 'restored'

export interface AskDeps {
  clock: Clock
  log: Log
  peers: ReadonlyMap<Hex, Peer>
  /** How long peers may take to answer. */
  patienceMs: number
}

/**
 * INV-REL-16: whether an operator with a restored database may sign a pack, because its peers show that it signed no other one for the sequence.
 *
 * An operator signs a report only over the receipts of a quorum, and a peer gives a receipt only after it stored its choice for the sequence.
 * So if this operator signed another pack, the rest of that quorum refuses this one, unless they lie or were restored too. Enough are:
 * - the receipts of a quorum. It shares more than f peers with any other quorum.
 * - the receipts of all peers that were not restored, if any quorum has two of them. One liar is then not enough.
 */
export async function peersAgree(
  { clock, log, peers, patienceMs }: AskDeps,
  { aepId, report }: Pick<PackRecord, 'aepId' | 'report'>,
  configuration: Configuration,
): Promise<boolean> {
  const { operators, quorum } = configuration
  let [receipts, restored] = [0, 0]
  const isEnough = () =>
    receipts >= quorum || (receipts + restored === operators.length - 1 && receipts >= operators.length - quorum + 2)

  async function ask(peer: Peer): Promise<void> {
    try {
      const answer = await peer.receipt(aepId)
      if (answer.kind === 'refused') restored += Number(answer.code === RESTORED)
      else if (requireReceipt(answer.bytes, report, configuration, peer.pqPublicKeyHash).operator === peer.operator)
        receipts++
    } catch (error) {
      log.info({ peer: peer.operator, aepId, ...errorFields(error) }, 'peer did not say what it signed')
    }
  }

  const asked = [...peers.values()].filter(peer => operators.includes(peer.operator) && !peer.isDown?.()).map(ask)
  const waiting = new AbortController()
  await Promise.race([untilEnough(asked, isEnough, 0, async () => {}), clock.sleep(patienceMs, waiting.signal)])
  waiting.abort()
  return isEnough()
}
