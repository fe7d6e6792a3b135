import { WAD } from '@nexus/cover/terms/formula'
import { printable } from '@nexus/kit/printable'
import { Consent } from '../rail/consent.tsx'
import { useRailWords } from '../rail/words.ts'
import { Facts } from '../ui/lists.tsx'
import { useLive } from '../ui/live.tsx'
import { Share } from '../ui/share.tsx'
import { printableLines } from '../ui/untrusted.ts'
import * as formats from '../words/formats.ts'
import { Changes, Exact } from './changes.tsx'
import { ProposalSteps } from './next-step.tsx'
import { type Proposal, readProposalPage } from './proposal-read.ts'
import { ProposalVote } from './proposal-vote.tsx'

/** Other conditions that it waits for, while it can still be carried out. */
function obstacles({ say }: ReturnType<typeof useRailWords>, { state, steps, consented, cited }: Proposal): string[] {
  if (steps.length === 0) return []
  const cites = (wanted: string) => cited.some(evidence => evidence.state === wanted)
  return [
    ...(consented ? [say('consent.given')] : []),
    ...(cites('disputed') ? [say('proposal.disputed')] : []),
    ...(cites('void') ? [say('evidence.is-void')] : []),
    ...(cites('anchored') && state === 'queued' ? [say('evidence.is-anchored')] : []),
  ]
}

function standing({ say, locale }: ReturnType<typeof useRailWords>, proposal: Proposal): string {
  const { state, votingStartsAt, votingEndsAt, readyAt, describedAt: now } = proposal
  const left = (at: number) => formats.duration(locale, at - now)
  switch (state) {
    case 'pending':
      return say('proposal.pending', { left: left(votingStartsAt) })
    case 'active':
      return say('decision.left', { left: left(votingEndsAt) })
    case 'succeeded':
      return say('proposal.succeeded')
    case 'queued':
      return readyAt !== null && readyAt > now
        ? say('decision.passed', { left: left(readyAt) })
        : say('proposal.queued')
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
  const words = useRailWords()
  const { say, locale } = words
  const {
    data: proposal,
    again: voted,
    pending,
  } = useLive(`proposal ${railId} ${id}`, suite => readProposalPage(suite, railId, id))
  if (!proposal) return pending
  const { rail, calls, money, votes, cited, steps, untrusted } = proposal
  const all = votes.for + votes.against + votes.abstain
  // Votes are counted in a unit of the rail's own: what they are of all says more.
  const share = (part: bigint) => formats.percent(locale, all === 0n ? 0n : (part * WAD) / all)
  return (
    <article className="decision">
      <p>
        <a href={`#/rail/${rail.id}`}>{say('proposal.of', { rail: printable(untrusted.railName) })}</a>
      </p>
      <Changes calls={calls} money={money} effects={proposal.effects} />
      <ul className="standing">
        {[standing(words, proposal), ...obstacles(words, proposal)].map(sentence => (
          <li key={sentence}>{sentence}</li>
        ))}
      </ul>
      {proposal.needsConsent && <Consent proposal={proposal} />}
      <div className="actions">
        {steps.includes('vote') && <ProposalVote proposal={proposal} choice="yes" voted={voted} />}
        {steps.includes('vote') && <ProposalVote proposal={proposal} choice="no" voted={voted} />}
        <ProposalSteps proposal={proposal} changed={voted} />
        <Share />
      </div>
      <h2>{say('decision.why')}</h2>
      <blockquote dir="auto">{printableLines(untrusted.rationale)}</blockquote>
      <h2>{say('proposal.votes')}</h2>
      <Facts
        rows={[
          [say('vote.yes'), share(votes.for)],
          [say('vote.no'), share(votes.against)],
          [say('proposal.abstained'), share(votes.abstain)],
        ]}
      />
      <Exact calls={calls} cited={cited} />
    </article>
  )
}
