/** The network file, with what the folder and the chain have of it. */
import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import type { Manifest } from '@nexus/chain/manifest'
import { tryAgainError } from '@nexus/kit/errors'
import { readEvents } from '@nexus/runtime/events'
import type { Hex } from 'viem'
import type { Network } from '../network/network.ts'
import { type Deployment, readDeployment } from './deployment.ts'
import type { Folder } from './folder.ts'
import { type Members, readMembers } from './members.ts'
import type { NetworkFile } from './schema.ts'

export interface ApplyDeps {
  client: Network['client']
  /** For the services. They may contain keys, so they go only into the node's folder. */
  rpcUrls: readonly string[]
  /** Checks that the chain is that of the manifest. */
  openNetwork(manifestFile: string): Promise<Network>
  /** @returns the folder with the web app, which a checkout first builds into `scratch` */
  buildPages(scratch: string): Promise<string>
  /** The chart's values for a node, without secrets. */
  createHelmValues(nodeFolder: string): object
}

/** Addresses are in lower case. */
export interface Committee {
  version: number
  operators: readonly Hex[]
  pqKeyHashes: readonly Hex[]
  activeFrom: number
}

export interface World extends Deployment, Members {
  deps: ApplyDeps
  file: NetworkFile
  fileName: string
  folder: Folder
  /** Of the chain, in unix seconds. */
  now: number
  inForce: Committee | undefined
  /** The last one that was announced. It may be in force. */
  latest: Committee | undefined
  /** The members of both. */
  serving: ReadonlySet<Hex>
}

export async function readWorld(deps: ApplyDeps, file: NetworkFile, fileName: string, folder: Folder): Promise<World> {
  const deployment = await readDeployment(deps, { file, fileName, folder })
  const { client, manifest, contracts } = deployment
  const [inForce, latest] = contracts ? [] : await readCommittees(client, manifest)
  const serving = new Set([inForce, latest].flatMap(one => one?.operators ?? []))
  const members = await readMembers({ file, fileName, folder }, deployment)
  const now = Number((await client.getBlock()).timestamp)
  return { ...deployment, ...members, deps, file, fileName, folder, now, inForce, latest, serving }
}

async function readCommittees(client: Network['client'], manifest: Manifest) {
  const registry = { address: manifest.registry, abi: evidenceRegistryAbi } as const
  const current = await client.readContract({ ...registry, functionName: 'currentConfigVersion' })
  const events = await readEvents(client, {
    ...registry,
    eventName: 'ConfigurationAnnounced',
    strict: true,
    fromBlock: BigInt(manifest.deployedAtBlock),
  })
  const all = events.map(
    ({ args }): Committee => ({
      version: args.configVersion,
      operators: args.operators.map(one => one.toLowerCase() as Hex), // still hex
      pqKeyHashes: args.pqKeyHashes,
      activeFrom: args.activeFrom,
    }),
  )
  const inForce = all.find(({ version }) => version === current)
  if (current !== 0 && !inForce)
    throw tryAgainError(
      'chain-unavailable',
      `the endpoint lacks the announcement of committee ${current}: try again, or use another`,
    )
  return [inForce, all.at(-1)]
}
