/** Moves a Safe of version 1.3.0 or 1.4.1 to 1.5.0, by Safe's own `SafeMigration`. Earlier versions cannot guard their modules. */
import { ensureDeployed, safeArtifact, type Wiring } from '@nexus/runtime/chain/create2'
import { type Address, encodeFunctionData } from 'viem'
import { FULL_MULTI_SEND, type SafeCall } from '../safe.ts'

export interface OldSingleton {
  version: '1.3.0' | '1.4.1'
  /** An L2 Safe emits an event for each transaction. Indexers of its chain depend on that. */
  isL2: boolean
}

/** As `@safe-global/safe-deployments` lists them. Version 1.3.0 was deployed by two factories. Any contract can claim a version. */
const OLD_SINGLETONS: Readonly<Record<Address, OldSingleton>> = {
  '0xd9Db270c1B5E3Bd161E8c8503c55cEABeE709552': { version: '1.3.0', isL2: false },
  '0x69f4D1788e39c87893C980c06EdF4b7f686e2938': { version: '1.3.0', isL2: false },
  '0x3E5c63644E683549055b9Be8653de26E0B4CD36E': { version: '1.3.0', isL2: true },
  '0xfb1bffC9d739B8D520DaF37dF666da4C687191EA': { version: '1.3.0', isL2: true },
  '0x41675C099F32341bf84BFc5382aF534df5C7461a': { version: '1.4.1', isL2: false },
  '0x29fcB43b46531BcA003ddC8FCB67FFE91900C762': { version: '1.4.1', isL2: true },
}

/** @param singleton with its checksum */
export const findOldSingleton = (singleton: Address): OldSingleton | undefined => OLD_SINGLETONS[singleton]

/**
 * Deploys what the chain lacks, at Safe's public addresses. A delegate call of an address without code would succeed, and do nothing.
 * @returns the call that migrates. It must come first in the transaction that installs the NVM
 */
export async function prepareMigration(wiring: Wiring, { isL2 }: OldSingleton): Promise<SafeCall> {
  const deploy = (name: string, ...args: Address[]) =>
    ensureDeployed(wiring, name.replace(/.*\//, ''), safeArtifact(name), args)
  await deploy(FULL_MULTI_SEND)
  const name = 'libraries/SafeMigration.sol/SafeMigration'
  const to = await deploy(
    name,
    await deploy('Safe.sol/Safe'),
    await deploy('SafeL2.sol/SafeL2'),
    await deploy('handler/CompatibilityFallbackHandler.sol/CompatibilityFallbackHandler'),
  )
  const functionName = isL2 ? 'migrateL2Singleton' : 'migrateSingleton'
  return {
    to,
    value: 0n,
    data: encodeFunctionData({ abi: safeArtifact(name).abi, functionName }),
    isDelegateCall: true,
  }
}
