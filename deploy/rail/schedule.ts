/** Bundles motions into the fewest votes, and dates them. It reads nothing. */
import {
  ADOPTION,
  type FileProposal,
  findMotion,
  hasFailed,
  isUnderWay,
  oneLine,
} from '@nexus/governance/rail/file/proposals'
import type { Hex } from 'viem'
import type { Motion } from './motion.ts'

/** The key of the motion that sets the budget. */
export const BUDGET = 'budget'

/** From a proposal to its execution. */
export interface VoteSeconds {
  /** With a super quorum. */
  min: number
  usual: number
  /** What a decision of the NVM can add. */
  consent: number
}

type Earlier = Pick<FileProposal, 'state' | 'fileHash' | 'motions'> & { number: number }

export interface Agenda {
  /** Each after those that it depends on. */
  motions: readonly Motion[]
  proposals: readonly Earlier[]
  fileHash: Hex
  now: number
  seconds: VoteSeconds
  /** `leftAssets` is without what proposals under way will take. `wantedAssets` is the file's budget. */
  budget: { assets: bigint; leftAssets: bigint; renewsAt: number | null; wantedAssets: bigint }
}

export interface Vote {
  motions: Motion[]
  proposeAt: number
  /** After the whole voting period. */
  executeAt: number
  /** Infinity without one. */
  deadline: number
  needsConsent: boolean
}

export type Obstacle =
  | { kind: 'failed'; proposal: Earlier }
  | { kind: 'differs'; proposal: Earlier }
  | { kind: 'too-late'; deadline: number }
  | { kind: 'over-budget'; leftAssets: bigint }
  | { kind: 'dependent' }
export type Held = Obstacle & { motion: Motion }

interface Dated {
  motion: Motion
  proposeAt: number
}

export function schedule(agenda: Agenda): { votes: Vote[]; held: Held[] } {
  const { motions, proposals, now, seconds, budget } = agenda
  const dated = new Map<string, Dated>()
  const held: Held[] = []
  const isPending = (key: string) => proposals.some(one => isUnderWay(one) && findMotion(one, key))
  const isStopped = (key: string) => held.some(({ kind, motion }) => motion.key === key && kind !== 'differs')
  const executedAt = (key: string) => {
    const one = dated.get(key)
    return one ? toVote([one], seconds).executeAt : now + (isPending(key) ? seconds.usual : 0)
  }
  /** A proposal of this time cannot be executed in the present period. */
  const renewalAt = (budget.renewsAt ?? Number.POSITIVE_INFINITY) - seconds.min
  const spentBy = (counts: (at: number) => boolean) =>
    [...dated.values()].reduce((total, one) => total + (counts(one.proposeAt) ? (one.motion.assets ?? 0n) : 0n), 0n)

  function date(motion: Motion): Dated | Obstacle {
    const { requires = [], after = [], notBefore = now, deadline = Number.POSITIVE_INFINITY, assets = 0n } = motion
    if ([...requires, ...after].some(isStopped)) return { kind: 'dependent' }
    const proposeAt = Math.max(
      now,
      notBefore,
      ...after.map(executedAt),
      ...requires.map(key => dated.get(key)?.proposeAt ?? executedAt(key)),
    )
    if (proposeAt + seconds.min >= deadline) return { kind: 'too-late', deadline }
    if (assets === 0n) return { motion, proposeAt }

    const isRenewed = proposeAt >= renewalAt
    const spent = spentBy(at => at >= renewalAt === isRenewed)
    const leftAssets = (isRenewed ? budget.assets : budget.leftAssets) - spent
    if (dated.has(BUDGET) || isPending(BUDGET)) {
      if (assets > budget.wantedAssets - spent) return { kind: 'over-budget', leftAssets: budget.wantedAssets - spent }
      return assets <= leftAssets || requires.includes(BUDGET)
        ? { motion, proposeAt }
        : date({ ...motion, requires: [...requires, BUDGET] })
    }
    if (assets <= leftAssets) return { motion, proposeAt }
    const canBeRenewed = !isRenewed && renewalAt + seconds.min < deadline
    return canBeRenewed ? date({ ...motion, notBefore: renewalAt }) : { kind: 'over-budget', leftAssets }
  }

  for (const motion of motions) {
    const decided = findDecided(agenda, motion)
    if (decided) {
      if (!states(decided, motion)) held.push({ motion, kind: 'differs', proposal: decided })
      continue
    }
    const failed = findFailed(agenda, motion)
    const result: Dated | Obstacle = failed ? { kind: 'failed', proposal: failed } : date(motion)
    if ('kind' in result) held.push({ motion, ...result })
    else dated.set(motion.key, result)
  }
  return { votes: bundle([...dated.values()], seconds), held }
}

const states = (proposal: Earlier, { key, text }: Motion): boolean => findMotion(proposal, key)?.text === oneLine(text)

/** A newer file need not wait for the vote on an older one. */
const findDecided = ({ proposals }: Agenda, motion: Motion) =>
  proposals.findLast(
    one =>
      (motion.key === ADOPTION ? states(one, motion) : findMotion(one, motion.key)) &&
      (isUnderWay(one) || (one.state === 'executed' && !motion.isDifference)),
  )

/** Nobody knows which motion the members disliked. So all of a failed proposal rest, until the file changes one of them. */
function findFailed({ proposals, motions, fileHash }: Agenda, { key }: Motion): Earlier | undefined {
  const own = proposals.filter(one => findMotion(one, key))
  const since = own.slice(own.findLastIndex(({ state }) => state === 'executed') + 1)
  return since.filter(hasFailed).findLast(proposal => {
    // A motion that is gone may only have lapsed, which is no change.
    const asked = motions.filter(one => one.key !== ADOPTION && findMotion(proposal, one.key))
    if (asked.some(one => one.isOutsideFile && !states(proposal, one))) return false
    return proposal.fileHash === fileHash || (asked.length > 0 && asked.every(one => states(proposal, one)))
  })
}

function toVote(dated: readonly Dated[], seconds: VoteSeconds): Vote {
  const motions = dated.map(({ motion }) => motion)
  const proposeAt = Math.max(...dated.map(one => one.proposeAt))
  const needsConsent = motions.some(one => one.needsConsent)
  return {
    motions,
    proposeAt,
    executeAt: proposeAt + seconds.usual + (needsConsent ? seconds.consent : 0),
    deadline: Math.min(...motions.flatMap(({ deadline }) => deadline ?? [])),
    needsConsent,
  }
}

/** With time for a second vote, in case the first fails. */
const hasRoom = (proposeAt: number, { deadline }: Motion, { usual, consent }: VoteSeconds): boolean =>
  deadline === undefined || proposeAt + 2 * usual + consent < deadline

function bundle(dated: readonly Dated[], seconds: VoteSeconds): Vote[] {
  const times = dated.filter(({ motion }) => !motion.canWait && !motion.alone).map(({ proposeAt }) => proposeAt)
  const moved = dated.map(({ motion, proposeAt }) => {
    const later = motion.canWait ? times.filter(at => at >= proposeAt && hasRoom(at, motion, seconds)) : []
    return { motion, proposeAt: later.length > 0 ? Math.min(...later) : proposeAt }
  })
  return [...Map.groupBy(moved, ({ motion, proposeAt }) => `${proposeAt} ${motion.alone}`).values()]
    .flatMap(splitStoppable)
    .flatMap(group => splitUrgent(group, seconds))
    .map(group => toVote(group, seconds))
    .sort((a, b) => a.proposeAt - b.proposeAt)
}

const needs = (some: Dated[], others: Dated[]): boolean =>
  some.some(({ motion }) => others.some(other => motion.requires?.includes(other.motion.key)))

/** One call that reverts stops the whole proposal. So what an outsider can stop gets its own vote, at the same time. */
function splitStoppable(group: Dated[]): Dated[][] {
  const own = group.filter(one => one.motion.canBeStopped && !needs([one], group) && !needs(group, [one]))
  return [group.filter(one => !own.includes(one)), ...own.map(one => [one])].filter(part => part.length > 0)
}

/** One call that needs consent makes the whole proposal wait for it. What would then be late gets its own vote. */
function splitUrgent(group: Dated[], seconds: VoteSeconds): Dated[][] {
  const slow = group.filter(({ motion }) => motion.needsConsent)
  const quick = group.filter(one => !slow.includes(one))
  const isUrgent = quick.some(({ motion, proposeAt }) => !hasRoom(proposeAt, motion, seconds))
  return slow.length > 0 && isUrgent && !needs(quick, slow) && !needs(slow, quick) ? [quick, slow] : [group]
}
