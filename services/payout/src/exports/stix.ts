/** Measured outages as STIX 2.1. A measurement shows no cause, so nothing here names an attack or an attacker. */
import type { Manifest } from '@nexus/chain/manifest'
import { isFinal } from '@nexus/chain/states'
import { readFeed } from '@nexus/evidence/onchain/feed'
import { trimDecimal, unscaleDecimal } from '@nexus/kit/decimal'
import { inputError } from '@nexus/kit/errors'
import type { FeedSpec } from '@nexus/kit/feed'
import { type Hex, isHash } from 'viem'
import type { Chain } from '../report/facts.ts'
import { type ExportedReport, findBlocksBefore, listReadings } from './readings.ts'
import { deriveUuid } from './uuid.ts'

export interface StixObject {
  type: 'incident' | 'infrastructure' | 'relationship'
  id: string
  [property: string]: unknown
}

export interface StixBundle {
  type: 'bundle'
  id: string
  /** Absent if there was no outage: STIX allows no empty list. */
  objects?: StixObject[]
}

/** The shape of the templates `outage` and `long-outage`. Hot or windy hours can have it too. */
const countsHours = ({ model, params }: FeedSpec): boolean =>
  model === 'series' &&
  params['by'] === 'hour' &&
  !params['normal'] &&
  ['count', 'longest'].includes(`${params['operation']}`)

const measuresDowntime = (feed: FeedSpec): boolean =>
  countsHours(feed) &&
  `${feed.params['when']}`.startsWith('>') &&
  ['metric', 'value'].some(option => `${feed.source.options[option]}`.toLowerCase() === 'down')

const timestamp = (seconds: number) => new Date(seconds * 1_000).toISOString()

/**
 * @param feedIds feeds that the caller knows to measure outages. Default: those that read probes, or a column `down`
 * @throws NexusError `not-an-outage-feed`
 */
export async function createStixExport(chain: Chain, feedIds: readonly Hex[] | undefined): Promise<StixBundle> {
  for (const feedId of feedIds ?? []) {
    const feed = isHash(feedId) ? await readFeed(chain, feedId) : null
    if (!feed || !countsHours(feed))
      throw inputError(
        'not-an-outage-feed',
        `"${feedId}" is not a published feed that counts hours: give the feed ID of an outage cover`,
        { feedId },
      )
  }
  const readings = await listReadings(chain, await findBlocksBefore(chain, undefined))
  const isChosen = ({ feedId, feed }: ExportedReport) =>
    feedIds ? feedIds.some(one => one.toLowerCase() === feedId) : feed !== null && measuresDowntime(feed)
  return toStixBundle(chain.manifest, readings.filter(isChosen))
}

/** One incident for each final reading above 0. Evidence that is proved false later revokes its incident. */
export function toStixBundle(
  { chainId, registry }: Pick<Manifest, 'chainId' | 'registry'>,
  readings: readonly ExportedReport[],
): StixBundle {
  const createId = (type: string, key: string) => `${type}--${deriveUuid(chainId, registry.toLowerCase(), type, key)}`
  const common = (type: StixObject['type'], key: string, createdAt: number, revokedAt: number | null) => ({
    type,
    spec_version: '2.1',
    id: createId(type, key),
    created: timestamp(createdAt),
    // A new version must be later than the first.
    modified: timestamp(revokedAt === null ? createdAt : Math.max(revokedAt, createdAt + 1)),
    revoked: revokedAt !== null,
  })
  const objects: StixObject[] = []
  const services = new Set<Hex>()
  for (const reading of readings.toSorted((a, b) => a.finalAt - b.finalAt)) {
    const { aepId, feedId, feed, value, from, to, finalAt } = reading
    // An incident that was voided or proved false stays in the bundle, as revoked.
    const revokedAt = reading.voidedAt ?? reading.provedFalseAt
    const wasFinal = isFinal(reading.state) || finalAt <= (reading.voidedAt ?? 0)
    if (!feed || !wasFinal || reading.isProvisional || value <= 0n) continue
    if (!services.has(feedId))
      objects.push({
        ...common('infrastructure', feedId, finalAt, null),
        name: feed.source.dataset,
        external_references: [{ source_name: 'nexus-feed', external_id: feedId }],
      })
    services.add(feedId)
    const hours = trimDecimal(unscaleDecimal(value, feed.decimals))
    const measure = feed.params['operation'] === 'longest' ? 'longest' : 'total'
    objects.push(
      {
        ...common('incident', aepId, finalAt, revokedAt),
        name: `Outage of ${feed.source.dataset}`,
        description: `The ${measure} downtime between ${timestamp(from)} and ${timestamp(to)} was ${hours} h. Its cause was not measured.`,
        labels: ['outage'],
        external_references: [
          {
            source_name: 'nexus-evidence',
            external_id: aepId,
            description: `Anchored on chain ${chainId} by transaction ${reading.tx}`,
          },
        ],
        x_nexus_hours: hours,
        x_nexus_measure: measure,
        x_nexus_window_start: timestamp(from),
        x_nexus_window_end: timestamp(to),
        x_nexus_sequence: reading.sequence,
        x_nexus_evidence_level: reading.eql,
      },
      {
        ...common('relationship', aepId, finalAt, revokedAt),
        relationship_type: 'related-to',
        source_ref: createId('incident', aepId),
        target_ref: createId('infrastructure', feedId),
      },
    )
  }
  return { type: 'bundle', id: createId('bundle', JSON.stringify(objects)), ...(objects.length > 0 && { objects }) }
}
