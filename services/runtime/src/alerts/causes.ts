/** One cause is one message: which alarms have the same cause, and which only follow from another. */
import type { Cause } from '../doctor/finding.ts'
import { hostOf } from '../service/secrets.ts'
import type { Finding } from './journal.ts'

/** Their subjects mean the same in every service. Two gateways can each have a device of one name, so theirs are not here. */
const SHARED = new Set([
  'certificate-expires',
  'cover-not-measured',
  'covers-not-checked',
  'covers-not-paid',
  'events-disputed',
  'events-not-checked',
  'evidence-late',
  'evidence-not-checked',
  'false-evidence',
  'finality-disputed',
  'finality-stalled',
  'finality-unknown',
  'gas-low',
  'network-not-followed',
  'pack-lost',
  'quorum-unreachable',
  'signer-failing',
  'source-corrected',
  'source-failing',
  'source-not-collected',
  'window-late',
])
/** Each operator has a folder on the same server. */
const SHARED_BY_HOST = new Set(['pack-store-unavailable', 'publishing-late'])

/** The subject under which a node merges an alarm. Undefined if it concerns only its own service. */
export function sharedSubjectOf({ code, subject }: Cause): string | undefined {
  if (SHARED_BY_HOST.has(code)) return hostOf(subject)
  return SHARED.has(code) ? subject : undefined
}

/** Whether an alarm can follow from the outage of a chain. */
export type DependsOnChain = (effect: Finding, chainId: number) => boolean

interface Rule {
  causes: readonly string[]
  effects: readonly string[]
  when?(cause: Finding, effect: Finding, dependsOnChain: DependsOnChain): boolean
}

const accountIn = ({ subject }: Finding) => /0x[0-9a-f]{40}( on chain \d+)?/.exec(subject.toLowerCase())?.[0] ?? subject
const isSameAccount = (cause: Finding, effect: Finding) => accountIn(cause) === accountIn(effect)
const isNamedCause = (cause: Finding, effect: Finding) => effect.causedBy?.includes(cause.kind) === true

/** Deepest causes first. Money that is late is never listed as an effect: people hear of that in any case. */
const RULES: readonly Rule[] = [
  {
    causes: ['chain-unreachable'],
    effects: [
      'calls-not-sent',
      'check-failing',
      'covers-not-checked',
      'endpoint-failing',
      'event-unreadable',
      'events-not-checked',
      'finality-unknown',
      'network-not-followed',
      'not-ready',
      'service-down',
      'terms-not-read',
      'work-not-checked',
    ],
    when: (cause, effect, dependsOnChain) => dependsOnChain(effect, Number(cause.subject)),
  },
  { causes: ['disk-low'], effects: ['backup-old', 'not-ready', 'publishing-late'], when: isNamedCause },
  { causes: ['signer-failing', 'no-ether'], effects: ['calls-not-sent', 'transaction-stuck'], when: isSameAccount },
  {
    causes: ['no-ether', 'gas-low'],
    effects: ['no-ether', 'gas-low', 'calls-not-sent'],
    when: isSameAccount,
  },
  {
    causes: ['no-ether', 'gas-low'],
    effects: ['premiums-unfunded'],
    when: (cause, effect) => isSameAccount(cause, effect) && isNamedCause(cause, effect),
  },
  { causes: ['pack-store-unavailable', 'not-in-committee'], effects: ['not-ready'], when: isNamedCause },
  {
    causes: ['source-failing'],
    effects: ['source-not-collected', 'window-late'],
    when: (cause, effect) => effect.message.includes(cause.subject),
  },
  {
    causes: ['source-not-collected'],
    effects: ['source-failing'],
    when: (cause, effect) => cause.message.includes(effect.subject),
  },
]

const DEEPEST_FIRST = RULES.flatMap(({ causes }) => causes)
const depthOf = ({ kind }: Finding) =>
  DEEPEST_FIRST.includes(kind) ? DEEPEST_FIRST.indexOf(kind) : DEEPEST_FIRST.length

const explains = (cause: Finding, effect: Finding, dependsOnChain: DependsOnChain): boolean =>
  RULES.some(
    ({ causes, effects, when }) =>
      causes.includes(cause.kind) && effects.includes(effect.kind) && (when?.(cause, effect, dependsOnChain) ?? true),
  )

/** The new alarms that are worth a message. An effect that outlasts its cause gets one then. */
export function withoutEffects(
  fresh: readonly Finding[],
  known: readonly Finding[],
  dependsOnChain: DependsOnChain = () => true,
): Finding[] {
  const kept: Finding[] = []
  for (const finding of fresh.toSorted((a, b) => depthOf(a) - depthOf(b)))
    if (![...known, ...kept].some(cause => explains(cause, finding, dependsOnChain))) kept.push(finding)
  return kept
}

/** After a long stop, or a skip of a practice calendar, work looks late until the services have caught up. */
const OVERDUE = new Set([
  'complaint-late',
  'covers-not-checked',
  'covers-not-paid',
  'delivery-late',
  'draw-late',
  'evidence-late',
  'execution-late',
  'finality-stalled',
  'payout-late',
  'window-late',
])
const CATCH_UP_LOOKS = 10

/** @returns a filter for each look at the alarms, which holds back those of overdue work at first */
export function allowCatchingUp(): (findings: readonly Finding[]) => Finding[] {
  const keyOf = ({ kind, subject }: Finding) => `${kind} ${subject}`
  let looks = new Map<string, number>()
  return findings => {
    looks = new Map(findings.map(keyOf).map(key => [key, (looks.get(key) ?? 0) + 1]))
    return findings.filter(one => !OVERDUE.has(one.kind) || (looks.get(keyOf(one)) ?? 0) > CATCH_UP_LOOKS)
  }
}
