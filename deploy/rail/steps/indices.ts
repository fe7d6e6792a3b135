/** A cover on other rails' evidence needs the schema of their consent, then the vote of each, and only then its capital. */
import { readCoverParts } from '@nexus/cover/onchain/pools/parts'
import { earliestSaleAt, listAbsentMembers } from '@nexus/cover/sale/index-consent'
import { consentSchemaId, registerConsentCall } from '@nexus/evidence/indices/consent'
import { findOwnPin } from '@nexus/evidence/indices/own-pin'
import type { IndexMember } from '@nexus/evidence/indices/pin'
import { cachedFeedReader } from '@nexus/evidence/onchain/feed'
import { listRails } from '@nexus/governance/rail/list'
import { formatUtcSeconds } from '@nexus/kit/time'
import { type Hex, isAddressEqual } from 'viem'
import { wait } from '../../engine/items.ts'
import { requireEas } from '../index-members.ts'
import type { Motion } from '../motion.ts'
import type { RailPool } from '../pools.ts'
import { fact, type RailItem, type RailStep, send } from '../step.ts'
import type { RailWorld } from '../world.ts'

/** An index that a pool pays on. */
interface PoolIndex {
  feedId: Hex
  gapDays: number
  /** The members that would not count, as things stand. */
  absent: readonly IndexMember[]
  /** From this time on, a member that leaves still counts. */
  boundFrom: number
}

const isOnIndex = ({ study }: RailPool): boolean => Boolean(study?.design.written.indexPin)

export const planIndices: RailStep = async world => {
  const pools = world.pools.filter(isOnIndex)
  if (pools.length === 0) return []
  const { registry, isRegistered } = await requireEas(world.network, consentSchemaId)
  const text = "register the schema of the members' consent with EAS"
  const call = { label: text, ...registerConsentCall(registry) }
  const registration: RailItem[] = isRegistered ? [] : [{ kind: 'change', text, run: clerk => send(clerk, [call]) }]
  return [...registration, ...(await Promise.all(pools.map(pool => listConsents(world, pool)))).flat()]
}

/** @returns undefined until the pool is open */
async function readIndices({ network }: RailWorld, { opened }: RailPool): Promise<PoolIndex[] | undefined> {
  if (!opened) return undefined
  const covers = await Promise.all(opened.terms.offers.map(offer => readCoverParts(network, offer)))
  const parts = covers.flatMap(cover => cover.parts)
  const readFeed = cachedFeedReader(network)
  const indices: PoolIndex[] = []
  for (const [feedId, own] of Map.groupBy(parts, ({ product }) => product.feedId)) {
    const feed = await readFeed(feedId)
    const pin = feed && findOwnPin(network, feed)
    if (!feed || !pin) continue
    const from = Math.max(...own.map(part => part.from))
    const absent = await listAbsentMembers(network, feed, pin, from)
    indices.push({ feedId, gapDays: pin.gapDays, absent, boundFrom: earliestSaleAt(from, pin) })
  }
  return indices
}

async function listConsents(world: RailWorld, pool: RailPool): Promise<RailItem[]> {
  const { name, salesEndAt } = pool
  const indices = world.now < salesEndAt ? await readIndices(world, pool) : undefined
  if (!indices) return []
  const rails = await listRails(world.network)
  return indices.flatMap(({ feedId, gapDays, absent }) => [
    fact(`${name} pays on the index ${feedId}, which waits ${gapDays} days for a silent member`),
    ...absent.map(member => {
      const id = rails.find(({ timelock }) => isAddressEqual(timelock, member.rail))?.id ?? member.rail
      return wait(
        `${name}: nothing is sold until rail ${id} has joined, and the sales end on ${formatUtcSeconds(salesEndAt)}: nexus rail join-index ${feedId} --rail ${id} --description REASON`,
      )
    }),
  ])
}

/**
 * Holds back the capital of a pool on an index until all members have joined. The pool's contract checks no consent, so a member
 * could buy from a funded pool, and join only if the forecast is dry.
 */
export async function holdCapital(world: RailWorld, pool: RailPool, capital: Motion): Promise<RailItem> {
  return isOnIndex(pool) ? dateCapital(world, pool, capital, await readIndices(world, pool)) : capital
}

/** Returns the capital's motion with its earliest time, or what it waits for. @param indices undefined until the pool is open */
export function dateCapital(
  { now, seconds }: Pick<RailWorld, 'now' | 'seconds'>,
  { name, startsAt }: Pick<RailPool, 'name' | 'startsAt'>,
  capital: Motion,
  indices: readonly Pick<PoolIndex, 'absent' | 'boundFrom'>[] | undefined,
): RailItem {
  if (now + seconds.min >= startsAt) return capital // the schedule says that it is too late
  if (!indices?.length || indices.some(({ absent }) => absent.length > 0))
    return wait(
      `${name}: once every member has joined its index, the clerk applies again, to ${capital.text}. That vote must be executed before ${formatUtcSeconds(startsAt)}`,
    )
  // Until then a member can still leave, and join again. A second vote must fit, in case the first fails.
  const boundFrom = Math.max(...indices.map(one => one.boundFrom))
  return boundFrom + 2 * seconds.usual < startsAt ? { ...capital, notBefore: boundFrom } : capital
}
