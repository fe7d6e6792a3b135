import type { Random } from '@nexus/runtime/service/clock'

/** The same numbers in every run. */
export const seededRandom =
  (seed: number): Random =>
  () => {
    seed = (Math.imul(seed, 1_103_515_245) + 12_345) & 0x7fffffff
    return seed / 0x7fffffff
  }
