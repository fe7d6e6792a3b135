import { inputError } from '@nexus/kit/errors'
import { type Hex, zeroHash } from 'viem'
import { Cursor, lower } from './bytes.ts'
import { LINES, type Line, type NewLine } from './formats.ts'
import { fundLines } from './funding.ts'
import type { Origin } from './groups.ts'
import { buildList, CHUNK_RECORDS, type List } from './list.ts'
import { openOrderIds } from './repeats.ts'
import { hashSources, type Run, type RunTerms, runIdOf, type Source } from './run.ts'
import type { RunsView } from './view.ts'

/** `open` collects each source, and must stay within the gas limit of a transaction (EIP-7825). */
export const MAX_ORIGINS = 50

export interface BuiltRun {
  runId: Hex
  run: Run
  sources: Source[]
  /** Of its lines. Publish it before the run is opened. */
  list: List
}

/** The packed lines of one origin. */
interface Bucket {
  origin: Origin
  pages: Cursor[]
  count: number
  assets: bigint
}

function append(bucket: Bucket, line: Line): void {
  const page = Math.floor(bucket.count++ / CHUNK_RECORDS)
  bucket.pages[page] ??= new Cursor(new Uint8Array(CHUNK_RECORDS * LINES.recordBytes))
  LINES.write(bucket.pages[page], line)
  bucket.assets += line.assets
}

/** Frees each page as it goes, so that no line is in memory twice. */
function* drain(buckets: readonly Bucket[]): Generator<Line> {
  for (const { pages, count } of buckets) {
    let left = count
    for (let page = pages.shift(); page; page = pages.shift())
      for (let n = 0; n < CHUNK_RECORDS && left-- > 0; n++) yield LINES.read(page.seek(n * LINES.recordBytes), n)
  }
}

/**
 * Makes a run of lines, with its funding. It puts each origin's lines together, and otherwise keeps their order. Whether they are owed
 * is for `checkRun` to say.
 * @param view from which the lines were computed
 * @param origins at least those of the lines
 * @throws NexusError `nobody-to-pay`, `too-many-groups`, `run-not-funded`, `list-unread`
 */
export async function buildRun(
  view: RunsView,
  terms: RunTerms,
  origins: readonly Origin[],
  lines: Iterable<NewLine> | AsyncIterable<NewLine>,
): Promise<BuiltRun> {
  const buckets = new Map<Hex, Bucket>()
  function openBucket(id: Hex): Bucket {
    const origin = origins.find(one => lower(one.id) === id)
    if (!origin) throw new RangeError(`a line has the origin ${id}, which is not among the origins`)
    if (buckets.size === MAX_ORIGINS)
      throw inputError('too-many-groups', `a run pays at most ${MAX_ORIGINS} groups: pay the others in the next run`)
    const bucket = { origin, pages: [], count: 0, assets: 0n }
    buckets.set(id, bucket)
    return bucket
  }
  const claimOrderId = await openOrderIds(view, terms)
  let totalAmount = 0n
  for await (const { member, origin, payee, assets, amount, reference, replaces } of lines) {
    const line = { member, origin: lower(origin), payee, assets, amount, reference, replaces, repeat: 0 }
    while (!claimOrderId(line)) line.repeat++
    append(buckets.get(line.origin) ?? openBucket(line.origin), line)
    totalAmount += amount
  }
  if (buckets.size === 0) throw inputError('nobody-to-pay', 'nobody can get an order now')
  const sources = await fundLines(view, terms, [...buckets.values()])
  const list = buildList(LINES, zeroHash, drain([...buckets.values()]))
  const run: Run = {
    initiator: terms.initiator,
    approver: terms.approver,
    provider: terms.provider,
    asset: terms.asset,
    assets: list.root.total,
    amount: totalAmount,
    currency: terms.currency,
    rail: terms.rail,
    count: list.root.count,
    lines: list.root.hash,
    sources: hashSources(sources),
    sendBy: terms.sendBy,
    answerBy: terms.answerBy,
  }
  return { runId: runIdOf(view.chainId, view.payoutRuns, run), run, sources, list }
}
