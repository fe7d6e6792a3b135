import type { Hex } from '@nexus/kit/canonical'
import { NexusError } from '@nexus/kit/errors'
import type { FeedSpec } from '@nexus/kit/feed'
import { DAY, durationText, formatUtcSeconds } from '@nexus/kit/time'
import { countWindows, hasWindow } from '@nexus/runtime/pools/windows'
import type { SoldWindow } from '@nexus/runtime/unpaid/cover'
import { PUBLIC_LICENCES, SIGNED_SOURCE } from '../aep/eql.ts'
import { describeEntry, trustsAttestations } from '../indices/access.ts'
import { findMemberLevel, isIndexFeed } from '../indices/mark.ts'
import { readIndexPin } from '../indices/pin.ts'
import { readPackReference } from '../marketplace/reference.ts'
import { type FeedModel, findSeasonEnd } from '../packs/expression.ts'
import { datasetsOf, listDatasets } from '../packs/feed-sources.ts'
import { findGrid, gridPublisher } from '../packs/grid-sources.ts'
import { findTermsAddress, toListedAddress } from '../packs/publishers.ts'
import { hashAddress } from './addresses.ts'
import { isPeriod } from './repeats.ts'
import type { Scope } from './scope.ts'
import { contains, type FeedWindow, isInterimWindow, isScheduled, scheduleFor, statedWindows } from './windows.ts'

/** Why an operator does not do some work, and how it can. */
export interface Objection {
  reason: string
  remedy: string
}

export const objectionText = ({ reason, remedy }: Objection): string => `${reason}. ${remedy}`

/** A cover, sold or about to be offered. */
export type CoverWindow = Pick<
  SoldWindow,
  'feedId' | 'from' | 'to' | 'paysAnyReading' | 'windows' | 'interimSeconds' | 'pool'
>

/** The shortest time that a product can give for its evidence. */
const MIN_REPORT_SECONDS = 30 * DAY

/** An any-reading cover of the first version. Its contract pays on every signed window inside its period. */
const isExposed = ({ paysAnyReading, windows }: CoverWindow): boolean => paysAnyReading && !windows

/** Whether evidence of this window can pay a cover. */
export const paysOn = (cover: CoverWindow, window: FeedWindow): boolean =>
  contains(cover, window) && (isExposed(cover) || hasWindow(cover, window) || isInterimWindow(cover, window))

/** Operators act in a terminal, whichever face shows the objection. This spells what they are asked to allow. */
const allowCommand = (inputs: Record<string, string | true>): string =>
  [
    'nexus operator allow',
    ...Object.entries(inputs).map(([name, value]) => `--${name}${value === true ? '' : ` ${value}`}`),
  ].join(' ')
const allow = (inputs: Record<string, string | true>) => `Operators run: ${allowCommand(inputs)}`
/** Strangers write feeds. Their text never gets into a command that an operator may paste. */
const safeName = (name: string) => (/^\w[\w-]{0,63}$/.test(name) ? name : 'NAME')
const quoted = (text: string) => JSON.stringify(text.slice(0, 64))

export const budgetRemedy = ({ pool }: Pick<CoverWindow, 'pool'>): string =>
  allow(pool ? { pool: pool.id } : { 'max-packs-per-day': 'NUMBER' })

const OWN_FEED = 'A cover on other windows needs a feed of its own: give it another datasetVersion (--edition)'

const allowSchedule = ({ feedId, from, to }: FeedWindow) =>
  `${allow({ feed: feedId, from: formatUtcSeconds(from), to: formatUtcSeconds(to), 'window-hours': 'HOURS' })}, with the length of one reading as the cover was priced`

/** A feed of a marketplace pack is measured only if the operator has added the pack, and the feed states it truly. */
export function packObjection({ packs = [] }: Scope, feed: FeedSpec): Objection | undefined {
  const reference = readPackReference(feed)
  const added = packs.find(({ componentId }) => componentId === reference?.componentId)
  if (reference && !added)
    return {
      reason: 'its marketplace pack is not added',
      remedy: `Operators run: nexus pack add ${reference.componentId}`,
    }
  const misstated = packs.find(pack =>
    pack === added
      ? pack.authorBps !== reference?.authorBps
      : datasetsOf(feed).some(({ name }) => pack.datasets.includes(name)),
  )
  if (!misstated) return undefined
  return {
    reason: `the feed uses a marketplace pack, and does not state it with its author's share of ${misstated.authorBps / 100} %`,
    remedy: `Make the design with: nexus cover new --pack ${misstated.componentId}`,
  }
}

function indexObjections({ indices }: Scope, feed: FeedSpec): Objection[] {
  try {
    const pin = readIndexPin(feed)
    if (!pin || (indices && trustsAttestations(pin, indices.attestations))) return []
    const reason = indices
      ? `the attestation service ${pin.attestations} is not known`
      : 'indices over rails are not read'
    return [{ reason, remedy: `Operators upgrade Nexus, and add to "sources": ${describeEntry(pin)}` }]
  } catch (error) {
    if (!(error instanceof NexusError)) throw error
    return [{ reason: error.message, remedy: 'Make the cover again from its rail file' }]
  }
}

/** Objections to computing a feed at all: its code, its datasets and their hosts. */
export function feedObjections(scope: Scope, feedId: Hex, feed: FeedSpec): Objection[] {
  const ofPack = packObjection(scope, feed)
  if (ofPack) return [ofPack]
  const objections: Objection[] = []
  if (scope.feeds && !scope.feeds.includes(feedId))
    objections.push({ reason: 'the feed is not on the list of feeds', remedy: allow({ feed: feedId }) })
  if (!scope.code.includes(feed.modelCodeHash) || !scope.code.includes(feed.source.codeHash))
    objections.push({
      reason: `model ${quoted(feed.model)} ${feed.modelVersion.slice(0, 16)} or its parser is not installed`,
      remedy: 'Operators upgrade to the version of Nexus that the cover was designed with',
    })
  if (isIndexFeed(feed)) return [...objections, ...indexObjections(scope, feed)]
  for (const source of listDatasets(feed)) {
    const [name, address] = [source.dataset, findTermsAddress(feed, source)]
    const dataset = scope.datasets.find(one => one.name === name)
    const grid = gridPublisher(findGrid(feed, source))
    if (scope.grids?.some(one => one.name === grid)) continue
    if (dataset && address && scope.addresses?.includes(hashAddress(name, toListedAddress(address)))) continue
    const host = address && URL.canParse(address.url) ? new URL(address.url).host : undefined
    const isSigned = source.adapter === SIGNED_SOURCE
    const listing = { [isSigned ? 'receiver' : 'source']: `${safeName(name)}=${host || isSigned ? 'URL' : 'FILE'}` }
    const remedy = allow(listing)
    if (!dataset)
      objections.push({
        reason: `the dataset ${quoted(name)} is not listed`,
        remedy: grid
          ? `Operators list ${grid} under "sources" with "kind": "grid" (docs/reference/sources.md). Or: ${remedy}`
          : remedy,
      })
    else if (address?.isTable && dataset.host && (scope.addresses || host !== dataset.host))
      objections.push({
        reason: `the terms read the dataset ${quoted(name)} at ${JSON.stringify(address.url.slice(0, 500))}, which is not listed`,
        remedy: allow({ ...listing, also: true }),
      })
    else if (host && dataset.host && host !== dataset.host && host !== dataset.replaces)
      objections.push({
        reason: `the dataset ${quoted(name)} is read from ${dataset.host}, not ${quoted(host)}`,
        remedy: `If that is a mirror, operators add "replaces" to its entry in "sources". Otherwise: ${remedy}`,
      })
  }
  // Several variables can be of one dataset.
  return [...new Map(objections.map(objection => [objection.reason, objection])).values()]
}

/** The objection if evidence of a feed cannot reach the level that a cover demands (standards/eql.md). */
export function levelObjection(scopes: readonly Scope[], feed: FeedSpec, minEql: number): Objection | undefined {
  const reason = (why: string) => `the cover pays only on evidence of level ${minEql}, and ${why}`
  const lower = (level: number) => `Publish the design with --min-eql ${level}`
  if (minEql > 1 && feed.uncertainty === null)
    return { reason: reason('its feed states no uncertainty'), remedy: lower(1) }
  const ofMembers = findMemberLevel(feed)
  if (minEql > ofMembers)
    return { reason: reason(`its index accepts a member's evidence of level ${ofMembers}`), remedy: lower(ofMembers) }
  if (minEql > 3 && feed.source.adapter !== SIGNED_SOURCE)
    return { reason: reason('only signed readings of stations reach that'), remedy: lower(3) }
  if (isIndexFeed(feed)) return undefined
  // The licence of whoever builds the pack counts, so one operator with an open one may be enough.
  const open = scopes.flatMap(scope =>
    [...scope.datasets, ...(scope.grids ?? [])].filter(({ licence }) => PUBLIC_LICENCES.has(licence)),
  )
  const closed = listDatasets(feed).find(
    source => !open.some(({ name }) => name === source.dataset || name === gridPublisher(findGrid(feed, source))),
  )
  if (minEql < 3 || !closed || scopes.length === 0) return undefined
  return {
    reason: reason(`no operator has the dataset ${quoted(closed.dataset)} under an open licence`),
    remedy: `${lower(2)}, or: ${allow({ source: `${safeName(closed.dataset)}=FILE`, licence: 'ID' })}`,
  }
}

/**
 * The objection to signing one window. An exposed cover pays on every signed window inside its own, so whoever picks the window picks
 * the payout (INV-REL-17). A product that states its windows is safe from others, but nobody needs them signed unless a cover names them.
 * @param sold open covers; those on other feeds are ignored
 */
export function windowObjection(
  scope: Scope,
  feed: FeedModel,
  window: FeedWindow,
  sold: readonly CoverWindow[],
): Objection | undefined {
  // Contracts read a repeating feed's newest anchor, whatever its window is.
  const repeat = scope.repeats?.find(({ feedId }) => feedId === window.feedId)
  if (repeat)
    return isPeriod(repeat, window)
      ? undefined
      : { reason: `the feed is signed only for each ${repeat.period} from ${repeat.firstDay}`, remedy: OWN_FEED }
  const exposed = sold.filter(cover => isExposed(cover) && contains(cover, window))
  const listed = scope.schedules.filter(schedule => contains(schedule, window))
  const schedules = listed.length > 0 ? listed : exposed.flatMap(cover => scheduleFor(scope, feed, cover) ?? [])
  const broken = schedules.find(schedule => !isScheduled(schedule, window))
  if (broken)
    return {
      reason: `in this period, the feed is signed only for windows of ${durationText(broken.windowSeconds)}, every ${durationText(broken.stepSeconds)} from ${formatUtcSeconds(broken.from)}`,
      remedy: `${OWN_FEED}. If it is sold already, operators choose between the two, and can take the list back with ${allowCommand({ remove: true })}`,
    }
  if (schedules.length > 0) return undefined
  // Before a season ends, only a feed that knows its end can state what is certain.
  const isSound = (cover: CoverWindow) => !isInterimWindow(cover, window) || findSeasonEnd(feed, window) === cover.to
  const buyers = sold.filter(cover => !isExposed(cover) && paysOn(cover, window) && isSound(cover))
  const stated = buyers.length === 0 ? sold.find(cover => cover.windows && contains(cover, window)) : undefined
  if (stated?.windows)
    return {
      reason: `the cover of this period counts only windows of ${durationText(stated.windows.lengthSeconds)}, every ${durationText(stated.windows.stepSeconds)} from ${formatUtcSeconds(stated.from)}`,
      remedy: 'An observatory measures those by itself. Another window is signed once a cover on it is sold',
    }
  // Nobody has listed the exposed covers. They must not be paid on a window that was offered after them, nor stop one that was offered before.
  if (buyers.some(({ pool }) => pool && scope.pools.includes(pool.id))) return undefined
  const offeredIn = buyers.reduce((min, cover) => Math.min(min, openedInBlock(cover)), Number.POSITIVE_INFINITY)
  const older = exposed.find(cover => offeredIn === Number.POSITIVE_INFINITY || openedInBlock(cover) <= offeredIn)
  if (!older) return undefined
  const pool = buyers.find(cover => cover.pool)?.pool
  return {
    reason: 'a cover on this feed pays on any reading of this period, and its windows are not listed',
    remedy: pool
      ? `If that cover is a stranger's, and may be paid on this window too: ${allow({ pool: pool.id })}`
      : allowSchedule(older),
  }
}

/** Covers of the earlier books were bound by an approved underwriter: they rank before every pool. */
const openedInBlock = ({ pool }: CoverWindow): number => pool?.openedInBlock ?? -1

/** All objections to measuring a cover. @param sold open covers, with or without this one */
export function coverObjections(
  scope: Scope,
  feed: FeedSpec,
  cover: CoverWindow,
  sold: readonly CoverWindow[],
): Objection[] {
  const objections = feedObjections(scope, cover.feedId, feed)
  const { pool } = cover
  if (pool && scope.assets && !scope.assets.includes(pool.asset) && !scope.pools.includes(pool.id))
    objections.push({
      reason: `the pool's token ${pool.asset} is not listed`,
      remedy: `Keepers add the token to chain.assets. ${allow({ pool: pool.id })}`,
    })
  else if (scope.maxPacksPerDay === 0 && !isListed(scope, cover))
    objections.push({
      reason: 'only listed pools are measured',
      remedy: budgetRemedy(cover),
    })
  else if (!isListed(scope, cover)) objections.push(...tooManyWindows(scope, cover))
  if (!isExposed(cover)) objections.push(...statedObjections(scope, feed, cover, sold))
  else if (!scheduleFor(scope, feed, cover)) objections.push(unlistedObjection(cover, sold))
  return objections
}

/** One reading counts as evidence, so a cover that is measured in part loses its premium and may miss its payout. */
function tooManyWindows({ maxPacksPerDay }: Scope, cover: CoverWindow): Objection[] {
  if (maxPacksPerDay === null || !cover.windows) return []
  const count = countWindows(cover)
  const seconds = cover.to - (cover.from + cover.windows.lengthSeconds) + MIN_REPORT_SECONDS
  if (count * DAY <= maxPacksPerDay * seconds) return []
  const reason = `the cover has ${count} windows, and ${maxPacksPerDay} unlisted packs a day may not measure them before its deadline`
  return [{ reason, remedy: budgetRemedy(cover) }]
}

/** The objection to the first window of a cover that is not signed. Only a list or an exposed cover can be in its way. */
function statedObjections(scope: Scope, feed: FeedSpec, cover: CoverWindow, sold: readonly CoverWindow[]): Objection[] {
  const overlaps = ({ feedId, from, to }: FeedWindow) => feedId === cover.feedId && from < cover.to && cover.from < to
  const near = [...sold.filter(overlaps), cover]
  if (!near.some(isExposed) && !scope.schedules.some(overlaps)) return []
  for (const window of statedWindows(cover)) {
    const objection = windowObjection(scope, feed, window, near)
    if (objection) return [objection]
  }
  return []
}

/** A list of windows would stop the older covers of the same feed and period, so nobody is told to make one then. */
function unlistedObjection(cover: CoverWindow, sold: readonly CoverWindow[]): Objection {
  const reason = 'the cover pays on any reading, and its windows are not listed'
  const older = sold.find(one => !isExposed(one) && contains(cover, one) && openedInBlock(one) < openedInBlock(cover))
  if (!older) return { reason, remedy: allowSchedule(cover) }
  const owner = older.pool ? `pool ${older.pool.id}` : 'a policy'
  return { reason: `${reason}. Listing them would leave ${owner} without evidence`, remedy: OWN_FEED }
}

/**
 * Whether the operator has agreed to this work, so that it does not count against `maxPacksPerDay`. A listed feed is not enough:
 * strangers can sell any number of windows on it.
 */
export const isListed = (scope: Scope, work: FeedWindow & Pick<CoverWindow, 'pool'>): boolean =>
  (work.pool !== undefined && scope.pools.includes(work.pool.id)) ||
  scope.schedules.some(schedule => contains(schedule, work)) ||
  (scope.repeats ?? []).some(({ feedId }) => feedId === work.feedId)
