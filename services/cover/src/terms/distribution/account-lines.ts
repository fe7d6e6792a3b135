import type { Address } from 'viem'

/** Five words of an account, and its line. Line 0 marks a free slot. */
const SLOT = 6

/**
 * Finds accounts that a table has twice. It is a hash table in one array, because a Map of a million accounts takes over 100 MB.
 * @returns a function that records an account's line (from 1), or returns the line where it came first
 */
export function accountLines(capacity: number): (account: Address, line: number) => number | undefined {
  const slots = Math.ceil(1.5 * capacity) + 1
  const table = new Uint32Array(SLOT * slots)
  return (account, line) => {
    const words = [2, 10, 18, 26, 34].map(at => Number.parseInt(account.slice(at, at + 8), 16))
    const hash = words.reduce((mixed, word) => Math.imul(mixed ^ (mixed >>> 15) ^ word, 0x9e3779b1), 0) >>> 0
    for (let slot = hash % slots; ; slot = (slot + 1) % slots) {
      const at = SLOT * slot
      const before = table[at + SLOT - 1]
      if (before === 0) {
        table.set([...words, line], at)
        return undefined
      }
      if (words.every((word, n) => table[at + n] === word)) return before
    }
  }
}
