import { readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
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

/** Chains of the OP Stack have EAS built in. */
const OP_STACK: Address = '0x4200000000000000000000000000000000000021'

/** Where its authors have deployed EAS, by chain ID. A test compares this with `deployments/` of their package, which is too large to ship. */
export const officialEas: ReadonlyMap<number, Address> = new Map([
  [1, '0xA1207F3BBa224E2c9c3c6D5aF63D0eb1582Ce587'], // Ethereum
  [10, OP_STACK], // Optimism
  [40, '0x9898C3FF2fdCA9E734556fC4BCCd5b9239218155'], // Telos
  [130, OP_STACK], // Unichain
  [137, '0x5E634ef5355f45A855d02D66eCD687b1502AF790'], // Polygon
  [324, '0x21d8d4eE83b80bc0Cc0f2B7df3117Cf212d02901'], // ZKsync
  [1_868, OP_STACK], // Soneium
  [8_453, OP_STACK], // Base
  [42_161, '0xbD75f629A22Dc1ceD33dDA0b68c546A1c035c458'], // Arbitrum One
  [42_170, '0x6d3dC0Fe5351087E3Af3bDe8eB3F7350ed894fc3'], // Arbitrum Nova
  [42_220, '0x72E1d8ccf5299fb36fEfD8CC4394B8ef7e98Af92'], // Celo
  [57_073, OP_STACK], // Ink
  [59_144, '0xaEF4103A04090071165F78D45D83A0C0782c2B2a'], // Linea
  [80_002, '0xb101275a60d8bfb14529C421899aD7CA1Ae5B5Fc'], // Polygon Amoy
  [84_532, OP_STACK], // Base Sepolia
  [421_614, '0x2521021fc8BF070473E1e1801D3c7B4aB701E1dE'], // Arbitrum Sepolia
  [534_351, '0xaEF4103A04090071165F78D45D83A0C0782c2B2a'], // Scroll Sepolia
  [534_352, '0xC47300428b6AD2c7D03BB76D05A176058b47E6B0'], // Scroll
  [11_155_111, '0xC2679fBD37d54388Ce493F1DB75320D236e1815e'], // Sepolia
  [11_155_420, OP_STACK], // Optimism Sepolia
])
