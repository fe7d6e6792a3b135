import { shortId } from '@nexus/governance/decision'
import { canBeVetoed } from '@nexus/governance/decisions'
import { lazy, Suspense } from 'react'
import { useSuite } from '../chain/suite.tsx'
import { Facts } from '../ui/lists.tsx'
import { useLive } from '../ui/live.tsx'
import { Share } from '../ui/share.tsx'
import * as formats from '../words/formats.ts'
import { useWords, type Words } from '../words/words.tsx'
import { Changes, Exact } from './changes.tsx'
import { ExecuteDecision } from './next-step.tsx'
import { type Decision, readDecisionPage } from './read.ts'
import { Vote } from './vote.tsx'

/** Apart, because few decisions have one. */
const AssessmentView = lazy(() => import('./assessment.tsx').then(one => ({ default: one.AssessmentView })))

/** Apart, because few links bring a vote. */
const GivenVote = lazy(() => import('./given-vote.tsx').then(({ GivenVote }) => ({ default: GivenVote })))

/** Where a decision stands, and until when that can change. */
function standing({ say, locale }: Words, { state, rule, tally, readyAt, expiresAt, now }: Decision): string[] {
  const left = (at: number) => formats.duration(locale, at - now)
  const vetoes = canBeVetoed(rule) ? [say('decision.vetoes', { vetoes: rule.vetoes - tally.veto.length })] : []
  switch (state) {
    case 'open':
      return [
        say('decision.left', { left: left(expiresAt) }),
        say('decision.open', { yes: rule.yes - tally.yes.length }),
        ...vetoes,
      ]
    case 'passed':
      return [say('decision.passed', { left: left(readyAt ?? now) }), ...vetoes]
    case 'ready':
      return [say('decision.ready'), ...vetoes]
    case 'executed':
      return [say('decision.executed')]
    case 'killed':
      return [say('decision.killed')]
    default:
      return [say('decision.expired')]
  }
}

export function DecisionPage({ id, query }: { id: string; query: string }) {
  const words = useWords()
  const { say } = words
  const { manifest } = useSuite()
  const { data: decision, again: voted, pending } = useLive(`decision ${id}`, suite => readDecisionPage(suite, id))
  if (!decision) return pending
  const given = new URLSearchParams(query).get('vote') // a signed vote
  const { calls, money, rule, state, ballots, cited, reason, assessment, proposal } = decision
  const canBeDone = ['open', 'passed', 'ready'].includes(state)
  const canStop = canBeVetoed(rule) && canBeDone
  const link = proposal.rationaleURI.startsWith('https://') ? proposal.rationaleURI : null
  return (
    <article className="decision">
      <Changes calls={calls} money={money} />
      {assessment && (
        <Suspense>
          <AssessmentView assessment={assessment} />
        </Suspense>
      )}
      <ul className="standing">
        {standing(words, decision).map(sentence => (
          <li key={sentence}>{sentence}</li>
        ))}
        <li>{say('decision.code', { code: shortId(decision.id) })}</li>
      </ul>
      {given && (
        <Suspense>
          <GivenVote decision={decision} coded={given} voted={voted} />
        </Suspense>
      )}
      <div className="actions">
        {state === 'open' && <Vote decision={decision} choice="yes" voted={voted} />}
        {canStop && <Vote decision={decision} choice="veto" voted={voted} />}
        {state === 'ready' && <ExecuteDecision decision={decision} changed={voted} />}
        <Share />
      </div>
      {state === 'open' && (
        <details>
          <summary>{say('vote.others')}</summary>
          <div className="actions">
            {(['no', 'abstain', 'recuse'] as const).map(choice => (
              <Vote key={choice} decision={decision} choice={choice} voted={voted} />
            ))}
          </div>
        </details>
      )}
      <h2>{say('decision.why')}</h2>
      {reason ? <blockquote dir="auto">{reason}</blockquote> : !link && <p>{say('decision.no-reason')}</p>}
      {link && (
        <a href={link} rel="noreferrer">
          {link}
        </a>
      )}
      <h2>{say('decision.answers')}</h2>
      {ballots.length === 0 && <p>{say('decision.no-answers')}</p>}
      <Facts
        rows={ballots.map(({ seatId, choice, counts }) => [
          say('decision.seat', { seat: seatId }),
          `${say(`choice.${choice}`)} ${counts ? '' : say('decision.not-counted')}`,
        ])}
      />
      <Exact calls={calls} cited={cited} by={canBeDone ? manifest.governance?.safe : undefined} />
    </article>
  )
}
