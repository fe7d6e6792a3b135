import { railGovernorAbi } from '@nexus/chain/abi/RailGovernor'
import type { Address } from 'viem'
import { useSuite } from '../chain/suite.tsx'
import { Action } from '../wallet/action.tsx'
import type { Call } from '../wallet/send.ts'
import { isAccepted } from '../wallet/send.ts'
import { Impossible } from '../wallet/sending.tsx'
import { useWords } from '../words/words.tsx'
import type { Proposal } from './proposal-read.ts'

/** As in GovernorCountingSimple. */
const supports = { no: 0, yes: 1 } as const

interface ProposalVoteProps {
  proposal: Proposal
  choice: keyof typeof supports
  voted: () => void
}

/** A member's vote is a transaction of the member's own wallet. */
export function ProposalVote({ proposal, choice, voted }: ProposalVoteProps) {
  const { say } = useWords()
  const suite = useSuite()
  const governor = { address: proposal.rail.governor, abi: railGovernorAbi } as const

  async function plan(account: Address): Promise<Call[]> {
    const args = [account, BigInt(proposal.snapshot)] as const
    const votes = await suite.client.readContract({ ...governor, functionName: 'getVotes', args })
    if (votes === 0n) throw new Impossible(say('vote.no-member'))
    const cast = { ...governor, functionName: 'castVote', args: [proposal.id, supports[choice]] }
    if (!(await isAccepted(suite, account, cast))) throw new Impossible(say('vote.not-accepted'))
    return [cast]
  }
  return (
    <Action
      button={say(`vote.${choice}`)}
      title={say(`vote.${choice}-title`)}
      isMain={choice === 'yes'}
      only="wallets"
      name={`vote.${choice}.${proposal.id}`}
      plan={plan}
      changed={voted}
      result={say('vote.counted')}
      without={<p>{say('vote.no-wallet')}</p>}
    />
  )
}
