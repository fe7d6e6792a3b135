import { type DayValue, dailyValues, NO_VALUE } from '@nexus/evidence/stations/daily-values'
import type { InstrumentReading } from '@nexus/evidence/stations/instrument-readings'
import { openStore } from '@nexus/runtime/sqlite'
import { schema } from '../schema.ts'
import { openTotals } from '../totals.ts'
import type { FolderConfig } from './config.ts'
import { takeFolder } from './import.ts'

export interface Preview {
  readings: InstrumentReading[]
  days: DayValue[]
  /** Files and rows that would be set aside. */
  problems: string[]
}

const NO_TOTAL = 'the total began anew between two rows, or had no value'

/** What a new gateway would sign with this mapping. It runs the gateway's own import, and stores nothing. @param now unix seconds */
export async function previewFolder(config: FolderConfig, now: number): Promise<Preview> {
  const store = openStore(':memory:', schema)
  const readings: InstrumentReading[] = []
  try {
    const { problems } = await takeFolder(
      {
        takeMeasured: (_, values, at) => void readings.push(...values.map(value => ({ ...value, at: Number(at) }))),
        has: () => false,
        totals: openTotals(store),
        store,
        commit: async work => store.atomically(work),
        onStored: () => {},
        clock: { nowMs: () => now * 1_000 },
      },
      config,
    )
    const isTotal = config.values.some(value => value.metric === 'rain' && value.isTotal)
    // a reading does not say why it has no value
    const days = dailyValues(readings).map(day =>
      isTotal && day.metric === 'rain' && day.reason === NO_VALUE ? { ...day, reason: NO_TOTAL } : day,
    )
    return { readings, days, problems }
  } finally {
    store.close()
  }
}
