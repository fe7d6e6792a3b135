/** The duties of those who rule. A lie counts if nobody acts, and a bribed panel takes honest bonds. */

import { type Duty, toDuty } from '@nexus/actions/duty'
import { readReasons } from '@nexus/actions/reasons'
import { evidenceHearingsAbi } from '@nexus/chain/abi/EvidenceHearings'
import type { Message } from '@nexus/kit/message'
import { readBondLedger } from '@nexus/staking/operator-bonds/ledger'
import type { Hex } from 'viem'
import { listProposedCommittees } from '../../committee/proposed.ts'
import { readAnsweringBonds, readFindingHoldEnd } from '../../grievance/finding.ts'
import { deciderOf, type HearingView } from '../../grievance/hearing.ts'
import { lastVoteAt } from '../../nvm/last-vote.ts'
import { seatsOf } from '../../nvm/own-seat.ts'
import { choiceOf, readStanding } from '../../nvm/standing.ts'
import { readSeats } from '../../seats.ts'
import { listCommitteeHolds } from '../committee-holds.ts'
import { readEarlyPayoutAt } from '../covers.ts'
import { holdSubject, type OpenRuling, type Ruling, type RulingDecision, readOpenRulings } from '../decisions.ts'
import { eventsNamed } from '../log.ts'
import { say } from '../messages.ts'
import { readSignedPayout } from '../payouts.ts'
import { findings } from '../ruling-calls.ts'
import { findClosing, hasSuccessor, isSuspect, readLiability } from '../standing.ts'
import { describeTiming, findLastVote, missesDispute, pickRuling, readDelays } from '../timing.ts'
import { type Case, type CaseContext, isRunning, REPORTED_SECONDS, readHearingEnd } from './case.ts'
import { kinds } from './kinds.ts'

export interface SeatContext extends CaseContext {
  decisions: readonly RulingDecision[]
}

const both = (first: Message, second: Message | false | null | undefined): Message =>
  second ? say('both', { first, second }) : first

interface SeenRuling extends OpenRuling {
  /** The account's seat has voted on it, and it cannot be executed yet. */
  isAnswered: boolean
}

/** Silence upholds a reading. So a seat that has voted against upholding it still needs another ruling, and this one is left out. */
async function readSeenRulings(context: SeatContext, isWanted: (ruling: Ruling) => boolean): Promise<SeenRuling[]> {
  const { chain, decisions, account, now } = context
  const open = await readOpenRulings(chain, decisions.filter(isWanted))
  if (open.length === 0) return []
  const [seat] = seatsOf(await readSeats(chain), account)
  const seen = open.map(async ruling => {
    const choice = seat && choiceOf(await readStanding(chain, ruling.id), seat.seatId)
    if (ruling.kind === 'uphold' && !ruling.hasPassed && (choice === 'no' || choice === 'veto')) return []
    const isReady = ruling.hasPassed && ruling.readyAt !== null && now >= ruling.readyAt
    return [{ ...ruling, isAnswered: choice !== undefined && !(isReady && choice === 'yes') }]
  })
  return (await Promise.all(seen)).flat()
}

const findOpenRuling = async (context: SeatContext, isWanted: (ruling: Ruling) => boolean) =>
  pickRuling(await readSeenRulings(context, isWanted))

const RULING_NAMES = {
  uphold: say('uphold'),
  void: say('void'),
  voidAndSlash: say('voidAndSlash'),
  slash: say('slash'),
  extend: say('extend'),
  overrule: say('overrule'),
  overruleAll: say('overrule'),
  liftHold: say('liftHold'),
  punishHold: say('groundless'),
}

/** A duty that leads to the open decision, if there is one. One seat can open any, so the ruling stays the account's own choice. */
function leadTo(decision: SeenRuling | undefined, task: Message, page: string, pack?: Hex) {
  if (!decision) return { task, page }
  const { id, kind, hasPassed, isAnswered } = decision
  const ruling = RULING_NAMES[kind]
  return {
    task: both(task, say(hasPassed ? 'decisionPassed' : 'decisionOpen', { decision: id, ruling })),
    headline: pack ? say(hasPassed ? 'executeRuling' : 'voteRuling', { ruling, pack }) : task,
    page: `#/decision/${id}`,
    settledBy: id,
    ...(isAnswered && { isAnswered }),
  }
}

const readReason = async ({ chain }: CaseContext, hash: Hex | undefined) =>
  hash && (await readReasons(chain, [hash])).get(hash)

const arbitersReasons = ({ seats }: HearingView): string | undefined =>
  seats
    .flatMap(({ arbiter, state, vote, reasons }) =>
      state === 'revealed' && reasons !== null
        ? `${arbiter} (${vote === 'void' ? 'false' : 'true'}): ${reasons.trim().replace(/\s+/g, ' ')}`
        : [],
    )
    .join('\n\n') || undefined

async function findDisputeDuty(context: SeatContext, one: Case): Promise<Duty[]> {
  const { chain, log, now, readItem } = context
  const { aepId, finalAt, hearing, canBeExtended, page } = one
  const disputed = eventsNamed(log, 'AepDisputed').find(({ args }) => args.aepId === aepId)
  const [decidedBy, paysEarlyAt, payout, untrusted] = await Promise.all([
    deciderOf(chain, aepId, hearing),
    // Strangers open pools and publish reasons. Neither may hide the dispute.
    readItem(`the covers on ${aepId}`, () => readEarlyPayoutAt(chain, aepId)),
    readItem(`the payout on ${aepId}`, () => readSignedPayout(chain, aepId, readItem)),
    readItem(`the objection to ${aepId}`, () => readReason(context, disputed?.args.reasonHash)),
  ])
  const early = paysEarlyAt !== undefined && say('paysEarly', { time: { at: paysEarlyAt } })
  const paid = both(payout ?? say('paysUnread'), early)
  const facts = {
    ifSilent: both(say('upheldBySilence', { time: { at: finalAt } }), paid),
    consequence: both(say('countsBySilence'), paid),
    deadline: paysEarlyAt !== undefined && now < paysEarlyAt ? Math.min(paysEarlyAt, finalAt) : finalAt,
    untrusted,
    input: { aepId },
  }
  const pack = { pack: aepId }
  if (decidedBy === 'institutions') {
    const isFinding = (kind: string) => kind !== 'slash' && findings.some(finding => finding === kind)
    const [open, delays] = await Promise.all([
      readSeenRulings(context, ({ kind, subject }) => subject === aepId && isFinding(kind)),
      readDelays(chain, aepId),
    ])
    const timing = { delays, finalAt, canBeExtended, now }
    const decision = pickRuling(open.filter(ruling => !missesDispute(ruling, timing)))
    const deadline = Math.min(facts.deadline, findLastVote(decision, timing))
    const canSlash = !missesDispute({ kind: 'voidAndSlash', readyAt: null }, timing)
    const asked = both(say('isDisputed', pack), !decision && say(canSlash ? 'ruleTask' : 'checkRuleTask'))
    const led = leadTo(decision, asked, page, aepId)
    const task = both(led.task, !decision?.hasPassed && describeTiming(timing, open))
    return [toDuty(kinds.rule, aepId, { ...facts, headline: say('ruleOn', pack), ...led, deadline, task })]
  }
  if (hearing) {
    const decision = await findOpenRuling(context, ({ kind, subject }) => subject === aepId && kind === 'extend')
    const task = both(say('panelDecides', pack), canBeExtended && !decision && say('extendTask'))
    return [toDuty(kinds.extend, aepId, { ...facts, ...leadTo(decision, task, page, aepId) })]
  }
  const address = chain.manifest.contracts?.['EvidenceHearings']
  const seconds = address
    ? await chain.client.readContract({ address, abi: evidenceHearingsAbi, functionName: 'HEARING_SECONDS' })
    : 0
  const deadline = now < finalAt - seconds ? Math.min(facts.deadline, finalAt - seconds) : facts.deadline
  const task = both(say('panelDecides', pack), say('hearTask', { length: { seconds } }))
  return [toDuty(kinds.hear, aepId, { ...facts, deadline, task, headline: say('hearOn', pack), page })]
}

async function findSlashDuty(context: SeatContext, one: Case): Promise<Duty[]> {
  const { aepId, pack, hearing, finalAt, state, page } = one
  // A panel's finding takes the bonds by itself, or was overruled.
  if (!isSuspect(context.log, one, pack) || hearing?.finding || context.now >= finalAt + REPORTED_SECONDS) return []
  const liability = await readLiability(context.chain, pack.configVersion, context.now)
  if (!liability) return []
  const decision = await findOpenRuling(context, ({ kind, subject }) => subject === aepId && kind === 'slash')
  const task = say(state === 'void' ? 'slashVoidTask' : 'slashUpheldTask', { pack: aepId })
  const { until } = liability
  const delay = until === null || decision?.hasPassed ? undefined : (await readDelays(context.chain, aepId)).slash
  const deadline = until === null || delay === undefined ? until : lastVoteAt(until, delay)
  const facts = { ifSilent: say('keepBonds'), deadline, input: { aepId, finding: 'slash' } }
  return [toDuty(kinds.slash, aepId, { ...facts, ...leadTo(decision, task, page, aepId) })]
}

/** What a finding of falsehood does on this network. */
export async function readFindingEffect({ chain }: Pick<CaseContext, 'chain'>, aepId: Hex): Promise<Message> {
  const address = chain.manifest.contracts?.['EvidenceHearings']
  if (!address) return say('findingVoids')
  const hearings = { address, abi: evidenceHearingsAbi } as const
  const bonds = await readAnsweringBonds(chain, hearings, aepId)
  if (bonds === 'earlier' || bonds === null) return say(bonds ? 'findingAtOnce' : 'findingVoids')
  const isHoldUsed = (await readFindingHoldEnd(chain, hearings, aepId, bonds)) !== null
  return both(say('findingSlashes'), isHoldUsed && say('holdUsed'))
}

async function findHearingDuty(context: SeatContext, { aepId, hearing, page }: Case, all: readonly Case[]) {
  if (!hearing) return []
  const { caseId, finding } = hearing
  const [pack, input, subject] = [{ pack: aepId }, { aepId }, `${aepId} ${caseId}`]
  if (isRunning(hearing)) {
    const [ifSilent, deadline] = await Promise.all([
      readFindingEffect(context, aepId),
      readHearingEnd(context, hearing),
    ])
    const task = say('hearingTask', { ...pack, opener: { account: hearing.opener } })
    return [toDuty(kinds.hearing, subject, { task, ifSilent, deadline, page, input })]
  }
  const untrusted = arbitersReasons(hearing)
  if (finding?.state !== 'waiting') {
    const outcomes = { 'found-false': 'foundFalse', 'found-true': 'foundTrue', undecided: 'undecided' } as const
    const outcome = finding?.state ?? outcomes[hearing.state as keyof typeof outcomes] // it is not running
    const ended = say('hearingEnded', { ...pack, outcome: say(`step.${outcome}`) })
    const task = both(ended, outcome === 'foundFalse' && (await readFindingEffect(context, aepId)))
    return [
      toDuty(kinds.outcome, `${subject} ${outcome}`, {
        task,
        ifSilent: say('stands'),
        deadline: null,
        page,
        input,
        untrusted,
      }),
    ]
  }
  const { configVersion: committee, executableAt } = finding
  const count = all.filter(
    ({ hearing }) => hearing?.finding?.state === 'waiting' && hearing.finding.configVersion === committee,
  ).length
  const decision = await findOpenRuling(
    context,
    ({ kind, subject }) =>
      (kind === 'overrule' && subject === aepId) || (kind === 'overruleAll' && subject === `${committee}`),
  )
  const task = both(say('overruleTask', pack), count > 1 && say('manyFindings', { count }))
  const lost = say('bondsLost', { time: { at: executableAt }, committee })
  return [
    toDuty(kinds.overrule, subject, {
      ...leadTo(decision, task, page, aepId),
      ifSilent: both(lost, hearing.holdWarning !== null && say('holdUsed')),
      deadline: executableAt,
      input: decision?.kind === 'overruleAll' ? { aepId, isAll: 'true' } : input,
      untrusted,
    }),
  ]
}

/** @param all every case that was read */
export async function findSeatDuties(context: SeatContext, one: Case, all: readonly Case[]): Promise<Duty[]> {
  const found = await Promise.all([
    one.isOpen ? findDisputeDuty(context, one) : findSlashDuty(context, one),
    findHearingDuty(context, one, all),
  ])
  return found.flat()
}

export async function findHoldDuties(context: SeatContext): Promise<Duty[]> {
  const placed = eventsNamed(context.log, 'HoldPlaced')
  if (placed.length === 0) return []
  const duties = (await listCommitteeHolds(context.chain, context.now)).map(async hold => {
    const { configVersion: committee, operator, heldUntil } = hold
    const subject = holdSubject(committee, operator)
    const event = placed.find(({ args }) => holdSubject(args.configVersion, args.operator) === subject)
    const [decision, untrusted] = await Promise.all([
      findOpenRuling(context, ruling => ruling.subject === subject),
      readReason(context, event?.args.reasonHash),
    ])
    return toDuty(kinds.liftHold, subject, {
      ...leadTo(decision, say('holdTask', { operator: { account: operator }, committee }), '#/readings'),
      ifSilent: say('holdEnds', { time: { at: heldUntil } }),
      deadline: heldUntil,
      input: { committee: `${committee}`, operator },
      untrusted,
    })
  })
  return Promise.all(duties)
}

/** A successor needs longer to start than a finding waits. Once the committee is closed, the duty is one of staking. */
export async function findSuccessorDuty({ chain, log, now }: CaseContext, all: readonly Case[]): Promise<Duty[]> {
  const [finding] = all
    .flatMap(({ hearing }) => (hearing?.finding?.state === 'waiting' ? hearing.finding : []))
    .filter(({ configVersion }) => !hasSuccessor(log, configVersion) && !findClosing(log, configVersion))
    .sort((a, b) => a.executableAt - b.executableAt)
  if (!finding) return []
  const hasSeats = chain.manifest.governance !== undefined
  const proposed = hasSeats ? await listProposedCommittees(chain, await readBondLedger(chain), now) : []
  if (proposed.some(({ isTooLate }) => !isTooLate)) return []
  return [
    toDuty(kinds.succeed, `${finding.configVersion}`, {
      task: say('heldSuccessorTask', { committee: finding.configVersion }),
      ifSilent: say('nothingMeasured'),
      deadline: finding.executableAt,
      page: hasSeats ? '#/decision/new/committee' : '#/operators',
      input: {},
    }),
  ]
}
