import { withChainErrors } from '@nexus/actions/reading'
import { type AnnouncedCommittee, type LedgerBond, readBondLedger } from '@nexus/staking/operator-bonds/ledger'
import { listSlashings, type Slashing } from '@nexus/staking/operator-bonds/slashings'
import { type BondTerms, readBondTerms } from '@nexus/staking/operator-bonds/terms'
import type { Client } from 'viem'
import { connect, type NetworkParameters } from '../connect.ts'
import type { ChainErrorCode } from '../errors.ts'
import { requireNetwork } from '../usage.ts'

export type GetBondsParameters = NetworkParameters
export type GetBondsReturnType = BondTerms & {
  bonds: LedgerBond[]
  committees: AnnouncedCommittee[]
  slashings: Slashing[]
}
export type GetBondsErrorCode = ChainErrorCode | 'no-bonds'

/**
 * Lists the committees of operators, the state of each bond, and what becomes of the slashed ones.
 * @throws NexusError with a `GetBondsErrorCode`
 * @example
 * const { bonds, bondAssets } = await getBonds(client, { manifest })
 */
export async function getBonds(client: Client, parameters: GetBondsParameters): Promise<GetBondsReturnType> {
  requireNetwork(client, parameters, '{ manifest }')
  const network = await connect(client, parameters.manifest)
  const [terms, ledger] = await withChainErrors(() => Promise.all([readBondTerms(network), readBondLedger(network)]))
  const { bonds, committees } = ledger
  return { ...terms, bonds, committees, slashings: await listSlashings(network, ledger) }
}
