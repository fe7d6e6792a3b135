/** The addresses at which the Ethereum Attestation Service (EAS) has its authors' code. */
import type { Address } from 'viem'
import { chainProfiles, OP_STACK_EAS } from './profiles.ts'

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

/** Where a deployment puts EAS on any other chain. The factory derives the address from the code, and a test compares the two. */
export const BUNDLED_EAS: Address = '0xD4d573177f11F4319B992eEaF9ce288D68E18552'

export const isKnownEas = (chainId: number, address: Address): boolean =>
  [BUNDLED_EAS, officialEas.get(chainId)].some(known => known?.toLowerCase() === address.toLowerCase())
