import type { Hex } from '@nexus/kit/canonical'
import type { Configuration, Registry } from '@nexus/runtime/evidence-registry/registry'
import type { Sender } from '@nexus/runtime/sender/sender'
import type { Clock } from '@nexus/runtime/service/clock'
import type { Log } from '@nexus/runtime/service/log'
import type { ReadCap } from '../recall/caps.ts'
import { aboveCap } from './cap.ts'
import { leadersOf } from './committee.ts'
import { anchorKey, type GatherOutcome } from './gather.ts'
import type { PackRecord, State } from './state.ts'

/**
 * Which operator may gather and send at a moment: the one of rank 0 first, the next one after each silence, and round again. So a
 * dead leader is replaced, and when a quorum comes back after a long time the operators do not all send at once.
 */
export const isTurnOf = (rank: number, operators: number, sinceAcceptedMs: number, takeOverMs: number): boolean =>
  Math.floor(Math.max(0, sinceAcceptedMs) / takeOverMs) % operators === rank

export interface LeadDeps {
  clock: Clock
  log: Log
  state: Pick<State, 'unanchored'>
  registry: Pick<Registry, 'configuration' | 'latestSequence' | 'modelOf'> & Partial<Pick<Registry, 'isStopped'>>
  readCap: ReadCap
  sender: Pick<Sender, 'get'>
  operator: Hex
  takeOverMs: number
  /** Whether an operator did not answer when it was asked last. */
  isDown?(operator: Hex): boolean
  /** Whether it answers now. If not, its turn goes to the next one at once. */
  answers?(operator: Hex): Promise<boolean>
  /** Whether an operator has given us its receipt for a pack. */
  hasReceipt?(aepId: Hex, configVersion: number, operator: Hex): boolean
  gather(pack: PackRecord, configuration: Configuration): Promise<GatherOutcome>
  onGathered(aepId: Hex): void
}

/** Packs worked on at once. The others follow at once: none waits for ever behind some that nobody will sign. */
const MAX_AT_ONCE = 8

/** A pack that was given up is tried again after this: a reorganisation can take back a later anchor, and a restored peer judges anew. */
const GIVEN_UP_MS = 3_600_000

/** Leads what it is this operator's turn to lead. */
export interface Leader {
  /** One pass; resolves to 0 when there is more to do now. */
  step(): Promise<number | undefined>
}

export function createLeader(deps: LeadDeps): Leader {
  const { clock, log, state, registry, sender, operator, takeOverMs } = deps
  /** Those tried longest ago come first. */
  const triedAtMs = new Map<Hex, number>()
  /** Packs that a later anchor has superseded, or that the committee of this version has refused. */
  const givenUp = new Map<Hex, { atMs: number; version: number }>()
  /** Messages about packs that wait: said once for each cap. */
  const cappedAt = new Map<Hex, number>()

  let wasStopped = false

  /** The last turn in which we led, and the operators whose receipts we lacked then. */
  const ownTurns = new Map<Hex, { turn: number; without: readonly Hex[] }>()

  const isOurs = ({ aepId, report, decidedAtMs }: PackRecord, configuration: Configuration): boolean => {
    const call = sender.get(anchorKey(aepId))
    if (call !== undefined && ['queued', 'sent', 'mined'].includes(call.state)) return false
    const pack = { aepId, report, decidedAtMs }
    return firstUp(pack, configuration) === operator || isKept(pack, configuration)
  }

  type Timed = Pick<PackRecord, 'aepId' | 'report' | 'decidedAtMs'>
  const firstUp = (pack: Timed, configuration: Configuration) =>
    inTurn(pack, configuration).find(leader => !deps.isDown?.(leader))
  const turnOf = ({ decidedAtMs }: Timed) => Math.floor((clock.nowMs() - (decidedAtMs ?? 0)) / takeOverMs)

  /**
   * Each operator counts turns from when it accepted the pack. If the next one had not accepted it during our turn, it does not know that
   * its own has come, so we lead for one more.
   */
  function isKept(pack: Timed, configuration: Configuration): boolean {
    const own = ownTurns.get(pack.aepId)
    const next = firstUp(pack, configuration)
    return own !== undefined && turnOf(pack) === own.turn + 1 && next !== undefined && own.without.includes(next)
  }

  /** The operators from the one whose turn it is. */
  function inTurn({ report, decidedAtMs }: Pick<PackRecord, 'report' | 'decidedAtMs'>, configuration: Configuration) {
    const leaders = leadersOf(configuration, report.feedId, report.sequence)
    const sinceMs = clock.nowMs() - (decidedAtMs ?? 0)
    const turn = leaders.findIndex((_, rank) => isTurnOf(rank, leaders.length, sinceMs, takeOverMs))
    return [...leaders.slice(turn), ...leaders.slice(0, turn)]
  }

  /** One that was down may be back: two leaders would pay for one anchor. */
  async function isBack(pack: PackRecord, configuration: Configuration): Promise<boolean> {
    const leaders = inTurn(pack, configuration)
    const before = leaders.slice(0, leaders.indexOf(operator))
    const answers = await Promise.all(before.map(leader => deps.answers?.(leader)))
    return answers.includes(true)
  }

  /** Nobody is asked to sign, and nothing is sent, as long as the registry would refuse it. */
  async function isCapped({ aepId, report }: PackRecord): Promise<boolean> {
    const above = await aboveCap(deps, report)
    if (above && cappedAt.get(aepId) !== above.mostEql)
      log.warn({ aepId, ...above }, 'not anchored: its feed is stopped, or capped below its level')
    if (above) cappedAt.set(aepId, above.mostEql)
    else cappedAt.delete(aepId)
    return above !== undefined
  }

  /** The packs stay, and are signed again by the committee that is in force when the registry goes on. */
  async function isStopped(): Promise<boolean> {
    const stopped = (await registry.isStopped?.()) ?? false
    if (stopped && !wasStopped) log.warn({}, 'nothing is anchored: the registry is paused, or its committee is closed')
    wasStopped = stopped
    return stopped
  }

  async function lead(pack: PackRecord, configuration: Configuration): Promise<void> {
    const { aepId, report } = pack
    triedAtMs.set(aepId, clock.nowMs())
    const { operators, version } = configuration
    const last = givenUp.get(aepId)
    if (last?.version === version && clock.nowMs() - last.atMs < GIVEN_UP_MS) return
    const giveUp = () => void givenUp.set(aepId, { atMs: clock.nowMs(), version })
    if ((await registry.latestSequence(report.feedId)) >= report.sequence) return giveUp()
    if ((await isStopped()) || (await isCapped(pack))) return
    const [turn, isLonger] = [turnOf(pack), isKept(pack, configuration)]
    if (!isLonger && (await isBack(pack, configuration))) return
    const outcome = await deps.gather(pack, configuration)
    const without = operators.filter(one => deps.hasReceipt?.(aepId, version, one) === false)
    if (!isLonger) ownTurns.set(aepId, { turn, without })
    log.info({ aepId, ...outcome }, outcome.kind === 'waiting' ? 'no quorum yet' : 'quorum gathered')
    if (outcome.kind === 'submitted') deps.onGathered(aepId)
    else if (outcome.isRefused) giveUp()
  }

  return {
    async step() {
      const configuration = registry.configuration()
      if (!configuration) return undefined
      const unanchored = state.unanchored()
      const known = new Set(unanchored.map(({ aepId }) => aepId))
      for (const map of [triedAtMs, givenUp, cappedAt, ownTurns])
        for (const aepId of map.keys()) if (!known.has(aepId)) map.delete(aepId)
      const ours = unanchored
        .filter(pack => isOurs(pack, configuration))
        .sort((a, b) => (triedAtMs.get(a.aepId) ?? -1) - (triedAtMs.get(b.aepId) ?? -1))
      await Promise.all(ours.slice(0, MAX_AT_ONCE).map(pack => lead(pack, configuration)))
      const isMore = ours.slice(MAX_AT_ONCE).some(({ aepId }) => !triedAtMs.has(aepId))
      return isMore ? 0 : undefined
    },
  }
}
