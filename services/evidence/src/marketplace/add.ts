import { readFileSync } from 'node:fs'
import { writeFileDurably } from '@nexus/kit/durable'
import { inputError } from '@nexus/kit/errors'
import { parseConfig } from '@nexus/runtime/service/config'
import { readRelayerConfig, relayerSchema } from '../relayer/config.ts'
import type { AddedPack } from './added.ts'
import { packDatasetName } from './reference.ts'
import { listHosts } from './source.ts'

export interface AddOptions {
  /** The network whose registry has certified the pack. */
  network: { chainId: number; registry: string }
  allowedHosts: readonly string[]
}

/**
 * Adds a checked pack to a relayer's configuration, beside its other versions. Repeating it changes nothing.
 * @returns its datasets, and whether each still lacks a login
 * @throws NexusError `bad-config`, `wrong-chain`, `host-not-allowed`, `dataset-taken`
 */
export async function addPack(configFile: string, pack: AddedPack, { network, allowedHosts }: AddOptions) {
  const { chain, scope, sources } = readRelayerConfig(configFile)
  if (chain.chainId !== network.chainId || chain.registry !== network.registry.toLowerCase())
    throw inputError(
      'wrong-chain',
      `${configFile} is for another network than the manifest: use the operator's manifest`,
    )
  const before = scope?.packs ?? []
  const isAdded = before.some(({ componentId }) => componentId === pack.componentId)
  // Consent to a host does not carry over: another pack or version may ask it for other paths.
  const hosts = listHosts(pack).filter(host => !allowedHosts.some(one => one.toLowerCase() === host))
  if (!isAdded && hosts.length > 0)
    throw inputError(
      'host-not-allowed',
      `${pack.name}@${pack.version} would make your node ask ${hosts.join(', ')}, and publish the answers. If you agree, add --allow-host ${hosts.join(' ')}`,
      { hosts },
    )
  const config = JSON.parse(readFileSync(configFile, 'utf8')) // parsed by readRelayerConfig above
  config.sources ??= {}
  const datasets = listAccess(pack).map(({ id, access, needsLogin }) => {
    const name = packDatasetName(id, pack.componentId)
    if (!isAdded && Object.hasOwn(sources, name))
      throw inputError('dataset-taken', `${configFile} already has a source "${name}": remove or rename it`, { name })
    config.sources[name] ??= access
    return {
      name,
      url: access.baseUrl,
      lacksLogin: needsLogin && !config.sources[name].loginFile,
    }
  })
  config.scope = { ...config.scope, packs: isAdded ? before : [...before, pack] }
  parseConfig({ ...config, chain }, relayerSchema, configFile)
  await writeFileDurably(configFile, new TextEncoder().encode(`${JSON.stringify(config, null, 2)}\n`))
  return datasets
}

/** A table has no description that could limit its redirects, so its entry does. */
const listAccess = ({ datasets, tables }: AddedPack) => [
  ...datasets.map(({ id, access, licence, service }) => ({
    id,
    access: { ...access, licence },
    needsLogin: service.login?.required === true,
  })),
  ...tables.map(({ id, address }) => ({
    id,
    access: { kind: 'http', baseUrl: address, licence: 'unknown', redirectsTo: [] },
    needsLogin: false,
  })),
]
