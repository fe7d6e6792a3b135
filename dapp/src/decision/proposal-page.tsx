import { WAD } from '@nexus/cover/terms/formula'
import { needsCaution } from '@nexus/governance/effects/caution'
import { printable } from '@nexus/kit/printable'
import { Consent } from '../rail/consent.tsx'
import { titleOf } from '../rail/titles.ts'
import { useRailWords } from '../rail/words.ts'
import { Bar } from '../ui/bar.tsx'
import { Card, Page, Split } from '../ui/layout.tsx'
import { useLive } from '../ui/live.tsx'
import { Name } from '../ui/name.tsx'
import { Share } from '../ui/share.tsx'
import { Timeline } from '../ui/timeline.tsx'
import { printableLines } from '../ui/untrusted.ts'
import * as formats from '../words/formats.ts'
import { Changes, Exact } from './changes.tsx'
import { ProposalSteps } from './next-step.tsx'
import { type Proposal, readProposalPage } from './proposal-read.ts'
import { ProposalVote } from './proposal-vote.tsx'
import { StateBadge } from './tally.tsx'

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
  const { say } = words
  const {
    data: proposal,
    again: voted,
    pending,
  } = useLive(`proposal ${railId} ${id}`, suite => readProposalPage(suite, railId, id))
  if (!proposal) return pending
  const { rail, calls, money, effects, cited, steps, untrusted } = proposal
  const isCautious = needsCaution(proposal)
  const canVote = steps.includes('vote')
  return (
    <Page
      className="decision"
      eyebrow={
        <>
          <a href={`#/rail/${rail.id}`}>{say('proposal.of', { rail: printable(untrusted.railName) })}</a>{' '}
          <StateBadge state={proposal.state} />
        </>
      }
      title={titleOf(words, calls)}
      actions={<Share />}
    >
      <Split
        aside={
          <>
            <Card title={say('proposal.votes')}>
              <Votes votes={proposal.votes} />
              <ul className="standing">
                {[standing(words, proposal), ...obstacles(words, proposal)].map(sentence => (
                  <li key={sentence}>{sentence}</li>
                ))}
              </ul>
              {proposal.needsConsent && <Consent proposal={proposal} />}
              {canVote && isCautious && <p role="note">{say('vote.caution')}</p>}
              <div className="actions">
                {canVote && (
                  <div className={isCautious ? 'cautious' : ''}>
                    <ProposalVote proposal={proposal} choice="yes" voted={voted} />
                  </div>
                )}
                {canVote && <ProposalVote proposal={proposal} choice="no" isMain={isCautious} voted={voted} />}
                <ProposalSteps proposal={proposal} changed={voted} />
              </div>
            </Card>
            {proposal.state !== 'canceled' && <Dates proposal={proposal} />}
          </>
        }
      >
        <Card title={say('decision.effects')}>
          <Changes calls={calls} money={money} effects={effects} />
          <h2>{say('decision.why')}</h2>
          <blockquote dir="auto">{printableLines(untrusted.rationale)}</blockquote>
          <p className="source">
            — <Name address={proposal.proposer} />
          </p>
          <Exact calls={calls} cited={cited} effects={effects} />
        </Card>
      </Split>
    </Page>
  )
}

/** Votes are counted in a unit of the rail's own, so the legend shows shares. Yes and abstentions count towards the quorum. */
function Votes({ votes }: Pick<Proposal, 'votes'>) {
  const { say, locale } = useRailWords()
  const all = votes.for + votes.against + votes.abstain
  const parts = [
    ['vote.yes', votes.for, 'good'],
    ['proposal.abstained', votes.abstain, 'neutral'],
    ['vote.no', votes.against, 'bad'],
  ] as const
  const segments = parts.map(([name, part, tone]) => ({
    value: Number(part),
    tone,
    label: `${say(name)}: ${formats.percent(locale, all === 0n ? 0n : (part * WAD) / all)}`,
  }))
  const quorum = Number(votes.quorum ?? 0n)
  const bar = {
    label: segments.map(({ label }) => label).join(', '),
    segments,
    max: Math.max(Number(all), quorum * 1.25),
  }
  return quorum > 0 ? <Bar {...bar} mark={{ value: quorum, label: say('tally.quorum') }} /> : <Bar {...bar} />
}

function Dates({ proposal: { state, votingStartsAt, votingEndsAt, readyAt, describedAt } }: { proposal: Proposal }) {
  const { say, locale } = useRailWords()
  const step = (title: string, at: number) =>
    ({ title, time: formats.moment(locale, at), state: at <= describedAt ? 'done' : 'upcoming' }) as const
  // A super quorum ends the vote before its deadline.
  const isDecided = state !== 'pending' && state !== 'active'
  return (
    <Card title={say('event.title')}>
      <Timeline
        steps={[
          step(say('deadline.start'), votingStartsAt),
          !isDecided && step(say('deadline.vote'), votingEndsAt),
          state === 'defeated'
            ? { title: say('state.defeated'), state: 'failed' }
            : isDecided && { title: say('state.passed'), state: 'done' },
          readyAt !== null && step(say('deadline.wait'), readyAt),
          state === 'executed' && { title: say('state.executed'), state: 'done' },
        ]}
      />
    </Card>
  )
}
