import { possibleRain } from '@nexus/evidence/stations/possible'
import type { Reading } from '@nexus/evidence/stations/signed/reading'
import type { Hex } from '@nexus/kit/canonical'
import { DAY } from '@nexus/kit/time'
import type { Spool } from './spool.ts'

/** So many amounts in a row that never fall are the running total of the day: no rain grows for hours. */
const MANY_AMOUNTS = 36
const MIN_STEPS = 4
const MAX_LOOKED_AT = 150

/** Why an amount of rain cannot be one, or undefined. Depends only on earlier readings, so a repeated reading has the same answer. */
export function doubtIn(
  spool: Spool,
  device: Hex,
  { at, metric, value }: Omit<Reading, 'sequence'>,
): string | undefined {
  if (metric !== 'rain' || value === null || Number(value) === 0) return undefined
  const before = spool.readingsOf(device, 'rain', {
    ...{ from: at - DAY, to: at, top: MAX_LOOKED_AT, skip: 0, newestFirst: true },
  })
  const seconds = before[0] ? at - before[0].at : DAY
  if (Number(value) > possibleRain(seconds)) return `${value} mm in ${seconds} s is more than can fall`
  const known = before.flatMap(one => one.value ?? []).slice(0, MANY_AMOUNTS)
  const amounts = [value, ...known].map(Number)
  const neverFalls = amounts.every((amount, i) => amount > 0 && amount <= (amounts[i - 1] ?? amount))
  if (known.length < MANY_AMOUNTS || !neverFalls || new Set(amounts).size < MIN_STEPS) return undefined
  return 'the amounts only grow: if the logger sends its total, add "isTotal": true'
}
