import { appendFileSync, existsSync, mkdirSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import type { Sample } from './site.ts'

const HEADER = `"TOA5","Rain gauge","CR1000","12345","CR1000.Std.32","CPU:rain.CR1","51234","Table1"\r
"TIMESTAMP","RECORD","BattV_Min","Rain_mm_Tot"\r
"TS","RN","Volts","mm"\r
"","","Min","Tot"\r
`

/** Writes a file as loggers of Campbell Scientific do. */
export function openLogger(folder: string): (sample: Sample) => void {
  const file = path.join(folder, 'rain-gauge.dat')
  mkdirSync(folder, { recursive: true })
  if (!existsSync(file)) writeFileSync(file, HEADER)
  let record = 0
  return ({ at, battery, rain }) => {
    const time = new Date(at * 1_000).toISOString().slice(0, 19).replace('T', ' ')
    appendFileSync(file, `"${time}",${record++},${battery},${rain ?? '"NAN"'}\r\n`)
  }
}
