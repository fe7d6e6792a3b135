import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { closeSync, mkdirSync, openSync } from 'node:fs'
import path from 'node:path'
import { fileURLToPath } from 'node:url'
import type { ReadCache, ReadMessage } from '../node/read-cache.ts'
import { PING } from '../service/watchdog.ts'
import { findExitReason } from './exit-reason.ts'

export interface LaunchOptions {
  /** Entry file and its arguments. */
  args: readonly string[]
  /** Its output is appended here. Left out, it goes to stderr. */
  logFile?: string
  /** Left out, that of the present process. */
  cwd?: string
  /** Left out, that of the present process. */
  env?: NodeJS.ProcessEnv
  /** Processes with the same cache share their reads of the chain. */
  readCache?: ReadCache | undefined
}

const exitWithParent = fileURLToPath(import.meta.resolve('./exit-with-parent.ts'))
const STDERR = 2
const PONGS = 3

/** Starts a process of this program that never outlives the present one. */
export function launch({ args, logFile, cwd, env, readCache }: LaunchOptions): ChildProcess {
  if (logFile) mkdirSync(path.dirname(logFile), { recursive: true })
  const log = logFile ? openSync(logFile, 'a') : STDERR
  const child = spawn(process.execPath, ['--disable-warning=ExperimentalWarning', exitWithParent, ...args], {
    stdio: ['pipe', log, log, 'pipe', ...(readCache ? ['ipc' as const] : [])],
    env: env ?? process.env,
    ...(cwd ? { cwd } : {}),
  })
  if (logFile) closeSync(log)
  // A ping or a reply may meet a process that has just ended, which its event `exit` reports.
  for (const pipe of [child.stdin, child.stdio[PONGS]]) pipe?.on('error', () => {})
  child.on('message', (message: ReadMessage) => readCache?.(message, reply => child.send(reply, () => {})))
  return child
}

export interface KeepOptions extends LaunchOptions {
  /** How long to wait before the nth start after an end that nobody asked for. Undefined: it is not started again. */
  pauseMs(restarts: number): number | undefined
  /** Told of each end that nobody asked for. @param cause the signal, or the exit status */
  onEnd?: ((cause: string) => void) | undefined
}

export interface Kept {
  readonly pid: number | undefined
  /** Ends in a row that nobody asked for. */
  readonly restarts: number
  /** Of the last such end: the error that the process gave, else the signal or exit status. */
  readonly endCause?: string | undefined
  /** How many pings in a row the present process has not answered. */
  readonly missedPings: number
  /** Asks for a sign of life. A process that is stopped, blocked or has a hung loop gives none. */
  ping(): void
  start(): void
  /** Kills it as a power cut would; it comes back by itself unless `stayDown`. Resolves when it is gone. */
  kill9(options?: { stayDown: boolean }): Promise<void>
  /** Kills it, which counts as an end that nobody asked for. */
  abort(): Promise<void>
  stop(): Promise<void>
}

/** After so long without a fault, a process counts as healthy again. */
const HEALTHY_MS = 600_000
const STOP_WITHIN_MS = 5_000

/** Keeps a process running, as an init system would: when it dies, it is started again. */
export function keepRunning(options: KeepOptions): Kept {
  let child: ChildProcess | undefined
  let timer: NodeJS.Timeout | undefined
  let isWanted = false
  let restarts = 0
  let beganMs = 0
  let missedPings = 0
  let lastEnd: { reason?: string | undefined; status?: string } = {}
  const isHealthy = () => performance.now() - beganMs > HEALTHY_MS

  const begin = () => {
    beganMs = performance.now()
    const started = launch(options)
    child = started
    missedPings = 0
    const ending: typeof lastEnd = {} // the reason may arrive after the exit
    started.stdio[PONGS]?.on('data', (data: Buffer) => {
      ending.reason ??= findExitReason(data.toString())
      if (child === started) missedPings = 0
    })
    started.once('exit', (status, signal) => {
      if (child === started) child = undefined
      if (!isWanted) return
      ending.status = signal ?? `exit status ${status}`
      lastEnd = ending
      options.onEnd?.(ending.status)
      restarts = isHealthy() ? 1 : restarts + 1
      const pauseMs = options.pauseMs(restarts)
      if (pauseMs !== undefined) timer = setTimeout(begin, pauseMs)
    })
  }
  const end = async (signal: NodeJS.Signals) => {
    const ending = child
    if (!ending) return
    const gone = once(ending, 'exit')
    ending.kill(signal)
    await gone
  }
  const giveUp = () => {
    isWanted = false
    clearTimeout(timer)
  }

  return {
    get pid() {
      return child?.pid
    },
    get restarts() {
      return child && isHealthy() ? 0 : restarts
    },
    get endCause() {
      return lastEnd.reason ?? lastEnd.status
    },
    get missedPings() {
      return child ? missedPings : 0
    },
    ping() {
      missedPings++
      child?.stdin?.write(PING)
    },
    start() {
      isWanted = true
      restarts = 0
      clearTimeout(timer)
      if (!child) begin()
    },
    async kill9({ stayDown } = { stayDown: false }) {
      if (stayDown) giveUp()
      restarts = 0
      await end('SIGKILL')
    },
    abort: () => end('SIGKILL'),
    async stop() {
      giveUp()
      const killing = setTimeout(() => child?.kill('SIGKILL'), STOP_WITHIN_MS)
      await end('SIGTERM')
      clearTimeout(killing)
    },
  }
}
