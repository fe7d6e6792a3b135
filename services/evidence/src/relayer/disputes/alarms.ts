import { isFinal } from '@nexus/chain/states'
import { formatUtcSeconds } from '@nexus/kit/time'
import { createAlarmGroup } from '@nexus/runtime/alarms/group'
import type { Repeat } from '../../scope/repeats.ts'
import type { Blocked } from './act.ts'
import type { Lie, Rules } from './policy.ts'
import type { WatchedAnchor } from './standing.ts'

/** Each list has the most important first. */
export interface Findings {
  lies: readonly Lie[]
  blocked: readonly Blocked[]
  /** Open anchors that this operator can neither confirm nor refute. */
  unchecked: readonly (WatchedAnchor & { reason: string })[]
}

export const NOTHING_FOUND: Findings = { lies: [], blocked: [], unchecked: [] }

const byHand = ({ aepId, finalAt, isBrief }: WatchedAnchor): string =>
  `before ${formatUtcSeconds(finalAt)}: nexus dispute ${isBrief ? 'hold' : 'open'} ${aepId} --reason TEXT`

const askForRuling = ({ state, finalAt }: Lie): string =>
  isFinal(state)
    ? 'It is final already. Check your source, and tell the seats'
    : `Check your source, and ask the seats for a ruling: without one, it is final at ${formatUtcSeconds(finalAt)}`

/** What an operator must know of a difference that a revision could explain. @param isAtStake whether it changes a payout */
export function describeRevision({ finalAt }: WatchedAnchor, isAtStake: boolean, rules: Rules): string {
  const doubt = 'the publisher may have revised its data'
  if (!isAtStake) return `${doubt}. No sold cover depends on the difference, so the relayer will not dispute`
  const at = formatUtcSeconds(finalAt - Math.ceil(rules.challengeSeconds / 2))
  const hold = rules.hasHolds ? ' Without tokens for that bond, it will hold the whole committee.' : ''
  return `${doubt}. A payout depends on the difference, so the relayer will dispute by ${at}.${hold} If you can verify the anchored value, add its ID to disputes.confirmed and restart`
}

export const describeGone = ({ from }: WatchedAnchor, { feed, period }: Repeat): string =>
  `the API of the feed ${feed.source.dataset} has no value for the ${period} of ${formatUtcSeconds(from).slice(0, 10)}. It may have dropped that period since the signers read it, so the relayer will not dispute`

export const COVERS_UNKNOWN =
  'a revision of the API excuses that only if no cover is sold, and the sold covers cannot be read. Unless they can, the relayer will dispute in the last quarter of the challenge window. Run `nexus node doctor`'

/** @returns a function that replaces the alarms about anchored evidence */
export function createDisputeAlarms(service = 'relayer'): (findings: Findings) => void {
  const setLies = createAlarmGroup('false-evidence')
  const setBlocked = createAlarmGroup('cannot-dispute')
  const setUnchecked = createAlarmGroup('evidence-not-checked')
  return ({ lies, blocked, unchecked }) => {
    setLies(
      lies.map(lie => ({
        subject: lie.aepId,
        message: `evidence ${lie.aepId} looks false: ${lie.reason}. ${askForRuling(lie)}`,
      })),
    )
    setBlocked(
      blocked.map(({ lie, obstacle }) => ({
        subject: lie.aepId,
        message: `this ${service} cannot dispute evidence ${lie.aepId}: ${obstacle} Or use another account ${byHand(lie)}`,
      })),
    )
    setUnchecked(
      unchecked.map(anchor => ({
        subject: anchor.aepId,
        message: `this ${service} cannot confirm evidence ${anchor.aepId}: ${anchor.reason}. If it is false, dispute it ${byHand(anchor)}`,
      })),
    )
  }
}
