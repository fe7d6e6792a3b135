/** Who waits for an order. */
import type { Asset } from '@nexus/actions/asset'
import type { Line } from '@nexus/cover/runs/formats'
import type { Payer } from '@nexus/cover/runs/groups'
import { toOrder } from '@nexus/cover/runs/run'
import type { RunsView } from '@nexus/cover/runs/view'
import { max } from '@nexus/kit/bigint'
import type { Address, Hex } from 'viem'
import { currencyDecimals } from '../formats/currency.ts'
import { type Order, recipientIdOf } from '../formats/orders/order.ts'
import type { Template } from '../formats/template.ts'
import { eachPayee, type RegisteredPayee } from '../people/register/payees.ts'
import { ROUNDING_ASSETS, sumOf } from '../policies/local-currency/amounts.ts'
import { type Claim, type PastOrder, RATE_ALTERED } from '../policies/local-currency/claims.ts'
import { findLimits } from '../policies/local-currency/minimum.ts'
import { isRoundedUp } from '../policies/local-currency/price-claim.ts'
import { findRoundUpAmount } from '../policies/local-currency/rate-rule.ts'
import { spend } from '../policies/local-currency/spend.ts'
import type { DraftOrder } from '../store/batches.ts'
import { dustAssets, readAllOwed } from '../store/onchain/chain.ts'
import type { PayoutDeps } from './deps.ts'
import { belowMinimumText, type Funds } from './price.ts'
import { describeBlocking, findBlocking, listLastReturned } from './refusals.ts'
import { eachOriginLines, type ListedRun } from './runs/lines.ts'
import { openOtherPayments } from './runs/other-payments.ts'
import { listFundedGroups, readShares } from './runs/shares.ts'
import { readRuns } from './runs/view.ts'
import { openClaims, readHistories } from './single-orders/claims.ts'
import { listAccountOwners } from './single-orders/owners.ts'

/** Who acts for a programme's people, and who pays them. */
export interface PayoutTerms {
  initiator: Address
  approver: Address
  provider: Address
  template: Template
  asset: Asset
  wholeUnits?: boolean | undefined
}

export interface OwedSum {
  assets: bigint
  /** What is promised at published rates, with any rest, and the tokens that it takes. */
  promised?: { amount: bigint; assets: bigint }
  /** Why some of it gets no order now, although she is not held. */
  waits?: string
  /** All of it is what payments in part have left. */
  isRest?: boolean
}

export interface OwedPayout extends RegisteredPayee, OwedSum {}

/** Orders that are not on chain yet. */
export interface Ordered {
  orders: readonly DraftOrder[]
  listed?: ListedRun | undefined
}

interface PersonFunds {
  id: Hex
  assets: bigint
  funds: Funds
  /** The new orders that spend them. */
  orders: Order[]
  isBlocked: boolean
}

const BLOCKED = "the token blocks the group's account"

/** The tokens that are paid at the day's rate. */
export function dayAssetsOf({ assets, promised }: OwedSum, asset: Asset): bigint {
  const dayAssets = assets - (promised?.assets ?? 0n)
  return dayAssets > dustAssets(asset) ? dayAssets : 0n
}

async function* eachAccount(
  deps: PayoutDeps,
  view: RunsView | undefined,
  payer: Payer,
  { orders }: Ordered,
): AsyncGenerator<PersonFunds> {
  const { store, network } = deps
  const { initiator, approver, asset } = payer
  const owners = Array.from(await listAccountOwners(deps, view, payer), id => ({ initiator, approver, id }))
  const balances = await readAllOwed(network, owners, asset)
  if (!balances.some(Boolean)) return
  const histories = await readHistories(network)
  const readClaims = await openClaims(store, network, asset, histories)
  const ordered = Map.groupBy(
    orders.map(({ order }) => order),
    ({ recipientId }) => recipientId,
  )
  for (const [n, owner] of owners.entries()) {
    const assets = balances[n]
    if (!assets) continue
    const recipientId = recipientIdOf(owner)
    const funds = { ...(await readClaims(recipientId, assets)), earlier: histories.get(recipientId) ?? [] }
    yield { id: owner.id, assets, funds, orders: ordered.get(recipientId) ?? [], isBlocked: false }
  }
}

/** @param notes gets the reasons why people may be owed more */
async function* eachMember(
  deps: PayoutDeps,
  view: RunsView,
  payer: Payer,
  { listed }: Ordered,
  notes: Set<string>,
): AsyncGenerator<PersonFunds> {
  const origins = new Map((await listFundedGroups(deps, view, payer)).map(origin => [origin.id.toLowerCase(), origin]))
  async function* eachOf(originId: string, lines: readonly Line[]) {
    const origin = origins.get(originId)
    if (!origin) return
    origins.delete(originId)
    const shares = await readShares(deps, view, payer, origin)
    for (const note of shares.notes) notes.add(note)
    const byMember = Map.groupBy(lines, ({ member }) => member)
    for (const [id, { owedAssets }] of shares.members) {
      const orders = (listed && byMember.get(id)?.map(line => toOrder(listed.draft.run, line))) ?? []
      yield { id, assets: owedAssets, funds: shares.fundsOf(id), orders, isBlocked: shares.isBlocked }
    }
  }
  for (const [originId, lines] of listed ? eachOriginLines(listed) : []) yield* eachOf(originId, lines)
  for (const originId of origins.keys()) yield* eachOf(originId, [])
}

/**
 * Who has money on chain or a rest to get, also if she is held. It leaves out the two cents or less that rounding leaves behind.
 * @param ordered counts as paid
 * @returns also the sums of members whom the register lacks, and why people may be owed more
 */
export async function readOwedPayouts(
  deps: PayoutDeps,
  { initiator, approver, provider, asset, template, wholeUnits }: PayoutTerms,
  ordered: Ordered = { orders: [] },
): Promise<{ owed: OwedPayout[]; unregistered: OwedSum[]; notes: string[]; view: RunsView | undefined }> {
  const { store, vault, network } = deps
  const { currency } = template
  const payer = { initiator, approver, asset: asset.address }
  const step = wholeUnits ? 10n ** BigInt(currencyDecimals(currency)) : 1n
  const { minAmount } = findLimits(store, provider, template)
  const roundUpAmount = findRoundUpAmount(store, provider)
  const isTooSmall = (claim: Claim) => claim.amount < minAmount && !isRoundedUp(claim, roundUpAmount)
  const sums = new Map<Hex, OwedSum>()
  /** For each person who has funds without an order. */
  const returned = new Map<Hex, PastOrder[]>()

  function add({ id, assets: before, funds, orders, isBlocked }: PersonFunds): void {
    for (const order of orders) spend(funds, order, roundUpAmount)
    const assets = before - sumOf(orders, 'assets')
    const own = funds.claims.filter(({ rate }) => rate.currency === currency)
    const due = own.filter(claim => claim.amount >= step || isRoundedUp(claim, roundUpAmount))
    const dayAssets = assets - sumOf(own, 'assets')
    const isRounding = orders.some(order => dayAssets * order.amount < step * order.assets)
    if (due.length === 0 && (dayAssets <= dustAssets(asset) || isRounding)) return
    const sum = sums.get(id) ?? { assets: 0n, isRest: true }
    const parts = [
      ...own.map(claim => ({ ...claim, amount: max(0n, claim.amount) })),
      ...(sum.promised ? [sum.promised] : []),
    ]
    sum.assets += assets
    if (due.length > 0) sum.promised = { amount: sumOf(parts, 'amount'), assets: sumOf(parts, 'assets') }
    if (orders.length === 0 && assets > ROUNDING_ASSETS) sum.isRest = false
    if (isBlocked) sum.waits = BLOCKED
    else if (funds.isAltered) sum.waits = RATE_ALTERED
    else if (due.some(isTooSmall)) sum.waits ??= belowMinimumText(minAmount, currency)
    sums.set(id, sum)
    if (orders.length === 0) returned.set(id, listLastReturned(funds, funds.earlier).concat(returned.get(id) ?? []))
  }

  const view = await readRuns(network)
  const notes = new Set<string>()
  for await (const one of eachAccount(deps, view, payer, ordered)) add(one)
  if (view) for await (const one of eachMember(deps, view, payer, ordered, notes)) add(one)
  const others = view && openOtherPayments(network, view, payer)
  const owed: OwedPayout[] = []
  for await (const person of eachPayee(store, vault, sums)) {
    const { id, payee } = person
    const blocking = findBlocking(store, payee, returned.get(id)?.concat((await others?.findReturned(id)) ?? []) ?? [])
    owed.push({ ...person, assets: 0n, ...(blocking && { waits: describeBlocking(store, blocking) }), ...sums.get(id) })
    sums.delete(id)
  }
  return { owed, unregistered: [...sums.values()], notes: [...notes], view }
}
