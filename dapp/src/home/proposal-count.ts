/** It names the events of a governor here, because the whole ABI would make the first page heavier. */
import { readEvents } from '@nexus/runtime/events/read'
import { parseAbi } from 'viem'
import type { Suite } from '../chain/open.ts'
import { readRails } from '../rail/opened.ts'

const abi = parseAbi([
  'event ProposalCreated(uint256 proposalId, address proposer, address[] targets, uint256[] values, string[] signatures, bytes[] calldatas, uint256 voteStart, uint256 voteEnd, string description)',
  'event ProposalExecuted(uint256 proposalId)',
  'event ProposalCanceled(uint256 proposalId)',
  'function state(uint256 proposalId) view returns (uint8)',
])

/** Pending, active, succeeded and queued, in the governor's `ProposalState`. */
const OPEN_STATES = [0, 1, 4, 5]

/** A defeat and an expiry have no event, so it asks for the state of the others. One that cannot be read counts as open. */
export async function countOpenProposals(suite: Suite): Promise<number> {
  const address = (await readRails(suite)).map(({ governor }) => governor)
  if (address.length === 0) return 0
  const events = await readEvents(suite.client, { address, abi, fromBlock: suite.chain.firstBlock, strict: true })
  const last = new Map(events.map(event => [`${event.address} ${event.args.proposalId}`, event]))
  const states = [...last.values()]
    .filter(({ eventName }) => eventName === 'ProposalCreated')
    .map(({ address, args }) =>
      suite.client.readContract({ address, abi, functionName: 'state', args: [args.proposalId] }).catch(() => null),
    )
  return (await Promise.all(states)).filter(state => state === null || OPEN_STATES.includes(state)).length
}
