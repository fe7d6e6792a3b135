import { WAD } from '@nexus/cover/terms/formula'
import { roundUpToMembers } from '@nexus/governance/rail/roster'
import { outlookOf, type Turnout } from '@nexus/governance/rail/turnout'
import { useVotesText } from '../rail/members/use-votes.ts'
import { useMemberWords } from '../rail/members/words.ts'
import { useRailWords } from '../rail/words.ts'
import { Bar } from '../ui/bar.tsx'
import { Facts } from '../ui/lists.tsx'
import * as formats from '../words/formats.ts'
import type { Proposal } from './proposal-read.ts'

/** The full bar is all votes of the rail. Yes votes and abstentions come first, since they count towards the quorum's mark. */
export function ProposalTurnout({ proposal, turnout }: { proposal: Proposal; turnout: Turnout }) {
  const { say, locale } = useMemberWords()
  const words = useRailWords()
  const votesText = useVotesText(proposal.rail)
  const { counted, quorum, superQuorum, supply } = turnout
  const cast = turnout.for + turnout.abstain + turnout.against
  // Votes from credentials widen the bar, and move the mark, because they reach no quorum.
  const ofCredentials = turnout.for + turnout.abstain - counted
  const possible = supply + ofCredentials
  // biome-ignore lint/complexity/useMathMinMax: these are bigints
  const all = cast > possible ? cast : possible
  const parts = [
    ['vote.yes', turnout.for, 'good'],
    ['proposal.abstained', turnout.abstain, 'neutral'],
    ['vote.no', turnout.against, 'bad'],
  ] as const
  const segments = parts.map(([name, votes, tone]) => ({
    value: Number(votes),
    tone,
    label: `${words.say(name)}: ${votesText(votes)}`,
  }))
  const part = formats.percent(locale, all === 0n ? 0n : (cast * WAD) / all)
  const needed = { votes: votesText(counted), quorum: votesText(roundUpToMembers(proposal.rail, quorum, counted)) }
  const isActive = proposal.state === 'active'
  return (
    <>
      <Bar
        label={segments.map(({ label }) => label).join(', ')}
        segments={segments}
        max={Number(all)}
        mark={{ value: Number(quorum + ofCredentials), label: words.say('tally.quorum') }}
      />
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
