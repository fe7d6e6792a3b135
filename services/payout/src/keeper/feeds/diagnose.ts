/** Says why a feed's contract reverts, or is going to. It needs no chain. */
import { anchorStateOf, isFinal } from '@nexus/chain/states'
import { SPARE_SECONDS } from '@nexus/evidence/scope/repeats'
import type { Hex } from '@nexus/kit/canonical'
import { ReportFlag } from '@nexus/kit/report'
import { formatUtcSeconds } from '@nexus/kit/time'

/** The keeper has so long to record a final value. */
const RECORDING_SECONDS = 600

export interface FeedRules {
  maxAgeSeconds: number
  minEql: number
  acceptsProvisional: boolean
  challengeSeconds: number
}

/** An anchor of a later period than the contract's answer. */
export interface Candidate {
  aepId: Hex
  anchor: { to: number; eql: number; flags: number; finalAt: number }
  state: number
  anchoredAt: number | undefined
}

export interface FeedProblem {
  cause: string
  /** So long it may last without an alarm, because the services end it by themselves. */
  graceSeconds: number
}

/**
 * Whether only evidence that is anchored already can keep the contract answering. With a short challenge window, it says so earlier.
 * @param updatedAt of the contract's answer; undefined if it reverts
 */
export const isAtRisk = (rules: FeedRules, updatedAt: number | undefined, now: number): boolean =>
  updatedAt === undefined || updatedAt + rules.maxAgeSeconds - now < Math.max(rules.challengeSeconds, SPARE_SECONDS)

/** @param candidates newest first @returns undefined if newer evidence is final in time, or a new feed waits for its first value */
export function diagnoseFeed(
  rules: FeedRules,
  updatedAt: number | undefined,
  candidates: readonly Candidate[],
  now: number,
): FeedProblem | undefined {
  const { maxAgeSeconds, minEql, acceptsProvisional, challengeSeconds } = rules
  const urgent = (cause: string) => ({ cause, graceSeconds: 0 })
  const all = candidates.map(({ anchor, state, ...rest }) => ({ ...rest, ...anchor, state: anchorStateOf(state) }))
  const [newest] = all
  if (!newest)
    return updatedAt === undefined
      ? { cause: 'the operators have anchored no evidence of it', graceSeconds: SPARE_SECONDS }
      : urgent(`the operators have anchored no period after ${formatUtcSeconds(updatedAt)}`)

  const usable = all.filter(
    ({ state, eql, flags }) =>
      state !== 'void' && eql >= minEql && (acceptsProvisional || !(flags & ReportFlag.provisional)),
  )
  const unrecorded = usable.find(({ state, to }) => isFinal(state) && now <= to + maxAgeSeconds)
  if (unrecorded)
    return {
      cause: `the evidence ${unrecorded.aepId} is final, and nobody has recorded it. Check the keeper's gas`,
      graceSeconds: RECORDING_SECONDS,
    }

  const open = usable.filter(({ state }) => !isFinal(state)).toSorted((a, b) => a.finalAt - b.finalAt)
  const isDelayed = ({ state, finalAt, anchoredAt = now }: (typeof open)[number]) =>
    state === 'disputed' || finalAt > anchoredAt + challengeSeconds
  const isInTime = (one: (typeof open)[number]) =>
    updatedAt === undefined
      ? !isDelayed(one) && open.length === all.length
      : one.state !== 'disputed' && one.finalAt <= updatedAt + maxAgeSeconds
  if (open.some(isInTime)) return undefined

  const next = open.find(isDelayed) ?? open[0]
  if (next) {
    const until = formatUtcSeconds(next.finalAt)
    if (next.state === 'disputed')
      return urgent(`the evidence ${next.aepId} is disputed. Without a ruling, it is final at ${until}`)
    if (isDelayed(next))
      return urgent(`the evidence ${next.aepId} is held, with its committee or its window, and is final at ${until}`)
    return urgent(`the next evidence, ${next.aepId}, came late and is final only at ${until}`)
  }
  if (newest.state === 'void')
    return urgent(`the evidence ${newest.aepId} is void, and its period is not measured again yet`)
  if (usable[0] === newest) return urgent(`the operators have anchored no period after ${formatUtcSeconds(newest.to)}`)
  const flaw = newest.eql < minEql ? `has level ${newest.eql}, and the contract needs ${minEql}` : 'is provisional'
  return urgent(`the evidence ${newest.aepId} ${flaw}`)
}
