import type { SignedBatch, Station } from '../../../../../oracles/sources/stations/records.ts'
import { CONTEXT_SECONDS, findOpening, MAX_GAP_SECONDS } from '../../../../../oracles/sources/stations/v6/reach.ts'
import { isRegister } from '../signed/reading.ts'
import { contradict, type Fork, forkOf, leftOut, verifyFork } from './fork.ts'
import { devicesIn, firstOf, hashAt, isNear, lastOf, type RecordsWindow, verifyNext } from './history.ts'

/** The metric says whether readings long before the window matter. */
type Wanted = RecordsWindow & { metric?: string }

const isEarlier = (batch: SignedBatch, window: Wanted): boolean =>
  isRegister(window.metric ?? '') && !isNear(batch, window) && (batch.readings.at(-1)?.at ?? window.from) < window.from

/**
 * INV-DEV-11: a station with what two sides know of its readings. Signed readings prove themselves, so it does not matter who shows them.
 * The register's part is taken from `mine`.
 * @throws NexusError what is wrong with the readings of the other side: then none of them counts
 */
export function joinReadings(mine: Station, theirs: Station, window: Wanted): Station {
  if (forkOf(mine)) return mine
  const fork = forkOf(theirs)
  if (fork) {
    const station = leftOut(mine, fork)
    verifyFork(station, window)
    return station
  }
  const devices = devicesIn(mine, window)
  const known = new Set(mine.batches.map(idOf))
  const more = theirs.batches.filter(
    batch =>
      devices.includes(batch.device) && (isNear(batch, window) || isEarlier(batch, window)) && !known.has(idOf(batch)),
  )
  for (const batch of more) verifyNext(mine, batch)
  return more.length === 0 ? mine : withHistories(mine, [...mine.batches, ...more], window)
}

const idOf = (batch: SignedBatch): string => `${firstOf(batch)} ${batch.signature}`

/** A station with one history for each of its loggers, or left out if one has signed two. Each batch was verified by itself. */
export function withHistories(station: Station, batches: readonly SignedBatch[], window: Wanted): Station {
  const histories: SignedBatch[] = []
  for (const device of devicesIn(station, window)) {
    const found = historyOf(
      batches.filter(batch => batch.device === device && isNear(batch, window)),
      window,
    )
    if ('fork' in found) return leftOut(station, found.fork)
    const earlier = batches.filter(batch => batch.device === device && isEarlier(batch, window))
    histories.push(...extendBack(found.history, earlier, window))
  }
  return { ...station, batches: histories }
}

/**
 * Of all batches of a device, the unbroken history with most readings of the window. Whoever knows some of them and is shown this history
 * finds the same one.
 */
function historyOf(
  batches: readonly SignedBatch[],
  { from, to }: RecordsWindow,
): { history: SignedBatch[] } | { fork: Fork } {
  const sorted = batches.toSorted((a, b) => firstOf(a) - firstOf(b) || lastOf(b) - lastOf(a))
  const parts: SignedBatch[][] = []
  let last: SignedBatch | undefined
  for (const batch of sorted) {
    if (last === undefined || !canFollow(last, batch)) parts.push([batch])
    else if (contradict(last, batch)) return { fork: [last, batch] }
    else if (lastOf(batch) <= lastOf(last)) continue
    else parts.at(-1)?.push(after(batch, lastOf(last)))
    last = batch
  }
  const sizeOf = (part: readonly SignedBatch[]) =>
    part.flatMap(({ readings }) => readings).filter(({ at }) => at > from && at <= to).length
  return { history: parts.reduce((best, part) => (sizeOf(part) >= sizeOf(best) ? part : best), []) }
}

/** A register's history goes back to before its opening value. Only batches that its hashes lead to are added, so no gap can be feigned. */
function extendBack(
  history: readonly SignedBatch[],
  earlier: readonly SignedBatch[],
  { from, metric = '' }: Wanted,
): SignedBatch[] {
  const newestFirst = history.toReversed()
  let opening = findOpening(
    history.flatMap(({ readings }) => readings),
    metric,
    from,
  )
  for (const batch of earlier.toSorted((a, b) => lastOf(b) - lastOf(a) || firstOf(a) - firstOf(b))) {
    const oldest = newestFirst.at(-1)
    if (!oldest || (oldest.readings[0]?.at ?? 0) < (opening ?? from - MAX_GAP_SECONDS) - CONTEXT_SECONDS) break
    const isBefore = firstOf(batch) < firstOf(oldest) && lastOf(batch) < lastOf(oldest)
    if (!isBefore || !canFollow(batch, oldest) || contradict(batch, oldest)) continue
    newestFirst.splice(-1, 1, after(oldest, lastOf(batch)), batch)
    opening ??= findOpening(batch.readings, metric, from)
  }
  return newestFirst.reverse()
}

/** Nothing is missing between them, and time does not go back. */
function canFollow(last: SignedBatch, { readings: [first] }: SignedBatch): boolean {
  if (first === undefined || first.sequence > lastOf(last) + 1) return false
  return first.sequence <= lastOf(last) || first.at >= (last.readings.at(-1)?.at ?? 0)
}

/** A signature covers all readings before, so the first ones of a batch can be left out. */
const after = (batch: SignedBatch, sequence: number): SignedBatch =>
  firstOf(batch) > sequence
    ? batch
    : {
        ...batch,
        previous: hashAt(batch, sequence),
        readings: batch.readings.filter(reading => reading.sequence > sequence),
      }
