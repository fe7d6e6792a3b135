import { type ChoiceName, shortId } from '@nexus/governance/decision'
import { needsCaution } from '@nexus/governance/effects/caution'
import { shownState } from '@nexus/governance/nvm/describe'
import { printable } from '@nexus/kit/printable'
import { lazy, Suspense } from 'react'
import { titleOf } from '../rail/titles.ts'
import { useRailWords } from '../rail/words.ts'
import { Card, Page, Split } from '../ui/layout.tsx'
import { useLive } from '../ui/live.tsx'
import { Share } from '../ui/share.tsx'
import { printableLines } from '../ui/untrusted.ts'
import * as formats from '../words/formats.ts'
import { Changes, Exact } from './changes.tsx'
import { DecisionEvents } from './events.tsx'
import { ExecuteDecision } from './next-step.tsx'
import { type Decision, readDecisionPage } from './read.ts'
import { Ballots } from './seats.tsx'
import { StateBadge, Tally } from './tally.tsx'
import { Vote } from './vote.tsx'

/** Apart, because few decisions have one. */
const AssessmentView = lazy(() => import('./assessment.tsx').then(one => ({ default: one.AssessmentView })))

/** Apart, because few links bring a vote. */
const GivenVote = lazy(() => import('./given-vote.tsx').then(({ GivenVote }) => ({ default: GivenVote })))

/** Where a decision stands, and until when that can change. */
function standing({ say, locale }: ReturnType<typeof useRailWords>, { state, next, now }: Decision): string[] {
  if (!next) return [say(state === 'executed' || state === 'killed' ? `decision.${state}` : 'decision.expired')]
  const left = formats.duration(locale, Math.max(0, next.endsAt - now))
  // An overruling outlives its deadline until somebody executes the finding.
  const timeLeft = now < next.endsAt ? [say('decision.left', { left })] : []
  switch (next.kind) {
    case 'vote':
      return [say('decision.open', { yes: next.yesNeeded }), ...timeLeft]
    case 'wait':
      return [say('decision.passed', { left })]
    case 'execute':
      return [say('decision.ready'), ...timeLeft]
  }
}

const MAX_EVENTS = 40

export function DecisionPage({ id, query }: { id: string; query: string }) {
  const words = useRailWords()
  const { say, locale } = words
  const { data: decision, again: voted, pending } = useLive(`decision ${id}`, suite => readDecisionPage(suite, id))
  if (!decision) return pending
  const { calls, money, effects, next, cited } = decision
  const { assessment } = decision.untrusted
  return (
    <Page
      className="decision"
      eyebrow={
        <>
          <a href="#/decisions">{say('board.title')}</a> {say(`class.${decision.class}`)}{' '}
          <StateBadge state={shownState(decision)} />
        </>
      }
      title={titleOf(words, calls)}
      actions={<Share />}
    >
      <Split
        aside={
          <>
            <Voting decision={decision} given={new URLSearchParams(query).get('vote')} voted={voted} />
            {/* Seats change hands, so a past decision names its voters in the timeline only. */}
            {next && <Ballots decision={decision} />}
          </>
        }
      >
        <Card title={say('decision.effects')}>
          <Changes calls={calls} money={money} effects={effects} />
          {decision.isAssessmentMissing && (
            <div role="alert" className="warning">
              {say('decision.assessment-missing')}
            </div>
          )}
          {assessment && (
            <Suspense>
              <AssessmentView assessment={assessment} />
            </Suspense>
          )}
          <h2>{say('decision.why')}</h2>
          <Rationale decision={decision} />
          <Exact calls={calls} cited={cited} effects={effects} />
        </Card>
        <DecisionEvents
          max={MAX_EVENTS}
          decisionId={decision.decisionId}
          next={
            next && { title: say(`deadline.${next.kind}`), time: formats.moment(locale, next.endsAt), state: 'current' }
          }
        />
      </Split>
    </Page>
  )
}

function Rationale({ decision }: { decision: Decision }) {
  const { say } = useRailWords()
  const { rationale, rationaleUrl } = decision.untrusted
  if (rationale) return <blockquote dir="auto">{printableLines(rationale)}</blockquote>
  if (rationaleUrl?.startsWith('https://'))
    return (
      <a href={rationaleUrl} rel="noreferrer">
        {printable(rationaleUrl)}
      </a>
    )
  return (
    <p>
      {say('decision.no-reason')} {rationaleUrl && <code>{printable(rationaleUrl)}</code>}
    </p>
  )
}

interface VotingProps {
  decision: Decision
  /** A signed vote that the link brings. */
  given: string | null
  voted: () => void
}

/** Yes never stands out. Under a warning, the veto does. */
function Voting({ decision, given, voted }: VotingProps) {
  const words = useRailWords()
  const { say } = words
  const { next } = decision
  const isCautious = needsCaution(decision) || decision.isAssessmentMissing
  const vote = (choice: ChoiceName) => (
    <Vote decision={decision} choice={choice} isCautious={isCautious} voted={voted} />
  )
  const isOpen = next?.kind === 'vote'
  return (
    <Card title={say('proposal.votes')}>
      <Tally decision={decision} seatCount={decision.seats.length} />
      <ul className="standing">
        {standing(words, decision).map(sentence => (
          <li key={sentence}>{sentence}</li>
        ))}
      </ul>
      {given && (
        <Suspense>
          <GivenVote decision={decision} coded={given} voted={voted} />
        </Suspense>
      )}
      {next && isCautious && <p role="note">{say('vote.caution')}</p>}
      <div className="actions ballot">
        {isOpen && vote('yes')}
        {isOpen && vote('no')}
        {next && next.vetoesToKill !== null && vote('veto')}
        {next?.kind === 'execute' && (
          <div className={isCautious ? 'cautious' : ''}>
            <ExecuteDecision decision={decision} changed={voted} />
          </div>
        )}
      </div>
      {isOpen && (
        <details>
          <summary>{say('vote.others')}</summary>
          <div className="actions">
            {vote('abstain')}
            {vote('recuse')}
          </div>
        </details>
      )}
      <p className="source">{say('decision.code', { code: shortId(decision.decisionId) })}</p>
    </Card>
  )
}
