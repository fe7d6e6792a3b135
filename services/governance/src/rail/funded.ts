/** The covers that a rail subsidised, and the pools in which it deposited. */
import { railGovernorAbi } from '@nexus/chain/abi/RailGovernor'
import { poolIdOf, tokenIdText } from '@nexus/cover/onchain/pools/read'
import { type Address, type Hex, isAddressEqual } from 'viem'
import type { GovernedNetwork, Rail } from '../contracts.ts'
import { asRailReads, decodeCalls } from '../decode.ts'
import { createdProposals } from './list.ts'
import { proposalStates } from './proposal.ts'

export interface Funded {
  coverIds: Hex[]
  poolIds: Hex[]
}

/** Oldest first. It reads the executed proposals, because the events of the pools cannot be filtered by sponsor. */
export async function readFunded(network: GovernedNetwork, rail: Rail): Promise<Funded> {
  const { client, manifest } = network
  const pools = manifest.contracts?.['CoverPools']
  if (!pools) return { coverIds: [], poolIds: [] }
  const governor = { address: rail.governor, abi: railGovernorAbi } as const
  const executed = await Promise.all(
    (await createdProposals(network, rail)).map(async ({ proposalId, calls }) => {
      const ofTreasury = calls.filter(({ to }) => isAddressEqual(to, rail.treasury))
      if (ofTreasury.length === 0) return []
      const state = await client.readContract({ ...governor, functionName: 'state', args: [proposalId] })
      return proposalStates[state] === 'executed' ? decodeCalls(asRailReads(manifest, rail), ofTreasury) : []
    }),
  )
  // Both functions take the contract of the pools, and then an ID.
  const idsIn = (name: 'subsidise' | 'deposit'): Hex[] =>
    executed
      .flat()
      .filter(call => call.function?.startsWith(`${name}(`) && isAddressEqual(call.args[0]?.value as Address, pools))
      .map(({ args }) => tokenIdText(args[1]?.value as bigint))
  return { coverIds: [...new Set(idsIn('subsidise'))], poolIds: [...new Set(idsIn('deposit').map(poolIdOf))] }
}
