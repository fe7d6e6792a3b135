import { type Head, MAX_AHEAD_SECONDS, START, verifyBatch } from '@nexus/evidence/stations/signed/batch'
import type { Hex } from '@nexus/kit/canonical'
import { jsonOf, type Transport } from '@nexus/runtime/http/transport'
import type { OwnClock } from './own-clock.ts'
import { parseBatch } from './receive.ts'
import type { Spool } from './spool.ts'
import type { Tail } from './tail.ts'

export interface AgreeDeps {
  spool: Spool
  transport: Transport
  receiver: { url: string; timeoutMs?: number | undefined }
  /** For a machine that signs for others. */
  own?: { tail: Tail; time: OwnClock; isOurs: (device: Hex) => boolean; keyOf: (device: Hex) => Hex | undefined }
  /** For a spool that shows one of several receivers. */
  shared?: {
    /** The last reading that all have acknowledged. */
    freed(device: Hex): number
    /** @returns the last reading that anybody may have, although this receiver has refused it */
    markRefused(device: Hex): number
    /** Goes on from a reading that we lack. @returns why that is not possible now */
    resume(device: Hex, head: Head): Promise<string | undefined>
  }
}

/** Why the receiver has not taken a batch: its own refusal, or what is wrong with its answer. */
export interface Problem {
  code: string
  message: string
  details: Readonly<Record<string, unknown>>
}

export const TIMEOUT_MS = 30_000

/**
 * Gets what the receiver has and we do not, after our database was lost or restored. Only for devices that sign themselves: they go on from their
 * own last reading. Where we sign, the first answer says where to go on.
 */
export async function follow(deps: AgreeDeps, devices: readonly Hex[], take: (batch: unknown) => void): Promise<void> {
  const { spool, receiver } = deps
  for (const device of devices)
    for (;;) {
      const { sequence } = spool.headOf(device)
      const batch = await get(deps, `${receiver.url}/batches/${device}?after=${sequence}`)
      if (batch === undefined) break
      take(batch)
      if (spool.headOf(device).sequence <= sequence) break
    }
}

/**
 * Finds out what the receiver has of a device after it did not take a batch, and goes on from there: it may have lost readings, or this machine
 * may have. Only the device's own signature counts, so nobody can make us forget what the receiver lacks.
 * @returns whether it is worth to try again
 */
export async function agree(deps: AgreeDeps, device: Hex, problem: Problem): Promise<boolean> {
  const { spool, shared } = deps
  const { code, details } = problem
  if (code === 'future') return takeBackFuture(deps, device, details['now'])
  const sequence = sequenceIn(code, details)
  if (sequence === undefined) return false
  const head = sequence === 0 ? START : await headAt(deps, device, sequence)
  if (!head) return false
  const ours = sequence === 0 ? START.hash : spool.hashOf(device, sequence)
  const sent = spool.sentOf(device).sequence
  const safe = Math.max(sent, shared?.freed(device) ?? 0)
  const isForgotten = ours === undefined && sequence < safe
  if (ours !== head.hash && !isForgotten) return goOnAt(deps, device, head, problem)
  if (sequence === sent || sequence > safe) return false
  spool.markSent(device, head)
  return true
}

/** Its last reading of the device, as it says itself. */
function sequenceIn(code: string, details: Problem['details']): number | undefined {
  const { sequence, next } = details
  if (code === 'reordered' && typeof next === 'number') return next - 1
  if (code === 'forked' && typeof sequence === 'number') return sequence - 1
  return (code === 'lost' || code === 'other') && typeof sequence === 'number' ? sequence : undefined
}

/** Puts our history of a device on the last reading that the receiver has. What the receiver lacks follows it. If that must wait, the problem says why. */
async function goOnAt(deps: AgreeDeps, device: Hex, head: Head, problem: Problem): Promise<boolean> {
  const { spool, own, shared } = deps
  if (!own) return false
  // a device that signs itself has one history, which we can only follow
  const isSame = async () => {
    const { sequence: last, hash } = spool.headOf(device)
    return last === 0 || (await headAt(deps, device, last))?.hash === hash
  }
  if (!own.isOurs(device) && !(await isSame())) return false
  if (!shared) own.tail.rebase(device, head)
  const obstacle = await shared?.resume(device, head)
  if (obstacle) problem.message = obstacle
  return obstacle === undefined
}

/** The reading with this sequence that the receiver has, if the right key signed it. */
export async function headAt(deps: AgreeDeps, device: Hex, sequence: number): Promise<Head | undefined> {
  const key = deps.own?.keyOf(device)
  const json = await get(deps, `${deps.receiver.url}/batches/${device}?after=${sequence - 1}`)
  return key && json !== undefined ? firstIn(json, sequence, key) : undefined
}

/** The first reading of a batch that begins with this sequence. @throws NexusError as `verifyBatch`, `bad-batch` */
export function firstIn(json: unknown, sequence: number, key: Hex): Head | undefined {
  const batch = parseBatch(json)
  const before = { sequence: sequence - 1, hash: batch.previous, at: 0 }
  return verifyBatch(batch, { key, head: before, now: Number.MAX_SAFE_INTEGER })[0]
}

async function get({ transport, receiver }: AgreeDeps, url: string): Promise<unknown> {
  const { timeoutMs = TIMEOUT_MS } = receiver
  const answer = await transport.request({ method: 'GET', url, timeoutMs, mostBytes: 1_000_000 })
  return answer.status === 200 ? jsonOf(answer) : undefined
}

/**
 * The receiver refuses readings of the future, and so nobody has them. Their right time is unknown, and their rain becomes part of the next
 * amount.
 */
function takeBackFuture({ spool, own, shared }: AgreeDeps, device: Hex, now: unknown): boolean {
  if (!own?.isOurs(device) || typeof now !== 'number') return false
  // INV-DEV-12: another receiver or a stick may have them
  const seen = shared?.markRefused(device) ?? 0
  if ((spool.readingOf(device, seen)?.at ?? 0) > now + MAX_AHEAD_SECONDS) return false
  own.tail.takeBack(device, seen)
  own.tail.correct(device, () => undefined, { from: now, now })
  return spool.headOf(device).sequence > spool.sentOf(device).sequence
}
