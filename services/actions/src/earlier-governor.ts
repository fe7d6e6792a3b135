/** Governors from before 0.5.0 keep two rules that their rails must mend by a vote. */

import { railGovernorAbi } from '@nexus/chain/abi/RailGovernor'
import { type Address, type PublicClient, zeroAddress } from 'viem'
import { hasFunction } from './has-function.ts'

type Reader = { client: Pick<PublicClient, 'readContract'> }

/** This is the ERC-165 identifier of IProposalThreshold. */
const BOUNDED_THRESHOLD = '0x5f6b5851'

/** Whether the quorum does not bound its threshold, and only a guardian keeps its proposers from cancelling late. */
export async function isEarlierGovernor({ client }: Reader, address: Address): Promise<boolean> {
  const args = [BOUNDED_THRESHOLD] as const
  return !(await client.readContract({ address, abi: railGovernorAbi, functionName: 'supportsInterface', args }))
}

/** Whether a factory opens rails with today's governor. The same release gave factories the function `previous`. */
export const hasTodaysGovernor = (reader: Parameters<typeof hasFunction>[0], factory: Address): Promise<boolean> =>
  hasFunction(reader, factory, 'previous()')

export interface CancelRules {
  guardian: Address
  isEarlierGovernor: boolean
}

export async function readCancelRules(reader: Reader, address: Address): Promise<CancelRules> {
  const [guardian, isEarlier] = await Promise.all([
    reader.client.readContract({ address, abi: railGovernorAbi, functionName: 'proposalGuardian' }),
    isEarlierGovernor(reader, address),
  ])
  return { guardian, isEarlierGovernor: isEarlier }
}

/** Whether a proposer can cancel its proposal also after the vote has begun, until the execution. */
export const canProposerCancelLate = (rules: CancelRules): boolean =>
  rules.isEarlierGovernor && rules.guardian === zeroAddress
