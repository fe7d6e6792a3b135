import { formatUtcSeconds } from '@nexus/kit/time'
import type { Finding } from '@nexus/runtime/alerts/journal'
import { MISSING_ASSESSMENT } from '../assessment.ts'
import { type ChoiceName, choiceNames, shortId } from '../decision.ts'
import type { AnnouncementView, DecisionView } from '../decisions.ts'
import { callLines } from '../decode.ts'
import type { CommitteeHold } from '../disputes/committee-holds.ts'
import type { CallEffects } from '../effects/effect.ts'
import { warningLines } from '../effects/read.ts'
import type { HearingView } from '../grievance/hearing.ts'
import type { ReplacementView } from '../lost-seats.ts'
import type { Transfer } from '../money.ts'
import { type DecisionDescription, describeDecision } from '../nvm/describe.ts'
import { changeLines, indented } from './lines.ts'

export interface WatchedDecision extends DecisionView {
  money: readonly Transfer[]
  effects?: CallEffects
}

/** A first ruling on a complaint that a respondent's bond does not cover. */
export interface CostlyRuling {
  caseId: bigint
  /** The claim, the part of it that was awarded, and the respondent's bond, in words. */
  claimed: string
  ruling: string
  bonded: string
  /** Unix seconds, exclusive. */
  appealBy: number
}

/** A costly ruling that was appealed. */
export interface OpenAppeal {
  caseId: bigint
  state: string
  /** The next step, and what follows if nobody takes it, in words. */
  next: string
}

/** Disputed evidence that nobody has ruled on. */
export interface OpenDispute {
  aepId: string
  /** Without a ruling, it pays from then on. Unix seconds. */
  upheldAt: number
  /** A sold cover whose pool pays during disputes can pay on it from then on. Unix seconds. */
  paysEarlyAt?: number
  decidedBy: 'institutions' | 'panel'
  hearing: HearingView | null
}

/** Decisions, announcements, disputes and rulings that institutions should know of, read from the chain. */
export interface Watched {
  decisions: readonly WatchedDecision[]
  announcements: readonly AnnouncementView[]
  replacement: ReplacementView | null
  rulings: readonly CostlyRuling[]
  appeals?: readonly OpenAppeal[]
  disputes: readonly OpenDispute[]
  holds?: readonly CommitteeHold[]
  /** Unix seconds, of the newest block. */
  now: number
}

export interface Reader {
  /** Without a seat, nobody is reminded to vote. */
  seat?: number | undefined
  /** Of the web pages. */
  page?: string | undefined
}

/** The last part of a time in which people are reminded. */
const LAST_PART = 1 / 4
/** Of a dispute, whose length varies. */
const LAST_SECONDS = 86_400

/** All that there is to tell now. Each notice is sent once, by its kind and subject. */
export function noticesOf(watched: Watched, reader: Reader): Finding[] {
  const { decisions, announcements, replacement, rulings, appeals = [], disputes, holds = [], now } = watched
  return [
    ...decisions
      .map(one => describeDecision(one, one.money, one.effects))
      .flatMap(one => [...openNotices(one, now, reader), ...answerNotice(one, reader), ...executedNotice(one, reader)]),
    ...announcements.filter(({ state }) => state === 'waiting' || state === 'usable').map(announcementNotice),
    ...(replacement ? [replacementNotice(replacement)] : []),
    ...rulings.map(ruling => rulingNotice(ruling, rulings.length)),
    ...appeals.map(appealNotice),
    ...disputes.map(dispute => disputeNotice(dispute, now)),
    ...holds.map(hold => holdNotice(hold, now)),
  ]
}

/** The effects of a decision. The proposer's text stays on its line. */
function contentLines(decision: DecisionDescription, { page }: Reader): string[] {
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
    page ? `${page}/#/decision/${decisionId}` : `nexus nvm show --decision ${decisionId}`,
  ].map(indented)
}

const answerOf = ({ tally }: DecisionDescription, seat: number): ChoiceName | undefined =>
  choiceNames.find(choice => tally[choice].includes(seat))

function openNotices(decision: DecisionDescription, now: number, reader: Reader): Finding[] {
  const { decisionId, rule, next } = decision
  const { seat } = reader
  if (!next) return []
  const notice = (kind: string, first: string): Finding => ({
    kind,
    subject: decisionId,
    message: [first, ...contentLines(decision, reader)].join('\n'),
  })
  const name = `Decision ${shortId(decisionId)}`
  const end = formatUtcSeconds(next.endsAt)
  const leftSeconds = next.endsAt - now
  if (next.kind === 'vote') {
    if (seat === undefined || answerOf(decision, seat)) return []
    const text = `${name} needs the answer of seat ${seat} ${leftSeconds > 0 ? `until ${end}` : 'at once'}:`
    const isLate = leftSeconds < rule.voteSeconds * LAST_PART
    return [isLate ? notice('vote-soon', `Last reminder: ${text}`) : notice('vote', text)]
  }
  if (next.vetoesToKill === null) return []
  const isWaiting = next.kind === 'wait'
  const text = `${name} has enough yes votes and can be carried out ${isWaiting ? `from ${end}` : 'now'}. Vetoes that would stop it: ${next.vetoesToKill}.`
  const isLate = isWaiting && leftSeconds < rule.delaySeconds * LAST_PART
  return [isLate ? notice('veto-soon', `Last reminder: ${text}`) : notice('veto', text)]
}

/** Shows a seat on another screen what its vote counts for, so that a false page cannot hide it. */
function answerNotice(decision: DecisionDescription, reader: Reader): Finding[] {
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
function executedNotice(decision: DecisionDescription, reader: Reader): Finding[] {
  if (decision.state !== 'executed') return []
  const { seat } = reader
  const choice = seat === undefined ? undefined : answerOf(decision, seat)
  const first = `Decision ${shortId(decision.decisionId)} was carried out${choice ? `. Seat ${seat} had answered "${choice}"` : ''}:`
  const message = [first, ...contentLines(decision, reader)].join('\n')
  return [{ kind: 'executed', subject: decision.decisionId, message }]
}

const appealNotice = ({ caseId, state, next }: OpenAppeal): Finding => ({
  kind: 'appeal',
  subject: `${caseId} ${state}`,
  message: `Complaint ${caseId}, which the commons were to pay for, is on appeal. ${next}`,
})

const announcementNotice = ({ id, by, usableFrom, call }: AnnouncementView): Finding => ({
  ...{ kind: 'announcement', subject: id },
  message: [
    `${by} announced a transaction that five owners of the Safe can send without a vote, from ${formatUtcSeconds(usableFrom)}. If you do not know it, sign nothing in the Safe's own app:`,
    ...warningLines([call]).map(line => indented(`Warning: ${line}`)),
    ...callLines([call]).map(indented),
  ].join('\n'),
})

const replacementNotice = ({ successor, owner, from }: ReplacementView): Finding => ({
  ...{ kind: 'replacement', subject: `${successor.seatId} ${successor.owner} ${from}` },
  message: `Seat ${successor.seatId} of ${owner} goes to ${successor.owner} on ${formatUtcSeconds(from)}, because its key is called lost. Its holder stops this with \`nexus nvm still-here --seat ${successor.seatId}\`.`,
})

const rulingNotice = ({ caseId, claimed, ruling, bonded, appealBy }: CostlyRuling, count: number): Finding => ({
  ...{ kind: 'ruling', subject: `${caseId}` },
  message: [
    `The commons are to pay for complaint ${caseId}: ${ruling}, of ${claimed}. The respondent has bonded ${bonded}.`,
    `    Anybody can appeal until ${formatUtcSeconds(appealBy)}: nexus grievance appeal ${caseId}`,
    ...(count > 1
      ? [
          `    There are ${count} such rulings now. If they look like a pattern, the institutions can stop all payments at once: nexus commons announce compensation-limit 0`,
        ]
      : []),
  ].join('\n'),
})

/** A lie pays if nobody acts. So each step that somebody has to take is a notice of its own. */
function disputeNotice({ aepId, upheldAt, paysEarlyAt, decidedBy, hearing }: OpenDispute, now: number): Finding {
  const isLate = upheldAt - now < LAST_SECONDS
  const unheard =
    decidedBy === 'panel'
      ? `Operators signed its window again, so only a drawn panel can void it. If it is false, ask for one now: nexus dispute hear ${aepId}`
      : `If it is false, four seats can void it: nexus dispute rule ${aepId} --void. Three can make the dispute longer, once. If it is a lie, rule --fault too: that voids its copies.`
  // A hearing holds no payment, and leaves the dispute on a window's first report to the seats.
  const steps =
    hearing && decidedBy === 'institutions' && hearing.state !== 'undecided' && !hearing.isRetry
      ? [hearing.next, unheard]
      : [hearing?.next ?? unheard]
  const step = hearing?.isCountDue ? 'count' : (hearing?.state ?? decidedBy)
  return {
    kind: isLate ? 'dispute-soon' : 'dispute',
    subject: `${aepId} ${step}`,
    message: [
      `${isLate ? 'Last reminder: ' : ''}Evidence pack ${aepId} is disputed. Without a ruling, it pays from ${formatUtcSeconds(upheldAt)}.`,
      ...(paysEarlyAt === undefined
        ? []
        : [
            `    A pool that pays during disputes can pay on it from ${formatUtcSeconds(paysEarlyAt)}, and its holders keep that money.`,
          ]),
      ...steps.map(text => `    ${text}`),
    ].join('\n'),
  }
}

function holdNotice({ configVersion, operator, heldUntil }: CommitteeHold, now: number): Finding {
  const isLate = heldUntil - now < LAST_SECONDS
  return {
    kind: isLate ? 'dispute-soon' : 'dispute',
    subject: `committee ${configVersion} ${operator}`,
    message: [
      `${isLate ? 'Last reminder: ' : ''}Operator ${operator} holds all open packs of committee ${configVersion} until ${formatUtcSeconds(heldUntil)}. Their payouts wait.`,
      '    If one of them is a lie, have it disputed, and void them all: nexus dispute rule PACK --void --fault',
      `    If not: nexus dispute rule PACK --dismiss-hold ${operator}`,
    ].join('\n'),
  }
}
