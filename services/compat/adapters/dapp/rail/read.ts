import { findProposal, type ProposalView, readProposal } from '@nexus/governance/rail/read'
import type { Suite } from '../../../../../dapp/src/chain/open.ts'
import {
  type Charter,
  type RailState as Described,
  readRailState as readDescribed,
} from '../../../../../dapp/src/rail/read.ts'

export type { Charter } from '../../../../../dapp/src/rail/read.ts'

export interface RailState {
  rail: Described['rail']
  proposals: readonly ProposalView[]
  treasury: Described['treasury']
  charters: readonly Charter[]
}

export async function readRailState(suite: Suite, id: string): Promise<RailState> {
  const state = await readDescribed(suite, id)
  const { rail } = state
  const read = async (proposalId: bigint) => readProposal(suite, rail, await findProposal(suite, rail, proposalId))
  return { ...state, proposals: await Promise.all(state.proposals.map(one => read(one.proposalId))) }
}
