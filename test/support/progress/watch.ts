/**
 * Ends the waits of a test in which nothing moves any more. A busy machine can take ten times as long as an idle one, so no wait has a
 * short limit of its own. Progress is a test or a wait that ends, a mined transaction, a new line of output, or a process that computes
 * nearly all the time. Empty blocks, repeated lines and idle polling are none.
 */
import { listTree, readRunnableSeconds } from '../../../scripts/processor-time.ts'
import { hasNewTransactions } from './chains.ts'
import { watchOutput } from './output.ts'

const STALL_MS = Number(process.env['TEST_WAIT_MS']) || 120_000
const TICK_MS = STALL_MS / 12
/** A process computes if it runs, or waits for a processor, for this share of the time. */
const BUSY_SHARE = 0.7
const SHOWN_LINES = 8

/** The runner knows a time-out by its code. */
export class StallError extends Error {
  readonly code = 'timed-out'
}

type Listener = (describe: (what: string) => StallError) => void

const waits = new Set<Listener>()
let fallback: Listener | undefined
let quietMs = 0
let isStarted = false

export function noteProgress(): void {
  quietMs = 0
}

function watchProcessors(): (pids: readonly number[]) => boolean {
  let last = { atMs: performance.now(), seconds: new Map<number, number>() }
  return pids => {
    const before = last
    last = { atMs: performance.now(), seconds: new Map(pids.map(pid => [pid, readRunnableSeconds(pid)])) }
    const busySeconds = (BUSY_SHARE * (last.atMs - before.atMs)) / 1_000
    return [...last.seconds].some(([pid, seconds]) => seconds - (before.seconds.get(pid) ?? 0) >= busySeconds)
  }
}

function start(): void {
  if (isStarted) return
  isStarted = true
  const [readNewLines, isComputing] = [watchOutput(), watchProcessors()]
  let lastLines: string[] = []

  async function look(): Promise<void> {
    const pids = listTree(process.pid)
    const lines = readNewLines(pids)
    lastLines = [...lastLines, ...lines].slice(-SHOWN_LINES)
    const signs = [lines.length > 0, isComputing(pids), await hasNewTransactions()]
    quietMs = signs.includes(true) ? 0 : quietMs + TICK_MS
    setTimeout(look, TICK_MS).unref()
    if (Math.round(quietMs) < STALL_MS) return
    quietMs = 0
    const output = lastLines.map(line => `\n  ${line.slice(0, 300)}`).join('')
    const describe = (what: string) =>
      new StallError(
        `no progress for ${STALL_MS / 1_000} s while waiting for ${what}${output && `\nThe last new output:${output}`}`,
      )
    if (waits.size === 0) fallback?.(describe)
    for (const wait of waits) if (waits.delete(wait)) wait(describe)
  }
  setTimeout(look, TICK_MS).unref()
}

/** Calls the listener once, if all progress stops. @returns a function that removes it */
export function onStall(listener: Listener): () => void {
  start()
  waits.add(listener)
  return () => void waits.delete(listener)
}

/** Sets what happens when all progress stops, and no wait has a listener. */
export function onOtherStall(listener: Listener): void {
  start()
  fallback = listener
}
