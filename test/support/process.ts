import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { closeSync, existsSync, openSync, readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { type PollOptions, until as poll } from '@nexus/practice/local/poll'
import { noteProgress, onStall } from './progress/watch.ts'

/** The limit of a wait during which other things keep moving. One in which nothing moves ends much sooner: see progress/watch.ts. */
export const WITHIN_MS = 900_000

/** Asks until there is an answer. @throws if all progress stops, or after `withinMs`, with what it waited for and the last error */
export async function until<T>(ask: () => Promise<T | undefined>, options: PollOptions): Promise<T> {
  const stall = Promise.withResolvers<never>()
  let [isOver, reason] = [false, '']
  const forget = onStall(describe => stall.reject(describe(options.what + reason)))
  async function askUnlessOver(): Promise<T | undefined> {
    if (isOver) return new Promise(() => {})
    try {
      return await ask()
    } catch (error) {
      reason = `: ${error instanceof Error ? error.message : error}`
      throw error
    }
  }
  try {
    const answer = await Promise.race([poll(askUnlessOver, options), stall.promise])
    noteProgress()
    return answer
  } finally {
    isOver = true
    forget()
  }
}

/** A test waits for a condition, never for a time. */
export const eventually = <T>(what: string, ask: () => Promise<T | undefined>, withinMs = WITHIN_MS) =>
  until(ask, { what, withinMs, everyMs: 40 })

export async function getJson<T>(url: string): Promise<T | undefined> {
  const response = await fetch(url, { signal: AbortSignal.timeout(60_000) })
  return response.ok ? ((await response.json()) as T) : undefined
}

/** Fails the running test at once if the process ends without `child.kill`. The test would otherwise wait for it until its time is up. */
export function failOnDeath(child: ChildProcess, name: string, readLog = () => ''): void {
  child.once('exit', (status, signal) => {
    if (child.killed) return
    // Thrown later, so that the other listeners still hear of the exit.
    setImmediate(() => {
      throw new Error(`${name} ended unexpectedly with ${signal ?? `status ${status}`}\n${readLog().slice(-2_000)}`)
    })
  })
}

export interface ServiceSpec {
  name: string
  url: string
  logFile: string
  /** Of the `nexus` command. */
  args: readonly string[]
  /** Entry and arguments of the variant that kills itself after a step. */
  crashing: readonly string[]
}

/** A service as a process of its own. */
export interface Service {
  readonly url: string
  isRunning(): boolean
  pid(): number | undefined
  /** Resolves when it is ready, or has killed itself as it was to. `entry`: another program in its place. */
  start(as?: { crashAfter: string } | { entry: readonly string[] }): Promise<void>
  /** Resolves when a process that is to kill itself has done so. */
  died(): Promise<void>
  kill9(): Promise<void>
  stop(): Promise<void>
  log(): string
}

const cli = fileURLToPath(new URL('../../services/cli/src/main.ts', import.meta.url))
/** Options of Node with which a script starts as quickly as a service. */
export const quickly = [
  '--disable-warning=ExperimentalWarning',
  '--import',
  import.meta.resolve('@nexus/runtime/built-packages'),
  '--import',
  import.meta.resolve('@nexus/runtime/process/v8-flags'),
  '--import',
  import.meta.resolve('./derived-keys.mjs'),
]

/** For a process that inherits no variables. Without it, the process compiles every module again, which takes seconds. */
export const compileCache = {
  NODE_COMPILE_CACHE:
    process.env['NODE_COMPILE_CACHE'] ?? fileURLToPath(new URL('../../.nexus/compile-cache', import.meta.url)),
}

export function serviceProcess({ name, url, logFile, args, crashing }: ServiceSpec): Service {
  let child: ChildProcess | undefined
  const hasEnded = (one: ChildProcess) => one.exitCode !== null || one.signalCode !== null
  const end = async (signal: NodeJS.Signals) => {
    if (!child || hasEnded(child)) return
    const gone = once(child, 'exit')
    child.kill(signal)
    await gone
  }
  const log = () => (existsSync(logFile) ? readFileSync(logFile, 'utf8') : '')
  return {
    url,
    isRunning: () => child !== undefined && !hasEnded(child),
    pid: () => child?.pid,
    async start(as) {
      const crashAfter = as && 'crashAfter' in as ? as.crashAfter : undefined
      const entry = as && 'entry' in as ? as.entry : crashAfter ? crashing : [cli, ...args]
      const output = openSync(logFile, 'a')
      const started = spawn(process.execPath, [...quickly, ...entry], {
        stdio: ['ignore', output, output],
        env: { ...process.env, CRASH_AFTER: crashAfter ?? '' },
      })
      closeSync(output)
      child = started
      const isReady = await eventually(`${name} to be ready`, async () => {
        if (crashAfter && started.signalCode === 'SIGKILL') return true // it came as far as it was to come
        if (hasEnded(started)) return false
        return (await getJson(`${url}/ready`)) && true
      })
      if (!isReady) throw new Error(`${name} ended: ${log().slice(-2_000)}`)
      if (!as) failOnDeath(started, name, log)
    },
    async died() {
      if (child && !hasEnded(child)) await once(child, 'exit')
    },
    kill9: () => end('SIGKILL'),
    stop: () => end('SIGTERM'),
    log,
  }
}
