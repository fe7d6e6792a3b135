/** Files as loggers write them, for tests. */

export interface Row {
  /** `2025-12-01 00:10:00`, on the logger's clock. */
  time: string
  rain: number | string
  battery?: number
}

const HEADER = `"TIMESTAMP","RECORD","BattV_Min","Rain_mm_Tot"\r\n"TS","RN","Volts","mm"\r\n"","","Min","Tot"\r\n`

export const toa5 = (station: string, rows: readonly Row[], table = 'Table1'): string =>
  `"TOA5","${station}","CR1000","12345","CR1000.Std.32","CPU:rain.CR1","51234","${table}"\r\n${HEADER}${rows
    .map(({ time, rain, battery = 12.6 }, i) => `"${time}",${i},${battery},${rain}\r\n`)
    .join('')}`

/** One row for each interval, both ends included. @param rainAt in mm, from the time as `2025-12-01 00:10:00` */
export function rowsFrom(
  first: string,
  last: string,
  minutes: number,
  rainAt: (time: string) => number | string,
  battery = 12.6,
): Row[] {
  const rows: Row[] = []
  for (let at = Date.parse(`${first}Z`); at <= Date.parse(`${last}Z`); at += minutes * 60_000) {
    const time = new Date(at).toISOString().slice(0, 19).replace('T', ' ')
    rows.push({ time, rain: rainAt(time), battery })
  }
  return rows
}
