import { type Alarm, remedyOf } from '../alarms/alarms.ts'
import { type Listens, localUrl } from '../http/listen-address.ts'
import { httpTransport, jsonOf } from '../http/transport.ts'
import { bad, type Finding, good, unknown, warning } from './finding.ts'

/** A service's answer to `/ready`. */
export interface Report {
  ready: boolean
  alarms?: Alarm[]
  problems?: string[]
}

export interface ServiceCheck {
  /** The name of the findings. Left out, `service`. */
  name?: string
  /** How to start it. With this, a service that does not run is a mistake. */
  start?: string
  /** Its problems are mistakes even while it is ready. */
  isStrict?: true
}

/** The service's own report, if it runs on this machine. */
export async function checkService(
  listens: Listens,
  { name = 'service', start, isStrict }: ServiceCheck = {},
): Promise<{ findings: Finding[]; report?: Report }> {
  const base = localUrl(listens)
  if (!base) return { findings: [] }
  const url = `${base}/ready`
  let answer: Partial<Report> | undefined
  try {
    answer = (await ask(url, listens)) as Partial<Report> | undefined // checked below
  } catch (error) {
    const found = `nothing answers at ${url}: it does not run, or not here (${(error as Error).message})`
    return { findings: [start ? bad(name, found, start) : unknown(name, found)] }
  }
  if (typeof answer?.ready !== 'boolean')
    return { findings: [bad(name, `another program answers at ${url}`, 'Stop that one, or change listen.port.')] }
  const { ready, alarms = [], problems = [] } = answer
  const isFatal = isStrict || !ready
  // The doctor reads the balance itself, and the service may not have seen a refill yet.
  const findings = alarms
    .filter(({ code }) => code !== 'gas-low')
    .map(alarm => bad(name, alarm.message, remedyOf(alarm)))
  if (isFatal) findings.push(...problems.map((found): Finding => ({ check: name, state: 'bad', found })))
  if (findings.length === 0)
    findings.push(ready ? good(name, 'it runs') : bad(name, `it runs and is not ready: see ${url}`, 'Look at its log.'))
  if (!isFatal) findings.push(...problems.map(found => warning(name, found, 'If this lasts, look at its log.')))
  return { findings, report: { ...answer, ready } }
}

async function ask(url: string, { tls }: Listens): Promise<unknown> {
  const transport = httpTransport(tls, { acceptsMoved: true })
  try {
    return jsonOf(await transport.request({ method: 'GET', url, timeoutMs: 5_000, mostBytes: 1_000_000 }))
  } finally {
    transport.close()
  }
}
