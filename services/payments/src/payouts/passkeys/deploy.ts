import {
  ensureDeployed,
  ensureSingletonFactory,
  ownArtifact,
  placed,
  safeArtifact,
  type Wiring,
} from '@nexus/runtime/chain/create2'
import type { Address } from 'viem'

const safeParts = [
  'SafeL2.sol/SafeL2',
  'proxies/SafeProxyFactory.sol/SafeProxyFactory',
  'handler/CompatibilityFallbackHandler.sol/CompatibilityFallbackHandler',
]

/** Of this version's PasskeyAccounts. It is the same on every chain. */
export const accountsAddress = (): Address => placed(ownArtifact('PasskeyAccounts')).address

/** Deploys PasskeyAccounts, and the parts of Safe that the chain lacks. Safe to repeat. */
export async function deployAccounts(wiring: Wiring): Promise<Address> {
  await ensureSingletonFactory(wiring)
  for (const name of safeParts) await ensureDeployed(wiring, name, safeArtifact(name))
  return ensureDeployed(wiring, 'PasskeyAccounts', ownArtifact('PasskeyAccounts'))
}
