/** What a seat must hear of, though it need do nothing. */

import { formatUtcSeconds } from '@nexus/kit/time'
import type { Finding } from '@nexus/runtime/alerts/journal'
import { MISSING_ASSESSMENT } from '../assessment.ts'
import type { CommandLines } from '../command-lines.ts'
import { type ChoiceName, choiceNames, shortId } from '../decision.ts'
import type { AnnouncementView } from '../decisions.ts'
import { callLines } from '../decode.ts'
import { warningLines } from '../effects/read.ts'
import type { ReplacementView } from '../lost-seats.ts'
import type { DecisionDescription } from '../nvm/describe.ts'
import { changeLines, indented } from './lines.ts'

export interface Reader {
  commands: CommandLines
  /** Without a seat, nobody is reminded to vote. */
  seat?: number | undefined
  /** Of the web pages. */
  page?: string | undefined
}

/** The effects of a decision. The proposer's text stays on its line. */
export function contentLines(decision: DecisionDescription, { page, commands }: Reader): string[] {
  const { decisionId, isAssessmentMissing, openedBy } = decision
  const { assessment, rationale, rationaleUrl } = decision.untrusted
  return [
    ...(isAssessmentMissing ? [`Warning: ${MISSING_ASSESSMENT}.`] : []),
    ...(assessment
      ? [`Read first who could be harmed: ${assessment.url}`, `Its hash must be ${assessment.hash}.`]
      : []),
    ...changeLines(decision),
    ...(rationale ? [`Seat ${openedBy} says why: ${rationale}`] : []),
    ...(rationaleUrl ? [`Seat ${openedBy} says why at: ${rationaleUrl}`] : []),
    page ? `${page}/#/decision/${decisionId}` : commands.showDecision(decisionId),
  ].map(indented)
}

const answerOf = ({ tally }: DecisionDescription, seat: number): ChoiceName | undefined =>
  choiceNames.find(choice => tally[choice].includes(seat))

/** Shows a seat on another screen what its vote counts for, so that a false page cannot hide it. */
export function answerNotice(decision: DecisionDescription, reader: Reader): Finding[] {
  const { seat } = reader
  const choice = seat === undefined ? undefined : answerOf(decision, seat)
  if (!choice || !decision.next) return []
  const first = `Seat ${seat} answered "${choice}" to decision ${shortId(decision.decisionId)}. Is this what you saw? If not, change your vote at once:`
  return [
    {
      kind: 'answered',
      subject: `${decision.decisionId} ${choice}`,
      message: [first, ...contentLines(decision, reader)].join('\n'),
    },
  ]
}

/** A decision can pass and be executed between two looks. */
export function executedNotice(decision: DecisionDescription, reader: Reader): Finding[] {
  if (decision.state !== 'executed') return []
  const { seat } = reader
  const choice = seat === undefined ? undefined : answerOf(decision, seat)
  const first = `Decision ${shortId(decision.decisionId)} was carried out${choice ? `. Seat ${seat} had answered "${choice}"` : ''}:`
  const message = [first, ...contentLines(decision, reader)].join('\n')
  return [{ kind: 'executed', subject: decision.decisionId, message }]
}

const announcementNotice = ({ id, by, usableFrom, call }: AnnouncementView): Finding => ({
  ...{ kind: 'announcement', subject: id },
  message: [
    `${by} announced a transaction that five owners of the Safe can send without a vote, from ${formatUtcSeconds(usableFrom)}. If you do not know it, sign nothing in the Safe's own app:`,
    ...warningLines([call]).map(line => indented(`Warning: ${line}`)),
    ...callLines([call]).map(indented),
  ].join('\n'),
})

export const announcementNotices = (all: readonly AnnouncementView[]): Finding[] =>
  all.filter(({ state }) => state === 'waiting' || state === 'usable').map(announcementNotice)

export const replacementNotice = ({ successor, owner, from }: ReplacementView, { commands }: Reader): Finding => ({
  ...{ kind: 'replacement', subject: `${successor.seatId} ${successor.owner} ${from}` },
  message: `Seat ${successor.seatId} of ${owner} goes to ${successor.owner} on ${formatUtcSeconds(from)}, because its key is called lost. Its holder stops this with \`${commands.keepSeat(successor.seatId)}\`.`,
})
