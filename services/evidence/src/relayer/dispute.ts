import { isFinal } from '@nexus/chain/states'
import type { Hex } from '@nexus/kit/canonical'
import { DAY } from '@nexus/kit/time'
import { type Head, headOf } from '@nexus/runtime/chain/chain'
import type { AnchorRecord, Registry } from '@nexus/runtime/evidence-registry/registry'
import type { Sender } from '@nexus/runtime/sender/sender'
import type { Agenda } from '@nexus/runtime/service/agenda'
import { errorFields } from '@nexus/runtime/service/log'
import type { SoldWindow } from '@nexus/runtime/unpaid/cover'
import { describeDisputeAgenda } from './agenda.ts'
import { type Blocked, extendDisputes, holdCommittee, openDisputes } from './disputes/act.ts'
import {
  COVERS_UNKNOWN,
  createDisputeAlarms,
  describeGone,
  describeRevision,
  type Findings,
  NOTHING_FOUND,
} from './disputes/alarms.ts'
import { watchBonds } from './disputes/bonds.ts'
import { type CheckerDeps, createChecker } from './disputes/checker.ts'
import type { Contracts } from './disputes/contracts.ts'
import {
  isAtStake,
  isExcused,
  isLie,
  type Lie,
  listFeedStakes,
  planCommitteeHolds,
  planDisputes,
  type Rules,
} from './disputes/policy.ts'
import { createStakes } from './disputes/stakes.ts'
import { readFindingHold, readSettings, readStandings, type WatchedAnchor } from './disputes/standing.ts'

export interface DisputeDeps extends CheckerDeps {
  registry: Pick<Registry, 'anchor' | 'stateOf' | 'configuration' | 'configurationOf'>
  sender: Pick<Sender, 'get' | 'submit'>
  /** The DisputeBond contract. */
  contract: Hex
  /** Disputes of this operator that can be open at the same time. */
  maxOpen: number
}

/** The sold covers that an anchor's window can pay. `isUnknown`: they could not be read, so it finds none. */
export type FindCovers = ((anchor: AnchorRecord) => readonly SoldWindow[]) & { isUnknown?: boolean }

export interface WatchDeps extends Omit<DisputeDeps, 'contract'> {
  contracts: Contracts
  /** Puts the anchors first that can move the most money. Left out, the oldest are first. */
  rank?(anchors: AnchorRecord[]): Promise<AnchorRecord[]>
  /** Left out, no cover is known to be at stake. */
  readCovers?(): Promise<FindCovers>
}

/** So long after it became final, false evidence is still an alarm. */
const ALARM_SECONDS = 7 * DAY
/** A source may fail for this part of a challenge window without an alarm. */
const QUIET_SHARE = 1 / 24
/** A dispute that takes longer to reach the chain is an alarm. */
const MAX_SENDING_MS = 600_000

const IDLE: Agenda = { pending: [], deadlines: [] }

/** INV-REL-19: compares each anchor of others with this operator's own data, disputes what they contradict, and takes the bonds back. */
export function watchAnchors(deps: WatchDeps) {
  const { clock, chain, contracts } = deps
  const [checker, bonds, setAlarms] = [createChecker(deps), watchBonds(deps), createDisputeAlarms()]
  const listAtStake = createStakes(deps)
  let settings: Omit<Rules, 'now'> | undefined
  let wereBlocked = new Set<Hex>()
  let dueSinceMs = new Map<Hex, number>()
  let agenda = IDLE

  async function readUndecided(head: Head, anchors: readonly AnchorRecord[]): Promise<WatchedAnchor[]> {
    const undecided: WatchedAnchor[] = []
    for (const anchor of await readStandings(chain, head, contracts.registry, anchors)) {
      // Until `finalAt`, a reorg that takes a ruling back would matter.
      if (head.timestamp >= anchor.finalAt + (anchor.isDecided ? 0 : ALARM_SECONDS)) checker.forget(anchor.aepId)
      else if (!anchor.isDecided) undecided.push(anchor)
    }
    return undecided
  }

  /** By committee, for those with a held anchor. */
  async function readFindingHolds(head: Head, anchors: readonly WatchedAnchor[], rules: Rules) {
    const held = anchors.filter(({ finalAt }) => rules.hasHolds && finalAt - rules.now > rules.challengeSeconds)
    const ends = new Map<number, number | undefined>()
    for (const version of new Set(held.map(({ configVersion }) => configVersion))) {
      const configuration = deps.registry.configurationOf(version)
      ends.set(version, configuration && (await readFindingHold(chain, head, contracts.registry, configuration)))
    }
    return ends
  }

  async function classify(
    head: Head,
    anchors: readonly WatchedAnchor[],
    rules: Rules,
  ): Promise<Omit<Findings, 'blocked'>> {
    const findCovers = anchors.length > 0 ? await deps.readCovers?.() : undefined
    const findingHolds = await readFindingHolds(head, anchors, rules)
    const lies: Lie[] = []
    const unchecked: Lie[] = []
    for (const anchor of anchors) {
      const { aepId, state, finalAt } = anchor
      const contradiction = checker.contradiction(aepId)
      const { verdict, value, reason = checker.failure(aepId) } = contradiction ?? {}
      const isOverdue = finalAt - rules.now <= rules.challengeSeconds * (1 - QUIET_SHARE)
      const sold = findCovers?.(anchor) ?? []
      const repeat = contradiction && deps.feeds?.findRepeat?.(anchor.feedId)
      const covers = [
        ...(value === undefined ? sold : await listAtStake(head, sold, anchor.value, BigInt(value))),
        ...(repeat ? listFeedStakes(anchor, contradiction) : []),
      ]
      const known = findCovers?.isUnknown ? null : sold
      const excuse = repeat && isExcused(anchor, contradiction, known, rules) ? contradiction.drift : undefined
      const isFalse =
        contradiction && !excuse && isLie(anchor, contradiction, covers, rules, findingHolds.get(anchor.configVersion))
      if (reason && isFalse) lies.push({ ...anchor, reason })
      else if (isFinal(state) && checker.wasTried(aepId)) checker.forget(aepId)
      else if (excuse) {
        if (!known) unchecked.push({ ...anchor, reason: `${reason}; ${COVERS_UNKNOWN}` })
        else if (repeat && excuse === 'gone') unchecked.push({ ...anchor, reason: describeGone(anchor, repeat) })
      } else if (verdict === 'revised')
        unchecked.push({
          ...anchor,
          reason: `${reason}; ${describeRevision(anchor, isAtStake(anchor, covers), rules)}`,
        })
      else if (verdict === 'filled')
        unchecked.push({ ...anchor, reason: `${reason}; the publisher may have revised its data` })
      else if (reason && (isOverdue || (verdict && state === 'disputed')) && !isFinal(state))
        unchecked.push({ ...anchor, reason })
    }
    return { lies, unchecked }
  }

  /** The lies against which nothing has reached the chain for too long. */
  function findDelayed(due: readonly Lie[]): Blocked[] {
    const nowMs = clock.nowMs()
    dueSinceMs = new Map(due.map(({ aepId }) => [aepId, dueSinceMs.get(aepId) ?? nowMs]))
    return due
      .filter(({ aepId }) => nowMs - (dueSinceMs.get(aepId) ?? nowMs) >= MAX_SENDING_MS)
      .map(lie => ({ lie, obstacle: 'its transaction is not mined. Run `nexus node doctor`.' }))
  }

  async function act(head: Head, lies: readonly Lie[], rules: Rules): Promise<Blocked[]> {
    const { dispute, extend } = planDisputes(lies, rules)
    const failed = (due: readonly Lie[]) => (error: unknown) =>
      due.map(lie => ({ lie, obstacle: `${errorFields(error).error}.` }))
    const room = deps.maxOpen - (await bonds.settle(head, bonds.list()))
    const blocked = [
      ...(await openDisputes(deps, head, dispute, room).catch(failed(dispute))),
      ...(await extendDisputes(deps, head, extend).catch(failed(extend))),
    ]
    // One failed request is no reason for a hold.
    const stuck = blocked.map(({ lie }) => lie).filter(({ aepId }) => wereBlocked.has(aepId))
    wereBlocked = new Set(blocked.map(({ lie }) => lie.aepId))
    for (const lie of planCommitteeHolds(stuck, rules))
      await holdCommittee(deps, head, lie).catch(error =>
        deps.log.warn(errorFields(error), 'committee not held, will retry'),
      )
    return [...blocked, ...findDelayed([...dispute, ...extend])]
  }

  const listAnchors = async () => {
    const anchors = checker.listUnconfirmed()
    return anchors.length > 1 && deps.rank ? deps.rank(anchors) : anchors
  }

  return {
    clearAlarms: () => setAlarms(NOTHING_FOUND),
    /** As of the last pass. */
    readAgenda: () => agenda,
    /** Makes no request while this operator agrees with all anchors, and has no bond at stake. */
    async step(signal?: AbortSignal): Promise<void> {
      const startedAtMs = clock.nowMs()
      const unconfirmed = await listAnchors()
      if (unconfirmed.length === 0 && bonds.list().length === 0) {
        agenda = IDLE
        return setAlarms(NOTHING_FOUND)
      }
      let head = await headOf(chain)
      let anchors = await readUndecided(head, unconfirmed)
      const openFirst = anchors.toSorted((a, b) => Number(isFinal(a.state)) - Number(isFinal(b.state)))
      if (await checker.check(openFirst, head.timestamp, signal)) {
        // Sources are slow: the chain has gone on.
        head = await headOf(chain)
        anchors = await readUndecided(head, await listAnchors())
      }
      settings ??= await readSettings(chain, head, contracts.registry)
      const rules = { ...settings, now: head.timestamp }
      const { lies, unchecked } = await classify(head, anchors, rules)
      const blocked = await act(head, lies, rules)
      setAlarms({ lies, unchecked, blocked })
      const checked = anchors.map(anchor => ({
        ...anchor,
        wasTried: checker.wasTried(anchor.aepId),
        contradiction: checker.contradiction(anchor.aepId),
      }))
      agenda = describeDisputeAgenda({ anchors: checked, lies, blocked, rules, startedAtMs, confirmMs: deps.confirmMs })
    },
  }
}
