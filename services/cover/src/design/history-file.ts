/** Fetches the past of any number of places into a file. Only one place is in memory, and an interrupted run continues. */

import { createHash } from 'node:crypto'
import { existsSync } from 'node:fs'
import { rename } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import type { NamedSource } from '@nexus/evidence/packs/named-sources'
import { syncNames, writeFileDurably } from '@nexus/kit/durable'
import { ExitCode, NexusError } from '@nexus/kit/errors'
import { withText } from '@nexus/kit/refusal'
import { DAY } from '@nexus/kit/time'
import { type Checkpoint, hashKey, openCheckpoint } from '../backtest/node/checkpoint.ts'
import { hashFiles } from '../backtest/node/history-files.ts'
import type { OnPlace } from '../backtest/study.ts'
import {
  fetchPlace,
  type HistoryPlace,
  type HistoryRequest,
  type HistorySpan,
  joinSpans,
  type PlaceHistory,
  tableHeader,
  tableRows,
} from './named-history.ts'

/** A daily quota can spread a fetch over weeks. Older data may lack a season. */
const MAX_AGE_SECONDS = 45 * DAY
/** After so many, the source is at fault, and not the places. */
const MAX_FAILURES_IN_A_ROW = 10
const MAX_FAILURES_SHOWN = 10
const WRITTEN = 'hash of the table'

export interface FetchedHistory extends HistorySpan {
  /** The number of places that an earlier run had fetched. */
  resumed: number
  read(place: HistoryPlace): Promise<PlaceHistory>
  /** Whether an interrupted run has written this very table. */
  isWritten(): Promise<boolean>
  /** Writes the table, whole or not at all. */
  write(): Promise<void>
}

/**
 * Saves each place in the checkpoint of `file`. The caller removes that when all its work is done.
 * @throws NexusError as `fetchPlace`, once the other places are saved
 */
export async function fetchHistoryFile(
  file: string,
  source: NamedSource,
  places: readonly HistoryPlace[],
  { onPlace, ...request }: HistoryRequest & { onPlace?: OnPlace | undefined },
): Promise<FetchedHistory> {
  const checkpoint = openCheckpoint(file)
  const { columns, from, mirror, clock } = request
  let fetched = 0
  async function read(place: HistoryPlace): Promise<PlaceHistory> {
    const key = [source, mirror, from, columns, place.name, place.choices]
    const saved = checkpoint.read<{ fetchedAt: number; history: PlaceHistory }>(key)
    if (saved && Math.abs(clock.nowSeconds() - saved.fetchedAt) <= MAX_AGE_SECONDS) return saved.history
    const history = await fetchPlace(source, place, request)
    checkpoint.write(key, { fetchedAt: clock.nowSeconds(), history })
    fetched++
    return history
  }

  const spans: HistorySpan[] = []
  const failures: Failure[] = []
  let inARow = 0
  for (const [n, place] of places.entries()) {
    onPlace?.(place.name, n, places.length)
    try {
      const { rows: _, ...span } = await read(place)
      spans.push(structuredClone(span)) // a slice of the reply would keep all of it in memory
      inARow = 0
    } catch (error) {
      if (!(error instanceof NexusError) || places.length === 1 || error.code === 'usage') throw error
      failures.push({ place: place.name, error })
      if (!isAboutPlace(error) || ++inARow === MAX_FAILURES_IN_A_ROW) break
    }
  }
  requireNoFailure(failures, spans.length, places.length, checkpoint)

  async function* pieces() {
    yield tableHeader(places, columns)
    for (const place of places) yield tableRows(places, place, await read(place))
  }
  return {
    ...joinSpans(spans),
    resumed: places.length - fetched,
    read,
    async isWritten() {
      if (!(await isFromInterruptedRun(file))) return false
      const hash = createHash('sha256')
      for await (const piece of pieces()) hash.update(piece)
      return hash.digest('hex') === checkpoint.read(WRITTEN)
    },
    async write() {
      const draft = join(checkpoint.folder, hashKey('table'))
      await writeFileDurably(draft, pieces())
      checkpoint.write(WRITTEN, await hashFiles([draft]))
      await rename(draft, file)
      syncNames(dirname(file))
    },
  }
}

/** Whether an interrupted run wrote this table, and nobody has changed it since. */
export async function isFromInterruptedRun(file: string): Promise<boolean> {
  const written = openCheckpoint(file).read<string>(WRITTEN)
  return written !== undefined && existsSync(file) && written === (await hashFiles([file]))
}

interface Failure {
  place: string
  error: NexusError
}

const isAboutPlace = ({ exitCode, code, details }: NexusError): boolean =>
  exitCode === ExitCode.input &&
  !['login-needed', 'not-written'].includes(code) &&
  ![401, 403].includes(Number(details['status']))

function requireNoFailure(failures: readonly Failure[], saved: number, all: number, { folder }: Checkpoint): void {
  const cause = failures.at(-1)?.error
  if (cause === undefined) return
  const failed = failures.map(({ place, error }) => ({ place, problem: error.message }))
  const lines = failed.slice(-MAX_FAILURES_SHOWN).map(({ place, problem }) => `${place}: ${problem}`)
  const others = failed.slice(0, -MAX_FAILURES_SHOWN).map(({ place }) => place)
  if (others.length > 0) lines.push(`These failed too: ${others.join(', ')}`)
  const remedy = isAboutPlace(cause) ? 'Correct or remove those that failed, and run' : 'Run'
  if (saved > 0) lines.push(`${saved} of ${all} places are saved in ${folder}. ${remedy} the same command to continue`)
  throw withText(cause, lines.join('\n'), { ...cause.details, failed })
}
