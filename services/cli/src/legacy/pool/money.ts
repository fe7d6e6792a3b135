import { amountText, parseAmount } from '@nexus/actions/asset'
import { leaveCalls, payOutCall, sharesFor, withdrawCalls } from '@nexus/cover/legacy/pool/calls'
import {
  type Holding,
  holdingsOf,
  type LayerName,
  type PoolView,
  readSeasonStart,
  readyAssets,
  viewPool,
} from '@nexus/cover/legacy/pool/read'
import { inputError, tryAgainError } from '@nexus/kit/errors'
import { formatUtcSeconds } from '@nexus/kit/time'
import type { Address } from 'viem'
import { type Row, rows } from '../../shared/output.ts'
import { type Deps, type Plan, simulate } from '../../shared/write.ts'

/** @throws NexusError `no-layers`: a pool without seasons has none */
function sharesOf(pool: PoolView, layer: LayerName | undefined): Address {
  if (pool.kind === 'seasons') return pool.layers[layer ?? 'senior'].shares
  if (layer === undefined) return pool.address
  throw inputError('no-layers', `${pool.name} has no ${layer} layer: leave out --layer`, { pool: pool.address })
}

/** Between seasons the money comes at once; else it is asked for. @throws NexusError `not-held` */
export async function planLeave(
  deps: Deps,
  address: Address,
  { amount, layer }: { amount?: string; layer?: LayerName },
): Promise<Plan> {
  const { network, account } = deps
  const pool = await viewPool(network, address)
  const contract = sharesOf(pool, layer)
  const holding = (await holdingsOf(network, pool, account.address)).find(one => one.contract === contract)
  if (!holding) throw new Error(`${contract} is no layer of ${address}`)
  const money = (assets: bigint) => amountText(assets, pool.asset)
  const wanted = amount === undefined ? holding.assets : parseAmount(amount, pool.asset)
  if (holding.shares === 0n || wanted === 0n || wanted > holding.assets)
    throw inputError(
      'not-held',
      `${account.address} has ${money(holding.assets)} in ${layerText(pool, holding)}${wanted > holding.assets ? `, not ${money(wanted)}` : ': there is nothing to take out'}`,
      { account: account.address, assets: holding.assets },
    )
  const shares = amount === undefined ? holding.shares : await sharesFor(network, holding, wanted)
  const calls = leaveCalls(pool, holding, shares, account.address)
  const isAtOnce = calls.length > 1
  await simulate(deps, calls[0])
  const from = pool.kind === 'seasons' ? pool.paysOutAt : pool.now + pool.noticeSeconds
  const tryAgainAt = isAtOnce ? null : formatUtcSeconds(from)
  const text = rows(`Leave ${layerText(pool, holding)}`, [
    ['amount', `${money(wanted)}${isAtOnce ? '' : ' at present; gains and losses until the payout count'}`],
    ['paid', isAtOnce ? 'at once' : `with \`nexus pool collect\`, from ${tryAgainAt} or later`],
    ...(isAtOnce ? [] : ([['note', 'this cannot be taken back']] as const)),
  ])
  const effects = { pool: address, layer: holding.layer, assets: wanted, shares, withdrawFrom: tryAgainAt }
  return { calls, effects, text }
}

const layerText = ({ name }: PoolView, { layer }: Holding): string => (layer ? `the ${layer} layer of ${name}` : name)

/** Takes out all that is ready, of both layers. @throws NexusError `nothing-ready` (exit 75, or 2 where nothing will come) */
export async function planWithdraw(deps: Deps, address: Address): Promise<Plan> {
  const who = deps.account.address
  const pool = await viewPool(deps.network, address)
  const holdings = await holdingsOf(deps.network, pool, who)
  const calls = withdrawCalls(holdings, who)
  const [first] = calls
  if (!first) throw nothingReady(pool, holdings)
  await simulate(deps, first)
  const assets = holdings.reduce((sum, holding) => sum + readyAssets(holding), 0n)
  const text = rows(`Withdraw from ${pool.name}`, [
    ['amount', `${amountText(assets, pool.asset)}, to ${who}`],
    ...calls.map(({ label }, n): Row => [`call ${n + 1}`, label]),
  ])
  return { calls, effects: { pool: address, assets }, text }
}

function nothingReady(pool: PoolView, holdings: readonly Holding[]) {
  const times = holdings.flatMap(({ leaving }) => leaving.map(({ from }) => from))
  if (times.length === 0)
    return inputError('nothing-ready', 'nothing is ready to withdraw: ask for it first, with `nexus pool leave`')
  const from = Math.min(...times)
  const tryAgainAt = formatUtcSeconds(from)
  const when =
    from > pool.now
      ? `Try again from ${tryAgainAt}`
      : pool.kind === 'seasons'
        ? 'The season can be paid out now: run `nexus pool pay-out`, then try again'
        : 'Policies still need the capital. Try again later'
  return tryAgainError('nothing-ready', `nothing is ready to withdraw yet. ${when}`, { tryAgainAt })
}

/** Ends a season that is over, and opens the next. */
export async function planPayOut(deps: Deps, address: Address): Promise<Plan> {
  const pool = await viewPool(deps.network, address)
  if (pool.kind === 'queue')
    throw inputError('no-seasons', `${pool.name} has no seasons: everyone leaves when they want`, { pool: address })
  if (pool.phase === 'open')
    throw inputError('no-season', `season ${pool.season} has not started: there is nothing to pay out`, {
      pool: address,
    })
  const call = payOutCall(address)
  const nextSeason = Number(await simulate(deps, call)) // what `payOut` returns
  const startsAt = await readSeasonStart(deps.network, address, nextSeason)
  const text = rows(`Pay out season ${pool.season} of ${pool.name}`, [
    ['who asked to leave', 'can withdraw'],
    ['the others', `stay for season ${nextSeason}, and can still leave until ${formatUtcSeconds(startsAt)}`],
  ])
  return { calls: [call], effects: { pool: address, season: pool.season, nextSeason }, text }
}
