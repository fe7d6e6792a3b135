import type { Asset } from '@nexus/cover/onchain/asset'
import { trimDecimal, unscaleDecimal } from '@nexus/kit/decimal'
import { formatUtcSeconds } from '@nexus/kit/time'
import { blockTimes } from '@nexus/runtime/chain-reader'
import type { Address } from 'viem'
import { complaintsIn, disputesIn, measuredUntil } from './cases.ts'
import type { Blocks, Chain, Facts, MoneyKind, Place } from './facts.ts'
import { ordersIn, paymentsIn } from './people.ts'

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

/** Every fact of a period, in rows that people can read and spreadsheets can add up. They name no account. */
export async function tablesOf(chain: Chain, blocks: Blocks, facts: Facts): Promise<Tables> {
  const timeOf = blockTimes(chain)
  const amount = (assets: bigint, asset: Asset) => ({ amount: decimalOf(assets, asset), unit: asset.symbol })
  const rowsOf = <T extends Place>(places: readonly T[], cells: (place: T, time: number) => Row): Promise<Row[]> =>
    Promise.all(
      places.map(async place => {
        const time = await timeOf(place.block)
        return { time: formatUtcSeconds(time), ...cells(place, time), transaction: place.tx }
      }),
    )

  const until = await measuredUntil(chain, blocks)
  const perils = new Map(facts.covers.map(({ id, peril }) => [id, peril]))
  const money = facts.money.filter(({ block }) => block >= blocks.first)
  const moneyRows = (...kinds: MoneyKind[]) =>
    rowsOf(
      money.filter(({ kind }) => kinds.includes(kind)),
      ({ kind, asset, assets, pool, cover, aepId }, time) => {
        const measured = aepId && until.get(aepId)
        return {
          ...{ what: kind, ...amount(assets, asset), pool, cover: cover ?? null },
          ...(kind === 'payout due'
            ? { evidence: aepId ?? null, days: measured ? daysOf(time - measured) : null }
            : {}),
          ...(cover ? { peril: perils.get(cover) ?? null } : {}),
        }
      },
    )
  const payments = await paymentsIn(chain, blocks, money)
  const orders = await ordersIn(chain, blocks)
  const numberOf = numbers([...payments, ...orders].map(({ account }) => account))
  const openedAt = new Map(
    await Promise.all(orders.map(async ({ order, openedAt: at }) => [order, await timeOf(at)] as const)),
  )
  return {
    pools: facts.pools.map(({ pool, asset, heldBefore, heldAssets }) => ({
      ...{ pool, before: decimalOf(heldBefore, asset), ...amount(heldAssets, asset) },
    })),
    covers: facts.covers.map(({ id, name, pool, asset, peril, place, from, to, holders, atRiskAssets }) => ({
      ...{ cover: id, pool, peril, data: place, from: formatUtcSeconds(from), to: formatUtcSeconds(to), holders },
      ...amount(atRiskAssets, asset),
      ...(name !== undefined && { name }),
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
    orders: await rowsOf(orders, ({ order, account }, time) => ({
      ...{ order, account: numberOf(account), days: daysOf(time - (openedAt.get(order) ?? time)) },
    })),
    disputes: await rowsOf(await disputesIn(chain, blocks), ({ aepId, outcome }) => ({ evidence: aepId, outcome })),
    complaints: await rowsOf(await complaintsIn(chain, blocks), ({ caseId, outcome }) => ({
      ...{ complaint: String(caseId), outcome },
    })),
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

const decimalOf = (assets: bigint, { decimals }: Asset): string => trimDecimal(unscaleDecimal(assets, decimals))

/** To a hundredth: a quarter of an hour. */
const daysOf = (seconds: number): number => Math.round(seconds / 864) / 100
