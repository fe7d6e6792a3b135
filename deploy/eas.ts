import { readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import type { Artifact } from '@nomicfoundation/ignition-core'
import type { Abi, Hex } from 'viem'

export type EasContract = 'SchemaRegistry' | 'EAS'

export type EasArtifact = Artifact<Abi> & { bytecode: Hex }

const { resolve } = createRequire(import.meta.url)

/** A contract of the Ethereum Attestation Service (EAS) as its authors ship it. Nothing of it is compiled here. */
export function easArtifact(name: EasContract): EasArtifact {
  const file = resolve(`@ethereum-attestation-service/eas-contracts/artifacts/contracts/${name}.sol/${name}.json`)
  // Ignition stores the artifact, and stops a second run if it has the format name of Hardhat 2.
  return { ...JSON.parse(readFileSync(file, 'utf8')), _format: 'hh3-artifact-1' }
}
