import { isPostgresUrl } from '@nexus/runtime/database/postgres'
import { limitHeapGrowth } from '@nexus/runtime/process/heap-growth'
import { runService } from '@nexus/runtime/service/clock-reset'
import { readBridgeConfig, readMemberConfig } from '../formats/config/bridge.ts'
import { type Running, startBridge } from './bridge.ts'
import { startMember } from './member.ts'

type OnServing = (running: Pick<Running, 'url' | 'address'>) => void

/** A database for all services of a machine goes before the file of each. */
const withDatabase = <T extends { databaseUrl?: string | undefined }>(config: T): T => {
  const url = config.databaseUrl ?? process.env['DATABASE_URL']
  return url !== undefined && isPostgresUrl(url) ? { ...config, databaseUrl: url } : config
}

/** A large run leaves much garbage. */
function run(start: () => Promise<Running>, onServing: OnServing): Promise<void> {
  limitHeapGrowth()
  return runService(start, onServing)
}

/** Runs a bridge until it is told to stop. `onServing` learns where it listens. */
export const runBridge = (configFile: string, onServing: OnServing): Promise<void> =>
  run(() => startBridge(withDatabase(readBridgeConfig(configFile))), onServing)

/** Runs a member of the payment committee until it is told to stop. */
export const runMember = (configFile: string, onServing: OnServing): Promise<void> =>
  run(() => startMember(withDatabase(readMemberConfig(configFile))), onServing)
