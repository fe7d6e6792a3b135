import type { Finding } from '../alerts/journal.ts'
import { hostOf } from '../service/secrets.ts'
import { readShared } from './checks.ts'
import { isAlarmOf } from './merge-alarms.ts'
import type { ServiceSpec, ServiceState } from './service.ts'

interface Services {
  folder: string
  specs: readonly ServiceSpec[]
  states: readonly ServiceState[]
}

/** A chain's outage explains the faults of its own endpoints, and an alarm that only services on that chain have raised. */
export function dependsOnChain(
  { folder, specs, states }: Services,
  { kind, subject }: Finding,
  chainId: number,
): boolean {
  if (kind === 'endpoint-failing')
    return readShared(folder, specs).chains.some(
      one => one.chainId === chainId && one.rpcUrls.map(hostOf).includes(subject),
    )
  const chainsOf = (spec: ServiceSpec) => readShared(folder, [spec]).chains.map(one => one.chainId)
  // Some services, such as a desk, name no chain and use that of another.
  const main = specs.flatMap(spec => chainsOf(spec).slice(0, 1))
  const raisers = specs.filter(({ name }) => states.some(one => one.name === name && isAlarmOf(one, kind, subject)))
  return raisers.length > 0 && raisers.map(chainsOf).every(own => (own.length > 0 ? own : main).includes(chainId))
}
