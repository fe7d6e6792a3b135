/** Made-up files of loggers. They begin on 14 June 2026, and 4 mm fall in each hour that ends at 12:00 to 16:00. */
export const FIRST = Date.parse('2026-06-14T00:00Z') / 1_000
export const NOW = FIRST + 10 * 86_400

export const timeAt = (hour: number): string =>
  new Date(Math.round(FIRST + hour * 3_600) * 1_000).toISOString().slice(0, 19).replace('T', ' ')
export const amountAt = (hour: number): number => (hour % 24 >= 12 && hour % 24 <= 16 ? 4 : 0)
export const todayAt = (hour: number): number => 4 * Math.min(5, Math.max(0, (hour % 24) - 11))
export const totalAt = (hour: number): number => 20 * Math.floor(hour / 24) + todayAt(hour)

type Cell = (hour: number) => string | number

/** Three days, unless told. */
export const hours = (from = 0, to = 72, step = 1): number[] =>
  Array.from({ length: Math.round((to - from) / step) + 1 }, (_, i) => from + i * step)

export const lines = (...all: string[]): string => `${all.join('\n')}\n`

export const csv = (names: string, cell: Cell, when = hours()): string =>
  lines(`Timestamp,${names}`, ...when.map(hour => `${timeAt(hour)},${cell(hour)}`))

export const toa5 = (name: string, unit: string, cell: Cell, when = hours(), station = 'Ahero'): string =>
  lines(
    `"TOA5","${station}","CR300","1","Std.10","CPU:r.CR300","1","Table"`,
    `"TIMESTAMP","RECORD","${name}"`,
    `"TS","RN","${unit}"`,
    '"","","Smp"',
    ...when.map((hour, n) => `"${timeAt(hour)}",${n},${cell(hour)}`),
  )

/** The hours of 100 tips a day, two minutes apart. */
export const TIPS = [0, 24, 48].flatMap(day => hours(0, 99).map(n => day + 12 + (2 * n + 1) / 60))

/** A row for each tip, and one each hour for the temperature. */
export function hobo(): string {
  const events = [
    ...hours().map(hour => ({ hour, cells: hour === 0 ? '21.5,0.00' : '21.5,' })),
    ...TIPS.map((hour, n) => ({ hour, cells: `,${n + 1}.00` })),
  ].sort((a, b) => a.hour - b.hour)
  return lines(
    '"Plot Title: Ahero"',
    '"#","Date Time, GMT+00:00","Temp, °C (LGR S/N: 7, SEN S/N: 7)","Event, units (LGR S/N: 7, SEN S/N: 7)"',
    ...events.map(({ hour, cells }, n) => `${n + 1},${timeAt(hour)},${cells}`),
  )
}

export const wis2box = (when = hours()): string =>
  lines(
    'wsi_series,wsi_local,year,month,day,hour,minute,air_temperature,total_precipitation_1_hour,total_precipitation_24_hours',
    ...when.map(hour => {
      const parts = timeAt(hour).split(/\D/).slice(0, 5).map(Number)
      return `0,99001,${parts.join()},296.15,${amountAt(hour)},20`
    }),
  )

export const solinst = (unit: string, cell: Cell, when = hours()): string =>
  lines('Serial_number:', '21', 'LEVEL', `UNIT: ${unit}`, `Offset: 0.0 ${unit}`, 'TEMPERATURE', 'UNIT: °C') +
  csv('ms,LEVEL,TEMPERATURE', hour => `0,${cell(hour)},20.5`, when)

export const mis = (sensor: string, cell: Cell, when = hours()): string =>
  lines(
    `<STATION>AHERO</STATION><SENSOR>${sensor}</SENSOR><DATEFORMAT>YYYYMMDD</DATEFORMAT>`,
    ...when.map(hour => `${timeAt(hour).replaceAll(/[-:]/g, '').replace(' ', ';')};${cell(hour)}`),
  )

export const semicolons = (names: string, cell: Cell, when = hours()): string =>
  lines(`Datum;${names}`, ...when.map(hour => `${timeAt(hour)};${cell(hour)}`))

/** As WeatherLink exports it: 6/14/26, 12:00 a. */
export const davis = (): string =>
  lines(
    'Date\tTime\tRain',
    ...hours().map(hour => {
      const time = `${hour % 12 || 12}:00 ${hour % 24 < 12 ? 'a' : 'p'}`
      return `6/${14 + Math.floor(hour / 24)}/26\t${time}\t${amountAt(hour)}`
    }),
  )
