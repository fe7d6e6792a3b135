import { type Compilation, readCompiler } from '@nexus/chain/compiler'
import { ownArtifact } from '@nexus/runtime/chain/create2'
import { bytesToHex, type Hex, hexToBytes } from 'viem'
import { matchReleased, releasedContracts } from './released-code.ts'

const WORD = 32

/**
 * Compares the code of a contract on chain with the package's. Every byte counts but those of immutables. Contracts here link no libraries.
 * @returns the values of the immutables; null if it is another contract
 */
export function matchCode(creation: Uint8Array, compilation: Compilation, deployed: Uint8Array): Hex[] | null {
  const { runtimeAt, runtimeBytes, immutables } = compilation
  if (deployed.length !== runtimeBytes) return null
  const expected = creation.slice(runtimeAt, runtimeAt + runtimeBytes)
  const values: Hex[] = []
  for (const places of immutables) {
    const [first = 0] = places
    const value = deployed.subarray(first, first + WORD)
    for (const place of places) expected.set(value, place)
    values.push(bytesToHex(value))
  }
  return Buffer.compare(expected, deployed) === 0 ? values : null
}

export interface Recognised {
  /** As its artifact is called. */
  artifact: string
  immutables: Hex[]
  /** The newest release that has this code, if the package's own contract differs from it. */
  release?: string
  /** The contract of the package whose constructor builds this code, with its own compiler settings. */
  builtBy?: string
}

/** Finds out which contract of the package, or of an earlier release, some code is. */
export function codeBook(): (deployed: Hex) => Recognised | null {
  const known = Object.entries(readCompiler().contracts).map(([artifact, compilation]) => ({
    artifact,
    compilation,
    creation: hexToBytes(ownArtifact(artifact).bytecode),
  }))
  const released = releasedContracts().reverse()
  return deployed => {
    const code = hexToBytes(deployed)
    for (const { artifact, compilation, creation } of known) {
      const immutables = matchCode(creation, compilation, code)
      if (immutables) return { artifact, immutables }
    }
    for (const contract of released) {
      const immutables = matchReleased(contract, code)
      if (!immutables) continue
      const blanked = Buffer.from(code)
      for (const place of contract.immutables.flat()) blanked.fill(0, place, place + WORD)
      const parent = known.find(({ creation }) => Buffer.from(creation).includes(blanked))
      if (parent) return { artifact: contract.artifact, immutables, builtBy: parent.artifact }
      return { artifact: contract.artifact, immutables, release: contract.release }
    }
    return null
  }
}
