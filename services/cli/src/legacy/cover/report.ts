import { amountText } from '@nexus/actions/asset'
import { readSold, type Sold } from '@nexus/cover/legacy/sales'
import { csvText } from '@nexus/kit/csv'
import { unscaleDecimal } from '@nexus/kit/decimal'
import { writeFileDurably } from '@nexus/kit/durable'
import { inputError } from '@nexus/kit/errors'
import { printable } from '@nexus/kit/printable'
import { formatUtcSeconds } from '@nexus/kit/time'
import { requireAbsent } from '../../shared/files.ts'
import { type LookOptions, look } from '../../shared/look.ts'
import { emit } from '../../shared/output.ts'

export interface ReportOptions extends LookOptions {
  out?: string
}

export async function report(options: ReportOptions): Promise<void> {
  const { out } = options
  if (out !== undefined) await requireAbsent(out)
  const sold = await look(options, network => {
    if (!network.manifest.policyBook)
      throw inputError(
        'no-policy-book',
        'this network has no PolicyBook, a contract of earlier releases: its covers are sold by pools. For premium and claims bordereaux, use Month-end on the desk, or `nexus pay close --out FOLDER`. For the pools, use `nexus report`',
      )
    return readSold(network)
  })
  if (out !== undefined) await writeFileDurably(out, new TextEncoder().encode(bordereau(sold)))
  const groups = exposures(sold)
  emit(options.json === true, { exposures: groups, covers: sold }, () =>
    [...exposureText(groups), ...(out === undefined ? [] : [`A row for each cover: ${printable(out)}`])].join('\n'),
  )
}

const AMOUNTS = ['limit', 'premium', 'paid', 'pending', 'open'] as const

/** Covers of one pool, window and place, added up. */
interface Exposure extends Pick<Sold, 'pool' | 'place' | 'from' | 'to' | 'asset' | (typeof AMOUNTS)[number]> {
  covers: number
}

export function exposures(sold: readonly Sold[]): Exposure[] {
  const groups = new Map<string, Exposure>()
  for (const one of sold) {
    const { pool, place, from, to, asset } = one
    const key = [pool, from, to, place, asset.address].join('\n')
    const group = groups.get(key) ?? {
      pool,
      place,
      from,
      to,
      asset,
      covers: 0,
      limit: 0n,
      premium: 0n,
      paid: 0n,
      pending: 0n,
      open: 0n,
    }
    group.covers++
    for (const amount of AMOUNTS) group[amount] += one[amount]
    groups.set(key, group)
  }
  return [...groups.values()].sort(
    (a, b) => a.pool.localeCompare(b.pool) || a.from - b.from || a.place.localeCompare(b.place),
  )
}

const dayOf = (seconds: number): string => formatUtcSeconds(seconds).slice(0, 10)
/** Windows end at midnight: the last day is the one before. */
const windowText = ({ from, to }: Pick<Sold, 'from' | 'to'>): string => `${dayOf(from)} to ${dayOf(to - 1)}`

function exposureText(groups: readonly Exposure[]): string[] {
  if (groups.length === 0) return ['no cover was sold yet']
  const rows = [
    ['pool', 'window', 'place', 'covers', ...AMOUNTS],
    ...groups.map(group => [
      ...[group.pool, windowText(group), group.place, `${group.covers}`],
      ...AMOUNTS.map(amount => amountText(group[amount], group.asset)),
    ]),
  ].map(row => row.map(printable))
  const widths = (rows[0] ?? []).map((_, column) => Math.max(...rows.map(row => row[column]?.length ?? 0)))
  return rows.map(row =>
    row
      .map((text, column) => text.padEnd(widths[column] ?? 0))
      .join('  ')
      .trimEnd(),
  )
}

/** A row for each cover, as reinsurers expect it. */
export function bordereau(sold: readonly Sold[]): string {
  const rows = sold.map(one => [
    // in full: spreadsheets round long numbers
    ...[
      `0x${one.id.toString(16)}`,
      one.kind,
      one.status,
      one.pool,
      one.place,
      dayOf(one.from),
      dayOf(one.to - 1),
      one.holder ?? '',
    ],
    one.asset.symbol,
    ...AMOUNTS.map(amount => unscaleDecimal(one[amount], one.asset.decimals)),
  ])
  const names = ['ID', 'kind', 'status', 'pool', 'place', 'first day', 'last day', 'holder', 'currency']
  return csvText([[...names, 'limit', 'premium', 'paid', 'pending', 'can still pay'], ...rows])
}
