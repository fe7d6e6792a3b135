import { shortId } from '@nexus/governance/decision'
import { printable } from '@nexus/kit/printable'
import { lazy, Suspense } from 'react'
import { useRailWords } from '../rail/words.ts'
import { Facts } from '../ui/lists.tsx'
import { useLive } from '../ui/live.tsx'
import { Share } from '../ui/share.tsx'
import { printableLines } from '../ui/untrusted.ts'
import * as formats from '../words/formats.ts'
import { Changes, Exact } from './changes.tsx'
import { ExecuteDecision } from './next-step.tsx'
import { type Decision, readDecisionPage } from './read.ts'
import { Vote } from './vote.tsx'

/** Apart, because few decisions have one. */
const AssessmentView = lazy(() => import('./assessment.tsx').then(one => ({ default: one.AssessmentView })))

/** Apart, because few links bring a vote. */
const GivenVote = lazy(() => import('./given-vote.tsx').then(({ GivenVote }) => ({ default: GivenVote })))

/** Where a decision stands, and until when that can change. */
function standing({ say, locale }: ReturnType<typeof useRailWords>, { state, next, now }: Decision): string[] {
  if (!next) return [say(state === 'executed' || state === 'killed' ? `decision.${state}` : 'decision.expired')]
  const left = formats.duration(locale, next.endsAt - now)
  const vetoes = next.vetoesToKill === null ? [] : [say('decision.vetoes', { vetoes: next.vetoesToKill })]
  switch (next.kind) {
    case 'vote':
      return [say('decision.left', { left }), say('decision.open', { yes: next.yesNeeded }), ...vetoes]
    case 'wait':
      return [say('decision.passed', { left }), ...vetoes]
    case 'execute':
      return [say('decision.ready'), say('decision.left', { left }), ...vetoes]
  }
}

export function DecisionPage({ id, query }: { id: string; query: string }) {
  const words = useRailWords()
  const { say } = words
  const { data: decision, again: voted, pending } = useLive(`decision ${id}`, suite => readDecisionPage(suite, id))
  if (!decision) return pending
  const given = new URLSearchParams(query).get('vote') // a signed vote
  const { calls, money, next, ballots, cited } = decision
  const { rationale, rationaleUrl, assessment } = decision.untrusted
  const canStop = next !== null && next.vetoesToKill !== null
  return (
    <article className="decision">
      <Changes calls={calls} money={money} effects={decision.effects} />
      {decision.isAssessmentMissing && <p role="alert">{say('decision.assessment-missing')}</p>}
      {assessment && (
        <Suspense>
          <AssessmentView assessment={assessment} />
        </Suspense>
      )}
      <ul className="standing">
        {standing(words, decision).map(sentence => (
          <li key={sentence}>{sentence}</li>
        ))}
        <li>{say('decision.code', { code: shortId(decision.decisionId) })}</li>
      </ul>
      {given && (
        <Suspense>
          <GivenVote decision={decision} coded={given} voted={voted} />
        </Suspense>
      )}
      <div className="actions">
        {next?.kind === 'vote' && <Vote decision={decision} choice="yes" voted={voted} />}
        {canStop && <Vote decision={decision} choice="veto" voted={voted} />}
        {next?.kind === 'execute' && <ExecuteDecision decision={decision} changed={voted} />}
        <Share />
      </div>
      {next?.kind === 'vote' && (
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
      {rationale && <blockquote dir="auto">{printableLines(rationale)}</blockquote>}
      {rationaleUrl?.startsWith('https://') ? (
        <a href={rationaleUrl} rel="noreferrer">
          {printable(rationaleUrl)}
        </a>
      ) : (
        !rationale && (
          <p>
            {say('decision.no-reason')} {rationaleUrl && <code>{printable(rationaleUrl)}</code>}
          </p>
        )
      )}
      <h2>{say('decision.answers')}</h2>
      {ballots.length === 0 && <p>{say('decision.no-answers')}</p>}
      <Facts
        rows={ballots.map(({ seatId, choice, counts }) => [
          say('decision.seat', { seat: seatId }),
          `${say(`choice.${choice}`)} ${counts ? '' : say('decision.not-counted')}`,
        ])}
      />
      <Exact calls={calls} cited={cited} />
    </article>
  )
}
