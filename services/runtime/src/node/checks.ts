/** The checks of what a node's services share. Each service checks its own signer, gas, stores and sources. */
import path from 'node:path'
import { z } from 'zod'
import { backupCheck } from '../backup/schedule.ts'
import { maxStillMsOf } from '../chain/chain.ts'
import type { Check } from '../doctor/check.ts'
import { probe } from '../doctor/endpoint.ts'
import { endpointsCheck } from '../doctor/heads.ts'
import { checkFreeSpace } from '../doctor/machine.ts'
import type { Clock } from '../service/clock.ts'
import { chainSchema, readConfig, resolveFrom } from '../service/config.ts'
import type { NodeConfig } from './config.ts'
import type { ServiceSpec } from './service.ts'

/** The checks of the node's own settings. `nexus node doctor` runs them once, and the node all the time. */
export const listOwnChecks = (folder: string, config: NodeConfig): Check[] => [
  backupCheck(folder, config.backup),
  ...(config.trustee ? [backupCheck(folder, { ...config.trustee, kind: 'trustee' })] : []),
]

const anyChain = z.object(chainSchema.shape)
const commonSchema = z.object({
  chain: anyChain.optional(),
  alsoOn: z.array(z.object({ chain: anyChain })).default([]),
  databaseFile: z.string().optional(),
  storeDir: z.string().optional(),
})

/** The chains and folders that the services use. */
export function readShared(folder: string, specs: readonly Pick<ServiceSpec, 'configFile'>[]) {
  const services = specs.flatMap(({ configFile }) => {
    if (!configFile) return []
    try {
      const { chain, alsoOn, databaseFile = '.', storeDir = '.' } = readConfig(configFile, commonSchema)
      return {
        chains: [chain ?? [], ...alsoOn.map(other => other.chain)].flat(),
        folders: [path.dirname(databaseFile), storeDir].map(resolveFrom(configFile)),
      }
    } catch {
      return [] // such a service does not start, which is its own alarm
    }
  })
  return {
    chains: services.flatMap(({ chains }) => chains),
    folders: [path.resolve(folder), ...services.flatMap(({ folders }) => folders)],
  }
}

/** Each endpoint is asked once for all services, with the patience of the most patient. */
export function listSharedChecks({ chains, folders }: ReturnType<typeof readShared>, clock: Clock): Check[] {
  const ofChains = [...Map.groupBy(chains, ({ chainId }) => chainId).values()].map(uses => {
    const patient = uses.reduce((a, b) => (maxStillMsOf(b) > maxStillMsOf(a) ? b : a))
    const timeoutMs = Math.max(...uses.map(use => use.timeoutMs))
    const probes = [...new Set(uses.flatMap(({ rpcUrls }) => rpcUrls))].map(url =>
      probe(url, timeoutMs, uses.find(use => use.rpcHeadersFile && use.rpcUrls.includes(url))?.rpcHeadersFile),
    )
    return endpointsCheck(patient, clock, probes)
  })
  return [...ofChains, { name: 'the disk', everyMs: 60_000, run: async () => [checkFreeSpace(folders)] }]
}
