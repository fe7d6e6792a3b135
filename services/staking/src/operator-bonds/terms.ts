import { type Asset, assetAt } from '@nexus/actions/asset'
import { type Readable, withChainErrors } from '@nexus/actions/reading'
import { evidenceBondsAbi } from '@nexus/chain/abi/EvidenceBonds'
import { inputError } from '@nexus/kit/errors'
import type { ContractFunctionArgs, Hex } from 'viem'

/**
 * The contract that holds the operators' bonds. On earlier networks it is the frozen OperatorBonds, which shares the functions for terms
 * and committees. `hasEvidenceBonds` tells the two apart.
 * @throws NexusError `no-bonds`
 */
export function requireBonds({ manifest }: Pick<Readable, 'manifest'>) {
  const address = manifest.operatorBonds
  if (!address)
    throw inputError('no-bonds', 'operators of this chain have no bonds: the manifest lists no contract for them')
  return { address, abi: evidenceBondsAbi } as const
}

/** A call of the contract that holds the bonds. */
export interface BondCall {
  function: string
  args: readonly unknown[]
}

export interface BondTerms {
  asset: Asset
  bondAssets: bigint
  /** How long an operator stays liable after its committee has ended. */
  liabilitySeconds: number
}

/** @throws NexusError `no-bonds` */
export async function readBondTerms(network: Readable): Promise<BondTerms> {
  const bonds = requireBonds(network)
  const { client } = network
  const [token, bondAssets, liabilitySeconds] = await withChainErrors(() =>
    Promise.all([
      client.readContract({ ...bonds, functionName: 'asset' }),
      client.readContract({ ...bonds, functionName: 'bondAssets' }),
      client.readContract({ ...bonds, functionName: 'liabilitySeconds' }),
    ]),
  )
  return { asset: await assetAt(network, token), bondAssets, liabilitySeconds }
}

/** What an accuser gets from each bond that is slashed. */
export const readAccusationReward = (network: Readable): Promise<bigint> =>
  withChainErrors(() => network.client.readContract({ ...requireBonds(network), functionName: 'rewardAssets' }))

type CommitteeArgs = ContractFunctionArgs<typeof evidenceBondsAbi, 'pure' | 'view', 'committeeIdOf'>

/** The ID under which the members of a committee post their bonds, before it is announced. */
export const readCommitteeId = (network: Readable, committee: CommitteeArgs): Promise<Hex> =>
  withChainErrors(() =>
    network.client.readContract({ ...requireBonds(network), functionName: 'committeeIdOf', args: committee }),
  )
