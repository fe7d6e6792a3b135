import { DAY } from '@nexus/kit/time'

/** The usual faults of field stations, which a simulated site can have. */
export const FAULTS = {
  blocked: 'the rain gauge shows 0 while it rains',
  washed: 'somebody washes the rain gauge each noon, which adds 20 mm',
  frozen: 'the thermometer is stuck',
  silent: 'nothing has come for two days',
  'low-battery': 'the battery has 11.2 V',
  jump: 'each noon the water level is 5 m too high',
  'no-value': 'the rain gauge gives no value',
  clock: 'the clock is an hour behind',
  repeated: 'each message comes twice',
  broken: 'each tenth message is cut off',
} as const
export type Fault = keyof typeof FAULTS

/** The values that the sensors show; null for no value. */
export interface Sample {
  /** Unix seconds, by the clock of the site. */
  at: number
  /** In mm since the sample before. */
  rain: string | null
  temperature: string
  battery: string
  /** Of the river, in m. */
  level: string
}

export const STEP_SECONDS = 600
const TIP_MM = 0.2

/** The same number from 0 to 1 for the same text of digits. */
const chance = (seed: number) => {
  const x = Math.sin(seed * 12.9898) * 43_758.5453
  return x - Math.floor(x)
}

/** It rains on one day in three, for four hours. */
function tipsAt(at: number): number {
  const day = Math.floor(at / DAY)
  const hour = (at % DAY) / 3_600
  const begins = 2 + chance(day + 0.5) * 16
  return chance(day) < 1 / 3 && hour >= begins && hour < begins + 4 ? Math.floor(chance(at) * 12) : 0
}

/** The river rises with the rain of the last day, and falls slowly. */
function levelAt(at: number): number {
  let metres = 0.8
  for (let back = 0; back < DAY; back += STEP_SECONDS) metres += tipsAt(at - back) * TIP_MM * 0.02 * (1 - back / DAY)
  return metres
}

/** The values of a site at a time, the same in every run. @param at a multiple of ten minutes */
export function sampleAt(at: number, faults: ReadonlySet<Fault>): Sample {
  const has = (fault: Fault) => faults.has(fault)
  const isNoon = at % DAY === DAY / 2
  const rain = (has('blocked') ? 0 : tipsAt(at) * TIP_MM) + (has('washed') && isNoon ? 20 : 0)
  const celsius = 22 + 6 * Math.sin(((at % DAY) / DAY - 0.35) * 2 * Math.PI) + chance(at + 0.1)
  return {
    at: has('clock') ? at - 3_600 : at,
    rain: has('no-value') ? null : rain.toFixed(1),
    temperature: has('frozen') ? '21.3' : celsius.toFixed(1),
    battery: has('low-battery') ? '11.2' : (12.6 + chance(at + 0.2) / 5).toFixed(2),
    level: (levelAt(at) + (has('jump') && isNoon ? 5 : 0)).toFixed(3),
  }
}

/** @returns whether the site sends anything about this time, at `now` */
export const isSent = (at: number, now: number, faults: ReadonlySet<Fault>): boolean =>
  !(faults.has('silent') && at > now - 2 * DAY)
