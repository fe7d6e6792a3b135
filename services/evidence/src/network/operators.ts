/** Which cards a service adopts. The chain says who is a member, and each member says where it is. */
import { X509Certificate } from 'node:crypto'
import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import type { Hex } from '@nexus/kit/canonical'
import { CARDS_FILE, type Card, selectCards } from '@nexus/runtime/network/card'
import type { BatchReader } from '@nexus/runtime/rpc/batch-reader'
import type { TlsFiles } from '@nexus/runtime/service/config'
import { redirectObjection, resolveByDns } from '../packs/redirects.ts'
import { publicStoresOf } from '../relayer/operator/registration.ts'
import type { Adopted } from './adopted.ts'
import type { Follower, FollowingConfig, Obstacle } from './follower.ts'
import { hasConsent } from './settings.ts'

/** The committee in force and the announced one, so that peers know each other before they must sign together. */
export async function readMembers(reader: BatchReader, address: Hex): Promise<Hex[]> {
  const registry = { address, abi: evidenceRegistryAbi }
  const version = await reader.read<number>({ ...registry, functionName: 'currentConfigVersion' })
  const call = (number: number) => ({ ...registry, functionName: 'configuration', args: [number] })
  const [current, next] = await Promise.all([
    version === 0 ? undefined : reader.read<[Hex[]]>(call(version)),
    reader.ask<[Hex[]]>(call(version + 1)),
  ])
  const members = [...(current?.[0] ?? []), ...(next.ok ? next.result[0] : [])]
  return [...new Set(members.map(one => one.toLowerCase() as Hex))] // still hex
}

/** Only a certificate in the operator's own name counts. An authority's would let one member admit anybody. */
function readOwnCertificate({ certificate, operator }: Card): string[] {
  try {
    const parsed = new X509Certificate(certificate ?? '')
    return !parsed.ca && parsed.subject.toLowerCase() === `cn=${operator}` ? [parsed.toString()] : []
  } catch {
    return []
  }
}

export const trustCards = (tls: TlsFiles | undefined, cards: readonly Card[]): TlsFiles | undefined =>
  tls && { ...tls, peerCertificates: cards.flatMap(readOwnCertificate) }

async function findObstacle({ operator }: Card, text: string): Promise<Obstacle | undefined> {
  const url = new URL(text)
  const objection = await redirectObjection(url, undefined, resolveByDns).catch(() => 'its name does not resolve')
  if (objection === null) return undefined
  return {
    subject: operator,
    found: `the card of ${operator} names ${url.origin}, and ${objection}`,
    remedy: `If this service should connect there, add "${url.host}" to network.consent.`,
  }
}

export async function adoptOperators(
  { uses }: Pick<Follower<unknown>, 'uses'>,
  { chain, network }: FollowingConfig,
  members: readonly Hex[],
  published: unknown,
  before: Adopted['operators'],
): Promise<{ operators: Adopted['operators']; obstacles: Obstacle[] }> {
  const known = new Map(before.map(one => [one.card.operator, one]))
  const cards = await selectCards(published, chain, members)
  const obstacles: Obstacle[] = []
  for (const operator of members) {
    const [card, old] = [cards.get(operator), known.get(operator)?.card]
    if (!card && !old && uses === 'peers')
      obstacles.push({
        subject: operator,
        found: `${operator} is in the committee, but ${CARDS_FILE} has no card that it has signed`,
        remedy: "Ask the network's admin to publish it, or add the peer with `nexus operator peers`.",
      })
    if (!card || (old && old.issuedAt >= card.issuedAt)) continue
    const [url] = uses === 'peers' ? [card.url] : publicStoresOf([card])
    const isConsented = url !== undefined && hasConsent(network, url)
    const obstacle = url === undefined || isConsented ? undefined : await findObstacle(card, url)
    if (obstacle) obstacles.push(obstacle)
    else known.set(operator, { card, isMember: true, consented: isConsented ? [url] : [] })
  }
  const operators = [...known].map(([operator, one]) => ({ ...one, isMember: members.includes(operator) }))
  return { operators, obstacles }
}
