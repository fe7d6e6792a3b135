/** Seeded choices. */
import { keccak256, toHex } from 'viem'
import { randomOf } from '../contracts/cover/random.ts'

export type Random = ReturnType<typeof createRandom>

export function createRandom(seed: string) {
  const below = randomOf(Number(keccak256(toHex(seed)).slice(0, 10)))
  const fraction = () => below(2 ** 32) / 2 ** 32
  return {
    below,
    chance: (probability: number) => fraction() < probability,
    /** Picks an element, or undefined from an empty list. */
    pick: <T>(list: readonly T[]): T => list[below(list.length)],
    weighted<T>(list: readonly T[], weigh: (one: T) => number): T {
      const weights = list.map(weigh)
      let left = fraction() * weights.reduce((sum, weight) => sum + weight, 0)
      for (const [n, weight] of weights.entries()) {
        left -= weight
        if (left <= 0) return list[n]
      }
      return list.at(-1)
    },
  }
}
