import { readGrievanceToken } from '@nexus/governance/grievance/accounts'
import { advanceHearing, commitVote, readHearingStep } from '@nexus/governance/grievance/actions/hearing'
import {
  HEARING_INSTANCE,
  type HearingSeat,
  hearingVotes,
  readHearingTerms,
  viewHearing,
} from '@nexus/governance/grievance/hearing'
import { type Hex, isAddressEqual } from 'viem'
import { Control } from '../actions/controls.tsx'
import { Markdown } from '../actions/markdown.tsx'
import type { Suite } from '../chain/open.ts'
import { Card } from '../ui/layout.tsx'
import { useLive } from '../ui/live.tsx'
import { Who } from '../ui/who.tsx'
import { useOwnAccount } from '../wallet/account.ts'
import * as formats from '../words/formats.ts'
import { Advance } from './advance.tsx'
import { SeatSteps } from './seat-steps.tsx'
import { useComplaintWords } from './words.ts'

async function readPanel(suite: Suite, aepId: Hex) {
  const hearing = await viewHearing(suite, aepId)
  if (!hearing) return null
  const [{ timestamp }, { penaltyAssets }, { token }] = await Promise.all([
    suite.client.getBlock(),
    readHearingTerms(suite, aepId),
    readGrievanceToken(suite),
  ])
  return { hearing, penaltyAssets, token, next: await readHearingStep(suite, hearing, Number(timestamp)) }
}

/** A vote counts only with its reasons. */
const stateOf = ({ state, reasons }: HearingSeat) => (state === 'revealed' && reasons === null ? 'committed' : state)

/** @param stepped is told of a draw or a count, which changes the ruling too */
export function HearingSeats({ aepId, stepped }: { aepId: Hex; stepped(): void }) {
  const { say, locale } = useComplaintWords()
  const account = useOwnAccount()
  const { data, again: changed, pending } = useLive(`panel of hearing ${aepId}`, suite => readPanel(suite, aepId))
  if (data === undefined) return pending
  if (!data || (data.hearing.seats.length === 0 && !data.next)) return null
  const { hearing, next, penaltyAssets, token } = data
  const { caseId, state, phase, seats, awaited } = hearing
  const own = seats.find(({ arbiter }) => account && isAddressEqual(arbiter, account))
  const moment = (at: number) => formats.moment(locale, at)
  return (
    <Card title={say('panel.title')}>
      {next?.deadline && <p>{say(next.isDue ? 'panel.draw' : 'panel.number', { time: moment(next.deadline) })}</p>}
      {phase && (
        <p key={phase.kind}>
          {say(`panel.${phase.kind}`, { time: moment(phase.kind === 'commit' ? phase.commitBy : phase.revealBy) })}{' '}
          {!account && say('step.sign-in')}
        </p>
      )}
      <ul className="rows">
        {seats.map(seat => (
          <li key={seat.arbiter}>
            <div>
              <strong key={stateOf(seat)}>{seatText(seat)}</strong>
              <br />
              <Who isFull address={seat.arbiter} />
              {seat.state === 'revealed' && seat.reasons && (
                <div className="reason">
                  <Markdown text={seat.reasons} />
                </div>
              )}
            </div>
          </li>
        ))}
      </ul>
      {own && state === 'sitting' && (
        <SeatSteps
          seat={{ caseId, instance: HEARING_INSTANCE, arbiter: own.arbiter }}
          aepId={aepId}
          state={stateOf(own)}
          phase={phase}
          penalty={formats.amount(locale, penaltyAssets, token)}
          rulingOf={typed => (typed('vote') === 'void' ? hearingVotes.void : hearingVotes.uphold)}
          changed={changed}
        >
          <Control action={commitVote.name} name="vote" field={commitVote.fields.vote} given={{}} />
          <Control action={commitVote.name} name="reasons" field={commitVote.fields.reasons} given={{}} />
        </SeatSteps>
      )}
      {next?.isDue && (
        <Advance
          action={advanceHearing}
          given={{ aepId }}
          step={next.step}
          name={`hearing.${caseId}.${state}`}
          round={awaited?.round ?? null}
          changed={() => {
            changed()
            stepped()
          }}
        />
      )}
    </Card>
  )

  function seatText(seat: HearingSeat): string {
    const standing = stateOf(seat)
    if (standing === 'revealed') return say(seat.vote === 'void' ? 'panel.false' : 'panel.true')
    return say(phase || standing === 'recused' ? `panel.${standing}` : 'panel.silent')
  }
}
