import { WAD } from '@nexus/cover/terms/formula'
import { Facts } from '../ui/lists.tsx'
import { useLive } from '../ui/live.tsx'
import { Share } from '../ui/share.tsx'
import * as formats from '../words/formats.ts'
import { useWords, type Words } from '../words/words.tsx'
import { Changes, Exact } from './changes.tsx'
import { ProposalSteps } from './next-step.tsx'
import { type Proposal, readProposalPage } from './proposal-read.ts'
import { ProposalVote } from './proposal-vote.tsx'

/** Other conditions that it waits for, while it can still be carried out. */
function obstacles({ say }: Words, { state, track, consented, cited }: Proposal): string[] {
  if (!['pending', 'active', 'succeeded', 'queued'].includes(state)) return []
  return [
    ...(track === 'rail and NVM' && !consented ? [say('proposal.consent')] : []),
    ...(cited.some(evidence => evidence.state === 'disputed') ? [say('proposal.disputed')] : []),
  ]
}

function standing({ say, locale }: Words, { state, deadline, snapshot, eta, now }: Proposal): string {
  const left = (at: number) => formats.duration(locale, at - now)
  switch (state) {
    case 'pending':
      return say('proposal.pending', { left: left(snapshot) })
    case 'active':
      return say('decision.left', { left: left(deadline) })
    case 'succeeded':
      return say('proposal.succeeded')
    case 'queued':
      return eta > now ? say('decision.passed', { left: left(eta) }) : say('proposal.queued')
    case 'executed':
      return say('decision.executed')
    case 'canceled':
      return say('proposal.canceled')
    case 'defeated':
      return say('proposal.defeated')
    default:
      return say('decision.expired')
  }
}

export function ProposalPage({ rail: railId, id }: { rail: string; id: string }) {
  const words = useWords()
  const { say, locale } = words
  const {
    data: proposal,
    again: voted,
    pending,
  } = useLive(`proposal ${railId} ${id}`, suite => readProposalPage(suite, railId, id))
  if (!proposal) return pending
  const { rail, calls, money, votes, cited, description, state } = proposal
  const all = votes.for + votes.against + votes.abstain
  const isOpen = ['pending', 'active', 'succeeded', 'queued'].includes(state)
  // Votes are counted in a unit of the rail's own: what they are of all says more.
  const share = (part: bigint) => formats.percent(locale, all === 0n ? 0n : (part * WAD) / all)
  return (
    <article className="decision">
      <p>
        <a href={`#/rail/${rail.id}`}>{say('proposal.of', { rail: rail.name })}</a>
      </p>
      <Changes calls={calls} money={money} />
      <ul className="standing">
        {[standing(words, proposal), ...obstacles(words, proposal)].map(sentence => (
          <li key={sentence}>{sentence}</li>
        ))}
      </ul>
      <div className="actions">
        {state === 'active' && <ProposalVote proposal={proposal} choice="yes" voted={voted} />}
        {state === 'active' && <ProposalVote proposal={proposal} choice="no" voted={voted} />}
        <ProposalSteps proposal={proposal} changed={voted} />
        <Share />
      </div>
      <h2>{say('decision.why')}</h2>
      <blockquote dir="auto">{description}</blockquote>
      <h2>{say('proposal.votes')}</h2>
      <Facts
        rows={[
          [say('vote.yes'), share(votes.for)],
          [say('vote.no'), share(votes.against)],
          [say('proposal.abstained'), share(votes.abstain)],
        ]}
      />
      <Exact calls={calls} cited={cited} by={isOpen ? proposal.rail.timelock : undefined} />
    </article>
  )
}
