import { gateway } from '@nexus/edge-bridge/role'
import type { Role } from '@nexus/runtime/node/role'
import { examineService } from '../node/examine.ts'
import { followPracticeClock } from '../shared/practice.ts'

/** A gateway in a practice world keeps that world's time, so its doctor must too. */
export async function examineGateway(configFile: string, json: true | undefined): Promise<void> {
  const clock = await followPracticeClock()
  const role: Role = { ...gateway, doctor: (file, shared) => gateway.doctor(file, shared, clock) }
  return examineService(role, configFile, json)
}
