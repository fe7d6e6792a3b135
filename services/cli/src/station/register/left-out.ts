import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { termsStoreAbi } from '@nexus/chain/abi/TermsStore'
import { anchorStateOf } from '@nexus/chain/states'
import { SIGNED_SOURCE } from '@nexus/evidence/aep/eql'
import { type LeftOutStation, stationsLeftOut } from '@nexus/evidence/aep/left-out'
import { openPack } from '@nexus/evidence/aep/pack'
import { unzipPack } from '@nexus/evidence/aep/zip'
import { verificationError } from '@nexus/kit/errors'
import { type FeedSpec, feedSpecSchema } from '@nexus/kit/feed'
import { parseUtcSeconds } from '@nexus/kit/time'
import type { PackSource } from '@nexus/payout/reconstruct/store'
import { readEvents } from '@nexus/runtime/events'
import { type Hex, hexToString } from 'viem'
import { policiesOn } from '../../policy/on-feed.ts'
import type { Network } from '../../shared/network.ts'

export interface LeftOut extends Pick<LeftOutStation, 'site' | 'date' | 'reason'> {
  /** The evidence that says so. */
  aepId: Hex
  /** Policies and covers that the value of this day counts for. */
  policies: string[]
}

/** The days on which evidence left one of these stations out. */
export async function leftOutOf(network: Network, packs: PackSource, sites: readonly Hex[]): Promise<LeftOut[]> {
  const { client, manifest } = network
  const fromBlock = BigInt(manifest.deployedAtBlock)
  const published = await readEvents(client, {
    ...{ address: manifest.termsStore, abi: termsStoreAbi, eventName: 'FeedPublished', strict: true, fromBlock },
  })
  const isOurs = (spec: FeedSpec | undefined) => sites.some(site => isOn(site, spec))
  const feedId = published.filter(({ args }) => isOurs(specOf(args.specification))).map(({ args }) => args.feedId)
  if (feedId.length === 0) return []
  const anchors = await readEvents(client, {
    ...{ address: manifest.registry, abi: evidenceRegistryAbi, eventName: 'AepAnchored', strict: true, fromBlock },
    args: { feedId },
  })
  const found: LeftOut[] = []
  for (const { args } of anchors) {
    const { aepId } = args
    const state = await client.readContract({
      address: manifest.registry,
      abi: evidenceRegistryAbi,
      functionName: 'stateOf',
      args: [aepId],
    })
    // void evidence says nothing about a station, and those who forged it publish no pack
    if (anchorStateOf(state) === 'void') continue
    const zip = await packs.zip(aepId)
    if (!zip) throw verificationError('no-pack', `the store has no pack ${aepId}: name another one`, { aepId })
    const days = leftOutIn(zip, aepId).filter(({ site }) => sites.includes(site))
    const policies = days.length === 0 ? [] : await policiesOn(network, args.feedId)
    for (const { site, date, reason } of days) {
      const at = parseUtcSeconds(`${date}T00:00:00Z`)
      const concerned = policies.filter(({ from, to }) => from <= at && at < to).map(({ policyId }) => policyId)
      found.push({ ...{ site, date, reason, aepId }, policies: concerned })
    }
  }
  return found
}

/** Anybody can publish any bytes. */
function specOf(bytes: Hex): FeedSpec | undefined {
  try {
    return feedSpecSchema.safeParse(JSON.parse(hexToString(bytes))).data
  } catch {
    return undefined
  }
}

const isOn = (site: Hex, spec: FeedSpec | undefined): boolean =>
  spec?.source.adapter === SIGNED_SOURCE && `${spec.source.options['sites']}`.split(',').includes(site)

function leftOutIn(zip: Uint8Array, aepId: Hex): LeftOutStation[] {
  const pack = openPack(unzipPack(zip))
  if (pack.aepId !== aepId)
    throw verificationError('pack-differs', `the store has another pack as ${aepId}`, { aepId, root: pack.aepId })
  return stationsLeftOut(pack)
}
