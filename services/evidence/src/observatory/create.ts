import { writeFileSync } from 'node:fs'
import path from 'node:path'
import { capsRegistryOf } from '@nexus/chain/generations'
import type { Manifest } from '@nexus/chain/manifest'
import { inputError } from '@nexus/kit/errors'
import { newFolder } from '@nexus/runtime/files/new-folder'
import { type CoversManifest, coverContractsOf } from '@nexus/runtime/unpaid/config'
import type { NewNetworkSettings } from '../network/settings.ts'
import { readRelayerConfig } from '../relayer/config.ts'
import type { Registration } from '../relayer/operator/registration.ts'

export interface NewObservatory {
  /** Must not exist, or be empty. */
  folder: string
  rpcUrls: readonly string[]
  /** Where it learns of new contracts and operators. */
  network?: NewNetworkSettings | undefined
  manifest: Pick<Manifest, 'chainId' | 'registry' | 'earlier' | 'registries' | 'deployedAtBlock'> & CoversManifest
  port: number
  /** Also serves the studio of the web app, on this port. */
  studioPort?: number | undefined
  /** The `relayer.json` of the operator that runs it. The observatory then shares its sources, peers and certificate. */
  relayerConfig?: string | undefined
  /** Operators to send packs to, beside those. */
  operators: readonly Pick<Registration, 'url'>[]
  /** Its own datasets, by name, as the configuration has them. */
  sources: Readonly<Record<string, object>>
}

/**
 * Writes the configuration of an observatory that measures every sold cover.
 * @throws NexusError `folder-not-empty`, `no-relayers`, `no-certificate`, `no-pools`
 */
export async function createObservatory(options: NewObservatory): Promise<{ folder: string; config: string }> {
  const { rpcUrls, manifest, port, studioPort, relayerConfig, operators, sources } = options
  const contracts = coverContractsOf(manifest)
  if (!contracts.coverPools)
    throw inputError(
      'no-pools',
      'the manifest has no CoverPools, so there are no covers to follow: write the jobs by hand',
    )
  if (relayerConfig) requireSameRegistry(relayerConfig, manifest)
  else if (operators.length === 0)
    throw inputError(
      'no-relayers',
      'name the folder of your operator with --operator, or give the operator.json of each operator',
    )
  else if (operators.some(({ url }) => url.startsWith('https:')))
    throw inputError(
      'no-certificate',
      'relayers with https take packs only from an operator: name the folder of yours with --operator',
    )
  const config = {
    relayerConfig: relayerConfig && path.relative(path.resolve(options.folder), relayerConfig),
    chain: {
      chainId: manifest.chainId,
      rpcUrls,
      registry: manifest.registry,
      capsRegistry: manifest.earlier && capsRegistryOf(manifest),
      components: manifest.registries?.component,
      fromBlock: manifest.deployedAtBlock,
      ...contracts,
    },
    network: options.network,
    listen: { port },
    studio: studioPort === undefined ? undefined : { listen: { port: studioPort } },
    relayers: operators.length > 0 ? operators.map(({ url }) => url) : undefined,
    sources,
    storeDir: 'packs',
    databaseFile: 'observatory.db',
  }
  const [folder] = await newFolder(options.folder, temporary =>
    writeFileSync(path.join(temporary, 'observatory.json'), `${JSON.stringify(config, null, 2)}\n`, { mode: 0o640 }),
  )
  return { folder, config: path.join(folder, 'observatory.json') }
}

function requireSameRegistry(relayerConfig: string, { chainId, registry }: NewObservatory['manifest']): void {
  const { chain } = readRelayerConfig(relayerConfig)
  if (chain.chainId !== chainId || chain.registry !== registry.toLowerCase())
    throw inputError(
      'wrong-chain',
      `${relayerConfig} is for another network than the manifest: use the operator's manifest`,
    )
}
