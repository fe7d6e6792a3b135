/** Twenty pumps and what happens to them in a year. The expected uptime is counted from this alone, with none of the product's code. */
export const HOUR = 3_600
const at = (day: string) => Date.parse(day) / 1_000

export const START = at('2027-04-01')
const ENDS = ['2027-07-01', '2027-10-01', '2028-01-01', '2028-04-01'].map(at)
/** In hours since the start. */
export const QUARTERS = ENDS.map((end, n) => ({
  from: ((ENDS[n - 1] ?? START) - START) / HOUR,
  to: (end - START) / HOUR,
}))

export type Way = 'opcua' | 'modbus' | 'carried'
export interface Pump {
  n: number
  name: string
  way: Way
}
/** A gateway signs each polled reading by itself, which takes most of the time. So most pumps have loggers that sign. */
export const PUMPS = Array.from(
  { length: 20 },
  (_, n): Pump => ({ n, name: `pump-${n}`, way: n < 3 ? 'opcua' : n < 6 ? 'modbus' : 'carried' }),
)

const within = (hour: number, from: number, hours: number) => hour >= from && hour < from + hours

/** Each pump breaks down once a quarter. In the first, pump 2 just reaches 96 %, and pump 3 misses it by an hour. */
export function isRunning({ n }: Pump, hour: number): boolean {
  return !QUARTERS.some(({ from }, quarter) => {
    const hours = quarter === 0 && (n === 2 || n === 3) ? 84 + n : (n * 37 + quarter * 53) % 120
    return within(hour, from + 100 + 61 * n, hours)
  })
}

/** The gateway has no power. */
export const isDark = (way: Way, hour: number): boolean => way === 'modbus' && within(hour, 6_000, 50)

/** The controller answers with an error, or with a bad status. */
export const isFaulty = ({ n, way }: Pump, hour: number): boolean =>
  (n === 0 && within(hour, 3_900, 40)) ||
  (way === 'carried' && within(hour, 1_900, 30)) ||
  (n === 4 && within(hour, 8_700, 40))

/** @param inspectedFrom unix seconds @returns the hours of a quarter with proof at both ends that the pump ran */
export function provenHours(pump: Pump, { from, to }: { from: number; to: number }, inspectedFrom: number): number {
  const isShown = (hour: number) => isRunning(pump, hour) && !isFaulty(pump, hour) && !isDark(pump.way, hour)
  let hours = 0
  for (let hour = from; hour < to; hour++)
    if (isShown(hour) && isShown(hour + 1) && START + hour * HOUR >= inspectedFrom) hours++
  return hours
}
