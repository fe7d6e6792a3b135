import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import type { Hex } from '@nexus/kit/canonical'
import { packAttestation, packHeader, type Report } from '@nexus/kit/report'
import type { Configuration } from '@nexus/runtime/evidence-registry/registry'
import { encodeFunctionData } from 'viem'
import { createCollection } from './collect.ts'
import type { Collection, GatherDeps, GatherOutcome } from './gather-types.ts'
import type { PackRecord } from './state.ts'

export type { GatherDeps, GatherOutcome }

const ANCHOR_PREFIX = 'anchor:'
export const anchorKey = (aepId: Hex) => `${ANCHOR_PREFIX}${aepId}`
export const isAnchorKey = (key: string): boolean => key.startsWith(ANCHOR_PREFIX)

/**
 * One attempt to bring a quorum together for an accepted pack and to have it anchored. Safe to repeat, which asks only those who owe an
 * answer, and to run beside others'.
 */
export function gather(deps: GatherDeps, pack: PackRecord, configuration: Configuration): Promise<GatherOutcome> {
  const { collections = new Map<Hex, Collection>(), state } = deps
  const { aepId } = pack
  const known = collections.get(aepId)
  if (known?.version === configuration.version) return known.attempt()
  const waiting = new Set(state.unanchored().map(one => one.aepId))
  for (const old of collections.keys()) if (!waiting.has(old)) collections.delete(old)
  const collection = createCollection(deps, pack, configuration, (report, signed) =>
    submit(deps, report, configuration, signed),
  )
  collections.set(aepId, collection)
  return collection.attempt()
}

function submit(
  { sender, domain }: GatherDeps,
  report: Report,
  configuration: Configuration,
  signed: ReadonlyMap<Hex, Hex>,
) {
  const { feedId, aepRoot } = report
  const { signers, signatures } = packAttestation(configuration.operators, signed)
  const data = encodeFunctionData({
    abi: evidenceRegistryAbi,
    functionName: 'anchor',
    args: [feedId, aepRoot, report.receiptsRoot, packHeader(report, signers), signatures],
  })
  sender.submit({ key: anchorKey(aepRoot), to: domain.registry, data })
}
