import { min } from '@nexus/kit/bigint'
import { tryAgainError } from '@nexus/kit/errors'
import { END_OF_RANGE, isAnswer, isTimeOut, isTooFast, passingFaultOf, statusOf, wordsOf } from '../rpc/failures.ts'
import { RETRY_PAUSES_MS } from '../rpc/retry.ts'
import type { Clock } from '../service/clock.ts'

/** Blocks, both ends included. */
export interface Blocks {
  from: bigint
  to: bigint
}

export interface LogReaderOptions<L> {
  /** Names the endpoint in errors. */
  host: string
  /** One request for logs of these blocks. */
  ask(blocks: Blocks): Promise<readonly L[]>
  /** Whether the endpoint answers at all: tells a question that is too large from an endpoint that is gone. */
  isThere(): Promise<boolean>
  clock: Clock
  pace: Pace
  onProgress?: ((progress: LogProgress) => void) | undefined
}

export interface LogProgress {
  host: string
  doneBlocks: number
  allBlocks: number
}

/** The size of requests that an endpoint accepts; kept as long as the endpoint is used. */
export interface Pace {
  /** Blocks in the next request. */
  blocks: bigint
  most: bigint
  /** Requests of that size that were answered since the size last changed, and how many of them allow a larger one. */
  answered: number
  patience: number
  /** Whether the size was just raised, to see if the endpoint accepts it. */
  tries: boolean
}

const MIN_PATIENCE = 8
const MAX_PATIENCE = 1_024

export const newPace = (mostBlocks: number): Pace => ({
  blocks: BigInt(mostBlocks),
  most: BigInt(mostBlocks),
  answered: 0,
  patience: MIN_PATIENCE,
  tries: false,
})

export { askForLogs } from './ask-for-logs.ts'

/** The blocks that a request for logs names. */
export interface LogRange {
  fromBlock?: string
  toBlock?: string
  blockHash?: string
}

/** Undefined for a filter that names no range that could be cut. */
export async function blocksOf(filter: LogRange, head: () => Promise<bigint>): Promise<Blocks | undefined> {
  const { fromBlock, toBlock = 'latest', blockHash } = filter
  const from = fromBlock === 'earliest' ? '0x0' : fromBlock
  if (blockHash !== undefined || !from?.startsWith('0x')) return undefined
  if (toBlock !== 'latest' && !toBlock.startsWith('0x')) return undefined
  const blocks = { from: BigInt(from), to: toBlock === 'latest' ? await head() : BigInt(toBlock) }
  return blocks.from <= blocks.to ? blocks : undefined
}

export const REQUESTS_AT_ONCE = 4
export const sizeOf = ({ from, to }: Blocks): bigint => to - from + 1n

/**
 * Reads the logs of any number of blocks, in order. Endpoints cap the range, the results or the time of a request, each in its own words:
 * what is refused is asked again in smaller pieces.
 * @throws NexusError `logs-refused`, with the endpoint's own words, when it refuses a single block
 */
export async function readLogs<L>(blocks: Blocks, options: LogReaderOptions<L>): Promise<L[]> {
  const { host, pace, onProgress } = options
  const found: { from: bigint; logs: readonly L[] }[] = []
  const refused: Blocks[] = []
  let next = blocks.from
  let doneBlocks = 0
  let failure: unknown

  const take = (): Blocks | undefined => {
    if (failure !== undefined) return undefined
    const again = refused.pop()
    if (again) {
      // It is cut only now, to the size that the endpoint has accepted since.
      const to = min(again.from + pace.blocks - 1n, again.to)
      if (to < again.to) refused.push({ from: to + 1n, to: again.to })
      return { from: again.from, to }
    }
    if (next > blocks.to) return undefined
    const piece = { from: next, to: min(next + pace.blocks - 1n, blocks.to) }
    next = piece.to + 1n
    return piece
  }
  const workers: Promise<void>[] = []
  const work = async () => {
    for (let piece = take(); piece; piece = take()) {
      try {
        const logs = await readPiece(piece, options, piece.to === blocks.to)
        if (!logs) {
          refused.push(piece)
          continue
        }
        found.push({ from: piece.from, logs })
        grow(pace, piece)
        doneBlocks += Number(sizeOf(piece))
        onProgress?.({ host, doneBlocks, allBlocks: Number(sizeOf(blocks)) })
        // Only once the endpoint has accepted a size is it worth asking for several pieces at once.
        while (workers.length < REQUESTS_AT_ONCE && next <= blocks.to && failure === undefined) workers.push(work())
      } catch (error) {
        failure ??= error
      }
    }
  }
  workers.push(work())
  for (let n = 0; n < workers.length; n++) await workers[n]
  if (failure !== undefined) throw failure
  return found.sort((a, b) => (a.from < b.from ? -1 : 1)).flatMap(({ logs }) => logs)
}

/**
 * Makes one request, and repeats it after a passing fault.
 * @param isLast whether the piece ends a read, so that it may end above a node's head
 * @returns undefined when the piece is too large for the endpoint; the pace is smaller then
 * @throws NexusError `logs-refused`, `endpoint-behind`
 */
export async function readPiece<L>(
  piece: Blocks,
  options: LogReaderOptions<L>,
  isLast = false,
): Promise<readonly L[] | undefined> {
  const { host, ask, clock, pace } = options
  for (let attempt = 1; ; attempt++) {
    try {
      return await ask(piece)
    } catch (error) {
      // A refusal without a reason is about the size, once waiting has not helped.
      const mayBeBehind = isLast && attempt <= RETRY_PAUSES_MS.behind.length
      const found = passingFaultOf(error, mayBeBehind ? END_OF_RANGE : undefined)
      const fault = found === 'interrupted' && limitIn(wordsOf(error), piece) ? undefined : found
      const pauseMs = fault && RETRY_PAUSES_MS[fault][attempt - 1]
      if (pauseMs !== undefined) {
        await clock.sleep(pauseMs)
        continue
      }
      if (fault === 'behind') {
        const message = `${host} does not have block ${piece.to} yet: ${wordsOf(error)}`
        throw tryAgainError('endpoint-behind', message, { host, block: Number(piece.to) }, error)
      }
      // A request that is interrupted twice may be too large. No other fault has to do with its size.
      if (fault && fault !== 'interrupted') throw error
      const verdict = await verdictOn(error, options)
      // A gateway may turn a very wide range down with a bare HTTP status.
      const isTooWide = verdict === 'refused' && USUAL_LIMITS.some(limit => limit < sizeOf(piece))
      if (isTooWide || (verdict === 'too-much' && piece.from < piece.to)) return shrink(pace, piece, wordsOf(error))
      if (verdict === 'too-much' || verdict === 'refused')
        throw tryAgainError(
          'logs-refused',
          `${host} refuses to give the events of ${piece.from === piece.to ? `block ${piece.from}` : `blocks ${piece.from} to ${piece.to}`}: ${wordsOf(error)}`,
          { host, block: Number(piece.from) },
          error,
        )
      if (verdict === 'too-fast' || attempt >= 2) throw error
      await clock.sleep(100)
    }
  }
}

/** Limits that many endpoints have. Halving from millions of blocks would take many requests, and end below them. */
const USUAL_LIMITS = [100_000n, 10_000n]

/** "up to a 10 block range", "a 2K block range" */
const LIMIT_FIRST = /(\d[\d,]*)(k?)[ -]?(?:block|range)/i
/** "maximum block range: 5000", but not "any block range with a cap of 10K logs" */
const LIMIT_LAST = /range\D{0,20}?(?![\d,]+k? ?(?:logs|results|events))(\d[\d,]*)(k?)/i

/** The limit of blocks that a refusal names, if the piece is above it. */
function limitIn(words: string, piece: Blocks): bigint | undefined {
  const [, digits = '0', thousands] = LIMIT_FIRST.exec(words) ?? LIMIT_LAST.exec(words) ?? []
  const limit = BigInt(digits.replaceAll(',', '')) * (thousands ? 1_000n : 1n)
  // Some endpoints name the range that was asked for, as the difference of its ends.
  return limit > 0n && limit < sizeOf(piece) - 1n ? limit : undefined
}

function shrink(pace: Pace, piece: Blocks, words: string): undefined {
  const usual = pace.tries ? undefined : USUAL_LIMITS.find(limit => limit < sizeOf(piece))
  const blocks = limitIn(words, piece) ?? usual ?? sizeOf(piece) / 2n
  if (blocks >= pace.blocks) return undefined
  const patience = pace.tries ? Math.min(pace.patience * 2, MAX_PATIENCE) : MIN_PATIENCE
  Object.assign(pace, { blocks, answered: 0, patience, tries: false })
  return undefined
}

/**
 * Where many events made a range too large, the next blocks may have few; and a trouble of the endpoint passes. So larger ranges are tried
 * again: ever more rarely while they are refused.
 */
function grow(pace: Pace, piece: Blocks): void {
  if (sizeOf(piece) < pace.blocks) return
  if (pace.tries) Object.assign(pace, { tries: false, patience: MIN_PATIENCE })
  if (pace.blocks === pace.most) return
  pace.answered++
  if (pace.answered >= pace.patience)
    Object.assign(pace, { blocks: min(pace.blocks * 2n, pace.most), answered: 0, tries: true })
}

const OVERLOADED = new Set([408, 413, 500, 502, 503, 504])

async function verdictOn(
  error: unknown,
  { isThere }: Pick<LogReaderOptions<unknown>, 'isThere'>,
): Promise<'too-much' | 'too-fast' | 'refused' | 'gone'> {
  const status = statusOf(error)
  const words = wordsOf(error)
  if (isTooFast(error)) return 'too-fast'
  if (status === 401 || status === 403 || /method not found|does not exist/i.test(words)) return 'refused'
  if (isAnswer(error) && passingFaultOf(error) === 'interrupted') return (await isThere()) ? 'too-much' : 'gone'
  if (isAnswer(error) || (error as Error).name === 'ResponseBodyTooLargeError') return 'too-much'
  const isOverloaded = isTimeOut(error) || (status !== undefined && OVERLOADED.has(status))
  if (isOverloaded && (await isThere())) return 'too-much'
  return status === undefined || isOverloaded ? 'gone' : 'refused'
}
