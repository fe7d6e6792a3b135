import { readFileSync } from 'node:fs'
import { bytesToHex, type Hex, sha256 } from 'viem'

const WORD = 32

/** The deployed code of a contract of a release. The hash is enough to know it, so the package needs no old bytecode. */
export interface ReleasedContract {
  /** As in "the second release". */
  release: string
  artifact: string
  runtimeBytes: number
  /** Places of each immutable in the code. */
  immutables: readonly (readonly number[])[]
  /** Of the code with zeros in these places. */
  sha256: Hex
}

/** The contracts of all releases, the oldest release first. Recording a release adds its contracts. */
export const releasedContracts = (): ReleasedContract[] =>
  JSON.parse(readFileSync(new URL('./released-code.json', import.meta.url), 'utf8'))

/**
 * Compares the code of a contract on chain with a release's. Every byte counts but those of immutables, and an immutable must have one value.
 * @returns the values of the immutables; null if it is another contract
 */
export function matchReleased(contract: ReleasedContract, deployed: Uint8Array): Hex[] | null {
  if (deployed.length !== contract.runtimeBytes) return null
  const blanked = Uint8Array.from(deployed)
  const values: Hex[] = []
  for (const places of contract.immutables) {
    const found = new Set(places.map(place => bytesToHex(deployed.subarray(place, place + WORD))))
    if (found.size !== 1) return null
    values.push(...found)
    for (const place of places) blanked.fill(0, place, place + WORD)
  }
  return sha256(blanked) === contract.sha256 ? values : null
}
