/** Which pack of a member counts for each period of an index's window (standards/rail-index.md). It needs no chain. */
import type { Hex } from '@nexus/kit/canonical'
import { inputError } from '@nexus/kit/errors'
import type { Window } from '@nexus/kit/observation'
import { DAY, formatUtcSeconds } from '@nexus/kit/time'
import { countWindow, judge, type ListedPack, REOPEN_SECONDS, type Rules } from '@nexus/runtime/pools/rules'
import { listPeriods, type Period } from '../scope/repeats.ts'
import type { Consent } from './consent.ts'
import { MAX_EXTENSION_DAYS } from './mark.ts'
import type { IndexMember, IndexPin } from './pin.ts'

/** Each period costs requests to the chain, and strangers choose windows. Two years of days fit. */
const MAX_PERIODS = 731

/** A pack of a member, as the registry has it now. Times are block time. */
export interface MemberPack {
  aepId: Hex
  /** In units of the feed's last decimal. */
  value: bigint
  eql: number
  flags: number
  anchoredAt: number
  finalAt: number
  /** Null unless it is void now. A pack that counted at the reading can be void since. */
  voidedAt: number | null
}

/** One period of one member. `open`: a pack that may count is not final, or one may still come, so the index waits. */
export type MemberRow = Window &
  (
    | { kind: 'counts'; pack: MemberPack }
    | { kind: 'missing'; why: 'no-consent' | 'no-pack' | 'void' | 'not-accepted' }
    | { kind: 'open'; why: 'not-final' }
    | { kind: 'open'; why: 'no-pack'; deadline: number }
  )

export interface MemberReading extends IndexMember {
  /** Of the member's feed. */
  decimals: number
  /** As they are now. */
  consents: readonly Consent[]
  hasConsent: boolean
  /** One for each period, in order. */
  rows: readonly MemberRow[]
  /** When packs of these periods became void, also after the reading. Just before each such time, the rows may have been others. */
  voidTimes: readonly number[]
}

/** What the members had published for a window, at one time. */
export interface IndexReading {
  pin: IndexPin
  /** Block time. */
  asOf: number
  members: readonly MemberReading[]
}

export const findDeadline = ({ gapDays }: Pick<IndexPin, 'gapDays'>, { to }: Window): number => to + gapDays * DAY

const formatDay = (time: number): string => new Date(time * 1_000).toISOString().slice(0, 10)

/** The whole periods of a window. Weeks count from its first day, as in the model. @throws NexusError `bad-window` */
export function listMemberPeriods(period: Period, { from, to }: Window): Window[] {
  // The model reads all of February for a season that ends on its 28th day, also in a leap year.
  const end = period !== 'week' && !period.endsWith('day') && formatDay(to).endsWith('02-29') ? to + DAY : to
  const periods = listPeriods({ period, firstDay: formatDay(from) }, from, end).filter(
    one => one.from >= from && one.to <= end,
  )
  if (periods.length <= MAX_PERIODS) return periods
  throw inputError('bad-window', `an index reads at most ${MAX_PERIODS} periods of a member: choose a shorter window`)
}

export interface PeriodRules {
  minEql: number
  challengeSeconds: number
  /** Before any extension. */
  deadline: number
  asOf: number
}

/** The packs that came in time, and the period's deadline. Each void pack leaves time for its replacement. */
function selectTimely(packs: readonly MemberPack[], { deadline: first, asOf }: PeriodRules) {
  const timely: MemberPack[] = []
  let deadline = first
  for (const pack of packs) {
    if (pack.anchoredAt > asOf || pack.anchoredAt >= deadline) break
    timely.push(pack)
    if (pack.voidedAt !== null && pack.voidedAt <= asOf)
      deadline = Math.min(Math.max(deadline, pack.voidedAt + REOPEN_SECONDS), first + MAX_EXTENSION_DAYS * DAY)
  }
  return { timely, deadline }
}

/**
 * Judges one period as it stood at `asOf`, by the rule of covers. All times are block time, so a pause moves no deadline.
 * @param packs all that have exactly this window, in the order of their anchoring
 */
export function judgePeriod(period: Window, packs: readonly MemberPack[], periodRules: PeriodRules): MemberRow {
  const { minEql, challengeSeconds, asOf } = periodRules
  const { timely, deadline } = selectTimely(packs, periodRules)
  const rules: Rules = {
    version: 3,
    product: { minEql, acceptsProvisional: false, paysAnyReading: false },
    paysDuringDispute: false,
    challengeSeconds,
    pausedBefore: 0,
    deadline,
    cutoffAt: Infinity,
    now: asOf,
    runningTime: asOf,
    payoutAt: () => 0n,
  }
  const listed = timely.map(({ anchoredAt, voidedAt, ...pack }): ListedPack => {
    const isVoid = voidedAt !== null && voidedAt <= asOf
    return { ...pack, listedAt: anchoredAt, isVoid, disputeSeconds: 0, disputedAt: null, replaceBy: null }
  })
  const { counted } = countWindow(rules, listed)
  const pack = packs.find(({ aepId }) => aepId === counted?.aepId)
  if (pack) return { ...period, kind: 'counts', pack }
  const standings = listed.map(one => judge(rules, one, asOf))
  if (standings.includes('not final') || standings.includes('final'))
    return { ...period, kind: 'open', why: 'not-final' }
  if (asOf < deadline) return { ...period, kind: 'open', why: 'no-pack', deadline }
  const why = standings.includes('void') ? 'void' : standings.length > 0 ? 'not-accepted' : 'no-pack'
  return { ...period, kind: 'missing', why }
}

/**
 * The other times as of which an anchored index may truly have been read: the second before each earlier void. Signatures do not expire,
 * so signers cannot know how much later they are anchored.
 */
export const listEarlierTimes = (voidTimes: readonly number[], anchoredAt: number): number[] =>
  [...new Set(voidTimes)].filter(at => at <= anchoredAt).map(at => at - 1)

/** Why a reading gives no index yet, one sentence for each member that it waits for. Empty once its tables are settled. */
export const listAwaited = ({ members }: Pick<IndexReading, 'members'>): string[] =>
  members.flatMap(({ variable, rows }) => {
    const open = rows.find(row => row.kind === 'open')
    if (!open) return []
    const period = `${formatDay(open.from)} to ${formatDay(open.to - 1)}`
    return open.why === 'not-final'
      ? `the evidence of the member ${variable} for ${period} is not final yet`
      : `the member ${variable} can anchor its evidence for ${period} until ${formatUtcSeconds(open.deadline)}`
  })
