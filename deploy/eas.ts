import { readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { chainProfiles, OP_STACK_EAS } from '@nexus/runtime/chain/profiles'
import type { Artifact } from '@nomicfoundation/ignition-core'
import type { Abi, Address, Hex } from 'viem'

export type EasContract = 'SchemaRegistry' | 'EAS'

export type EasArtifact = Artifact<Abi> & { bytecode: Hex }

const { resolve } = createRequire(import.meta.url)

/** A contract of the Ethereum Attestation Service (EAS) as its authors ship it. Nothing of it is compiled here. */
export function easArtifact(name: EasContract): EasArtifact {
  const file = resolve(`@ethereum-attestation-service/eas-contracts/artifacts/contracts/${name}.sol/${name}.json`)
  // Ignition stores the artifact, and stops a second run if it has the format name of Hardhat 2.
  return { ...JSON.parse(readFileSync(file, 'utf8')), _format: 'hh3-artifact-1' }
}

/** Where its authors have deployed EAS, by chain ID. A test compares this with `deployments/` of their package, which is too large to ship. */
export const officialEas: ReadonlyMap<number, Address> = new Map<number, Address>([
  ...chainProfiles.flatMap(({ id, eas }) => (eas ? [[id, eas] as const] : [])),
  [40, '0x9898C3FF2fdCA9E734556fC4BCCd5b9239218155'], // Telos
  [130, OP_STACK_EAS], // Unichain
  [324, '0x21d8d4eE83b80bc0Cc0f2B7df3117Cf212d02901'], // ZKsync
  [1_868, OP_STACK_EAS], // Soneium
  [42_170, '0x6d3dC0Fe5351087E3Af3bDe8eB3F7350ed894fc3'], // Arbitrum Nova
  [57_073, OP_STACK_EAS], // Ink
  [59_144, '0xaEF4103A04090071165F78D45D83A0C0782c2B2a'], // Linea
  [534_351, '0xaEF4103A04090071165F78D45D83A0C0782c2B2a'], // Scroll Sepolia
  [534_352, '0xC47300428b6AD2c7D03BB76D05A176058b47E6B0'], // Scroll
])
