import { type ChoiceName, shortId } from '@nexus/governance/decision'
import { needsCaution } from '@nexus/governance/effects/caution'
import { executeAction, withdrawAction } from '@nexus/governance/nvm/ballot-actions'
import { say as sayOfNvm } from '@nexus/governance/nvm/messages'
import { seatsOf } from '@nexus/governance/nvm/own-seat'
import { choiceOf } from '@nexus/governance/nvm/standing'
import { useRef } from 'react'
import { ActionButton } from '../actions/action-form.tsx'
import { Said } from '../actions/said.tsx'
import { useRailWords } from '../rail/words.ts'
import { Badge } from '../ui/badge.tsx'
import { Card } from '../ui/layout.tsx'
import { useOwnAccount, useWalletState } from '../wallet/account.ts'
import * as formats from '../words/formats.ts'
import type { Decision } from './read.ts'
import { SignedVote, useSignedVotes } from './signed-vote.tsx'
import { CHOICE_TONES, Tally } from './tally.tsx'
import { Vote } from './vote.tsx'

/** Where a decision stands, and until when that can change. */
function standing({ say, locale }: ReturnType<typeof useRailWords>, { state, next, now }: Decision): string[] {
  if (!next) return [say(state === 'executed' || state === 'killed' ? `decision.${state}` : 'decision.expired')]
  const left = formats.duration(locale, Math.max(0, next.endsAt - now))
  const deadline = `${say(`deadline.${next.kind}`)}: ${formats.moment(locale, next.endsAt)}`
  // An overruling outlives its deadline until somebody executes the finding.
  const timeLeft = now < next.endsAt ? [say('decision.left', { left }), deadline] : []
  switch (next.kind) {
    case 'vote':
      return [say('decision.open', { yes: next.yesNeeded }), ...timeLeft]
    case 'wait':
      return [say('decision.passed', { left }), deadline]
    case 'execute':
      return [say('decision.ready'), ...timeLeft]
  }
}

/** The vote of the reader's seat. A wallet that has voted here need not sign in. */
function useOwnChoice(decision: Decision): ChoiceName | undefined {
  const { connection } = useWalletState()
  const account = useOwnAccount() ?? connection?.account
  const [seat] = account ? seatsOf(decision.seats, account) : []
  return seat && choiceOf(decision, seat.seatId)
}

interface VotingProps {
  decision: Decision
  /** A signed vote that the link brings. */
  given: string | null
  voted: () => void
}

/** Yes never stands out. Under a warning, the veto does. */
export function Voting({ decision, given, voted }: VotingProps) {
  const words = useRailWords()
  const { say } = words
  const { next, decisionId } = decision
  const own = useOwnChoice(decision)
  const isSignedIn = useOwnAccount() !== null
  const signed = useSignedVotes(decision, given)
  // The vote that ends a decision keeps its dialog, which still has its reason to publish.
  const wasOpen = useRef(next !== null).current
  const isCautious = needsCaution(decision) || decision.isAssessmentMissing
  const isOpen = next?.kind === 'vote'
  const vote = (choice: ChoiceName, isOffered: boolean) => (
    <Vote
      decision={decision}
      choice={choice}
      isOffered={isOffered && !(isSignedIn && choice === own)}
      isCautious={isCautious}
      voted={voted}
      signed={signed.keep}
    />
  )
  const late = decision.effects.warnings.find(({ kind }) => /^(misses-|dispute-ended)/.test(kind))
  const aepId = decision.calls.flatMap(({ args }) => args).find(({ name }) => name === 'aepId')?.value
  const about = { given: { decision: decisionId }, changed: voted }
  return (
    <Card
      title={say('proposal.votes')}
      side={
        own && (
          <Badge tone={CHOICE_TONES[own]}>
            <Said message={sayOfNvm('youVoted', { choice: sayOfNvm(own) })} />
          </Badge>
        )
      }
    >
      <Tally decision={decision} seatCount={decision.seats.length} />
      <ul className="standing">
        {late ? (
          <li>
            <Said message={sayOfNvm('tooLate')} />
          </li>
        ) : (
          standing(words, decision).map(sentence => <li key={sentence}>{sentence}</li>)
        )}
      </ul>
      {late && typeof aepId === 'string' && (
        <a className="button main" href={`#/evidence/${aepId}`}>
          <Said message={sayOfNvm('toReading')} />
        </a>
      )}
      {signed.texts.map(text => (
        <SignedVote key={text} decision={decision} text={text} voted={voted} />
      ))}
      {next && isCautious && <p role="note">{say('vote.caution')}</p>}
      {wasOpen && (
        <>
          <div className="actions ballot">
            {vote('yes', isOpen)}
            {vote('no', isOpen)}
            {vote('veto', next !== null && next.vetoesToKill !== null)}
            <ActionButton action={executeAction} isMain={!isCautious} isOffered={next?.kind === 'execute'} {...about} />
          </div>
          <details className={next ? '' : 'over'}>
            <summary>{say('vote.others')}</summary>
            <div className="actions">
              {vote('abstain', next !== null)}
              {vote('recuse', next !== null)}
              <ActionButton action={withdrawAction} only="wallets" isOffered={next !== null} {...about} />
            </div>
          </details>
        </>
      )}
      <p className="source">{say('decision.code', { code: shortId(decisionId) })}</p>
    </Card>
  )
}
