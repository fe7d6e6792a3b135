/** The buttons of a rail's proposal. Each dialog stays when its button goes, so that it can show its result. */

import { type CancelRules, canProposerCancelLate } from '@nexus/actions/earlier-governor'
import { readVotingPower } from '@nexus/governance/rail/calls'
import { cancel, execute, object, queue, vote } from '@nexus/governance/rail/declared/proposal-steps'
import { isGuardianReplacement } from '@nexus/governance/rail/read'
import { readDelegate } from '@nexus/governance/rail/roster'
import { useEffect, useState } from 'react'
import type { Address } from 'viem'
import { ActionButton, sendingName } from '../actions/action-form.tsx'
import { useSuite } from '../chain/suite.tsx'
import { useVotesText } from '../rail/members/use-votes.ts'
import { useMemberWords } from '../rail/members/words.ts'
import { useRailWords } from '../rail/words.ts'
import { useLive } from '../ui/live.tsx'
import { Who } from '../ui/who.tsx'
import { useOwnAccount, useWalletState } from '../wallet/account.ts'
import { forget, sentBefore } from '../wallet/sent.ts'
import { BallotForm, ChoiceButtons } from './ballot.tsx'
import type { Proposal, Voting } from './proposal-read.ts'

const CHOICES = { for: 'yes', against: 'no', abstain: 'abstain' } as const
const ANSWERS = ['for', 'against', 'abstain'] as const
type Answer = (typeof ANSWERS)[number]

interface ButtonsProps {
  proposal: Proposal
  /** Undefined until it is read. */
  voting: Voting | undefined
  changed(): void
}

/** Who has not signed in is known once her wallet has sent something. */
function useReader(): Address | null {
  const connected = useWalletState().connection?.account
  return useOwnAccount() ?? connected ?? null
}

export function useOwnBallot(voting: Voting | undefined) {
  const account = useReader()
  return voting?.ballots.findLast(({ voter }) => voter === account)
}

const givenOf = ({ rail, proposalId }: Proposal) => ({ rail: `${rail.id}`, proposal: `${proposalId}` })

/**
 * The answer whose form is open. A passkey's signed vote is offered to the gas payers only while its form is open, so that form opens
 * again after a reload.
 */
function useAnswer(proposal: Proposal, canVote: boolean) {
  const suite = useSuite()
  const account = useReader()
  const [answer, setAnswer] = useState<Answer | null>(null)
  const nameOf = (support: Answer) => sendingName(vote, { ...givenOf(proposal), support })
  const findWaiting = () =>
    ANSWERS.find(one => {
      const sent = sentBefore(suite, nameOf(one))
      return sent?.order !== undefined && sent.summary?.account === account
    })
  const waiting = findWaiting()
  useEffect(() => {
    if (canVote && waiting) setAnswer(chosen => chosen ?? waiting)
  }, [canVote, waiting])

  /** A vote that the reader has turned away from is not offered again. The governor counts only one vote of hers in any case. */
  function choose(next: Answer): void {
    const signed = findWaiting() // signing does not render this component again
    if (signed && signed !== next) forget(suite, nameOf(signed))
    setAnswer(next)
  }
  return [answer, choose] as const
}

export function ProposalVote({ proposal, voting, isCautious, changed }: ButtonsProps & { isCautious: boolean }) {
  const { say } = useMemberWords()
  const words = useRailWords()
  const account = useReader()
  const votesText = useVotesText(proposal.rail)
  const isOpen = proposal.steps.includes('vote')
  const { data: votes } = useLive(`power ${proposal.operationId} ${account} ${isOpen}`, async suite =>
    account && isOpen ? readVotingPower(suite, proposal, account) : null,
  )
  const hasNone = votes === 0n
  const { data: delegate } = useLive(`delegate ${proposal.rail.id} ${account} ${hasNone}`, async suite =>
    account && hasNone ? readDelegate(suite, proposal.rail, account) : null,
  )
  const ballot = useOwnBallot(voting)
  const isOffered = isOpen && !ballot && !delegate
  const [support, choose] = useAnswer(proposal, isOffered && voting !== undefined)
  const power = votes ? say('ballot.power', { votes: votesText(votes) }) : votes === 0n && say('ballot.none')
  return (
    <>
      {ballot && (
        <p>
          <strong key={ballot.support}>{say(`ballot.${ballot.support}`)}</strong>
        </p>
      )}
      {delegate && (
        <p>
          {say('ballot.delegate')} <Who isFull address={delegate} />
        </p>
      )}
      {isOffered && power && <p key={power}>{power}</p>}
      {isOffered && isCautious && <p role="note">{words.say('vote.caution')}</p>}
      <ChoiceButtons
        options={isOffered ? ANSWERS : []}
        textOf={one => words.say(`vote.${CHOICES[one]}`)}
        chosen={support}
        choose={choose}
      />
      {support && (
        <BallotForm
          action={vote}
          given={{ ...givenOf(proposal), support }}
          matter={proposal}
          choice={CHOICES[support]}
          isCautious={isCautious}
          changed={changed}
        />
      )}
    </>
  )
}

/** As RailGovernor's `cancel` decides. */
function mayCancel(proposal: Proposal, rules: CancelRules | undefined, account: Address | null): boolean {
  const { rail, state, proposer, cited } = proposal
  if (cited.some(evidence => evidence.state === 'void')) return true
  if (account === rules?.guardian) return !isGuardianReplacement(rail, proposal)
  return account === proposer && (state === 'pending' || (rules !== undefined && canProposerCancelLate(rules)))
}

export function ProposalButtons({ proposal, voting, changed }: ButtonsProps) {
  const account = useReader()
  const { state, steps, replacement, consented } = proposal
  const form = { given: givenOf(proposal), changed }
  const mayObject = state === 'queued' && !consented && replacement?.guardian === account && !replacement.objected
  return (
    <div className="actions">
      <ActionButton {...form} action={queue} isMain isOffered={steps.includes('queue')} />
      <ActionButton {...form} action={execute} isMain isOffered={steps.includes('execute')} />
      <ActionButton {...form} action={object} isOffered={mayObject} />
      <ActionButton
        {...form}
        action={cancel}
        isOffered={steps.includes('cancel') && mayCancel(proposal, voting?.cancelRules, account)}
      />
    </div>
  )
}
