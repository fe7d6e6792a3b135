import { type DayValue, dailyValues, NO_VALUE } from '@nexus/evidence/stations/daily-values'
import type { InstrumentReading } from '@nexus/evidence/stations/instrument-readings'
import { PIECE_ROWS } from '@nexus/evidence/stations/long-table'
import type { Metric } from '@nexus/evidence/stations/signed/reading'
import { DAY, formatUtcSeconds } from '@nexus/kit/time'
import { openStore } from '@nexus/runtime/database/sqlite'
import type { Amendments } from '../counters/amendments.ts'
import { findTakenBack } from '../counters/falls.ts'
import { schema } from '../schema.ts'
import { openTotals } from '../totals.ts'
import { CellList, type Value } from './cell-list.ts'
import type { FolderConfig } from './config.ts'
import { takeFolder } from './import.ts'

export interface Preview {
  /** Made when it is read. `count`, `first` and `last` need no memory. */
  readonly readings: InstrumentReading[]
  count: number
  first: InstrumentReading | undefined
  last: InstrumentReading | undefined
  days: DayValue[]
  /** Files and rows that would be set aside. */
  problems: string[]
}

const NO_TOTAL = 'the total began anew between two rows, or had no value'

/** What a new gateway would sign with this mapping. It runs the gateway's own import, and stores nothing. @param now unix seconds */
export async function previewFolder(config: FolderConfig, now: number): Promise<Preview> {
  const store = openStore(':memory:', schema)
  const lists = new Map(config.values.map(({ metric }) => [metric, new CellList()]))
  /** The last day of each metric, which a counter can still amend. */
  const unpacked = new Map(config.values.map(({ metric }): [Metric, InstrumentReading[]] => [metric, []]))
  const seen: Pick<Preview, 'count' | 'first' | 'last'> = { count: 0, first: undefined, last: undefined }
  const addReading = (reading: InstrumentReading) => {
    seen.first ??= reading
    if (reading.at >= (seen.last?.at ?? 0)) seen.last = reading
    seen.count++
    const recent = unpacked.get(reading.metric) ?? []
    recent.push(reading)
    while ((recent[0]?.at ?? reading.at) < reading.at - DAY) lists.get(reading.metric)?.push(recent.shift() ?? reading)
  }
  const amendments: Amendments = {
    add({ metric, at }, value) {
      addReading({ metric, value, at })
      return true
    },
    takeBack({ metric, at }, depth) {
      const recent = (unpacked.get(metric) ?? []).filter(one => one.at >= at - DAY).reverse()
      for (const reading of findTakenBack(recent, depth)) reading.value = null
    },
  }
  try {
    const { problems } = await takeFolder(
      {
        takeMeasured(_, values, at) {
          for (const { metric, value } of values) addReading({ metric, value, at: Number(at) })
        },
        has: () => false,
        totals: openTotals(store, amendments),
        store,
        commit: async work => store.atomically(work),
        onStored: () => {},
        clock: { nowMs: () => now * 1_000 },
      },
      config,
    )
    for (const [metric, recent] of unpacked) for (const reading of recent) lists.get(metric)?.push(reading)
    const isTotal = config.values.some(value => value.metric === 'rain' && value.isTotal)
    // a reading does not say why it has no value
    const days = [...lists]
      .flatMap(([metric, cells]) => listDays(metric, cells))
      .map(day => (isTotal && day.metric === 'rain' && day.reason === NO_VALUE ? { ...day, reason: NO_TOTAL } : day))
    return {
      ...seen,
      days,
      problems,
      get readings() {
        return [...lists].flatMap(([metric, cells]) => toReadings(metric, cells)).sort((a, b) => a.at - b.at)
      },
    }
  } finally {
    store.close()
  }
}

const toReadings = (metric: Metric, cells: Iterable<Value>): InstrumentReading[] =>
  Array.from(cells, ({ at, value }) => ({ metric, value, at }))

/** Piece by piece, each with the readings of the days around it. */
function listDays(metric: Metric, cells: CellList): DayValue[] {
  const days: DayValue[] = []
  for (let start = 0; start < cells.length; start += PIECE_ROWS) {
    const [from, to] = [cells.at(start)?.at ?? 0, cells.at(start + PIECE_ROWS)?.at]
    const end = to === undefined ? cells.length : cells.countUntil(to + 2 * DAY) + 1
    const around = toReadings(metric, cells.range(cells.countUntil(from - 2 * DAY) - 1, end))
    const done = days.at(-1)?.date ?? ''
    days.push(
      ...dailyValues(around).filter(({ date }) => date > done && (to === undefined || date < formatUtcSeconds(to))),
    )
  }
  return days
}
