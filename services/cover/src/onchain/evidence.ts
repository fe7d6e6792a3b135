import { type Readable, withChainErrors } from '@nexus/actions/reading'
import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { type AnchorState, anchorStateOf } from '@nexus/chain/states'
import { ReportFlag, unpackHeader } from '@nexus/kit/report'
import { readEvents } from '@nexus/runtime/events/read'
import type { Hex } from 'viem'
import type { Terms } from '../terms/terms.ts'

export async function stateOf({ client, manifest }: Readable, aepId: Hex): Promise<AnchorState> {
  const registry = { address: manifest.registry, abi: evidenceRegistryAbi } as const
  return anchorStateOf(
    await withChainErrors(() => client.readContract({ ...registry, functionName: 'stateOf', args: [aepId] })),
  )
}

/** The state of an anchored pack, and when it is final, with all disputes and holds so far. */
export async function readFinality(
  { client, manifest }: Readable,
  aepId: Hex,
): Promise<{ state: AnchorState; finalAt: number }> {
  const registry = { address: manifest.registry, abi: evidenceRegistryAbi } as const
  const [{ finalAt }, state] = await withChainErrors(() =>
    client.readContract({ ...registry, functionName: 'anchorOf', args: [aepId] }),
  )
  return { state: anchorStateOf(state), finalAt }
}

/** A reading of the time that terms insure, or of a part of it. */
export interface ReadingWithin {
  aepId: Hex
  value: bigint
  /** Unix seconds, half-open. */
  from: number
  to: number
  /** As announced: a dispute moves it. */
  finalAt: number
  isProvisional: boolean
  /** Whether terms pay on readings of this time: of the whole, or of any part. */
  isWhole: boolean
  blockNumber: bigint
}

/** Anchored readings of high enough quality, those of the longest time first, and of these the newest. */
export async function readingsWithin(
  { client, manifest }: Readable,
  terms: Pick<Terms, 'feedId' | 'from' | 'to' | 'minEql' | 'readings'>,
): Promise<ReadingWithin[]> {
  const registry = { address: manifest.registry, abi: evidenceRegistryAbi } as const
  const logs = await withChainErrors(() =>
    readEvents(client, {
      ...registry,
      eventName: 'AepAnchored',
      args: { feedId: terms.feedId },
      fromBlock: BigInt(manifest.deployedAtBlock),
      strict: true,
    }),
  )
  return logs
    .map(({ args, blockNumber }) => ({ ...unpackHeader(args.header), ...args, blockNumber }))
    .filter(({ from, to, eql }) => from >= terms.from && to <= terms.to && eql >= terms.minEql)
    .sort((a, b) => b.to - b.from - (a.to - a.from) || b.sequence - a.sequence)
    .map(({ aepId, value, from, to, flags, finalAt, blockNumber }) => ({
      aepId,
      value,
      from,
      to,
      finalAt,
      isProvisional: (flags & ReportFlag.provisional) !== 0,
      isWhole: terms.readings === 'any' || (from === terms.from && to === terms.to),
      blockNumber,
    }))
}
