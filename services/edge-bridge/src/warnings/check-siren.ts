/** Finds out, before a flood, whether the gateways of a warning's sirens would obey its orders. Nothing sounds, and no order is used up. */
import type { Hex } from '@nexus/kit/canonical'
import { DAY } from '@nexus/kit/time'
import { clearAlarm, raiseAlarm } from '@nexus/runtime/alarms/alarms'
import { bad, type Finding, unknown, warning } from '@nexus/runtime/doctor/finding'
import type { Transport } from '@nexus/runtime/http/transport'
import { checkOutput, fetchOutputs, stoppedFinding } from '../outputs/doctor.ts'
import type { OutputState } from '../outputs/envelope.ts'
import { stoppedText } from '../outputs/output.ts'
import { followActs, ORDER_SECONDS, type Siren } from './siren-gateway.ts'

const CHECK = 'siren'

interface Asker {
  transport: Transport
  /** Signs the orders. Undefined if it cannot be read. */
  ownKey: Hex | undefined
  /** Unix seconds. */
  now: number
  /** A drill is about to use an order. */
  isDrill?: boolean
}

/** Compares a siren's orders with the limits of its gateway. */
export async function checkLimits(asker: Asker, siren: Siren): Promise<Finding[]> {
  const { gateway, output } = siren
  try {
    const states = await fetchOutputs(asker.transport, gateway)
    const state = states?.find(({ name }) => name === output)
    if (state) return compare(asker, siren, state)
    const { stopped } = await followActs(asker.transport, siren)()
    if (states) return [noSuchOutput(siren)]
    const found = `the gateway of "${output}" does not tell its limits: upgrade it. An order that is too long for it will be shortened`
    return [unknown(CHECK, found), ...(stopped.has(output) ? [stoppedFinding(output)] : [])]
  } catch (error) {
    const { code, message } = error as Error & { code?: string }
    // A gateway without any output has none of these routes.
    if (code === 'not-found') return [noSuchOutput(siren)]
    return [unknown(CHECK, `the limits of "${output}" cannot be read: ${message}`)]
  }
}

const noSuchOutput = ({ gateway, output }: Siren): Finding =>
  bad(CHECK, `${gateway} has no output "${output}"`, 'Correct "output" under "sirens", or add it at the gateway.')

function compare({ ownKey, now, isDrill }: Asker, siren: Siren, state: OutputState): Finding[] {
  const { name, keys, maxSeconds } = state
  const events = (['danger', 'approved'] as const).filter(event => siren[event] > 0)
  const findings = checkOutput(state, events.length + Number(isDrill === true && siren.danger > 0))
  for (const event of events.filter(one => siren[one] > maxSeconds)) {
    const found = `"${name}" will sound for ${maxSeconds} s, not ${siren[event]} s, for ${event === 'danger' ? 'the danger' : 'the evacuation'}`
    findings.push(warning(CHECK, found, `Raise "maxSeconds" at the gateway, or lower "${event}" under "sirens".`))
  }
  if (ownKey && !keys.includes(ownKey))
    findings.push(bad(CHECK, `"${name}" does not obey this receiver`, `Add ${ownKey} to its "keys" at the gateway.`))
  const ahead = state.now - now
  // only the running receiver knows the time by which it dates its orders
  if (isDrill && (ahead >= ORDER_SECONDS || ahead < ORDER_SECONDS - DAY)) {
    const found = `the gateway of "${name}" refuses all orders: its clock is ${Math.abs(ahead)} s ${ahead > 0 ? 'ahead' : 'behind'}`
    findings.push(bad(CHECK, found, 'Set both clocks.'))
  }
  return findings
}

/** @returns a function that raises or clears the alarm of a locked siren. While its gateway does not answer, the alarm stays as it is */
export function createStopWatch(transport: Transport, siren: Siren): () => Promise<void> {
  const { gateway, output } = siren
  const subject = `${gateway} ${output}`
  const readActs = followActs(transport, siren)
  const readStop = async () => {
    const states = await fetchOutputs(transport, gateway)
    // Gateways of earlier releases tell it only in their acts.
    return states ? states.some(one => one.name === output && one.isStopped) : (await readActs()).stopped.has(output)
  }
  return async () => {
    const isStopped = await readStop().catch(() => undefined)
    if (isStopped) raiseAlarm({ code: 'output-stopped', subject, message: stoppedText(output) })
    else if (isStopped === false) clearAlarm('output-stopped', subject)
  }
}
