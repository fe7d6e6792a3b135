import { readVotingPower } from '@nexus/governance/rail/calls'
import type { Address } from 'viem'
import { useSuite } from '../chain/suite.tsx'
import { useRailWords } from '../rail/words.ts'
import { Action } from '../wallet/action.tsx'
import type { Call } from '../wallet/send.ts'
import { Impossible } from '../wallet/sending.tsx'
import { preparedCalls } from './prepared.ts'
import type { Proposal } from './proposal-read.ts'

const supports = { no: 'against', yes: 'for' } as const

interface ProposalVoteProps {
  proposal: Proposal
  choice: keyof typeof supports
  isMain?: boolean
  voted: () => void
}

/** A member's vote is a transaction of the member's own wallet. */
export function ProposalVote({ proposal, choice, isMain = false, voted }: ProposalVoteProps) {
  const { say } = useRailWords()
  const suite = useSuite()

  async function plan(account: Address): Promise<readonly Call[]> {
    if ((await readVotingPower(suite, proposal, account)) === 0n) throw new Impossible(say('vote.no-member'))
    const { prepareVoteOnRailProposal } = await import('@nexus/lib/actions/vote-on-rail-proposal')
    const vote = { rail: proposal.rail.id, proposalId: proposal.proposalId, support: supports[choice] }
    const preparing = prepareVoteOnRailProposal(suite.base, { manifest: suite.manifest, account, ...vote })
    return preparedCalls(preparing, say('vote.not-accepted'))
  }
  return (
    <Action
      button={say(`vote.${choice}`)}
      title={say(`vote.${choice}-title`)}
      isMain={isMain}
      only="wallets"
      name={`vote.${choice}.${proposal.proposalId}`}
      plan={plan}
      changed={voted}
      result={say('vote.counted')}
      without={<p>{say('vote.no-wallet')}</p>}
    />
  )
}
