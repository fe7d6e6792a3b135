/** When and how an outbox hands over. Only the committee that an entry names can sign the next, so it must have shown that it is online. */
import { evidenceOutboxAbi } from '@nexus/chain/abi/EvidenceOutbox'
import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { HAND_OVER, hashCommittee } from '@nexus/evidence/mirror/entry'
import type { Route } from '@nexus/evidence/mirror/outbox'
import { findOutboxCode } from '@nexus/evidence/mirror/outbox-code'
import type { Hex } from '@nexus/kit/canonical'
import { unpackHeader } from '@nexus/kit/report'
import type { Store } from '@nexus/runtime/database/sqlite'
import type { View } from '../tasks/job.ts'

/** The function of an outbox that makes an entry, and its argument. */
export type Sending = readonly [functionName: 'send' | 'handOver', aepId: Hex]

export function openHandOver(store: Store, registryAddress: Hex, address: Hex) {
  const outbox = { address, abi: evidenceOutboxAbi }
  const registry = { address: registryAddress, abi: evidenceRegistryAbi }
  let isFirst: boolean | undefined

  async function hasFirstCode(view: View): Promise<boolean> {
    isFirst ??= findOutboxCode(address, await view.read<Route>({ ...outbox, functionName: 'route' })) === 'first'
    return isFirst
  }

  /** Returns undefined if the outbox names the committee in force. `proof` is a pack that this has anchored, if there is one. */
  async function readSuccessor(view: View): Promise<{ version: number; proof: Hex | undefined } | undefined> {
    const [version, named] = await Promise.all([
      view.read<number>({ ...registry, functionName: 'currentConfigVersion' }),
      view.read<Hex>({ ...outbox, functionName: 'committee' }),
    ])
    const [operators, quorum] = await view.read<[Hex[], number]>({
      ...registry,
      functionName: 'configuration',
      args: [version],
    })
    if (hashCommittee({ operators, quorum }) === named) return undefined
    const last = store.get<{ aep_id: Hex; header: Hex }>(
      'SELECT aep_id, header FROM anchors ORDER BY block_number DESC LIMIT 1',
    )
    return { version, proof: last && unpackHeader(last.header).configVersion === version ? last.aep_id : undefined }
  }

  return {
    /** Returns the call that hands over, or undefined while none is due. */
    async findDue(view: View): Promise<Sending | undefined> {
      const proof = (await readSuccessor(view))?.proof
      if (!proof) return undefined
      return (await hasFirstCode(view)) ? ['send', HAND_OVER] : ['handOver', proof]
    },
    /** Returns the version of a committee that has anchored nothing, if any entry of this outbox would hand over to it. */
    async findUnproven(view: View): Promise<number | undefined> {
      const successor = (await hasFirstCode(view)) ? await readSuccessor(view) : undefined
      return successor?.proof ? undefined : successor?.version
    },
  }
}
