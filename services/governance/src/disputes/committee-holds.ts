/** An operator's hold on all open packs of its committee. */

import type { PlannedCall } from '@nexus/actions/planned-call'
import { unlessRefused } from '@nexus/actions/unless-refused'
import { evidenceBondsAbi } from '@nexus/chain/abi/EvidenceBonds'
import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { anchorStateOf } from '@nexus/chain/states'
import { inputError } from '@nexus/kit/errors'
import type { SmallChainReader } from '@nexus/runtime/chain/reader'
import { readEvents } from '@nexus/runtime/events/read'
import type { Address, Hex } from 'viem'

export interface CommitteeHold {
  configVersion: number
  operator: Address
  /** Unix seconds. The packs stay open for one more challenge window. */
  heldUntil: number
}

/**
 * The committee that anchored a pack, and its bonds.
 * @throws NexusError `no-such-evidence`, `earlier-registry`
 */
export async function readSigningCommittee({ client, manifest }: SmallChainReader, aepId: Hex) {
  const registry = { address: manifest.registry, abi: evidenceRegistryAbi, args: [aepId] } as const
  if (anchorStateOf(await client.readContract({ ...registry, functionName: 'stateOf' })) === 'none')
    throw inputError('no-such-evidence', `this chain has no evidence pack ${aepId}: check the ID and the chain`, {
      aepId,
    })
  const timeline = await unlessRefused(() => client.readContract({ ...registry, functionName: 'timeline' }))
  if ('refusal' in timeline || !manifest.operatorBonds)
    throw inputError(
      'earlier-registry',
      'this network’s registry is of an earlier release, which cannot hold a committee or hear final evidence. Dispute each pack before it is final, with `nexus dispute open`',
      { aepId },
    )
  const bonds = { address: manifest.operatorBonds, abi: evidenceBondsAbi } as const
  return { configVersion: timeline.value.configVersion, bonds }
}

/** Holds the committee that anchored a pack. @throws NexusError `no-such-evidence`, `earlier-registry` */
export async function prepareCommitteeHold(chain: SmallChainReader, aepId: Hex, reasonHash: Hex) {
  const { configVersion, bonds } = await readSigningCommittee(chain, aepId)
  const call: PlannedCall = {
    label: 'hold the committee',
    address: bonds.address,
    abi: bonds.abi,
    functionName: 'holdCommittee',
    args: [configVersion, reasonHash],
  }
  return { call, configVersion }
}

/** A panel's finding holds its committee in the name of the hearings, which have no bond. */
export const isHoldOfFinding = ({ contracts }: SmallChainReader['manifest'], holder: Address): boolean =>
  contracts?.['EvidenceHearings']?.toLowerCase() === holder.toLowerCase()

/** The operators' holds that wait for a ruling at this time, in unix seconds. */
export async function listCommitteeHolds(
  { client, manifest }: SmallChainReader,
  now: number,
): Promise<CommitteeHold[]> {
  const fromBlock = BigInt(manifest.deployedAtBlock)
  const registry = { address: manifest.registry, abi: evidenceRegistryAbi, fromBlock, strict: true } as const
  const held = await readEvents(client, { ...registry, eventName: 'CommitteeHeld' })
  if (held.length === 0) return []
  const discredited = await readEvents(client, { ...registry, eventName: 'CommitteeDiscredited' })
  const latest = new Map(held.map(({ args }) => [`${args.configVersion} ${args.operator}`, args]))
  return [...latest.values()]
    .filter(({ operator }) => !isHoldOfFinding(manifest, operator))
    .filter(hold => now < hold.heldUntil && !discredited.some(({ args }) => args.configVersion === hold.configVersion))
    .map(({ configVersion, operator, heldUntil }) => ({ configVersion, operator, heldUntil }))
}
