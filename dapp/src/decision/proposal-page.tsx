import { needsCaution } from '@nexus/governance/effects/caution'
import { expiryOf } from '@nexus/governance/rail/activity'
import { say as railSay } from '@nexus/governance/rail/messages'
import { isOpenState } from '@nexus/governance/rail/proposal'
import { printable } from '@nexus/kit/printable'
import { useRef } from 'react'
import { useSay } from '../actions/say.ts'
import { Consent } from '../rail/consent.tsx'
import { ProposedFile } from '../rail/file/lazy.tsx'
import { useMemberWords } from '../rail/members/words.ts'
import { titleOf } from '../rail/titles.ts'
import { useRailWords } from '../rail/words.ts'
import type { Tone } from '../ui/badge.tsx'
import { Dock } from '../ui/dock.tsx'
import { Card, Page, Split } from '../ui/layout.tsx'
import { useLive } from '../ui/live.tsx'
import { Share } from '../ui/share.tsx'
import { TimeLeft } from '../ui/time-left.tsx'
import * as formats from '../words/formats.ts'
import { Byline } from './byline.tsx'
import { useNamedCalls } from './calls/names.ts'
import { Changes, Exact } from './changes.tsx'
import { Ending, effectsTitle, endOf } from './ending.tsx'
import { type Proposal, readProposalPage, readVoting } from './proposal-read.ts'
import { ProposalTurnout } from './proposal-turnout.tsx'
import { ProposalButtons, ProposalVote, useOwnBallot } from './proposal-vote.tsx'
import { RationaleText } from './rationale.tsx'
import { ProposalSteps } from './steps.tsx'
import { StateBadge } from './tally.tsx'
import { Votes } from './votes.tsx'

/** Other conditions that it waits for, while it can still be carried out. */
function obstacles(
  { say }: ReturnType<typeof useRailWords>,
  { state, steps, consented, consentBy, cited }: Proposal,
): string[] {
  if (steps.length === 0) return []
  const cites = (wanted: string) => cited.some(evidence => evidence.state === wanted)
  return [
    ...(consented ? [say(consentBy ? 'consent.admin-given' : 'consent.given')] : []),
    ...(cites('disputed') ? [say('proposal.disputed')] : []),
    ...(cites('void') ? [say('evidence.is-void')] : []),
    ...(cites('anchored') && state === 'queued' ? [say('evidence.is-anchored')] : []),
  ]
}

function standing({ say, locale }: ReturnType<typeof useRailWords>, proposal: Proposal): string {
  const { state, votingStartsAt, readyAt, describedAt: now } = proposal
  const left = (at: number) => formats.duration(locale, at - now)
  switch (state) {
    case 'pending':
      return say('proposal.pending', { left: left(votingStartsAt) })
    case 'active':
      return '' // the tally and the time left say it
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

export function ProposalPage({ rail, id }: { rail: string; id: string }) {
  const { data, again, pending } = useLive(`proposal ${rail} ${id}`, suite => readProposalPage(suite, rail, id))
  return data ? <ProposalView proposal={data} again={again} /> : pending
}

const CARD = 'ballot'

/** The steps that `ProposalSteps` shows. All others are listed with the votes. */
const MILESTONES = (['didPropose', 'didQueue', 'didExecute', 'didCancel'] as const).map(name => railSay(name).key)
const TONES: Readonly<Record<string, Tone>> = {
  [railSay('didFor', { votes: 0 }).key]: 'good',
  [railSay('didAgainst', { votes: 0 }).key]: 'bad',
}

function ProposalView({ proposal, again }: { proposal: Proposal; again(): void }) {
  const words = useRailWords()
  const { say, locale } = words
  const render = useSay()
  const deadlines = useDeadlines(proposal)
  const { rail, calls, money, effects, cited, untrusted, state, steps, describedAt: now } = proposal
  const title = titleOf(words, useNamedCalls(calls))
  const hasBegun = proposal.votes.quorum !== null
  const read = useLive(`voting ${proposal.operationId} ${hasBegun}`, suite => readVoting(suite, proposal))
  // When voting begins, the page stays while the turnout is read.
  const last = useRef(read.data)
  last.current = read.data ?? last.current
  const voting = last.current
  const hasVoted = useOwnBallot(voting) !== undefined
  if (!voting && !read.error) return read.pending
  function changed(): void {
    again()
    read.again()
  }
  const buttons = { proposal, voting, changed }
  const timeOf = (name: 'didPropose' | 'didExecute') =>
    voting?.entries.find(({ what }) => what.key === railSay(name).key)?.at
  const proposedAt = timeOf('didPropose')
  const votes = voting?.entries
    .filter(({ what }) => !MILESTONES.includes(what.key))
    .map(({ what, ...entry }) => ({ ...entry, text: render(what), tone: TONES[what.key] ?? 'neutral' }))
  const until = deadlines[0]?.at
  const isVoting = state === 'pending' || state === 'active'
  const end = endOf(state)
  const sentences = [standing(words, proposal), ...obstacles(words, proposal)].filter(Boolean)
  return (
    <Page
      className="decision"
      eyebrow={
        <>
          <a href={`#/rail/${rail.id}`}>{say('rail.link', { rail: printable(untrusted.railName) })}</a>{' '}
          <StateBadge state={state} />
        </>
      }
      title={title}
      lead={
        <Byline
          rationale={untrusted.rationale}
          proposed={proposedAt === undefined ? undefined : { account: proposal.proposer, at: proposedAt }}
        />
      }
      actions={<Share />}
    >
      <Ending end={end} executedAt={timeOf('didExecute')} calls={calls} />
      <ProposalSteps proposal={proposal} proposedAt={proposedAt} executedAt={timeOf('didExecute')} />
      <Split
        aside={
          <Card
            id={CARD}
            className="ballot"
            title={say('proposal.votes')}
            side={state === 'active' && <TimeLeft until={proposal.votingEndsAt} now={now} />}
          >
            {read.error !== undefined && read.pending}
            {sentences.map(sentence => (
              <p key={sentence} className="outcome">
                {sentence}
              </p>
            ))}
            {voting?.turnout && <ProposalTurnout proposal={proposal} turnout={voting.turnout} />}
            <Consent proposal={proposal} />
            <ProposalVote {...buttons} isCautious={needsCaution(proposal)} />
            <ProposalButtons {...buttons} />
            {deadlines.map(({ name, at }) => (
              <p key={name} className="source">
                {name}: <strong>{formats.moment(locale, at)}</strong>
              </p>
            ))}
          </Card>
        }
      >
        <Card title={say(effectsTitle(end, isVoting))}>
          <Changes calls={calls} money={money} effects={effects} end={end} />
          <ProposedFile railId={rail.id} description={untrusted.description} calls={calls} />
          <Exact calls={calls} cited={cited} effects={effects} />
        </Card>
        <Card title={say('decision.why')}>
          <RationaleText text={untrusted.rationale} />
        </Card>
        {votes && <Votes votes={votes} />}
      </Split>
      {steps.some(step => step !== 'cancel' && !(step === 'vote' && hasVoted)) && (
        <Dock
          title={say(state === 'active' ? 'step.members' : 'state.passed')}
          detail={until && say('time.left', { time: formats.duration(locale, until - now) })}
          action={say(state === 'active' ? 'dock.vote' : 'dock.next')}
          target={CARD}
        />
      )}
    </Page>
  )
}

/** What is still to come, the nearest first. */
function useDeadlines(proposal: Proposal): { name: string; at: number }[] {
  const { say } = useRailWords()
  const words = useMemberWords()
  const { state, votingStartsAt, votingEndsAt, readyAt, replacement, describedAt: now } = proposal
  if (!isOpenState(state)) return []
  const isVoting = state === 'pending' || state === 'active' // a super quorum ends the vote before its deadline
  const all = [
    [say('deadline.start'), votingStartsAt],
    [say('deadline.vote'), isVoting && votingEndsAt],
    [say('deadline.wait'), readyAt],
    [words.say('dates.object'), replacement?.aloneFrom],
    [say('deadline.execute'), !isVoting && expiryOf(proposal)],
  ] as const
  return all.flatMap(([name, at]) => (at && at > now ? { name, at } : []))
}
