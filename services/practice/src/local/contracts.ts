import type { Manifest } from '@nexus/chain/manifest'
import type { RailAddresses } from '@nexus/governance/contracts'
import type { Heirs } from '@nexus/governance/powers/handover'
import type { Contract } from '@nexus/governance/powers/powers'
import { contractsWithPowers, heirsIn } from '@nexus/governance/suite'
import type { Address } from 'viem'

/** Every contract of the suite that somebody could have a power in, by what it is: pools have one name. */
export const suiteContracts = (manifest: Manifest, rail?: RailAddresses): Contract[] =>
  contractsWithPowers(manifest, rail)

/** Who holds the powers of a suite once they are handed over. */
export function heirsOf(manifest: Manifest, nvm: Address, disputeBond: Address): Heirs {
  return heirsIn(manifest, nvm, disputeBond)
}
