/** Describes the money that rests on a component, and what a decision about it would take away. */
import type { Readable } from '@nexus/actions/reading'
import { type Certificate, canBeCapped, levelNeeded } from '@nexus/cover/recall/cap-risk'
import {
  type CoverTotal,
  lastDueAt,
  listOpenCovers,
  narrowCovers,
  type OpenCover,
  restsOn,
  sumCovers,
} from '@nexus/cover/recall/exposure'
import { readFeed } from '@nexus/evidence/onchain/feed'
import { hasCappingRegistry, readStop } from '@nexus/evidence/recall/stops'
import { listStatedFeeds } from '@nexus/evidence/scope/feeds/stated'
import { DAY } from '@nexus/kit/time'
import type { Hex } from 'viem'
import { MAX_CERTIFICATE_SECONDS, RENEWAL_SECONDS } from './case.ts'
import { componentKinds, type Listed, type Proposed } from './component.ts'

export { listOpenCovers, sumCovers }

/** A certificate that protects covers outlasts their evidence by this much, because a pause or a void pack extends their deadlines. */
const MARGIN_SECONDS = 60 * DAY

type Subject = Pick<Proposed, 'componentId' | 'kind' | 'contentHash'>

const contentOf = (component: Subject) => ({ ...component, kind: componentKinds.indexOf(component.kind) })

/** Keeps the covers that rest on a component. */
export const coversOn = (covers: readonly OpenCover[], component: Subject): OpenCover[] =>
  narrowCovers(covers, ({ feed }) => restsOn(feed, contentOf(component)))

/** Keeps the covers that anyone can leave without evidence while a model has this standing. Only an old registry allows that. */
export const cappableCovers = (covers: readonly OpenCover[], model: Subject, standing: Certificate): OpenCover[] =>
  model.kind === 'model'
    ? narrowCovers(coversOn(covers, model), (need, { isCappable }) => isCappable && canBeCapped(standing, need))
    : []

export const RECALLED: Certificate = { status: 'suspended', eql: 1, expiresAt: 0 }

export interface Protection {
  covers: OpenCover[]
  /** The certificate that would protect them. */
  eql: number
  expiresAt: number
  /** From this time on, anyone can cap their feeds. It can have passed. */
  exposedFrom: number
}

/** Finds the sold covers that a model's certificate leaves exposed, with the certificate that mends that. It is null if there are none. */
export function findProtection(covers: readonly OpenCover[], model: Listed, now: number): Protection | null {
  const latest = now + MAX_CERTIFICATE_SECONDS
  // No certificate reaches a deadline that is years away, so that one counts only when the present certificate is about to end.
  const due = covers.map(cover => ({
    ...cover,
    needs: cover.needs
      .filter(({ dueAt }) => now < dueAt)
      .map(need => (need.dueAt < latest ? need : { ...need, dueAt: now + RENEWAL_SECONDS })),
  }))
  const exposed = cappableCovers(due, model, model)
  if (exposed.length === 0) return null
  const eql = exposed.flatMap(({ needs }) => needs).reduce((max, need) => Math.max(max, levelNeeded(need)), model.eql)
  const wanted = lastDueAt(coversOn(covers, model)) + MARGIN_SECONDS
  return {
    covers: exposed,
    eql,
    expiresAt: Math.max(model.expiresAt, Math.min(wanted, latest)),
    exposedFrom: model.status === 'certified' && eql === model.eql ? model.expiresAt : now,
  }
}

export async function readProtection(network: Readable, model: Listed): Promise<Protection | null> {
  const [covers, { timestamp }] = await Promise.all([listOpenCovers(network), network.client.getBlock()])
  return findProtection(covers, model, Number(timestamp))
}

export interface Exposure {
  /** The open covers that rest on the component. */
  covers: OpenCover[]
  totals: CoverTotal[]
  /** The repeating feeds that run it, which contracts read. Their operators state them. */
  repeatingFeeds: { feedId: Hex; name: string | null; valuesSecured: string[] }[]
  /** The covers that a suspension leaves without evidence. Only the first generation of a network before 0.6.0 has any. */
  refundedBySuspension: CoverTotal[]
  /** Whether the network's registry can stop a feed. */
  canStop: boolean
  /** Those of its feeds that the seats have stopped. */
  stoppedFeedIds: Hex[]
}

/** Lists each feed of an exposure once. */
export const feedIdsOf = ({ covers, repeatingFeeds }: Pick<Exposure, 'covers' | 'repeatingFeeds'>): Hex[] => [
  ...new Set([...covers.flatMap(({ needs }) => needs), ...repeatingFeeds].map(({ feedId }) => feedId)),
]

async function listRepeatingFeeds(network: Readable, component: Subject): Promise<Exposure['repeatingFeeds']> {
  const found = (await listStatedFeeds(network)).map(async ({ feedId, name, valuesSecured }) => {
    const feed = await readFeed(network, feedId)
    return feed && restsOn(feed, contentOf(component)) ? [{ feedId, name, valuesSecured }] : []
  })
  return (await Promise.all(found)).flat()
}

export async function readExposure(network: Readable, component: Subject): Promise<Exposure> {
  const [all, repeatingFeeds, isOld] = await Promise.all([
    listOpenCovers(network),
    listRepeatingFeeds(network, component),
    hasCappingRegistry(network),
  ])
  const covers = coversOn(all, component)
  const feedIds = isOld ? [] : feedIdsOf({ covers, repeatingFeeds })
  const stops = await Promise.all(feedIds.map(feedId => readStop(network, feedId)))
  return {
    covers,
    totals: sumCovers(covers),
    repeatingFeeds,
    refundedBySuspension: sumCovers(cappableCovers(covers, component, RECALLED)),
    canStop: !isOld,
    stoppedFeedIds: feedIds.filter((_, n) => stops[n]),
  }
}

/** Keeps the covers that need one of these feeds. */
export const coversOfFeeds = (covers: readonly OpenCover[], feedIds: readonly string[]): OpenCover[] =>
  narrowCovers(covers, ({ feedId }) => feedIds.includes(feedId))
