import { roundUpToMembers } from '@nexus/governance/rail/roster'
import { outlookOf, type Turnout } from '@nexus/governance/rail/turnout'
import { WAD } from '@nexus/kit/bigint'
import { useVotesText } from '../rail/members/use-votes.ts'
import { useMemberWords } from '../rail/members/words.ts'
import { useRailWords } from '../rail/words.ts'
import { Facts } from '../ui/lists.tsx'
import * as formats from '../words/formats.ts'
import type { Proposal } from './proposal-read.ts'
import { MemberTally } from './tally.tsx'

/** The votes so far, of all that the rail has, and how far they are from the quorum. */
export function ProposalTurnout({ proposal, turnout }: { proposal: Proposal; turnout: Turnout }) {
  const { say, locale } = useMemberWords()
  const words = useRailWords()
  const votesText = useVotesText(proposal.rail)
  const { counted, quorum, superQuorum, supply } = turnout
  const cast = turnout.for + turnout.abstain + turnout.against
  // Votes from credentials add to all votes, but reach no quorum.
  const ofCredentials = turnout.for + turnout.abstain - counted
  const possible = supply + ofCredentials
  // biome-ignore lint/complexity/useMathMinMax: these are bigints
  const all = cast > possible ? cast : possible
  const answers = [
    ['vote.yes', turnout.for],
    ['proposal.abstained', turnout.abstain],
    ['vote.no', turnout.against],
  ] as const
  const caption = answers.map(([name, votes]) => `${words.say(name)}: ${votesText(votes)}`).join(' · ')
  const count = say('turnout.yes', { yes: votesText(turnout.for), all: votesText(all) })
  const part = formats.percent(locale, all === 0n ? 0n : (cast * WAD) / all)
  const needed = { votes: votesText(counted), quorum: votesText(roundUpToMembers(proposal.rail, quorum, counted)) }
  const isActive = proposal.state === 'active'
  return (
    <>
      <p key={count} className="count">
        {count}
      </p>
      <MemberTally rail={proposal.rail} votes={turnout} totalVotes={all} caption={caption} />
      <Facts
        isAmounts
        rows={[
          [say('turnout.title'), say('turnout.cast', { votes: votesText(cast), all: votesText(all), part })],
          [words.say('tally.quorum'), say(counted < quorum ? 'turnout.missed' : 'turnout.reached', needed)],
          isActive && [
            say('turnout.early'),
            votesText(roundUpToMembers(proposal.rail, superQuorum + ofCredentials, turnout.for)),
          ],
        ]}
      />
      <p className="source">
        {say('turnout.rule')} {ofCredentials > 0n && say('turnout.credentials', { votes: votesText(ofCredentials) })}
      </p>
      {isActive && <p key={outlookOf(turnout)}>{say(`outlook.${outlookOf(turnout)}`)}</p>}
    </>
  )
}
