/** The network file, with what the folder and the chain have of it. */

import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import type { Manifest } from '@nexus/chain/manifest'
import { requireBonds } from '@nexus/cover/onchain/operator-bonds/terms'
import { tryAgainError } from '@nexus/kit/errors'
import { readClosedVersions } from '@nexus/payout/reconstruct/committees'
import { readEvents } from '@nexus/runtime/events'
import { readSignerAddress } from '@nexus/runtime/signer/open'
import { resolveSigner } from '@nexus/runtime/signer/schema'
import { type Address, getAddress, type Hex } from 'viem'
import type { Network } from '../network/network.ts'
import { type Admins, findSafe, readAdmins } from './admins.ts'
import { type Deployment, readDeployment } from './deployment.ts'
import type { Folder } from './folder.ts'
import { type Members, readMembers } from './members.ts'
import type { NetworkFile } from './schema.ts'
import { hasFiles } from './signers.ts'

export interface ApplyDeps {
  client: Network['client']
  /** For the services. They may contain keys, so they go only into the node's folder. */
  rpcUrls: readonly string[]
  /** In gwei. Left out: twice the present fee, within the chain's own limit. */
  maxFee?: number | undefined
  /** Where `nexus fiat` keeps names and numbers by default. A new bridge shares it. */
  vault: { folder: string; keyFile: string }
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
  /** By a proof against it, or after a member's notice. */
  isClosed: boolean
}

export interface World extends Deployment, Members, Admins {
  /** Of the key at hand. Undefined in a plan. */
  sender: Address | undefined
  /** Who pays the fees: the sender, or in a plan the likely one. */
  payer: Address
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
  /** The operators that have lost a bond, in any committee. */
  slashed: ReadonlySet<string>
}

export async function readWorld(
  deps: ApplyDeps,
  file: NetworkFile,
  fileName: string,
  folder: Folder,
  sender?: Address,
): Promise<World> {
  const payer = sender ?? (await guessPayer(deps, file, folder))
  const deployment = await readDeployment(deps, { file, fileName, folder }, payer)
  // A Safe's nonce is read before all that its calls rest on.
  const admins = await readAdmins({ file, folder }, deployment)
  const { client, manifest, contracts } = deployment
  const [inForce, latest] = contracts ? [] : await readCommittees(client, manifest)
  const serving = new Set([inForce, latest].flatMap(one => one?.operators ?? []))
  const slashed = new Set(contracts ? [] : await listSlashed(deployment))
  const members = await readMembers({ file, fileName, folder }, deployment)
  const now = Number((await client.getBlock()).timestamp)
  return {
    ...deployment,
    ...members,
    ...admins,
    sender,
    payer,
    deps,
    file,
    fileName,
    folder,
    now,
    inForce,
    latest,
    serving,
    slashed,
  }
}

async function guessPayer({ client }: ApplyDeps, file: NetworkFile, folder: Folder): Promise<Address> {
  const safe = await findSafe(client, file, file.admin)
  const signer = safe && file.signer && resolveSigner(file.signer, folder.at)
  return signer && hasFiles(signer) ? getAddress(await readSignerAddress(signer)) : (safe?.owners[0] ?? file.admin)
}

async function listSlashed(network: Network): Promise<string[]> {
  const events = await readEvents(network.client, {
    ...requireBonds(network),
    eventName: 'BondSlashed',
    strict: true,
    fromBlock: BigInt(network.manifest.deployedAtBlock),
  })
  return events.map(({ args }) => args.operator.toLowerCase())
}

async function readCommittees(client: Network['client'], manifest: Manifest) {
  const registry = { address: manifest.registry, abi: evidenceRegistryAbi } as const
  const current = await client.readContract({ ...registry, functionName: 'currentConfigVersion' })
  const range = { ...registry, strict: true, fromBlock: BigInt(manifest.deployedAtBlock) } as const
  const events = await readEvents(client, { ...range, eventName: 'ConfigurationAnnounced' })
  const closed = await readClosedVersions({ client, manifest })
  const all = events.map(
    ({ args }): Committee => ({
      version: args.configVersion,
      operators: args.operators.map(one => one.toLowerCase() as Hex), // still hex
      pqKeyHashes: args.pqKeyHashes,
      activeFrom: args.activeFrom,
      isClosed: closed.has(args.configVersion),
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
