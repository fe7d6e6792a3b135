/** Tells the seats of every hearing: a panel can take honest operators' bonds, and only the seats can stop it. */
import { DAY, formatUtcSeconds } from '@nexus/kit/time'
import type { Finding as Notice } from '@nexus/runtime/alerts/journal'
import type { ReadItem } from '@nexus/runtime/alerts/watcher'
import type { SmallChainReader } from '@nexus/runtime/chain/reader'
import { shortId } from '../decision.ts'
import type { DecisionView } from '../decisions.ts'
import type { FindingView } from '../grievance/finding.ts'
import { type HearingView, listHeardPacks, viewHearing } from '../grievance/hearing.ts'
import { isOverruling } from '../nvm/constraints.ts'
import { indented } from './lines.ts'
import type { Reader } from './news.ts'

/** Four seats need time to read and to vote. */
const REMINDER_SECONDS = 2 * DAY
/** A hearing that has ended is reported until this long after it opened, so a watcher that was down still tells of it. */
const REPORTED_SECONDS = 365 * DAY

export async function findHearingNotices(
  chain: SmallChainReader,
  reader: Reader,
  readItem: ReadItem,
  decisions: readonly DecisionView[] = [],
): Promise<Notice[]> {
  const hearings: HearingView[] = []
  for (const aepId of (await readItem('the list of hearings', () => listHeardPacks(chain))) ?? []) {
    const hearing = await readItem(`the hearing on ${aepId}`, () => viewHearing(chain, aepId))
    if (hearing) hearings.push(hearing)
  }
  if (hearings.length === 0) return []
  return hearingNotices(hearings, Number((await chain.client.getBlock()).timestamp), reader, decisions)
}

/** One notice when a hearing opens, one for its outcome, and for a finding a reminder and its end. */
export function hearingNotices(
  hearings: readonly HearingView[],
  now: number,
  reader: Reader,
  decisions: readonly DecisionView[] = [],
): Notice[] {
  const waiting = hearings.flatMap(({ finding }) => (finding?.state === 'waiting' ? finding : []))
  return hearings.flatMap(hearing => {
    const { state, finding, openedAt } = hearing
    if (state === 'drawing' || state === 'sitting') return openedNotice(hearing, reader)
    if (finding?.state !== 'waiting') return now < openedAt + REPORTED_SECONDS ? endedNotice(hearing, reader) : []
    const count = waiting.filter(({ configVersion }) => configVersion === finding.configVersion).length
    // A seat must not be led to vote for other calls that ride along.
    const overrulings = decisions.filter(
      ({ overrules, calls }) => overrules?.aepIds.includes(hearing.aepId) && calls.every(isOverruling),
    )
    return findingNotice(hearing, finding, { count, now, overrulings }, reader)
  })
}

const packLine = ({ aepId }: HearingView, { page }: Reader): string =>
  `    The pack, and all reasons in full: ${page ? `${page}/#/evidence/${aepId}` : `nexus dispute show ${aepId}`}`

/** An arbiter's text stays on its line. */
const reasonLines = ({ seats }: HearingView): string[] =>
  seats.flatMap(({ arbiter, state, vote, reasons }) =>
    state === 'revealed' && reasons !== null
      ? indented(
          `Arbiter ${arbiter} says ${vote === 'void' ? 'false' : 'true'}: ${reasons.trim().replace(/\s+/g, ' ')}`,
        )
      : [],
  )

const openedNotice = (hearing: HearingView, reader: Reader): Notice => ({
  kind: 'hearing-opened',
  subject: `${hearing.aepId} ${hearing.caseId}`,
  message: [
    `${hearing.opener} asked for a hearing on evidence pack ${hearing.aepId}. Check whether the pack is true.`,
    `    ${hearing.findingEffect}`,
    `    ${hearing.next}`,
    packLine(hearing, reader),
  ].join('\n'),
})

function endedNotice(hearing: HearingView, reader: Reader): Notice {
  const { aepId, caseId, state, finding, next, findingEffect } = hearing
  return {
    kind: 'hearing-ended',
    subject: `${aepId} ${caseId} ${finding?.state ?? state}`,
    message: [
      `The hearing on evidence pack ${aepId} has ended. ${next}`,
      ...(state === 'found-false' && !finding ? [`    ${findingEffect}`] : []),
      ...reasonLines(hearing),
      packLine(hearing, reader),
    ].join('\n'),
  }
}

function findingNotice(
  hearing: HearingView,
  { configVersion, executableAt }: FindingView,
  { count, now, overrulings }: { count: number; now: number; overrulings: readonly DecisionView[] },
  reader: Reader,
): Notice {
  const { aepId, holdWarning } = hearing
  const isLate = executableAt - now < REMINDER_SECONDS
  const deadline = now < executableAt ? `by ${formatUtcSeconds(executableAt)}` : 'before anyone executes it'
  return {
    kind: isLate ? 'finding-soon' : 'finding',
    subject: `${aepId} ${hearing.caseId}`,
    message: [
      `${isLate ? 'Last reminder: ' : ''}A panel found evidence pack ${aepId} false, so it is void. Unless four seats overrule that ${deadline}, its signers lose their bonds, and committee ${configVersion} is closed.`,
      ...(holdWarning ? [`    ${holdWarning}`] : []),
      ...reasonLines(hearing),
      packLine(hearing, reader),
      ...(overrulings.length > 0 ? voteLines(overrulings, reader) : openingLines(hearing, reader)),
      ...(count > 1
        ? [
            `    ${count} findings wait against this committee. Add ${reader.commands.overruleAll} to overrule them all at once.`,
          ]
        : []),
    ].join('\n'),
  }
}

const openingLines = ({ aepId }: HearingView, { seat, page, commands }: Reader): string[] => [
  '    If the pack is false, do nothing. If it is true, one seat opens the decision, and four must vote for it in time:',
  `    ${commands.overrule(aepId, seat)}`,
  ...(page ? [`    ${page}/#/decision/new/overrule`] : []),
]

const voteLines = (overrulings: readonly DecisionView[], { seat, page, commands }: Reader): string[] => [
  '    If the pack is false, do nothing. If it is true, open no other decision: one that overrules the finding is open.',
  ...overrulings.flatMap(({ id, state, remains }) => [
    `    Decision ${shortId(id)} still needs: ${remains}.`,
    `    ${state === 'open' ? commands.voteYes(id, seat) : commands.executeDecision(id)}`,
    ...(page ? [`    ${page}/#/decision/${id}`] : []),
  ]),
]
