import { env } from 'node:process'
import { readJsonFile } from '@nexus/kit/read-file'
import type { Alarm } from '../alarms/alarms.ts'
import { type Listens, localUrl, PROBES_PORT } from '../http/listen-address.ts'
import { httpTransport, type Transport } from '../http/transport.ts'
import { type Kept, keepRunning } from '../process/keep-running.ts'
import { resolveFrom, resolveTls, type TlsFiles } from '../service/config.ts'
import { MEASURING_PATH, type MeasuringReport } from '../unpaid/measuring.ts'
import { NODE_FOLDER } from './environment.ts'
import { isMetricsText } from './merge-metrics.ts'
import type { ReadCache } from './read-cache.ts'
import type { Role } from './role.ts'

export interface ServiceSpec {
  name: string
  /** Entry file and its arguments. */
  args: readonly string[]
  /** From which its arguments name files. */
  cwd: string
  /** Says where the service answers `/ready`. Some services have none. */
  configFile?: string | undefined
  /** With another one, it is started again. */
  revision?: string | undefined
  role?: Pick<Role, 'evidence'> | undefined
}

export interface ServiceState {
  name: string
  pid: number | undefined
  /** Undefined where the service does not say. */
  isReady: boolean | undefined
  alarms: Alarm[]
  /** One sentence for each thing that is wrong now, whether or not somebody has to help. */
  problems: string[]
  /** The oldest cover that is due and unpaid, as a sentence. Only relayers and keepers say it. */
  unpaid?: string | undefined
  /** It ended so often in a row by itself. */
  restarts: number
  /** Why it ended the last of these times. */
  endCause?: string | undefined
  /** Where it answers; undefined if its configuration does not say. */
  url: string | undefined
}

export interface Service {
  look(): Promise<ServiceState>
  /** Its `/metrics`; undefined if it gives none now. */
  metrics(): Promise<string | undefined>
  /** A relayer's report on its covers; undefined if it gives none now. */
  measuring(): Promise<MeasuringReport | undefined>
  /** Call it `PINGS_PER_LIMIT` times in the time that a service may be without life. @returns whether it hung, and was killed */
  ping(): boolean
  process: Kept
}

const MAX_PAUSE_MS = 300_000
/** Long enough to start on a busy machine. */
const MAX_SILENT_MS = 300_000
/** A machine that was paused has asked nobody, and its first answers are slow. */
const MIN_MISSED_LOOKS = 2
/** Half of the time that Prometheus waits for the node. */
const TIMEOUT_MS = 5_000
const MAX_ANSWER_BYTES = 8e6
/** Pings are counted, not time: a machine that was suspended or starved kills nothing. */
export const PINGS_PER_LIMIT = 8
/** Long work that blocks a process looks like a hang. So each hang doubles the limit, this often at most. */
const MAX_DOUBLINGS = 3

const SILENT = 'it does not answer'

/** Whether its process runs, has not ended by itself, and does not answer yet. */
export const isStarting = ({ restarts, problems }: ServiceState): boolean => restarts === 0 && problems.includes(SILENT)

/** Each service of ours answers like this. */
type Ready = { ready: boolean } & Partial<ServiceState>

/** Keeps one service of a node running, and asks it how it is. */
export function keepService(
  { name, args, cwd, configFile }: ServiceSpec,
  transport: Pick<Transport, 'request'>,
  nowMs = () => performance.now(),
  onEnd?: (cause: string) => void,
  readCache?: ReadCache,
): Service {
  let answeredMs = nowMs()
  let missedLooks = 0
  let hangs = 0
  /** Of its last answer. Silence ends none of them. */
  let lastAlarms: Alarm[] = []
  const process = keepRunning({
    args,
    cwd,
    env: { ...env, [NODE_FOLDER]: cwd, [PROBES_PORT]: undefined }, // that port is the node's
    pauseMs: n => Math.min(MAX_PAUSE_MS, 1_000 * 2 ** (n - 1)),
    onEnd,
    readCache,
  })
  return {
    process,
    ping() {
      if (process.missedPings < PINGS_PER_LIMIT * 2 ** Math.min(hangs, MAX_DOUBLINGS)) {
        process.ping()
        return false
      }
      hangs++
      answeredMs = nowMs()
      void process.abort()
      return true
    },
    async metrics() {
      const { url, tls } = addressOf(configFile)
      if (!url || process.pid === undefined) return undefined
      const text = await ask(transport, `${url}/metrics`, tls).catch(() => '')
      return isMetricsText(text) ? text : undefined
    },
    async measuring() {
      const { url, tls } = addressOf(configFile, false)
      if (!url || process.pid === undefined) return undefined
      try {
        const answer = JSON.parse(await ask(transport, `${url}${MEASURING_PATH}`, tls)) as Partial<MeasuringReport>
        return answer.covers && (answer as MeasuringReport) // otherwise it is an error
      } catch {
        return undefined
      }
    },
    async look() {
      const { pid, restarts } = process
      const isDown = pid === undefined
      if (isDown) answeredMs = nowMs() // it gets the same time for its next start
      const { url, tls } = addressOf(configFile)
      const endCause = restarts > 0 ? process.endCause : undefined
      const state = { name, pid, restarts, endCause, url, alarms: lastAlarms, problems: [] }
      if (isDown || !url) return { ...state, isReady: isDown ? false : undefined }
      try {
        const {
          ready,
          alarms = [],
          problems = [],
          unpaid,
        } = JSON.parse(await ask(transport, `${url}/ready`, tls)) as Ready
        answeredMs = nowMs()
        missedLooks = 0
        lastAlarms = alarms
        return { ...state, isReady: ready, alarms, problems, unpaid }
      } catch {
        if (++missedLooks < MIN_MISSED_LOOKS || nowMs() - answeredMs < MAX_SILENT_MS)
          return { ...state, isReady: false, problems: [SILENT] }
        const message = 'it runs, and has not answered for five minutes'
        return { ...state, isReady: false, alarms: [...lastAlarms, { code: 'service-silent', subject: name, message }] }
      }
    },
  }
}

/** A service with TLS answers only to certificates that it trusts, so the node shows it its own. */
async function ask(plain: Pick<Transport, 'request'>, url: string, tls: TlsFiles | undefined): Promise<string> {
  const secure = tls && httpTransport(tls, { acceptsMoved: true })
  try {
    const request = { method: 'GET', url, timeoutMs: TIMEOUT_MS, mostBytes: MAX_ANSWER_BYTES } as const
    return new TextDecoder().decode((await (secure ?? plain).request(request)).bytes)
  } finally {
    secure?.close()
  }
}

/** @param isForProbes false for its own port, even if it has another one for probes */
export function addressOf(configFile: string | undefined, isForProbes = true): { url?: string; tls?: TlsFiles } {
  if (!configFile) return {}
  try {
    const config = readJsonFile(configFile) as Listens // the service checks it
    const url = localUrl(isForProbes ? config : { ...config, probes: undefined })
    if (!url) return {}
    return url.startsWith('https:') ? { url, ...resolveTls(config, resolveFrom(configFile)) } : { url }
  } catch {
    return {} // somebody is changing it: that must not hide the other services
  }
}
