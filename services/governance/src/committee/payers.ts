/** The payers of a proposed committee's bonds, as the seats see them. */
import type { BondLedger } from '@nexus/staking/operator-bonds/ledger'
import { type BondPayer, listBondPayers } from '@nexus/staking/operator-bonds/payers'
import { readCommitteeId } from '@nexus/staking/operator-bonds/terms'
import type { GovernedNetwork } from '../contracts.ts'

/** The seats also know their own Safe. @param committee as `committeeIdOf` takes it */
export async function readProposedPayers(
  network: GovernedNetwork,
  { bonds }: Pick<BondLedger, 'bonds'>,
  committee: Parameters<typeof readCommitteeId>[1],
): Promise<BondPayer[]> {
  if (!bonds.some(({ state, version }) => state === 'posted' && version === undefined)) return []
  const committeeId = await readCommitteeId(network, committee)
  return listBondPayers(bonds, { committeeId, operators: committee[0] }, [network.manifest.governance?.safe])
}
