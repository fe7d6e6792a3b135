/** A call names evidence by a hash. Voters need its reading, and who signed it. */
import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { publishedFeed, unlessUnreadable } from '@nexus/evidence/onchain/feed'
import { unscaleDecimal } from '@nexus/kit/decimal'
import { unpackHeader } from '@nexus/kit/report'
import { formatUtcSeconds } from '@nexus/kit/time'
import { readEvents } from '@nexus/runtime/events/read'
import type { Address, Hex } from 'viem'
import type { GovernedNetwork } from '../contracts.ts'

const registryEvents = ({ manifest }: GovernedNetwork) =>
  ({
    address: manifest.registry,
    abi: evidenceRegistryAbi,
    fromBlock: BigInt(manifest.deployedAtBlock),
    strict: true,
  }) as const

async function findAnchor(network: GovernedNetwork, aepId: Hex) {
  const [event] = await readEvents(network.client, {
    ...registryEvents(network),
    eventName: 'AepAnchored',
    args: { aepId },
  })
  return event && { feedId: event.args.feedId, ...unpackHeader(event.args.header) }
}

/** In the feed's own unit. Null if nobody has published how many decimals it has. */
export async function feedValueText(network: GovernedNetwork, feedId: Hex, value: bigint): Promise<string | null> {
  const feed = await publishedFeed(network, feedId).catch(unlessUnreadable)
  return feed && unscaleDecimal(value, feed.spec.decimals)
}

export const periodText = (from: number, to: number): string =>
  [...new Set([from, to - 1].map(time => formatUtcSeconds(time).slice(0, 10)))].join(' – ')

/** Such as `0.4 (2026-03-01 – 2026-03-30)`. The pack's ID stands for a value that is unknown. */
export async function readingText(network: GovernedNetwork, aepId: Hex): Promise<string> {
  const anchor = await findAnchor(network, aepId)
  if (!anchor) return aepId
  return `${(await feedValueText(network, anchor.feedId, anchor.value)) ?? aepId} (${periodText(anchor.from, anchor.to)})`
}

/** Null if the pack is not anchored. */
export async function findSigners(network: GovernedNetwork, aepId: Hex): Promise<Address[] | null> {
  const anchor = await findAnchor(network, aepId)
  if (!anchor) return null
  const { configVersion, signers } = anchor
  const [committee] = await readEvents(network.client, {
    ...registryEvents(network),
    eventName: 'ConfigurationAnnounced',
    args: { configVersion },
  })
  return committee?.args.operators.filter((_, n) => (signers >>> n) & 1) ?? null
}
