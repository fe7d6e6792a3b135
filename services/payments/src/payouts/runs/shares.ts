/** What the members of a group are owed, and at which rate. It is read from the chain and its lists, so a restored book orders nothing twice. */
import { balanceOf, listReturns, readBasis } from '@nexus/cover/runs/funding'
import { accountOf, type Origin, type Payer, sourceIdOf } from '@nexus/cover/runs/groups'
import { findGroup, listOrigins, requireRun } from '@nexus/cover/runs/history'
import { recipientIdOf } from '@nexus/cover/runs/order'
import { type EarlierLine, type MemberOwed, readOwed } from '@nexus/cover/runs/owed'
import { isMarked } from '@nexus/cover/runs/rule'
import { toOrder } from '@nexus/cover/runs/run'
import { readStates } from '@nexus/cover/runs/states'
import type { RunsView } from '@nexus/cover/runs/view'
import type { Store } from '@nexus/runtime/database/sqlite'
import { type Hex, zeroHash } from 'viem'
import { dueAmounts, sumOf } from '../../policies/local-currency/amounts.ts'
import {
  type AccountClaims,
  fitClaims,
  type PastOrder,
  readResult,
  toClaim,
} from '../../policies/local-currency/claims.ts'
import { findOfferRate, isIntact, listExceptions } from '../../policies/local-currency/offer-rates.ts'
import { findOffer } from '../../policies/offers/records.ts'
import type { Sale } from '../../policies/premiums/sale-types.ts'
import { isBought } from '../../policies/status.ts'
import type { PayoutDeps } from '../deps.ts'
import type { Funds } from '../price.ts'
import { hasSaleEnded, isBlocked, isCoverIn } from './group-checks.ts'
import { toPastOrder } from './other-payments.ts'
import { listMemberLists } from './view.ts'

export const groupIdOf = ({ initiator, approver }: Payer, origin: Origin): Hex =>
  recipientIdOf({ initiator, approver, id: sourceIdOf(origin) })

/** Undefined for a list whose account the token blocks, because only collecting its money tells how much that is. */
async function readUnblockedBasis(network: PayoutDeps['network'], view: RunsView, payer: Payer, origin: Origin) {
  try {
    return await readBasis(view, payer, origin)
  } catch (error) {
    if (await isBlocked(network, view, payer, sourceIdOf(origin))) return undefined
    throw error
  }
}

function describeBlocked(store: Store, view: RunsView, payer: Payer, origin: Origin): string {
  const cover = findGroup(view, payer, origin.id)?.cover
  const place = cover && findOffer(store, cover)?.place
  const group = cover ? `the group of the offer ${place ? `"${place}" (${cover})` : cover}` : `the list ${origin.id}`
  const account = accountOf(view.payoutRuns, { ...payer, id: sourceIdOf(origin) })
  return `The token blocks the account ${account}, so ${group} is not paid: ask the token's issuer to free it`
}

/** The groups that may owe something. Those that the book does not know come last: a stranger's must not fill a run. */
export async function listFundedGroups(
  { store, vault, network }: PayoutDeps,
  view: RunsView,
  payer: Payer,
): Promise<Origin[]> {
  const { own = [], other = [] } = Object.groupBy(listOrigins(view, payer), origin =>
    store.get('SELECT cover FROM sale_groups WHERE groupId = ?', groupIdOf(payer, origin)) ? 'own' : 'other',
  )
  const hasReturns = listReturns(view, payer).length > 0
  const funded: Origin[] = []
  for (const origin of [...own, ...listMemberLists(vault, payer), ...other]) {
    const cover = findGroup(view, payer, origin.id)?.cover
    if (cover && !own.includes(origin) && !(await isCoverIn(network, cover, payer.asset))) continue
    const basis = await readUnblockedBasis(network, view, payer, origin)
    if (basis && (hasReturns ? basis.receivedAssets : balanceOf(view, payer, origin, basis)) === 0n) continue
    if (!cover || (await hasSaleEnded(network, view.payoutRuns, cover))) funded.push(origin)
  }
  return funded
}

/** By member, in local money. */
function readSumsInsured(store: Store, groupId: Hex): Map<Hex, bigint> {
  const sums = new Map<Hex, bigint>()
  const sql = 'SELECT member, sumAmount, state, boughtMs FROM sales WHERE groupId = ?'
  for (const sale of store.all<Pick<Sale, 'state' | 'boughtMs'> & { member: Hex; sumAmount: string }>(sql, groupId))
    sums.set(sale.member, (sums.get(sale.member) ?? 0n) + (isBought(sale) ? BigInt(sale.sumAmount) : 0n))
  return sums
}

type ClaimFinder = (id: Hex, owed: MemberOwed, earlier: readonly PastOrder[]) => AccountClaims

const atDayRate: ClaimFinder = (_, { owedAssets }) => ({ claims: [], dayAssets: owedAssets, isAltered: false })

async function openGroupClaims(
  { store, network }: PayoutDeps,
  view: RunsView,
  payer: Payer,
  origin: Origin,
): Promise<ClaimFinder> {
  const group = findGroup(view, payer, origin.id)
  const rate = group && findOfferRate(store, group.cover)
  if (!rate) return atDayRate
  if (!(await isIntact(store, rate))) return () => ({ claims: [], dayAssets: 0n, isAltered: true })
  if (rate.chainId !== view.chainId || rate.asset !== payer.asset.toLowerCase()) return atDayRate
  const result = await readResult(network, rate.cover)
  const sums = readSumsInsured(store, groupIdOf(payer, origin))
  const exceptions = new Set(listExceptions(store, rate.cover))
  /** As `findOrderRate`: only somebody who has bought here. A restored book can lack her last sale. */
  function hasRate(id: Hex): boolean {
    if (exceptions.size === 0 && sums.has(id)) return true
    const recipientId = recipientIdOf({ ...payer, id })
    return (
      !exceptions.has(recipientId) &&
      store.get('SELECT id FROM sales WHERE recipientId = ? LIMIT 1', recipientId) !== undefined
    )
  }
  return (id, owed, earlier) => {
    if (!hasRate(id)) return atDayRate(id, owed, earlier)
    const promised = dueAmounts(result, sums.get(id) ?? 0n).totalAmount
    const claims = fitClaims([toClaim(rate, owed.entitledAssets, promised, earlier, result.hasEnded)], owed.owedAssets)
    return { claims, dayAssets: owed.owedAssets - sumOf(claims, 'assets'), isAltered: false }
  }
}

export interface Shares {
  /** Those who are owed something. */
  members: ReadonlyMap<Hex, MemberOwed>
  fundsOf(member: Hex): Funds
  /** The token refuses to move the group's money. */
  isBlocked: boolean
  /** Say why members may be owed more. */
  notes: string[]
}

const noFunds = (): Funds => ({ claims: [], dayAssets: 0n, isAltered: false, earlier: [] })

/** Read one group after the other: the result holds all of its members. */
export async function readShares(deps: PayoutDeps, view: RunsView, payer: Payer, origin: Origin): Promise<Shares> {
  const { store, network } = deps
  if (!(await readUnblockedBasis(network, view, payer, origin))) {
    const note = `${describeBlocked(store, view, payer, origin)}. Its money is in no total here`
    return { members: new Map(), fundsOf: noFunds, isBlocked: true, notes: [note] }
  }
  const { members, unread, shortAssets } = await readOwed(view, payer, origin)
  for (const [id, { owedAssets }] of members) if (owedAssets === 0n) members.delete(id)
  const findClaims = members.size > 0 ? await openGroupClaims(deps, view, payer, origin) : atDayRate
  const notes = unread
    .slice(0, 1)
    .map(
      hash =>
        `Some people may be owed more, because the list ${hash} cannot be read: check the operators' stores, and order again`,
    )
  if (shortAssets > 0n)
    notes.push(
      `The group ${origin.id} lacks ${shortAssets} base units that a wrong run took, so each member gets less until they are returned`,
    )
  const blocked = members.size > 0 && (await isBlocked(network, view, payer, sourceIdOf(origin)))
  if (blocked) notes.push(describeBlocked(store, view, payer, origin))
  const returned = new Map<EarlierLine, PastOrder>()
  for (const { lines } of members.values())
    for (const line of lines.filter(({ state }) => state === 'returned')) {
      const states = await readStates(view, line.runId)
      const returnedAt = states.stepOf(line.number)?.at.blockNumber ?? 0n
      const takesUp = ({ replaces, runId }: EarlierLine) =>
        replaces !== zeroHash && requireRun(view, runId).opened.blockNumber > returnedAt
      // Earlier releases named a returned line only if it was her last, so their runs do not show what was taken up.
      const isOutstanding = isMarked(line.run) && !lines.some(takesUp)
      returned.set(line, { ...toPastOrder(view, line.runId, line, states), isOutstanding })
    }
  function fundsOf(id: Hex): Funds {
    const owed = members.get(id)
    if (!owed) return noFunds()
    const earlier = owed.lines.map(line => returned.get(line) ?? { order: toOrder(line.run, line), state: line.state })
    return { ...findClaims(id, owed, earlier), earlier }
  }
  return { members, fundsOf, isBlocked: blocked, notes }
}
