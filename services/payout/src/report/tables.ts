import { type Asset, assetAt } from '@nexus/actions/asset'
import { trimDecimal, unscaleDecimal } from '@nexus/kit/decimal'
import { formatUtcSeconds } from '@nexus/kit/time'
import { blockTimes } from '@nexus/runtime/chain/reader'
import type { Address } from 'viem'
import { complaintsIn, disputesIn, readMeasurements } from './cases.ts'
import {
  type Blocks,
  type Chain,
  CLIMATE_RISK,
  CLIMATE_VERSION,
  type Facts,
  type MoneyFact,
  type MoneyKind,
  type Place,
  type ReportVersion,
  readGenerations,
  UNKNOWN,
} from './facts.ts'
import { readConfirmed } from './orders.ts'
import { paymentsIn } from './people.ts'
import { describeCauses, describeReason } from './reasons.ts'
import { describeResults } from './results.ts'

/** Amounts are decimals in the token that `unit` names. Times are RFC 3339, in UTC. */
export type Row = Record<string, string | number | null>

export const tableNames = [
  'pools',
  'covers',
  'premiums',
  'payouts',
  'payments',
  'capital',
  'orders',
  'disputes',
  'complaints',
  'wrong',
] as const
export type TableName = (typeof tableNames)[number]
export type Tables = Record<TableName, Row[]>

interface Form {
  version: ReportVersion
  isOfAllPools: boolean
}

/** Every fact of a period, in rows that people can read and spreadsheets can add up. They name no account, but the two sides of a payment for results. */
export async function tablesOf(
  chain: Chain,
  blocks: Blocks,
  facts: Facts,
  form: Form = { version: 1, isOfAllPools: true },
): Promise<Tables> {
  const timeOf = blockTimes(chain)
  const amount = (assets: bigint, asset: Asset) => ({ amount: decimalOf(assets, asset), unit: asset.symbol })
  const rowsOf = <T extends Place>(places: readonly T[], cells: (place: T, time: number) => Row): Promise<Row[]> =>
    Promise.all(
      places.map(async place => {
        const time = await timeOf(place.block)
        return { time: formatUtcSeconds(time), ...cells(place, time), transaction: place.tx }
      }),
    )

  const measurements = await readMeasurements(chain, blocks)
  const covers = new Map(facts.covers.map(cover => [cover.id, cover]))
  const money = facts.money.filter(({ block }) => block >= blocks.first)
  const payoutsOf = Map.groupBy(
    facts.money.filter(({ kind }) => kind === 'payout due'),
    ({ cover }) => cover,
  )
  function findEarlier(payout: MoneyFact): MoneyFact | undefined {
    const all = payoutsOf.get(payout.cover) ?? []
    return all[all.indexOf(payout) - 1]
  }
  const moneyRows = (...kinds: MoneyKind[]) =>
    rowsOf(
      money.filter(({ kind }) => kinds.includes(kind)),
      (fact, time) => {
        const { kind, asset, assets, pool, cover, aepId } = fact
        const measured = aepId && measurements.get(aepId)?.to
        const paying = form.version > 1 && kind === 'payout due' && cover ? covers.get(cover) : undefined
        return {
          ...{ what: kind, ...amount(assets, asset), pool, cover: cover ?? null },
          ...(kind === 'payout due'
            ? { evidence: aepId ?? null, days: measured ? daysOf(time - measured) : null }
            : {}),
          ...(cover ? { peril: covers.get(cover)?.peril ?? null } : {}),
          ...(cover && form.version >= CLIMATE_VERSION && { [CLIMATE_RISK]: covers.get(cover)?.climateRisk ?? null }),
          ...(paying && describeReason(paying, measured)),
          ...(paying && form.version > 3 && describeCauses(paying, fact, findEarlier(fact), measurements)),
        }
      },
    )
  const payments = await paymentsIn(chain, blocks, money)
  const confirmed = await readGenerations(chain, one =>
    readConfirmed(one, blocks, form.version, form.isOfAllPools ? null : facts.money),
  )
  const [orders, runs] = [confirmed.flatMap(one => one.orders), confirmed.flatMap(one => one.runs)]
  const disputes = await readGenerations(chain, one => disputesIn(one, blocks))
  const complaints = (await readGenerations(chain, one => complaintsIn(one, blocks))).flatMap((cases, n) =>
    cases.map(one => ({ ...one, complaint: n === 0 ? `${one.caseId}` : `${one.caseId} of generation ${n + 1}` })),
  )
  const tokens = new Map<Address, Asset>()
  if (form.version > 1)
    for (const { token } of [...orders, ...runs]) tokens.set(token, tokens.get(token) ?? (await assetAt(chain, token)))
  const numberOf = numbers(
    [...payments, ...orders, ...runs.flatMap(({ lines }) => lines ?? [])].map(({ account }) => account),
  )
  const openings = new Map(
    await Promise.all([...orders, ...runs].map(async ({ openedAt }) => [openedAt, await timeOf(openedAt)] as const)),
  )
  const daysSince = (block: bigint, time: number) => daysOf(time - (openings.get(block) ?? time))
  const orderRows = await rowsOf(orders, ({ order, openedAt, account, token, assets }, time) => {
    const asset = tokens.get(token)
    return { order, account: numberOf(account), days: daysSince(openedAt, time), ...(asset && amount(assets, asset)) }
  })
  const runRows = await rowsOf(runs, ({ runId, openedAt, token, lines }, time) => {
    const asset = tokens.get(token)
    const row = { order: runId, account: lines && numberOf(lines.account), days: daysSince(openedAt, time) }
    if (!asset) return row
    return lines
      ? { ...row, ...amount(lines.assets, asset), payments: lines.payments, people: lines.people }
      : { ...row, amount: UNKNOWN, unit: asset.symbol, payments: UNKNOWN, people: UNKNOWN }
  })
  return {
    pools: facts.pools.map(({ pool, asset, heldBefore, heldAssets }) => ({
      ...{ pool, before: decimalOf(heldBefore, asset), ...amount(heldAssets, asset) },
    })),
    covers: facts.covers.map(({ id, name, pool, asset, peril, place, from, to, holders, atRiskAssets, ...rest }) => ({
      cover: id,
      pool,
      peril,
      ...(form.version >= CLIMATE_VERSION && { [CLIMATE_RISK]: rest.climateRisk ?? null }),
      data: place,
      from: formatUtcSeconds(from),
      to: formatUtcSeconds(to),
      holders: holders ?? UNKNOWN,
      ...amount(atRiskAssets, asset),
      ...(name !== undefined && { name }),
      ...describeResults(rest, blocks),
    })),
    premiums: await moneyRows(
      'premium',
      'refund',
      'premium due back',
      'subsidy',
      'subsidy due back',
      'premium share due',
      'premium share paid',
    ),
    payouts: await moneyRows('payout due', 'compensation'),
    payments: await rowsOf(payments, ({ what, asset, assets, account }) => ({
      ...{ what, ...amount(assets, asset) },
      account: what === 'to a list of households' ? null : numberOf(account),
    })),
    capital: await moneyRows('deposit', 'repayment', 'capital returned', 'subsidy budget', 'budget returned'),
    orders: [...orderRows, ...runRows],
    disputes: await rowsOf(disputes.flat(), ({ aepId, outcome }) => ({ evidence: aepId, outcome })),
    complaints: await rowsOf(complaints, ({ complaint, outcome }) => ({ complaint, outcome })),
    wrong: await rowsOf(facts.wrongPayments, ({ pool, asset, statedAssets, computedAssets }) => ({
      ...{ pool, ...amount(statedAssets, asset), computed: decimalOf(computedAssets, asset) },
    })),
  }
}

/** Accounts as numbers: 1 is who was paid first. */
function numbers(accounts: readonly Address[]): (account: Address) => number {
  const known = [...new Set(accounts.map(account => account.toLowerCase()))]
  const places = new Map(known.map((account, n) => [account, n + 1]))
  return account => places.get(account.toLowerCase()) ?? 0
}

export const decimalOf = (assets: bigint, { decimals }: Asset): string => trimDecimal(unscaleDecimal(assets, decimals))

/** To a hundredth: a quarter of an hour. */
export const daysOf = (seconds: number): number => Math.round(seconds / 864) / 100
