import { NexusError } from '@nexus/kit/errors'
import { Refusal } from '@nexus/kit/refusal'
import { readInputFile } from '../packs/input-file.ts'
import type { FileSummary, LoggerRecord, ReadSettings } from './file-records.ts'
import { type InstrumentTable, instrumentTable, instrumentText } from './instrument.ts'
import {
  type ColumnMap,
  columnsNamed,
  columnsOf,
  type InstrumentReading,
  onlyValueIn,
  readingsIn,
  tipsIn,
} from './instrument-readings.ts'
import { findZoneAbbreviation } from './instrument-times.ts'
import { statedUnit } from './instrument-units.ts'
import { isZone, offsetOfAbbreviation } from './zones.ts'

/** Enough to see whether a gauge works. For evidence, `nexus station import` asks. */
const USUAL_TIP_MM = 0.2

/** Reads what instruments write and no table program does: HOBO, Davis, OTT, Kisters, Vaisala. Null if it finds no rain. */
export async function readInstrumentFile(
  path: string,
  { offset, dates, stationOf, sensorOf }: ReadSettings,
  visit: (reading: LoggerRecord) => void,
): Promise<FileSummary | null> {
  const found = await open(path)
  if (found === null) return null
  const station = found.station ?? stationOf(path)
  try {
    const column = sensorOf(station)
    const tips = column === null ? tipsIn(found) : undefined
    const named = column ?? tips ?? onlyValueIn(found)
    const isCount = tips !== undefined
    const values: ColumnMap['values'] =
      named === undefined
        ? columnsOf(found).filter(({ metric }) => metric === 'rain' || (metric === 'battery' && hasVolts(found)))
        : [{ metric: 'rain', column: named, ...(isCount ? { isTotal: true } : {}) }]
    const stated = found.zone ?? offsetOfAbbreviation(findZoneAbbreviation(found) ?? '')
    const zone = stated !== undefined && isZone(stated) ? stated : offsetText(offset)
    const { readings, badLines } = readingsIn(found, { values, zone, ...(dates ? { dates } : {}) })
    const isTotal = values.find(({ metric }) => metric === 'rain')?.isTotal !== undefined
    const records = Map.groupBy(readings, ({ at }) => at)
    let before = Number.NaN
    for (const [at, ofTime] of records) {
      const total = numberOf(ofTime, 'rain') * (isCount ? USUAL_TIP_MM : 1)
      // the first total holds rain of an unknown time
      const rain = isTotal && !(total < before) ? total - (Number.isNaN(before) && total === 0 ? 0 : before) : total
      if (!Number.isNaN(total)) before = total
      visit({ station, table: '', at, rain, battery: numberOf(ofTime, 'battery') })
    }
    return { hasRain: true, badLines: badLines.length, firstBadLine: badLines[0] ?? 0 }
  } catch (error) {
    if (error instanceof NexusError && error.code === 'which-column') return null
    throw error
  }
}

const hasVolts = (table: InstrumentTable): boolean =>
  statedUnit(table, table.columns.indexOf(columnsNamed(table, 'battery')[0] ?? ''), 'battery').kind !== 'foreign'

async function open(path: string) {
  try {
    return instrumentTable(instrumentText(await readInputFile(path)))
  } catch (error) {
    if (error instanceof Refusal) return null
    throw error
  }
}

const numberOf = (readings: readonly InstrumentReading[], metric: string): number => {
  const value = readings.find(one => one.metric === metric)?.value ?? null
  return value === null ? Number.NaN : Number(value)
}

function offsetText(seconds: number): string {
  const minutes = Math.abs(seconds) / 60
  const two = (n: number) => String(Math.floor(n)).padStart(2, '0')
  return `${seconds < 0 ? '-' : '+'}${two(minutes / 60)}:${two(minutes % 60)}`
}
