import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { termsStoreAbi } from '@nexus/chain/abi/TermsStore'
import { anchorStateOf } from '@nexus/chain/states'
import { verificationError } from '@nexus/kit/errors'
import { type FeedSpec, feedSpecSchema } from '@nexus/kit/feed'
import type { SmallChainReader } from '@nexus/runtime/chain/reader'
import { readEvents } from '@nexus/runtime/events/read'
import { type Hex, hexToString } from 'viem'
import { type LeftOutStation, stationsLeftOut } from '../../aep/left-out.ts'
import { openPack } from '../../aep/pack.ts'
import { unzipPack } from '../../aep/zip.ts'
import { listSignedDatasets } from '../../packs/feed-sources.ts'

export interface Exclusion {
  aepId: Hex
  feedId: Hex
  /** Never empty. */
  days: LeftOutStation[]
}

/**
 * The anchored packs that left one of these stations out of their index, oldest first.
 * @param packs a store of packs; it answers null for a pack that it does not have
 * @throws NexusError `no-pack`, `pack-differs`
 */
export async function readExclusions(
  { client, manifest }: SmallChainReader,
  packs: { zip(aepId: Hex): Promise<Uint8Array | null> },
  sites: readonly Hex[],
): Promise<Exclusion[]> {
  const fromBlock = BigInt(manifest.deployedAtBlock)
  const published = await readEvents(client, {
    address: manifest.termsStore,
    abi: termsStoreAbi,
    eventName: 'FeedPublished',
    fromBlock,
    strict: true,
  })
  const feedIds = published
    .filter(({ args }) => listSites(parseSpec(args.specification)).some(site => sites.some(one => one === site)))
    .map(({ args }) => args.feedId)
  if (feedIds.length === 0) return []
  const registry = { address: manifest.registry, abi: evidenceRegistryAbi } as const
  const anchors = await readEvents(client, {
    ...registry,
    eventName: 'AepAnchored',
    args: { feedId: feedIds },
    fromBlock,
    strict: true,
  })
  const found: Exclusion[] = []
  for (const { args } of anchors) {
    const { aepId, feedId } = args
    const state = await client.readContract({ ...registry, functionName: 'stateOf', args: [aepId] })
    // Void evidence says nothing about a station, and its forgers publish no pack.
    if (anchorStateOf(state) === 'void') continue
    const zip = await packs.zip(aepId)
    if (!zip) throw verificationError('no-pack', `the store has no pack ${aepId}: name another one`, { aepId })
    const days = readLeftOutStations(zip, aepId).filter(({ site }) => sites.includes(site))
    if (days.length > 0) found.push({ aepId, feedId, days })
  }
  return found
}

/** Anyone can publish any bytes. */
function parseSpec(bytes: Hex): FeedSpec | undefined {
  try {
    return feedSpecSchema.safeParse(JSON.parse(hexToString(bytes))).data
  } catch {
    return undefined
  }
}

const listSites = (spec: FeedSpec | undefined): string[] =>
  spec ? listSignedDatasets(spec).flatMap(({ options }) => `${options['sites']}`.split(',')) : []

function readLeftOutStations(zip: Uint8Array, aepId: Hex): LeftOutStation[] {
  const pack = openPack(unzipPack(zip))
  if (pack.aepId !== aepId)
    throw verificationError('pack-differs', `the store has another pack as ${aepId}`, { aepId, root: pack.aepId })
  return stationsLeftOut(pack)
}
