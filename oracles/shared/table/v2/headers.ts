/** Tables whose header is absent, or hides a unit. */
import { tableText } from '../../intake/table-text.ts'
import { encodingOf } from '../../intake/text.ts'
import { isZip } from '../../intake/zip.ts'
import { Refusal } from '../../refusal.ts'

const START_BYTES = 8_192

export function readStart(bytes: Uint8Array): string {
  const first = bytes.subarray(0, START_BYTES)
  return isZip(bytes) ? '' : new TextDecoder(encodingOf(first)).decode(first, { stream: true })
}

const RCLIMDEX_ROW = /^\s*(?:1[89]|20)\d\d(?:[ \t,;]+\d\d?){2}(?:[ \t,;]+(?:-?\d+(?:\.\d+)?|NA)){3}[ \t]*(?:[\r\n]|$)/

/** The form of RClimDex and Climpact: year, month, day, rain, maximum and minimum, with no header. */
export const isRClimDex = (bytes: Uint8Array): boolean => RCLIMDEX_ROW.test(readStart(bytes))

/** Reads such a file with a header, and any other as it is. Refusals name the file's own lines. */
export function withRClimDex<T>(bytes: Uint8Array, read: (table: Uint8Array) => T): T {
  if (!isRClimDex(bytes)) return read(bytes)
  const rows = tableText(bytes)
    .split('\n')
    .map(line => {
      const [year = '', month = '', day = '', ...values] = line.trim().split(/ *[,;\t] *| +/)
      const date = `${year}-${month.padStart(2, '0')}-${day.padStart(2, '0')}`
      return year === '' ? '' : [date, ...values.map(value => (Number(value) === -99.9 ? '' : value))].join()
    })
  try {
    return read(new TextEncoder().encode(['date,rain (mm),tmax (°C),tmin (°C)', ...rows].join('\n')))
  } catch (error) {
    if (!(error instanceof Refusal) || error.line === null) throw error
    const line = error.line - 1
    throw new Refusal(error.code, error.message.replace(/^(line|row) \d+/, `$1 ${line}`), { ...error.details, line })
  }
}

const JOINED_UNITS = [
  /(?:precip(?:itation)?|prcp|rain(?:fall)?)(?:sum|total)?[.-]?(in|inch|inches|cm|mm)$/i,
  /(?:temp(?:erature)?(?:high|low|avg|max|min)?|tmax|tmin|dew ?point)[.-]?([cf])$/i,
  /(?:speed|wind|gust)(?:max|avg)?[.-]?(mph|kmh|km\/h|kph|kts?|knots)$/i,
  /(?:level|stage|height|depth)[.-]?(ft|cm|mm)$/i,
]

/** The unit that is joined to a column's name, as in `PrecipitationIn` or `Max TemperatureF`. */
export function findJoinedUnit(name: string): string | null {
  const [unit] = JOINED_UNITS.flatMap(pattern => pattern.exec(name.trim())?.[1] ?? [])
  return unit?.toLowerCase().replace(/^inch.*/, 'in') ?? null
}
