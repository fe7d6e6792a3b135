import { METRICS } from '@nexus/evidence/stations/signed/reading'
import { bad, type Finding, good, unknown, warning } from '@nexus/runtime/doctor/finding'
import type { OpcuaConfig } from './config.ts'
import { findEndpoint, problemOf, withOpcua } from './connection.ts'
import { identityFiles, readIdentity, temporaryIdentity } from './identity.ts'
import { loadLibrary } from './library.ts'
import { clockProblem, refusalsOf } from './nodes.ts'
import type { Session } from './session.ts'
import { liveReadingOf } from './value.ts'

const CHECK = 'opcua'

/** Connects to each server as the gateway does, and reads each node once. @param folder of the gateway */
export async function checkOpcua(servers: readonly OpcuaConfig[], folder: string): Promise<Finding[]> {
  const findings: Finding[] = []
  for (const config of servers) {
    try {
      const library = await loadLibrary()
      const identity = readIdentity(folder)
      if (identity) {
        findings.push(...(await withOpcua({ library, identity }, config, session => checkNodes(session, config))))
        continue
      }
      await findEndpoint({ library, identity: await temporaryIdentity(library) }, config)
      const next = `start it once, and have the server trust ${identityFiles.certificate}`
      findings.push(
        unknown(CHECK, `${config.endpoint} has the pinned certificate. The gateway has no key yet: ${next}`),
      )
    } catch (error) {
      const { found, remedy } = problemOf(error)
      findings.push(bad(CHECK, `${config.endpoint}: ${found}`, remedy || 'Mend that, and run the doctor again.'))
    }
  }
  return findings
}

async function checkNodes(session: Session, { endpoint, nodes }: OpcuaConfig): Promise<Finding[]> {
  const findings = [good(CHECK, `${endpoint} answers signed and encrypted, with the pinned certificate`)]
  const now = Math.floor(Date.now() / 1_000)
  const { now: serverNow } = await session.times()
  const wrongClock = clockProblem(serverNow, now)
  if (wrongClock && nodes.some(({ history }) => history !== 'none'))
    findings.push(warning(CHECK, `${endpoint}: ${wrongClock}`, 'Set both clocks, or no outage can be filled.'))
  const refused = await refusalsOf(session, nodes)
  for (const [{ node }, why] of refused)
    findings.push(bad(CHECK, `${node}: ${why}`, 'Correct this node in bridge.json.'))
  const usable = nodes.filter(one => !refused.has(one))
  const samples = await session.read(usable.map(({ node }) => node))
  for (const [i, one] of usable.entries()) {
    const { node, device, metric, history, everySeconds } = one
    const sample = samples[i]
    if (!sample) continue
    const { value, problem, isCode } = liveReadingOf(sample, one, serverNow ?? now)
    if (problem !== undefined) {
      findings.push(bad(CHECK, `${node}: ${problem}`, 'Check the name of the node, and its sensor.'))
      continue
    }
    const shown = `${device}: ${metric} is ${value} ${metric === 'running' ? '' : METRICS[metric].unit}`.trim()
    findings.push(
      isCode ? warning(CHECK, `${shown}, which may be an error code`, 'Check its sensor.') : good(CHECK, shown),
    )
    if (history === 'none') continue
    let count = 0
    const refusal = await session.history(node, now - 2 * everySeconds, now, () => count++)
    if (refusal === undefined && (count > 0 || wrongClock)) continue
    if (history === 'changes' && (await session.reachesBack(node, now))) continue
    const since = history === 'samples' ? ` of the last ${2 * everySeconds} s` : ''
    const found = `${node} has no history${since}${refusal ? ` (${refusal})` : ''}`
    const remedy = 'Let the server store it, or set "history" to "changes" or "none". Else an outage stays a gap.'
    findings.push(warning(CHECK, found, remedy))
  }
  return findings
}
