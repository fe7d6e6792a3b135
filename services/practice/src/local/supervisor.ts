import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { tryAgainError } from '@nexus/kit/errors'
import { type Kept, keepRunning, launch } from '@nexus/runtime/process/keep-running'
import { until } from './poll.ts'

export interface ProcessSpec {
  name: string
  /** Entry file and its arguments. */
  args: readonly string[]
  /** Says when the process is ready for work. */
  isReady(): Promise<boolean>
  /** Its output is appended here. */
  logFile: string
}

export interface Supervised extends Pick<Kept, 'pid' | 'kill9' | 'stop'> {
  readonly name: string
  /** Starts it again after `kill9({ stayDown: true })` or `stop`, and waits until it is ready. */
  start(): Promise<void>
  ready(): Promise<void>
}

/** Long, for a machine that is busy: nine processes start at once. */
const READY_WITHIN_MS = 900_000
/** Seldom enough that asking nine of them does not slow down their start. */
const READY_EVERY_MS = 150
/** Nine processes on two cores. Only a longer wait is worth a line. */
const USUAL_START_MS = 30_000
/** A process that dies this often in a row will not come back by trying again. */
const MAX_RESTARTS = 5

/** Runs a process to its end. @throws NexusError `process-failed` (75) with the end of its log, when it does not end well */
export async function runToEnd({ name, args, logFile }: Omit<ProcessSpec, 'isReady'>): Promise<void> {
  const child = launch({ args, logFile })
  const [status] = (await once(child, 'exit')) as [number | null]
  if (status !== 0)
    throw tryAgainError('process-failed', `${name} ended with ${status}; the end of its log:\n${endOf(logFile)}`)
}

const endOf = (logFile: string) =>
  readFileSync(logFile, 'utf8').slice(-2_000).trimEnd().split('\n').slice(-8).join('\n')

/** A service without a process of its own. It cannot be killed, only stopped. */
export function inThisProcess(name: string, start: () => Promise<{ stop(): Promise<void> }>): Supervised {
  let running: ReturnType<typeof start> | undefined
  const ready = async () => void (await running)
  async function stop(): Promise<void> {
    const ending = running
    running = undefined
    await (await ending?.catch(() => undefined))?.stop() // `start` has thrown that error
  }
  return {
    ...{ name, pid: undefined, ready, stop, kill9: stop },
    start() {
      running ??= start()
      return ready()
    },
  }
}

/** Keeps one process running, and knows when it is ready. */
export function supervise(spec: ProcessSpec): Supervised {
  let isWanted = false
  const kept = keepRunning({
    ...spec,
    pauseMs(restarts) {
      if (restarts <= MAX_RESTARTS) return 0
      process.stderr.write(`${notReady(`died ${restarts} times in a row`).message}\n`)
      return undefined
    },
  })
  const hasGivenUp = () => kept.restarts > MAX_RESTARTS
  const notReady = (what: string, cause?: unknown) =>
    tryAgainError('not-ready', `${spec.name} ${what}; the end of its log:\n${endOf(spec.logFile)}`, {}, cause)
  const ready = () =>
    until(async () => !isWanted || hasGivenUp() || (await spec.isReady()) || undefined, {
      what: `${spec.name} to be ready (its log: ${spec.logFile})`,
      withinMs: READY_WITHIN_MS,
      everyMs: READY_EVERY_MS,
      patienceMs: USUAL_START_MS,
    }).then(
      () => {
        if (!isWanted) throw notReady('was stopped')
        if (hasGivenUp()) throw notReady(`died ${kept.restarts} times in a row`)
      },
      error => {
        throw notReady('did not become ready', error)
      },
    )

  return {
    name: spec.name,
    get pid() {
      return kept.pid
    },
    kill9(options = { stayDown: false }) {
      if (options.stayDown) isWanted = false
      return kept.kill9(options)
    },
    async start() {
      isWanted = true
      kept.start()
      await ready()
    },
    ready,
    stop() {
      isWanted = false
      return kept.stop()
    },
  }
}
