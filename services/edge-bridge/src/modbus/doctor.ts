/** Shows the value of each Modbus register, so that a wrong setting is seen before anything is signed. */
import { METRICS, type Metric } from '@nexus/evidence/stations/signed/reading'
import { formatUtcSeconds } from '@nexus/kit/time'
import { remedyOf } from '@nexus/runtime/alarms/alarms'
import { bad, type Finding, good, unknown, warning } from '@nexus/runtime/doctor/finding'
import { jsonOf, type Transport } from '@nexus/runtime/http/transport'
import { registerOrigin, sourceOf } from '../counters/source.ts'
import { isCounter } from '../intake/measure.ts'
import type { ModbusConfig, ModbusRegister } from './config.ts'
import { inTurn } from './line.ts'
import { addressOf, type RegisterValue, readRegisters } from './read.ts'
import { listUnmatchable } from './value.ts'

const CHECK = 'modbus'

/** The last poll of a register. A gateway serves it at `/registers`. */
export interface PolledRegister extends RegisterValue {
  device: string
  metric: Metric
  /** The register and its conversion. */
  source: string
  /** Unix seconds. */
  at: number
}

export const describePoll = (
  config: ModbusConfig,
  register: ModbusRegister,
  value: RegisterValue | undefined,
  at: number,
): PolledRegister => ({
  ...(value ?? { value: null, reason: 'it could not be read' }),
  device: register.device,
  metric: register.metric,
  source: sourceOf(registerOrigin(config, register), register),
  at,
})

/** @param running the gateway, if it runs. It is asked instead of the devices, since a second connection could cut off a siren */
export async function checkModbus(
  configs: readonly ModbusConfig[],
  running?: { url: string; transport: Transport },
): Promise<Finding[]> {
  if (configs.length === 0) return []
  const polled = running && (await fetchPolled(running.transport, running.url))
  const all = configs.map(async config => [
    ...(polled ? config.registers.map(one => checkPolled(config, one, polled)) : await checkDevice(config)),
    ...config.registers.flatMap(checkMissing),
  ])
  return (await Promise.all(all)).flat()
}

async function fetchPolled(transport: Transport, url: string): Promise<PolledRegister[]> {
  const request = { method: 'GET', url: `${url}/registers`, timeoutMs: 30_000, mostBytes: 32_000_000 } as const
  const answer = await transport.request(request).catch(() => undefined)
  return answer?.status === 200 ? (jsonOf(answer) as PolledRegister[]) : [] // the gateway's own route
}

async function checkDevice(config: ModbusConfig): Promise<Finding[]> {
  const { values, problem } = await inTurn(config, turn => readRegisters(config, config.registers, turn))
  return [
    ...(problem ? [bad(CHECK, `${addressOf(config)}: ${problem}`, remedyOf({ code: 'modbus' }))] : []),
    ...[...values].map(([register, value]) => checkValue(register, value)),
  ]
}

function checkPolled(config: ModbusConfig, register: ModbusRegister, polled: readonly PolledRegister[]): Finding {
  const { device, source } = describePoll(config, register, undefined, 0)
  const found = polled.find(one => one.device === device && one.source === source)
  if (found) return checkValue(register, found, ` at ${formatUtcSeconds(found.at)}`)
  const advice = 'Stop the gateway to see its value first, or restart it'
  return unknown(CHECK, `${nameOf(register)} has not been polled with these settings. ${advice}`)
}

const nameOf = ({ device, metric, table, register }: ModbusRegister): string =>
  `${device}: ${metric} (${table} register ${register})`

function checkValue(register: ModbusRegister, { value, reason, isCode, hint }: RegisterValue, when = ''): Finding {
  const settings = 'Check the sensor, and "type", "firstWord", "scale" and "unit".'
  if (value === null) return bad(CHECK, `${nameOf(register)} has no value${when}: ${reason}`, settings)
  const unit = register.metric === 'running' ? '' : ` ${METRICS[register.metric].unit}`
  const found = `${nameOf(register)} is ${value}${unit}${isCounter(register) ? ' in total' : ''}${when}`
  if (hint) return warning(CHECK, `${found}. ${hint}`, "Compare with the device's display.")
  return isCode ? warning(CHECK, `${found}, which may be an error code`, settings) : good(CHECK, found)
}

function checkMissing(register: ModbusRegister): Finding[] {
  const codes = listUnmatchable(register)
  if (codes.length === 0) return []
  const found = `${nameOf(register)} can never hold ${codes.join(' or ')}, which "missing" lists`
  return [warning(CHECK, found, 'List the numbers of the register itself, before "scale", or correct its "type".')]
}
