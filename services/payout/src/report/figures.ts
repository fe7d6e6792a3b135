import { RESULT_DECIMALS } from '@nexus/cover/plan/results/pays'
import { sumBy } from '@nexus/kit/bigint'
import { scaleDecimal, trimDecimal, unscaleDecimal } from '@nexus/kit/decimal'
import { sortByClimate, sortPools } from './climate.ts'
import { CLIMATE_VERSION, type ReportVersion, UNKNOWN } from './facts.ts'
import { formatResult, sumResults } from './results.ts'
import type { Row, TableName, Tables } from './tables.ts'

export const audiences = ['supervisor', 'donor', 'climate'] as const
export type Audience = (typeof audiences)[number]

export interface Figure {
  id: string
  /** In which it counts: each token has its own figure. Null if it counts none. */
  token: string | null
  title: string
  value: string
  /** Empty for a number of things. */
  unit: string
  /** The rows that it is computed from. */
  table: TableName | 'bonds' | 'groups' | 'waits'
}

/** Enough for each token. */
const DECIMALS = 36

/** Sums by unit. @param signOf how a row counts (default: once) */
function sums(rows: readonly Row[], signOf: (row: Row) => bigint = () => 1n, column = 'amount'): Map<string, bigint> {
  const totals = new Map<string, bigint>()
  for (const row of rows) {
    const unit = String(row['unit'])
    totals.set(unit, (totals.get(unit) ?? 0n) + signOf(row) * scaleDecimal(String(row[column]), DECIMALS))
  }
  return totals
}

const decimal = (value: bigint): string => trimDecimal(unscaleDecimal(value, DECIMALS))

/** A figure for each token; none if there are no rows. */
const money = (id: string, title: string, table: Figure['table'], totals: Map<string, bigint>): Figure[] =>
  [...totals].map(([token, total]) => ({ id, token, title, value: decimal(total), unit: token, table }))

/** @param value NaN if a row's number is unknown */
const count = (id: string, title: string, table: Figure['table'], value: number): Figure => ({
  id,
  token: null,
  title,
  value: Number.isNaN(value) ? UNKNOWN : String(value),
  unit: '',
  table,
})

/** A row of a run stands for many payments. */
const paymentsOf = (row: Row): number => Number(row['payments'] ?? 1)
const isUnread = (row: Row): boolean => row['amount'] === UNKNOWN
const asUnknown = (figure: Figure): Figure => ({ ...figure, value: UNKNOWN })

/** The middle one, and the longest. */
function waits(id: string, title: string, table: TableName, rows: readonly Row[]): Figure[] {
  const days = rows
    .flatMap(row => (typeof row['days'] === 'number' ? Array<number>(paymentsOf(row) || 1).fill(row['days']) : []))
    .sort((a, b) => a - b)
  const [middle, longest] = [days[Math.floor((days.length - 1) / 2)], days.at(-1)]
  if (middle === undefined || longest === undefined) return []
  const found = [
    { id, token: null, title: `${title}, usually`, value: String(middle), unit: 'days', table },
    { id: `${id} at most`, token: null, title: `${title}, at most`, value: String(longest), unit: 'days', table },
  ]
  return rows.some(isUnread) ? found.map(asUnknown) : found
}

const having = (rows: readonly Row[], column: string, value: string) => rows.filter(row => row[column] === value)
const BACK = ['refund', 'premium due back', 'subsidy due back']
/** Subsidies and premium shares are parts of the premiums. A premium that goes back takes its subsidy with it. */
const earned = ({ what }: Row) => (what === 'premium' ? 1n : BACK.includes(String(what)) ? -1n : 0n)

const inForce = ({ covers }: Tables) => covers.filter(row => row['amount'] !== '0')
const held = ({ pools }: Tables) => money('held', 'In pools at the end of the period', 'pools', sums(pools))
function heldByRisk(tables: Tables): Figure[] {
  const { climate = [], mixed = [], other = [] } = sortPools(tables)
  return [
    ...money('climate held', 'In pools that have sold only covers of climate risks', 'pools', sums(climate)),
    ...money('mixed held', 'In pools that have sold covers of climate risks and others', 'pools', sums(mixed)),
    ...money('other held', 'In pools that have sold no cover of a climate risk', 'pools', sums(other)),
  ]
}
function premiums({ premiums: rows }: Tables): Figure[] {
  const returned = having(rows, 'what', 'subsidy due back')
  const subsidies = sums([...having(rows, 'what', 'subsidy'), ...returned], ({ what }) =>
    what === 'subsidy' ? 1n : -1n,
  )
  const shared = sums(having(rows, 'what', 'premium share due'))
  return [
    ...money('premiums', 'Premiums, less what went back to holders', 'premiums', sums(rows, earned)),
    ...money('subsidies', 'Premiums paid by sponsors, less what went back', 'premiums', subsidies),
    ...money('premium shares', 'Earned by premium shares, such as commissions', 'premiums', shared),
  ]
}
const payouts = ({ payouts: rows }: Tables) => money('payouts', 'Payouts that became due', 'payouts', sums(rows))
const timeToPay = ({ payouts: rows }: Tables) =>
  waits('time to pay', 'From the end of the measured time to the payout', 'payouts', rows)

/** A group counts with its members whose payments are confirmed, and any other account once. */
function peopleIn(rows: readonly Row[]): number {
  const accounts = new Set(rows.flatMap(row => row['account'] ?? []))
  for (const { what, people, account } of rows)
    if (account && (what === 'to a group' || people !== undefined)) accounts.delete(account)
  return rows.reduce((sum, row) => sum + Number(row['people'] ?? 0), accounts.size)
}

/** The chain shows that a person has the money only if a payment to a bank account or phone is confirmed. The rest is in some account. */
function reached({ payments, orders: all }: Tables): Figure[] {
  const unread = new Set(all.filter(isUnread).map(row => row['unit']))
  const orders = all.map(row => (isUnread(row) ? { ...row, amount: '0' } : row))
  const none = [...sums([...payments, ...orders]).keys()].map(unit => [unit, 0n] as const)
  const byAccount = Map.groupBy([...payments, ...orders], row => row['account'])
  const fromLists = sums(having(payments, 'what', 'to a household'))
  const inAccounts = new Map<string, bigint>(none)
  // the account of a list is null
  for (const [account, rows] of byAccount)
    for (const [unit, total] of sums(rows, row => ('order' in row ? -1n : 1n))) {
      const left = total - (account === null ? (fromLists.get(unit) ?? 0n) : 0n)
      if (left > 0n) inAccounts.set(unit, (inAccounts.get(unit) ?? 0n) + left)
    }
  return [
    ...money(
      'paid to people',
      'Paid to people, confirmed at their bank or phone',
      'orders',
      new Map([...none, ...sums(orders)]),
    ),
    ...money('in accounts', "In holders' accounts, with no payment to a person on record", 'payments', inAccounts),
  ].map(figure => (unread.has(figure.unit) ? asUnknown(figure) : figure))
}

/** Computed from the rows of a report alone: who has the report can add them up. */
export const figuresOf = (audience: Audience, tables: Tables, version: ReportVersion = 1): Figure[] =>
  figures[audience](tables, version)

const figures: Record<Audience, (tables: Tables, version: ReportVersion) => Figure[]> = {
  supervisor: tables => {
    const { disputes, complaints, wrong } = tables
    const open = inForce(tables)
    const atRisk = sums(open)
    const capital = sums(tables.pools)
    const shares = [...atRisk].flatMap(([unit, most]): Figure[] => {
      const whole = capital.get(unit) ?? 0n
      if (whole === 0n) return []
      const value = trimDecimal(unscaleDecimal((most * 1_000n) / whole, 1))
      return [
        {
          id: 'loss share',
          token: unit,
          title: 'Largest possible loss, of what is in pools',
          value,
          unit: '%',
          table: 'covers',
        },
      ]
    })
    return [
      ...held(tables),
      count(
        'in force',
        'Covers in force',
        'covers',
        open.reduce((sum, row) => sum + Number(row['holders']), 0),
      ),
      ...money('largest loss', 'Largest possible loss', 'covers', atRisk),
      ...shares,
      ...premiums(tables),
      ...payouts(tables),
      ...timeToPay(tables),
      count('disputes', 'Evidence that was disputed', 'disputes', disputes.length),
      count(
        'false evidence',
        'Evidence that was false',
        'disputes',
        having(disputes, 'outcome', 'evidence was false').length,
      ),
      count('complaints', 'Complaints', 'complaints', complaints.length),
      count(
        'complaints upheld',
        'Complaints that were upheld',
        'complaints',
        having(complaints, 'outcome', 'upheld').length,
      ),
      count('complaints open', 'Complaints that are open', 'complaints', having(complaints, 'outcome', 'open').length),
      count('wrong payments', 'Wrong payments', 'wrong', wrong.length),
    ]
  },
  donor: (tables, version) => {
    const { pools, capital, payments, orders } = tables
    const one = (what: string) => sums(having(capital, 'what', what))
    const toPeople = payments.filter(row => row['account'] !== null)
    return [
      ...money('held before', 'In pools when the period began', 'pools', sums(pools, undefined, 'before')),
      ...money('deposits', 'Put into pools', 'capital', one('deposit')),
      ...premiums(tables),
      ...payouts(tables),
      ...money(
        'paid',
        version > 1 ? 'Paid out to holders and households' : 'Paid to people',
        'payments',
        sums(toPeople),
      ),
      ...(version > 1 ? reached(tables) : []),
      ...resultFigures(tables.covers),
      count('people', 'People or groups who were paid', 'payments', peopleIn([...toPeople, ...orders])),
      ...timeToPay(tables),
      count(
        'orders',
        'Payments to bank accounts and phones',
        'orders',
        orders.reduce((sum, row) => sum + paymentsOf(row), 0),
      ),
      ...waits('time by bank', 'From the order to the money in a bank account or phone', 'orders', orders),
      ...money('returned', 'Returned to those who had put it in', 'capital', one('capital returned')),
      ...held(tables),
    ]
  },
  climate: (tables, version) => {
    const climate = sortByClimate(tables, version)
    const open = inForce(tables)
    const all = sums(open)
    const byRisk = Map.groupBy(open, climate.riskOf)
    const perils = [...byRisk.keys()].filter(risk => risk !== undefined).sort()
    const isSorted = version >= CLIMATE_VERSION
    const others = isSorted ? (byRisk.get(undefined) ?? []) : []
    const counted = isSorted ? open.filter(climate.riskOf) : []
    return [
      ...money('climate insured', 'Insured against climate risks', 'covers', sums(counted)),
      ...perils.flatMap(peril => {
        const rows = byRisk.get(peril) ?? []
        const shares = [...sums(rows)].map(([unit, most]): Figure => {
          const value = trimDecimal(unscaleDecimal((most * 1_000n) / (all.get(unit) ?? most), 1))
          return {
            id: `${peril} share`,
            token: unit,
            title: `Insured against ${peril}, of all in ${unit}`,
            value,
            unit: '%',
            table: 'covers',
          }
        })
        return [...money(`${peril} insured`, `Insured against ${peril}`, 'covers', sums(rows)), ...shares]
      }),
      ...money('not counted', 'Insured, and not counted as a climate risk', 'covers', sums(others)),
      ...money('climate payouts', 'Payouts after climate events', 'payouts', sums(climate.payouts)),
      ...money('climate premiums', 'Premiums against climate risks', 'premiums', sums(climate.premiums, earned)),
      ...held(tables),
      ...(isSorted ? heldByRisk(tables) : []),
    ]
  },
}

/** Puts the loss of a lying quorum beside its gain. */
export const bondFigures = (rows: readonly Row[]): Figure[] => [
  ...money(
    'quorum loses',
    'Own bonds that a lying quorum of operators would lose',
    'bonds',
    sums(rows, undefined, 'would lose'),
  ),
  ...money(
    'quorum moves',
    'The most that this quorum could make all covers pay',
    'bonds',
    sums(rows, undefined, 'could move'),
  ),
]

/** Puts the members' own limits beside the limit that they share. There are no figures without a group. */
export function groupFigures(rows: readonly Row[]): Figure[] {
  if (rows.length === 0) return []
  const column = (name: string, id: string, title: string) => money(id, title, 'groups', sums(rows, undefined, name))
  const unpaid = rows.reduce((sum, row) => sum + Number(row['unpaid members']), 0)
  return [
    ...column('shared limit', 'shared limits', 'Limits that the members of groups share'),
    ...column('own limits', 'own limits', "These members' own limits, added up"),
    ...column('used', 'shared used', 'Of the shared limits, used by claims'),
    ...column('reserved', 'shared reserved', 'Of the shared limits, reserved for guarantees that are not yet credited'),
    count('unpaid members', 'Members whose premium is unpaid', 'groups', unpaid),
  ]
}

/**
 * Gives the days from a storm or earthquake until half of its money had arrived, and until all had. Money that is not paid yet counts
 * with its days so far.
 */
export function waitFigures(rows: readonly Row[]): Figure[] {
  const timed = rows.filter(({ days }) => days !== null)
  const byToken = [...Map.groupBy(timed, ({ unit }) => String(unit))].flatMap(([token, own]) => {
    const sorted = own.toSorted((a, b) => Number(a['days']) - Number(b['days']))
    const amountOf = (row: Row) => scaleDecimal(String(row['amount']), DECIMALS)
    let left = sumBy(sorted, amountOf) / 2n
    const middle = sorted.find(row => {
      left -= amountOf(row)
      return left <= 0n
    })
    const figure = (id: string, part: string, row: Row | undefined): Figure => ({
      id,
      token,
      title: `From a storm or earthquake to ${part} of its ${token}${row?.['state'] === 'paid' ? '' : ', so far'}`,
      value: own.some(({ days }) => days === UNKNOWN) ? UNKNOWN : String(row?.['days']),
      unit: 'days',
      table: 'waits',
    })
    return [figure('event to money', 'half', middle), figure('event to money at most', 'the last', sorted.at(-1))]
  })
  const unpaid = sums(having(rows, 'state', 'not paid yet'))
  return [...byToken, ...money('event unpaid', 'Claimed for storms and earthquakes, and not paid yet', 'waits', unpaid)]
}

/** Means are rounded down. */
function resultFigures(covers: readonly Row[]): Figure[] {
  const figure = (column: string, title: string, unit: string): Figure[] => {
    const rows = covers.filter(row => column in row)
    if (rows.length === 0) return []
    const weight = (row: Row) => (unit === '%' ? BigInt(row['sites with uptime'] ?? 1) : 1n)
    const total = sumResults(rows.map(row => weight(row) * scaleDecimal(`${row[column]}`, RESULT_DECIMALS)))
    const value = formatResult(unit === '%' ? total / sumResults(rows.map(weight)) : total)
    return [{ id: column, token: null, title, value, unit, table: 'covers' }]
  }
  return [
    ...figure('kWh', 'Energy delivered', 'kWh'),
    ...figure('m3', 'Water delivered', 'm3'),
    ...figure('uptime', 'Uptime, mean of sites and periods', '%'),
  ]
}
