/** Who signed anchored evidence. */

import { type Readable, withChainErrors } from '@nexus/actions/reading'
import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { unpackHeader } from '@nexus/kit/report'
import { readEvents } from '@nexus/runtime/events/read'
import type { Address, Hex } from 'viem'
import { type BondLedger, sinceDeployment } from './ledger.ts'

/** Endpoints limit the topics of one request. */
const IDS_PER_REQUEST = 100

export interface SignedAnchor {
  aepId: Hex
  feedId: Hex
  version: number
  sequence: number
  /** The window, in unix seconds. */
  from: number
  to: number
  signers: Address[]
}

/** The anchors of these packs, or of these feeds. */
export async function readSignedAnchors(
  network: Readable,
  { committees }: BondLedger,
  by: 'aepId' | 'feedId',
  ids: readonly Hex[],
): Promise<SignedAnchor[]> {
  const registry = { address: network.manifest.registry, abi: evidenceRegistryAbi } as const
  const wanted = [...new Set(ids)]
  const requests = Array.from({ length: Math.ceil(wanted.length / IDS_PER_REQUEST) }, (_, n) =>
    readEvents(network.client, {
      ...registry,
      ...sinceDeployment(network),
      eventName: 'AepAnchored',
      args: { [by]: wanted.slice(n * IDS_PER_REQUEST, (n + 1) * IDS_PER_REQUEST) },
    }),
  )
  return (await withChainErrors(() => Promise.all(requests))).flat().map(({ args: { aepId, feedId, header } }) => {
    const { configVersion, sequence, from, to, signers: bits } = unpackHeader(header)
    const operators = committees.find(({ version }) => version === configVersion)?.operators ?? []
    const signers = operators.filter((_, n) => (bits >>> n) & 1)
    return { aepId, feedId, version: configVersion, sequence, from, to, signers }
  })
}

/** The anchors that were proved false, or whose signing was declared a fault. */
export const readLies = (network: Readable, ledger: BondLedger): Promise<SignedAnchor[]> =>
  readSignedAnchors(
    network,
    ledger,
    'aepId',
    ledger.events.flatMap(({ eventName, args }) =>
      eventName === 'EvidenceProvedFalse' || eventName === 'DeclaredCulpable' ? args.aepId : [],
    ),
  )
