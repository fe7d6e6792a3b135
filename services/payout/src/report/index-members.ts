/** What each rail adds to an index over rails. It reads the chain alone, so it needs no store. Reports and pages only render it. */
import type { Consent } from '@nexus/evidence/indices/consent'
import { type IndexReading, listAwaited, type MemberReading, type MemberRow } from '@nexus/evidence/indices/rows'
import { findMemberStep } from '@nexus/evidence/indices/step'
import { tableName, writeTable } from '@nexus/evidence/indices/table'
import { loadBundledParser } from '@nexus/evidence/packs/bundled'
import type { NamedParse } from '@nexus/evidence/packs/compute'
import { trimDecimal, unscaleDecimal } from '@nexus/kit/decimal'
import { verificationError } from '@nexus/kit/errors'
import type { FeedSpec } from '@nexus/kit/feed'
import type { Window } from '@nexus/kit/observation'
import type { Hex } from 'viem'
import { compare, isInfinite, subtract } from '../../../../oracles/models/expression/exact.ts'
import { rangeAt } from '../../../../oracles/models/expression/ranges.ts'
import { exactText, type Trace, traceDataset } from '../../../../oracles/models/expression/trace.ts'
import { type IndexChainReader, readMembersAt } from '../reconstruct/members.ts'

/** `leaving`: the rail has given notice, and still counts for this window. */
export type ConsentState = 'given' | 'leaving' | 'withdrawn' | 'none'

/** One period of a member. */
export interface PeriodReport extends Window {
  /** A decimal number. Null is unknown. */
  value: string | null
  aepId: Hex | null
  /** Why the value is unknown. `open`: the index should have waited for it. */
  why: Extract<MemberRow, { kind: 'missing' }>['why'] | 'open' | null
  /** Unix seconds, if the pack has become void since it counted. */
  voidedAt: number | null
}

export interface MemberReport {
  variable: string
  /** The title of its step in the expression, or else its variable. The index's author wrote it. */
  title: string
  timelock: Hex
  /** Null if the timelock is of no rail of this network. Its founders wrote the name. */
  rail: { id: number; name: string } | null
  consent: ConsentState
  unit: string
  periods: PeriodReport[]
  /** How far the result of its step can vary. Null without a step of its own, or without bounds. */
  weight: string | null
  /** The result of its step. Null is unknown. */
  part: string | null
}

export interface IndexReport {
  members: MemberReport[]
  /** Whether the members' evidence was settled at the anchoring, and gives the anchored value. */
  isConfirmed: boolean
  /** The lowest and highest index that the known members allow, before any clamping. Null is no bound. */
  range: { low: string | null; high: string | null }
}

export interface IndexReportQuery {
  feed: FeedSpec
  /** Of a pack of the index. */
  anchor: Window & { anchoredAt: number; value: bigint }
  rails: readonly NamedRail[]
  /** Unix seconds. Later notices and voidings are left out. */
  until: number
}

export interface NamedRail {
  id: number
  name: string
  timelock: Hex
}

export function findRail(rails: readonly NamedRail[], timelock: Hex): MemberReport['rail'] {
  const rail = rails.find(one => one.timelock.toLowerCase() === timelock.toLowerCase())
  return rail ? { id: rail.id, name: rail.name } : null
}

/** The consent of a member as it stood at `until`. @param counts for the window in question */
export function describeConsent(consents: readonly Consent[], counts: boolean, until: number): ConsentState {
  const known = consents.filter(({ attestedAt }) => attestedAt <= until)
  const hasEnded = ({ revokedAt }: Consent) => revokedAt !== null && revokedAt <= until
  if (counts) return known.every(hasEnded) ? 'leaving' : 'given'
  return known.some(hasEnded) ? 'withdrawn' : 'none'
}

/** @throws NexusError `unknown-code`; what `readIndex` throws, and what the model refuses */
export async function describeIndex(chain: IndexChainReader, query: IndexReportQuery): Promise<IndexReport> {
  const { feed, anchor, rails, until } = query
  const parser = await loadBundledParser(feed.source.codeHash)
  if (!parser)
    throw verificationError('unknown-code', "this version lacks the parser of the index's feed: upgrade Nexus")
  const parse: NamedParse = parser.parse
  const trace = (members: readonly MemberReading[]): Trace => {
    const tables = members.map(member => parse(writeTable(member), feed.source.options, tableName(member.variable)))
    return traceDataset(feed, parser.merge(tables), { from: anchor.from, to: anchor.to })
  }
  const fits = ({ members }: IndexReading) => trace(members).decision.scaled === anchor.value
  const reading = await readMembersAt(chain, feed, anchor, fits)
  const { members } = reading
  const [measured, blank] = [trace(members), trace(members.map(member => ({ ...member, rows: [] })))]
  const decimals = Math.max(2, feed.decimals)
  const { low, high } = measured.main.index

  function describeMember(member: MemberReading): MemberReport {
    const { variable, rail: timelock, consents, hasConsent, rows } = member
    const [step, bounds] = [findStep(measured, variable), findStep(blank, variable)]
    const isBounded = bounds && !isInfinite(bounds.low) && !isInfinite(bounds.high)
    return {
      variable,
      title: step?.title || variable,
      timelock,
      rail: findRail(rails, timelock),
      consent: describeConsent(consents, hasConsent, until),
      unit: `${feed.source.options[`${variable}.unit`] ?? ''}`,
      periods: rows.map(row => describePeriod(row, member.decimals, until)),
      weight: isBounded ? exactText(subtract(bounds.high, bounds.low), decimals) : null,
      part: step && compare(step.low, step.high) === 0 ? exactText(step.low, decimals) : null,
    }
  }

  return {
    members: members.map(describeMember),
    isConfirmed: measured.decision.scaled === anchor.value && listAwaited(reading).length === 0,
    range: { low: exactText(low, decimals), high: exactText(high, decimals) },
  }
}

/** The title and the range of a member's step. */
function findStep({ rule, main }: Trace, variable: string) {
  const own = findMemberStep(rule.root, variable)
  const step = main.steps.find(({ node }) => node === own && rule.types.get(node)?.shape === 'number')
  return step && { title: step.title, ...rangeAt(step, 0) }
}

function describePeriod(row: MemberRow, decimals: number, until: number): PeriodReport {
  const { from, to } = row
  if (row.kind !== 'counts')
    return { from, to, value: null, aepId: null, why: row.kind === 'open' ? 'open' : row.why, voidedAt: null }
  const { aepId, value, voidedAt } = row.pack
  return {
    from,
    to,
    value: trimDecimal(unscaleDecimal(value, decimals)),
    aepId,
    why: null,
    voidedAt: voidedAt !== null && voidedAt <= until ? voidedAt : null,
  }
}
