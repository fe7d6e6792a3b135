import type { KeyObject } from 'node:crypto'
import { MAX_READINGS } from '@nexus/evidence/stations/signed/batch'
import type { Hex } from '@nexus/kit/canonical'
import { NexusError } from '@nexus/kit/errors'
import { clearAlarm, raiseAlarm } from '@nexus/runtime/alarms/alarms'
import type { Clock } from '@nexus/runtime/service/clock'
import type { Log } from '@nexus/runtime/service/log'
import { follow } from '../agree.ts'
import { reportNotTaken, type SendDeps, type SendStep, trySending } from '../send.ts'
import { isStick, type NetworkPath, nameOf, type Path, type ReceiverConfig, withoutPassword } from './config.ts'
import type { History, HistoryDeps } from './history.ts'
import { openStick, type Stick } from './stick.ts'
import { causeOf } from './stick-files.ts'

export interface UplinkDeps extends HistoryDeps {
  history: History
  key: KeyObject
  clock: Clock
  /** Runs evenly, whatever happens to the wall clock. */
  elapsedMs(): number
  log: Log
  /** Devices that sign for themselves. */
  boards: readonly Hex[]
  takeBatch(json: unknown): unknown
  /** For so long, a dearer path is not asked again about a device that it has refused. */
  restMs: number
  onStep?: (step: SendStep) => void
  onAcknowledged?: (receiver: string, path: string, readings: number) => void
}

export interface PathState {
  path: string
  /** As it was when it was last needed. A stick is `absent` while it is not plugged in. */
  state: 'unused' | 'up' | 'down' | 'absent'
  problem?: string
  /** Of a stick: the waiting readings that are on it. */
  carried?: number
  /** Of a stick: those that are held back, because nobody has confirmed our clock. */
  undated?: number
}

export interface ReceiverState {
  name: string
  isStandby: boolean
  waiting: number
  paths: PathState[]
}

export interface Pass {
  /** The seconds by which the receiver's clock is ahead of ours, if it has told them. */
  aheadSeconds?: number | undefined
  /** Why no path by network has answered. */
  failure?: string | undefined
  /** A dear path has had its turn, and more is waiting. */
  hasMore?: boolean
}

/** All paths to one receiver. */
export interface Uplink {
  /** Takes the receipts on sticks, and sends what waits by the cheapest path that works. */
  send(signal?: AbortSignal): Promise<Pass>
  /** Only takes the receipts. */
  collect(): Promise<void>
  state(): ReceiverState
}

interface Line {
  path: Path
  shown: PathState
  stick?: Stick
  pace: { readings: number }
  hasFollowed: boolean
  /** When it refused a device, and why. */
  refused: Map<Hex, { atMs: number; message: string }>
  /** What is wrong with receipts on a stick. */
  badFiles: string[]
}

/** A long backlog returns to a cheaper path after so long, if that is back. */
const TURN_MS = 300_000

export function createUplink(deps: UplinkDeps, receiver: ReceiverConfig): Uplink {
  const { receivers, history, transport, clock, elapsedMs, log, own, boards, takeBatch, restMs, onStep } = deps
  const cursor = deps.cursors.of(receiver.key)
  const { spool } = cursor
  const lines = receiver.paths.map(
    (path): Line => ({
      path,
      shown: { path: nameOf(path), state: 'unused' },
      ...(isStick(path) && { stick: openStick({ receiver, cursor, history, own, key: deps.key, onStep }, path) }),
      pace: { readings: MAX_READINGS },
      hasFollowed: false,
      refused: new Map(),
      badFiles: [],
    }),
  )
  let failingSinceMs: number | undefined
  const countWaiting = () => spool.waiting().reduce((sum, { readings }) => sum + readings, 0)
  const subjectOf = (device: Hex) => (receivers.length > 1 ? `${device} ${receiver.name}` : device)
  const report = (device: Hex, why: string) =>
    reportNotTaken({
      device,
      subject: subjectOf(device),
      why,
      ...(receivers.length > 1 && { name: receiver.name }),
    })
  const count = ({ shown }: Line, readings: number) => deps.onAcknowledged?.(receiver.name, shown.path, readings)

  function markTaken(device: Hex): void {
    clearAlarm('not-taken', subjectOf(device))
    for (const { refused } of lines) refused.delete(device)
  }

  function show(line: Line, next: Omit<PathState, 'path'>): void {
    const { path, state } = line.shown
    line.shown = { path, ...next }
    if (next.state !== state)
      log[next.state === 'down' ? 'warn' : 'info']({ receiver: receiver.name, ...line.shown }, `path is ${next.state}`)
  }

  function showStick(line: Line, next: Omit<PathState, 'path'>): void {
    show(line, next)
    const subject = `${line.shown.path} ${receiver.name}`
    const problems = [
      ...(next.problem ? [`${next.problem}: use another stick`] : []),
      ...line.badFiles.slice(0, 3).map(problem => `${problem}: deliver the stick again`),
      ...(next.undated
        ? [
            `${next.undated} readings are held back, as no receiver has confirmed the clock: check it, and set "trustClock"`,
          ]
        : []),
    ]
    if (problems.length === 0) clearAlarm('stick', subject)
    else raiseAlarm({ code: 'stick', subject, message: `stick at ${line.shown.path}: ${problems.join('; ')}` })
  }

  /** @returns whether the stick is there */
  async function readStick(line: Line, stick: Stick): Promise<boolean> {
    line.badFiles = []
    if (!(await stick.isPresent())) {
      showStick(line, { state: 'absent' })
      return false
    }
    const before = countWaiting()
    try {
      line.badFiles = await stick.read((device, refusal) => {
        if (refusal === undefined) markTaken(device)
        else report(device, refusal)
      })
      const isIdle = line.shown.state === 'up' && line.shown.carried === 0 && !line.shown.undated
      const isAsBefore = isIdle || (line.shown.state !== 'absent' && before > 0 && countWaiting() >= before)
      showStick(line, isAsBefore ? line.shown : { state: 'unused' })
    } catch (error) {
      showStick(line, { state: 'down', problem: causeOf(error) })
    }
    count(line, Math.max(0, before - countWaiting()))
    return true
  }

  /** @returns whether the stick has taken the readings */
  async function writeStick(line: Line, stick: Stick, signal?: AbortSignal): Promise<boolean> {
    try {
      const written = await stick.write(signal)
      showStick(line, { state: 'up', ...written })
      return written.undated === 0
    } catch (error) {
      showStick(line, (await stick.isPresent()) ? { state: 'down', problem: causeOf(error) } : { state: 'absent' })
      return false
    }
  }

  /** One board whose histories differ stops no other. */
  async function followBoards(sending: SendDeps, devices: readonly Hex[]): Promise<void> {
    for (const device of devices)
      await follow(sending, [device], takeBatch).catch(error => {
        if (!(error instanceof NexusError) || error.code.startsWith('peer-')) throw error
      })
  }

  function sendingBy(line: Line, { url, timeoutMs }: NetworkPath): SendDeps {
    const sending: SendDeps = {
      spool,
      transport,
      clock,
      log,
      own,
      pace: line.pace,
      receiver: { url, key: receiver.key, timeoutMs },
      ...(onStep && { onStep }),
      onAcknowledged(device, readings) {
        markTaken(device)
        count(line, readings)
      },
      shared: {
        freed: device => deps.spool.sentOf(device).sequence,
        markRefused: cursor.markRefused,
        async resume(device, head) {
          if (own.isOurs(device) || receivers.length === 1) return history.resume(receiver.key, device, head)
          await followBoards(sending, [device]) // the other receivers need these readings too
          return history.has(device, head) ? undefined : `its reading ${head.sequence} of this device is not here`
        },
      },
    }
    return sending
  }

  /** @returns `isDone` if no other path is needed now */
  async function sendBy(line: Line, path: NetworkPath, signal?: AbortSignal): Promise<Pass & { isDone: boolean }> {
    const isCheapest = line === lines[0]
    const endMs = elapsedMs() + TURN_MS
    const isOver = () => signal?.aborted === true || (!isCheapest && elapsedMs() >= endMs)
    for (const [device, { atMs }] of line.refused)
      if (isCheapest || elapsedMs() - atMs >= restMs) line.refused.delete(device)
    const sending = sendingBy(line, path)
    try {
      if (!line.hasFollowed) await followBoards(sending, boards)
      line.hasFollowed = true
      const { aheadSeconds, isUp, problems } = await trySending(sending, {
        isOver,
        skips: device => line.refused.has(device),
      })
      for (const [device, { message }] of problems) line.refused.set(device, { atMs: elapsedMs(), message })
      const [problem] = problems.values()
      if (isUp) show(line, { state: 'up' })
      else if (problem) show(line, { state: 'down', problem: problem.message })
      const isDone = line.refused.size === 0 || isOver()
      const failure = !isDone && line.shown.state === 'down' ? line.shown.problem : undefined
      return { aheadSeconds, failure, isDone, hasMore: isOver() }
    } catch (error) {
      const failure = withoutPassword((error as Error).message)
      show(line, { state: 'down', problem: failure })
      return { failure, isDone: false }
    }
  }

  async function readSticks(): Promise<Set<Line>> {
    const present = new Set<Line>()
    for (const line of lines) if (line.stick && (await readStick(line, line.stick))) present.add(line)
    return present
  }

  return {
    collect: async () => void (await readSticks()),
    async send(signal) {
      await history.check()
      const present = await readSticks()
      const passes: Pass[] = []
      const begunMs = elapsedMs()
      let used: Line | undefined
      for (const line of lines) {
        const { path, stick } = line
        if (signal?.aborted) return {}
        const isDue = line === lines[0] || elapsedMs() - (failingSinceMs ?? begunMs) >= 1_000 * (path.afterSeconds ?? 0)
        if (!isDue) continue
        if (isStick(path)) {
          if (stick && present.has(line) && (await writeStick(line, stick, signal))) used = line
        } else {
          const pass = await sendBy(line, path, signal)
          passes.push(pass)
          if (pass.isDone) used = line
        }
        if (used) break
      }
      failingSinceMs = used === lines[0] ? undefined : (failingSinceMs ?? begunMs)
      // last of all the cheapest path, whose reason then stands in the alarm
      for (const { refused } of lines.toReversed()) for (const [device, { message }] of refused) report(device, message)
      return {
        aheadSeconds: passes.findLast(({ aheadSeconds }) => aheadSeconds !== undefined)?.aheadSeconds,
        failure: passes.every(({ failure }) => failure) ? passes[0]?.failure : undefined,
        hasMore: passes.some(({ hasMore }) => hasMore),
      }
    },
    state: () => ({
      name: receiver.name,
      isStandby: receiver.isStandby ?? false,
      waiting: countWaiting(),
      paths: lines.map(({ shown }) => shown),
    }),
  }
}
