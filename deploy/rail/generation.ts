import { listGenerations } from '@nexus/chain/generations'
import { findOpening } from '@nexus/cover/onchain/pools/read'
import { hasFailed } from '@nexus/governance/rail/file/proposals'
import { isHex } from 'viem'
import type { RailInput } from './input.ts'
import { type RailState, readState } from './state.ts'

/** After an upgrade of the network, a year stays with the contracts that have its pools. Otherwise it would be funded twice. */
export async function readSeasonState(input: RailInput): Promise<RailState> {
  const state = await readState(input)
  const [poolId] = [
    ...state.proposals
      .filter(one => !hasFailed(one))
      .flatMap(({ motions }) => motions)
      .flatMap(({ key, poolId }) => (key.startsWith('pool:') && key.endsWith(`:${state.year}`) ? (poolId ?? []) : [])),
    ...Object.values(state.file.pools).flatMap(({ id }) => id ?? []),
  ]
  for (const manifest of listGenerations(input.network.manifest).slice(0, -1)) {
    const network = { ...input.network, manifest }
    if (isHex(poolId) && (await findOpening(network, poolId))) return readState({ ...input, network })
  }
  return state
}
