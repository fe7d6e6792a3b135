import { readFileSync } from 'node:fs'
import type { Alarm } from '../alarms.ts'
import { resolveFrom, resolveTls, type TlsFiles } from '../config.ts'
import { type Kept, keepRunning } from '../keep-running.ts'
import { httpTransport, type Transport } from '../transport.ts'

export interface ServiceSpec {
  name: string
  /** Entry file and its arguments. */
  args: readonly string[]
  /** From which its arguments name files. */
  cwd: string
  /** Says where the service answers `/ready`. Some services have none. */
  configFile?: string | undefined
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
  /** Where it answers; undefined if its configuration does not say. */
  url: string | undefined
}

export interface Service {
  look(): Promise<ServiceState>
  process: Kept
}

const MAX_PAUSE_MS = 300_000
/** Long enough to start on a busy machine. */
const MAX_SILENT_MS = 300_000

/** Keeps one service of a node running, and asks it how it is. */
export function keepService(
  { name, args, cwd, configFile }: ServiceSpec,
  transport: Pick<Transport, 'request'>,
  nowMs = () => performance.now(),
): Service {
  let answeredMs = nowMs()
  const process = keepRunning({ args, cwd, pauseMs: n => Math.min(MAX_PAUSE_MS, 1_000 * 2 ** (n - 1)) })
  return {
    process,
    async look() {
      const { pid, restarts } = process
      const isDown = pid === undefined
      if (isDown) answeredMs = nowMs() // it gets the same time for its next start
      const { url, tls } = (configFile && addressOf(configFile)) || {}
      const state = { name, pid, restarts, url, alarms: [], problems: [] }
      if (isDown || !url) return { ...state, isReady: isDown ? false : undefined }
      try {
        const { ready, alarms = [], problems = [], unpaid } = await askReady(transport, url, tls)
        answeredMs = nowMs()
        return { ...state, isReady: ready, alarms, problems, unpaid }
      } catch {
        if (nowMs() - answeredMs < MAX_SILENT_MS) return { ...state, isReady: false, problems: ['it does not answer'] }
        const message = 'it has not answered for five minutes: look at its log, and restart the node'
        return { ...state, isReady: false, alarms: [{ code: 'service-silent', subject: name, message }] }
      }
    },
  }
}

/** A service with TLS answers only to certificates that it trusts, so the node shows it its own. */
async function askReady(plain: Pick<Transport, 'request'>, url: string, tls: TlsFiles | undefined) {
  const secure = tls && httpTransport(tls, { acceptsMoved: true })
  try {
    const request = { method: 'GET', url: `${url}/ready`, timeoutMs: 5_000, mostBytes: 1e6 } as const
    const { bytes } = await (secure ?? plain).request(request)
    // each service of ours answers like this
    return JSON.parse(new TextDecoder().decode(bytes)) as { ready: boolean } & Partial<ServiceState>
  } finally {
    secure?.close()
  }
}

interface Listening {
  host?: string
  port: number
}

interface Listens {
  listen?: Listening
  probes?: Listening
  tls?: TlsFiles
}

function addressOf(configFile: string): { url: string; tls?: TlsFiles } | undefined {
  let config: Listens
  try {
    config = JSON.parse(readFileSync(configFile, 'utf8')) as Listens // the service has checked it
  } catch {
    return undefined // somebody is changing it: that must not hide the other services
  }
  const { host = '127.0.0.1', port } = config.probes ?? config.listen ?? {}
  if (!port) return undefined
  const near = host === '0.0.0.0' ? '127.0.0.1' : host === '::' ? '::1' : host
  const at = `${near.includes(':') ? `[${near}]` : near}:${port}`
  if (config.probes || !config.tls) return { url: `http://${at}` }
  return { url: `https://${at}`, ...resolveTls(config, resolveFrom(configFile)) }
}
