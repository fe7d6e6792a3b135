/** The ballot card of a decision. */
import { type ChoiceName, shortId } from '@nexus/governance/decision'
import { canBeVetoed } from '@nexus/governance/decisions'
import { needsCaution } from '@nexus/governance/effects/caution'
import { executeAction, withdrawAction } from '@nexus/governance/nvm/ballot-actions'
import { delayOf } from '@nexus/governance/nvm/constraints'
import { say as sayOfNvm } from '@nexus/governance/nvm/messages'
import { seatsOf } from '@nexus/governance/nvm/own-seat'
import { choiceOf } from '@nexus/governance/nvm/standing'
import { useRef, useState } from 'react'
import { ActionButton } from '../actions/action-form.tsx'
import { Said } from '../actions/said.tsx'
import { useRailWords } from '../rail/words.ts'
import { Dock } from '../ui/dock.tsx'
import { Card } from '../ui/layout.tsx'
import { TimeLeft } from '../ui/time-left.tsx'
import { useOwnAccount, useWalletState } from '../wallet/account.ts'
import { exactDuration } from '../words/exact-duration.ts'
import * as formats from '../words/formats.ts'
import { ChoiceButtons, type Matter } from './ballot.tsx'
import { delayText, ownDelay } from './delay.ts'
import type { Decision } from './read.ts'
import { Ballots } from './seats.tsx'
import { SignedVote, useSignedVotes } from './signed-vote.tsx'
import { SeatTally, yesText } from './tally.tsx'
import { Vote } from './vote.tsx'

const CARD = 'ballot'

/** A deadline of its calls passes before it can be carried out. */
export const isTooLate = ({ effects }: Decision): boolean =>
  effects.warnings.some(({ kind }) => /^(misses-|dispute-ended)/.test(kind))

/** Where a decision stands. While seats vote, the tally says that. */
function standing(words: ReturnType<typeof useRailWords>, decision: Decision): string {
  const { say, locale } = words
  const { state, next, now } = decision
  if (!next) return say(state === 'executed' || state === 'killed' ? `decision.${state}` : 'decision.expired')
  if (next.kind === 'vote') return yesText(words, decision)
  if (next.kind === 'execute') return say('decision.ready')
  return say('decision.passed', { left: formats.duration(locale, next.endsAt - now) })
}

/** The reader's seat. A wallet that has voted here need not sign in. */
function useOwnSeat({ seats }: Decision) {
  const { connection } = useWalletState()
  const account = useOwnAccount() ?? connection?.account
  return account ? seatsOf(seats, account)[0] : undefined
}

interface VotingProps {
  decision: Decision & Matter
  /** A signed vote that the link brings. */
  given: string | null
  /** Of a ruling: what happens without one. */
  silence: string | undefined
  voted: () => void
}

export function Voting({ decision, given, silence, voted }: VotingProps) {
  const words = useRailWords()
  const { say, locale } = words
  const { next, decisionId, tally, rule, now } = decision
  const seat = useOwnSeat(decision)
  const own = seat && choiceOf(decision, seat.seatId)
  const isSignedIn = useOwnAccount() !== null
  const signed = useSignedVotes(decision, given)
  const [chosen, choose] = useState<ChoiceName | null>(null)
  // Whatever ends a decision keeps its form, which still has its result to show and its reason to publish.
  const wasOpen = useRef(next !== null).current
  const isCautious = needsCaution(decision) || decision.isAssessmentMissing
  const hasDissented = own === 'no' || own === 'veto'
  const addedSeconds = ownDelay(decision) - rule.delaySeconds
  const secondsOfNo = hasDissented ? 0 : delayOf(decision, 1) - delayOf(decision)
  const isPossible = (choice: ChoiceName) =>
    next !== null &&
    !(isSignedIn && choice === own) &&
    // After the vote, a yes only matters in place of a dissent.
    (choice === 'yes' ? next.kind === 'vote' || hasDissented : choice !== 'veto' || next.vetoesToKill !== null)
  const buttons = (...all: ChoiceName[]) => (
    <ChoiceButtons
      options={all.filter(isPossible)}
      textOf={one => say(`vote.${one}`)}
      chosen={chosen}
      choose={choose}
    />
  )
  const isLate = isTooLate(decision)
  const about = { given: { decision: decisionId }, changed: voted }
  // An overruling outlives its deadline until somebody executes the finding.
  const isTimed = next !== null && now < next.endsAt && !isLate
  const text = standing(words, decision)
  return (
    <Card
      id={CARD}
      className="ballot"
      title={say(seat && next ? 'vote.yours' : 'proposal.votes')}
      side={isTimed && <TimeLeft until={next.endsAt} now={now} />}
    >
      <p key={text} className={next?.kind === 'vote' && !isLate ? 'count' : 'outcome'}>
        {isLate ? <Said message={sayOfNvm('tooLate')} /> : text}
      </p>
      <SeatTally
        decision={decision}
        seatCount={decision.seats.length}
        {...(next && {
          caption: canBeVetoed(rule)
            ? say('tally.vetoes', { count: tally.veto.length, needed: rule.vetoes })
            : say('tally.no-veto'),
        })}
      />
      {next && addedSeconds > 0 && (
        <p key={addedSeconds}>
          {say('delay.longer', {
            delay: delayText(locale, ownDelay(decision)),
            added: exactDuration(locale, addedSeconds),
          })}
        </p>
      )}
      {/* Seats change hands, so a past decision names its voters with their votes only. */}
      {next && <Ballots decision={decision} own={seat} />}
      {own && (
        <p className="outcome">
          <Said message={sayOfNvm('youVoted', { choice: sayOfNvm(own) })} />
        </p>
      )}
      <div className="actions">
        {wasOpen && (
          <ActionButton action={executeAction} isMain={!isCautious} isOffered={next?.kind === 'execute'} {...about} />
        )}
      </div>
      {signed.texts.map(text => (
        <SignedVote key={text} decision={decision} text={text} voted={voted} />
      ))}
      {next && isCautious && <p role="note">{say('vote.caution')}</p>}
      {buttons('yes', 'no', 'veto')}
      {wasOpen && (
        <details className={next ? '' : 'over'}>
          <summary>{say('vote.others')}</summary>
          {buttons('abstain', 'recuse')}
          <ActionButton
            action={withdrawAction}
            only="wallets"
            isOffered={next !== null}
            {...about}
            done={() => choose(null)}
          />
        </details>
      )}
      {next && chosen === 'no' && own !== 'no' && (
        <p role="note">
          {say('vote.no-stops-nothing')}{' '}
          {secondsOfNo > 0 && say('vote.no-adds', { time: exactDuration(locale, secondsOfNo) })}
        </p>
      )}
      {chosen && (
        <Vote
          decision={decision}
          choice={chosen}
          isCautious={isCautious}
          isCast={own === chosen}
          voted={voted}
          signed={ballot => {
            signed.keep(ballot)
            choose(null)
          }}
        />
      )}
      {isTimed && (
        <p className="source">
          {say(`deadline.${next.kind}`)}: <strong>{formats.moment(locale, next.endsAt)}</strong>. {silence}
        </p>
      )}
      <p className="source">{say(next ? 'decision.code' : 'decision.past-code', { code: shortId(decisionId) })}</p>
    </Card>
  )
}

/** A seat that has voted has nothing to do until the decision can be carried out. */
export function VotingDock({ decision }: { decision: Decision }) {
  const words = useRailWords()
  const { say, locale } = words
  const { next, now } = decision
  const seat = useOwnSeat(decision)
  if (!next || (next.kind !== 'execute' && seat && choiceOf(decision, seat.seatId))) return null
  return (
    <Dock
      title={
        next.kind === 'vote' ? yesText(words, decision) : say(next.kind === 'wait' ? 'state.passed' : 'state.ready')
      }
      detail={now < next.endsAt && say('time.left', { time: formats.duration(locale, next.endsAt - now) })}
      action={say(next.kind === 'execute' ? 'dock.next' : 'dock.vote')}
      target={CARD}
    />
  )
}
