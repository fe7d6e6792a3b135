import { NexusError, verificationError } from '@nexus/kit/errors'
import { jsonOf, type Transport } from '@nexus/runtime/http/transport'
import { isBatch, type SignedBatch } from '../../../../../oracles/sources/stations/records.ts'
import { CONTEXT_SECONDS, findOpening, MAX_GAP_SECONDS } from '../../../../../oracles/sources/stations/v6/reach.ts'
import type { Head } from '../signed/batch.ts'
import { verifyNext } from './history.ts'
import type { RegisteredStation } from './register.ts'

export interface FetchDeps {
  transport: Transport
  /** Of a receiver, without a slash at the end. */
  receiver: string
  /** Told what a device has signed wrongly. */
  warn: (message: string) => void
}

const TIMEOUT_MS = 30_000
const MAX_BYTES = 1_000_000
/** Of the search through the sequences of a device. */
const FIRST_STEP = 1_024
const MAX_SEQUENCE = 2 ** 32

/**
 * The readings of a device from the last one at or before `from` to the first one at or after `to`, as far as the receiver has them and they
 * are rightly signed. The receiver need not be trusted: it can only keep readings back.
 * @throws NexusError `peer-unreachable`, `peer-timeout`, `no-readings`
 */
export async function fetchBatches(
  deps: FetchDeps,
  station: RegisteredStation,
  device: SignedBatch['device'],
  { from, to }: { from: number; to: number },
): Promise<SignedBatch[]> {
  const batches: SignedBatch[] = []
  let head: Head | undefined
  let after = await lastBefore(deps, device, from)
  for (;;) {
    const batch = await batchAfter(deps, device, after)
    if (batch === undefined) return batches
    if (batch.readings[0]?.sequence !== after + 1) head = undefined // the receiver has lost those in between
    try {
      head = verifyNext(station, batch, head)
    } catch (error) {
      // what a device signed wrongly is missing; it must not keep the other stations from giving an index
      if (!(error instanceof NexusError)) throw error
      deps.warn(`${deps.receiver}: ${error.message}. These readings and later ones of the device are left out`)
      return batches
    }
    batches.push(batch)
    if (head.at >= to) return batches
    after = head.sequence
  }
}

/**
 * The batches before `later` that the value of a register needs. A gateway signs readings without a value while its meter is away, so the
 * opening value can lie far back.
 */
export async function fetchOpening(
  deps: FetchDeps,
  station: RegisteredStation,
  later: readonly SignedBatch[],
  { metric, from }: { metric: string; from: number },
): Promise<SignedBatch[]> {
  const [next] = later
  const [first] = next?.readings ?? []
  if (!next || !first || first.sequence === 1) return []
  let earlier: SignedBatch[] = []
  for (let reached = Math.min(first.at, from); ;) {
    const opening = findOpening(
      [...earlier, ...later].flatMap(({ readings }) => readings),
      metric,
      from,
    )
    const wanted = (opening ?? from - Math.min(4 * (from - reached), MAX_GAP_SECONDS)) - CONTEXT_SECONDS - 1
    if (reached <= wanted) return earlier
    earlier = await fetchBatches(deps, station, next.device, { from: wanted, to: first.at + 1 })
    reached = wanted
  }
}

/** The sequence before the last reading at or before a time: where a receiver has to begin. Times never decrease. */
async function lastBefore(deps: FetchDeps, device: SignedBatch['device'], time: number): Promise<number> {
  const lastIn = async (after: number) =>
    (await batchAfter(deps, device, after))?.readings.findLast(({ at }) => at <= time)?.sequence
  let found = (await lastIn(0)) ?? 1
  const advance = async (step: number) => {
    const next = await lastIn(found + step - 1)
    found = next ?? found
    return next !== undefined
  }
  let step = FIRST_STEP
  while (step < MAX_SEQUENCE && (await advance(step))) step *= 2
  while (step > 1) {
    step /= 2
    await advance(step)
  }
  return found - 1
}

async function batchAfter(
  { transport, receiver }: FetchDeps,
  device: SignedBatch['device'],
  sequence: number,
): Promise<SignedBatch | undefined> {
  const url = `${receiver}/batches/${device}?after=${sequence}&gaps`
  const answer = await transport.request({ method: 'GET', url, timeoutMs: TIMEOUT_MS, mostBytes: MAX_BYTES })
  if (answer.status === 204) return undefined
  const batch = answer.status === 200 ? jsonOf(answer) : undefined
  const first = isBatch(batch) ? (batch.readings[0]?.sequence ?? 0) : 0
  if (isBatch(batch) && batch.device === device && first > sequence) return batch
  throw verificationError('no-readings', `${url} answered ${answer.status} without readings: is it a receiver?`, {
    url,
  })
}
