import { plainName } from '../../../../oracles/shared/intake/dialect.ts'
import { rainColumns } from '../../../../oracles/shared/intake/rain-columns.ts'
import { type Unit, unitNamed } from '../../../../oracles/shared/intake/units.ts'
import { excerpt, Refusal } from '../../../../oracles/shared/refusal.ts'

/** Where a file of a logger has what; places are those of its fields. */
export interface LoggerColumns {
  /** One column, or those of year, month and day. */
  dates: readonly number[]
  /** The time of day, if it has its own column. */
  time: number | null
  rain: number
  unit: Unit | null
  battery: number | null
  station: number | null
}

const TIME_OF_DAY = /^(?:time|hour|heure|hora|ora|zeit|uhrzeit|tijd|saa)(?: ?[([].*)?$/
const BATTERY = /(?:^|[^a-z])(?:batt?|battery|batterie|bater[ií]a|vbatt?)(?:[^a-z]|v|volt|$)/

/** The columns of a logger's file, null if these are not the names of its columns. @param sensor the column of rain, if it was named */
export function loggerColumns(header: readonly string[], sensor: string | null): LoggerColumns | null {
  const found = columnsOfRain(header, sensor)
  if (found === null) return null
  if (found.from !== null)
    throw new Refusal('not-a-logger', `this is an export of ${found.from.name}, not a file of a logger`)
  const names = header.map(plainName)
  const place = (pattern: RegExp) => {
    const at = names.findIndex(name => pattern.test(name))
    return at < 0 || at === found.value || found.dates.includes(at) ? null : at
  }
  const { dates, value, unit, station } = found
  return { dates, time: place(TIME_OF_DAY), rain: value, unit, battery: place(BATTERY), station }
}

function columnsOfRain(header: readonly string[], sensor: string | null) {
  try {
    return rainColumns(header, { date: null, value: sensor })
  } catch (error) {
    if (!(error instanceof Refusal) || error.code !== 'ambiguous-column') throw error
    const names = [...error.message.matchAll(/value="([^"]*)"/g)].map(([, name]) => name).join(' or ')
    throw new Refusal(
      error.code,
      `several columns can be the rain: write ${names} into the column "column" of stations.csv`,
    )
  }
}

/** From the row below the header. @throws Refusal `bad-unit` for what is no depth, such as a count of tips */
export function unitBelow(cell: string): Unit | null {
  const text = plainName(cell).replace(/[()[\]]/g, '')
  const unit = unitNamed(text)
  if (unit === null && text !== '')
    throw new Refusal('bad-unit', `the unit of rain is "${excerpt(cell)}": expected mm, cm or inches`)
  return unit
}
