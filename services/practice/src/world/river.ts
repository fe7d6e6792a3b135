/** An invented river with three gauges. The same time and floods always give the same level. */
import { DAY } from '@nexus/kit/time'

/** By how many centimetres each gauge reads above the middle one. */
export const GAUGES = { harbour: -3, weir: 0, oldtown: 2 }

export interface Flood {
  peakAt: number
  peakCm: number
}

export const FLOOD_METRES = { min: 2, max: 8 }
const USUAL_CM = 160
const TIDE_CM = 20
const TIDE_SECONDS = 44_700
/** The water rises for so long, and falls for as long. */
const RISE_SECONDS = 1.5 * DAY

/** It peaks at noon on the day after tomorrow, so it changes no level that a gauge has signed. */
export const planFlood = (now: number, metres: number): Flood => ({
  peakAt: (Math.floor(now / DAY) + 1) * DAY + RISE_SECONDS,
  peakCm: Math.round(metres * 100),
})

/** At the middle gauge. */
export function inventLevelCm(at: number, floods: readonly Flood[]): number {
  const usual = USUAL_CM + TIDE_CM * Math.sin((2 * Math.PI * at) / TIDE_SECONDS)
  const waves = floods.map(({ peakAt, peakCm }) => (peakCm - usual) * (1 - Math.abs(at - peakAt) / RISE_SECONDS))
  return Math.round(usual + Math.max(0, ...waves))
}
