import type { Call } from '@nexus/governance/call'
import type { StatedMotion } from '@nexus/governance/rail/file/proposals'

/**
 * Something that only the members can decide. It is not proposed while a proposal with its key is under way, or after one was executed.
 * Its text must change when its substance does, and only then: a failed proposal is known by it.
 */
export interface Motion extends StatedMotion {
  kind: 'motion'
  /** Left out while they cannot be known: the plan then only dates the vote. A refusal becomes a warning. */
  createCalls?: (() => Promise<Call[]>) | undefined
  /** Further sentences for the members. */
  readNotes?: (() => Promise<string[]>) | undefined
  /** What it takes from the budget. */
  assets?: bigint | undefined
  needsConsent?: boolean | undefined
  /** It is not proposed earlier. Times are unix seconds. */
  notBefore?: number | undefined
  /** It must be executed earlier. */
  deadline?: number | undefined
  /** What the clerk can do when no vote can meet that deadline. */
  ifTooLate?: string | undefined
  /** Keys of earlier motions that must pass too, in the same proposal at the latest. */
  requires?: readonly string[] | undefined
  /** Keys of earlier motions that must be executed before this one can be proposed. */
  after?: readonly string[] | undefined
  /** It shares a proposal only with motions of this group. */
  alone?: string | undefined
  /** An outsider can make its calls revert, so it shares no proposal with motions that are safe without it. */
  canBeStopped?: boolean | undefined
  /** Nobody gains by an early vote, so it joins a later one that is in time. */
  canWait?: boolean | undefined
  /** Its step found a difference on chain, so it is due although its key was executed before. */
  isDifference?: boolean | undefined
  /** Its substance can change while the file's hash stays the same. */
  isOutsideFile?: boolean | undefined
  /** It joins a vote, but is not worth one. */
  isRider?: boolean | undefined
}
