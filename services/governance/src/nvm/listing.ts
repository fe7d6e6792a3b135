/** Operators' bonds repay false evidence only in a listed pool. The seats list it, or before the hand-over the admin. */
import { actionCall, defineAction } from '@nexus/actions/action'
import { type Duty, type DutyContext, type DutyKind, toDuty } from '@nexus/actions/duty'
import { flagField, hashField } from '@nexus/actions/fields'
import { nameValue } from '@nexus/actions/names'
import { accessManagerAbi } from '@nexus/chain/abi/AccessManager'
import { railBookAbi } from '@nexus/chain/abi/RailBook'
import { parsePoolId } from '@nexus/cover/onchain/pools/ids'
import { canListPools, readListedAt } from '@nexus/cover/onchain/pools/listing'
import { coverIdOf, coverPoolsOf, tokenIdText } from '@nexus/cover/onchain/pools/read'
import type { UnlistedPool } from '@nexus/cover/onchain/pools/unlisted'
import { requireNoRefusal } from '@nexus/cover/sale/findings'
import type { ChainReader } from '@nexus/runtime/chain/reader'
import { readEvents } from '@nexus/runtime/events/read'
import { type Address, type Hex, isAddressEqual, toFunctionSelector } from 'viem'
import { encodeCall } from '../call.ts'
import { governanceOf } from '../contracts.ts'
import { listRails } from '../rail/list.ts'
import type { SeatView } from '../seats.ts'
import { readDelay } from './delay.ts'
import { lastVoteAt } from './last-vote.ts'
import { say } from './messages.ts'
import { pickEvents } from './pick-events.ts'
import { defineProposal } from './propose.ts'
import { isProposed, type Queue } from './standing.ts'

/** Few accounts list pools, so pages load the code that describes them only for those. */
const loadPools = () => import('@nexus/cover/onchain/pools/unlisted')

const fields = { pool: hashField(say('pool')), beyondBonds: flagField(say('beyondBonds')) }

/** @throws NexusError `no-such-pool`, `plans-exceed-bonds` */
async function planListing(chain: ChainReader, input: { pool: Hex; beyondBonds: boolean | undefined }) {
  const { checkListing, listPoolCall } = await loadPools()
  const poolId = parsePoolId(input.pool)
  const listedAt = await readListedAt(chain, poolId)
  if (listedAt === null && !input.beyondBonds) requireNoRefusal(await checkListing(chain, poolId))
  return { call: listPoolCall(chain, poolId), poolId, listedAt }
}

export const listPoolAsAdmin = defineAction({
  name: 'nvm.listPoolAsAdmin',
  title: say('listPool'),
  about: say('listPoolAbout'),
  who: say('listPoolWho'),
  done: say('listPoolDone'),
  fields,
  async plan({ chain }, input) {
    const { call, ...effects } = await planListing(chain, input)
    return { calls: [actionCall(say('listPoolCall', { pool: effects.poolId }), call)], effects }
  },
})

const proposeListing = defineProposal({
  name: 'nvm.listPool',
  title: say('proposeListing'),
  about: say('listPoolAbout'),
  fields,
  calls: async (chain, input) => [encodeCall((await planListing(chain, input)).call)],
})

const bySeat: DutyKind = { name: 'nvm.listPool', role: 'seat', action: proposeListing }
const byAdmin: DutyKind = { name: 'nvm.listPoolAsAdmin', role: 'admin', action: listPoolAsAdmin }
export const listingKinds = [bySeat, byAdmin]

/** Any contract can endorse a pool in the book, so only the timelocks of opened rails count. */
async function readEndorsedPools(chain: ChainReader, timelocks: readonly Address[]): Promise<Hex[]> {
  const { client, manifest } = chain
  if (!manifest.rails || timelocks.length === 0) return []
  const events = await readEvents(client, {
    address: manifest.rails.book,
    abi: pickEvents(railBookAbi, ['PoolEndorsed', 'EndorsementWithdrawn']),
    fromBlock: BigInt(manifest.deployedAtBlock),
    strict: true,
  })
  const { address } = coverPoolsOf(manifest)
  const own = events.filter(({ args }) => timelocks.includes(args.timelock) && isAddressEqual(args.pools, address))
  const lastSteps = new Map(own.map(event => [`${event.args.timelock} ${event.args.poolId}`, event]))
  return [...lastSteps.values()].flatMap(({ eventName, args }) =>
    eventName === 'PoolEndorsed' ? tokenIdText(args.poolId) : [],
  )
}

/**
 * Divides the pools that wait for their listing. The network's own are sold by one of `sellers` or by a rail, or endorsed by a rail.
 * Anybody can open the others, also to claim the bonds of operators who lie with him.
 */
export async function findPoolsToList(chain: ChainReader, now: number, sellers: readonly Address[]) {
  const unlisted = canListPools(chain.manifest) ? await (await loadPools()).findUnlistedPools(chain, now) : []
  if (unlisted.length === 0) return { own: [], others: [] }
  const timelocks = (await listRails(chain)).map(({ timelock }) => timelock)
  const endorsed = await readEndorsedPools(chain, timelocks)
  const isOwn = ({ poolId, seller }: UnlistedPool) =>
    endorsed.includes(poolId) || [...sellers, ...timelocks].some(one => isAddressEqual(one, seller))
  return { own: unlisted.filter(isOwn), others: unlisted.filter(pool => !isOwn(pool)) }
}

/** The last moment to act for the pool's first window, and then for its last. Undefined if it is too late for all. */
async function findDeadline({ chain, now }: DutyContext, poolId: Hex): Promise<number | undefined> {
  const { listPoolCall, readWindowEnds } = await loadPools()
  const { firstAt, lastAt } = await readWindowEnds(chain, poolId)
  const delay = chain.manifest.governance && (await readDelay(chain, [encodeCall(listPoolCall(chain, poolId))]))
  return [firstAt, lastAt].map(at => (delay === undefined ? at : lastVoteAt(at, delay))).find(at => now < at)
}

async function findOwnDuty(context: DutyContext, kind: DutyKind, poolId: Hex): Promise<Duty | undefined> {
  const deadline = await findDeadline(context, poolId)
  if (deadline === undefined) return undefined
  const name = await context.readItem(`the name of pool ${poolId}`, async () =>
    (await import('@nexus/cover/onchain/holders/cover-name')).readCoverName(context.chain, coverIdOf(poolId, 0)),
  )
  return toDuty(kind, poolId, {
    task: say('listPoolTask', { pool: nameValue(name, poolId) }),
    ifSilent: say('listPoolSilent'),
    deadline,
    page: `#/pool/${poolId}`,
    input: { pool: poolId },
  })
}

/** All pools of strangers are one duty, without a deadline or a chosen pool. So no stranger can cause a second notice. */
function findOthersDuty(kind: DutyKind, others: readonly UnlistedPool[]): Duty | undefined {
  const [largest] = others.toSorted((a, b) => Number(b.capitalAssets - a.capitalAssets))
  if (!largest) return undefined
  return toDuty(kind, 'others', {
    task: say('listOthersTask', { count: others.length, pool: largest.poolId }),
    headline: say('listOthers', { count: others.length }),
    ifSilent: say('listPoolSilent'),
    deadline: null,
    page: `#/pool/${largest.poolId}`,
    input: {},
  })
}

async function findDuties(context: DutyContext, kind: DutyKind, sellers: readonly Address[], queue?: Queue) {
  const { chain, now, readItem } = context
  const { own, others } = await findPoolsToList(chain, now, sellers)
  const isDue = ({ poolId }: UnlistedPool) =>
    !queue ||
    !isProposed(queue, (act, first) => act === 'PoolCompensation.listPool' && `${first}` === `${BigInt(poolId)}`)
  const duties = await Promise.all(
    own.filter(isDue).map(({ poolId }) => readItem(`pool ${poolId}`, () => findOwnDuty(context, kind, poolId))),
  )
  return [...duties, findOthersDuty(kind, others.filter(isDue))].filter(duty => duty !== undefined)
}

export const findListingDuties = (context: DutyContext, seats: readonly SeatView[], queue: Queue): Promise<Duty[]> =>
  findDuties(context, bySeat, [governanceOf(context.chain.manifest).safe, ...seats.map(({ owner }) => owner)], queue)

export async function findAdminListingDuties(context: DutyContext): Promise<Duty[]> {
  const { chain, account } = context
  const compensation = chain.manifest.contracts?.['PoolCompensation']
  if (!compensation) return []
  const [isAllowed] = await chain.client.readContract({
    address: chain.manifest.accessManager,
    abi: accessManagerAbi,
    functionName: 'canCall',
    args: [account, compensation, toFunctionSelector('listPool(uint256)')],
  })
  return isAllowed ? findDuties(context, byAdmin, [account]) : []
}
