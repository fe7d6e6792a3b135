/** The network file, with what the folder and the chain have of it. */

import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { generationOf, listGenerations } from '@nexus/chain/generations'
import type { Manifest } from '@nexus/chain/manifest'
import { hasSystem } from '@nexus/chain/systems'
import { tryAgainError } from '@nexus/kit/errors'
import { readEvents } from '@nexus/runtime/events/read'
import { readSignerAddress } from '@nexus/runtime/signer/open'
import { resolveSigner } from '@nexus/runtime/signer/schema'
import { readClosedVersions } from '@nexus/staking/committee/committees'
import { requireBonds } from '@nexus/staking/operator-bonds/terms'
import { type Address, getAddress, type Hex } from 'viem'
import type { DeployedNetwork } from '../network/network.ts'
import type { Successor } from '../upgrade/successor.ts'
import { readWork, type Work } from '../upgrade/work.ts'
import { type Admins, findSafe, readAdmins } from './admins.ts'
import { type Deployment, readDeployment, withRailSuccessor } from './deployment.ts'
import type { Folder } from './folder.ts'
import { findOtherPoolsEnd } from './generations/file.ts'
import { withSuccessor } from './generations/successor.ts'
import { placeVault, viewGeneration } from './generations/view.ts'
import { type PendingGrowth, withGrowth } from './growth.ts'
import { type Members, readMembers } from './members.ts'
import type { SecondChainDeps } from './mirrors/endpoints.ts'
import { listWitnesses, type Witness } from './mirrors/witnesses.ts'
import type { NetworkFile } from './schema.ts'
import { hasFiles } from './signers.ts'
import { withoutOracle } from './systems.ts'

export interface ApplyDeps extends SecondChainDeps {
  client: DeployedNetwork['client']
  /** For the services. They may contain keys, so they go only into the node's folder. */
  rpcUrls: readonly string[]
  /** In gwei. Left out: twice the present fee, within the chain's own limit. */
  maxFee?: number | undefined
  /** Where `nexus fiat` keeps names and numbers by default. A new bridge shares it. */
  vault: { folder: string; keyFile: string }
  /** Checks that the chain is that of the manifest. */
  openNetwork(manifestFile: string): Promise<DeployedNetwork>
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
  /** Your former operators that must still sign a mirror's hand-over. */
  witnesses?: readonly Witness[]
  /** The operators that have lost a bond, in any committee. */
  slashed: ReadonlySet<string>
  /** The added systems, until their contracts have their roles. */
  growth?: PendingGrowth
  /** The world with the added oracle and its operators, if the seats' decision on it also announces their committee. */
  proposed?: World
  /** The next generation, until it has its roles. */
  successor?: Successor
  /** Of an upgraded network. Each of these worlds has the fields below. */
  generations?: readonly World[]
  newest?: Manifest
  awaitedCards?: readonly string[]
  /** Undefined for the newest. */
  work?: readonly Work[] | undefined
  /** What is open, and does not count as work. */
  ignored?: readonly string[] | undefined
  /** It is retired and closed. Only its keeper goes on, for rounds, cases and compensation. */
  hasEnded?: boolean
}

export async function readWorld(
  deps: ApplyDeps,
  file: NetworkFile,
  fileName: string,
  folder: Folder,
  sender?: Address,
): Promise<World> {
  const payer = sender ?? (await guessPayer(deps, file, folder))
  const given = { file, fileName, folder }
  const present = await withRailSuccessor(await readDeployment(deps, given, payer))
  const deployment = await withSuccessor(await withGrowth(present, given), given)
  const usable = deployment.growth?.added.includes('oracle') ? withoutOracle(file) : file
  // A Safe's nonce is read before all that its calls rest on.
  const admins = await readAdmins({ file, folder }, deployment)
  const now = Number((await deployment.client.getBlock()).timestamp)
  const shared = { ...deployment, ...admins, sender, payer, deps, file: usable, fileName, folder, now }
  if (deployment.manifest.earlier) return readUpgraded(shared)
  const world = { ...shared, ...(await readStanding(deployment)), ...(await readMembers(shared, deployment)) }
  return withProposed(await withWitnesses(world))
}

const withWitnesses = async (world: World): Promise<World> => ({ ...world, witnesses: await listWitnesses(world) })

/** A partner sets up its node from the site's manifest, which has the oracle only after the decision. */
async function withProposed(world: World): Promise<World> {
  const { growth, manifest, file } = world
  if (!manifest.governance || !growth?.added.includes('oracle')) return world
  const { operators } = growth.file
  if (operators.some(one => 'card' in one)) return world
  const proposed = { ...world, manifest: growth.manifest, file: { ...file, operators } }
  return { ...world, proposed: { ...proposed, ...(await readMembers(proposed, proposed)) } }
}

/** The world of each generation, oldest first. */
export const listWorlds = (world: World): readonly World[] => world.generations ?? [world]

type Shared = Omit<World, keyof Members | 'inForce' | 'latest' | 'serving' | 'slashed'>

/** The whole network has the newest generation's contracts and members, and the file and folder as they are. */
async function readUpgraded(shared: Shared): Promise<World> {
  const all = listGenerations(shared.manifest).map(manifest => ({ ...shared, manifest, newest: shared.manifest }))
  const read = await Promise.all(all.map(one => readGeneration(one, all)))
  // A machine without the first generation's keys must not make those of the next.
  const hasNode = read.every(one => one.hasNode)
  const generations = read.map(one => ({ ...one, hasNode }))
  const newest = generations.reduce((_, later) => later)
  const former = generations
    .flatMap(one => [...one.former, ...(one === newest ? [] : one.own)])
    .flatMap(({ name, registration }) => (registration ? { name, registration } : []))
  return { ...newest, ...shared, former, generations }
}

async function readGeneration(shared: Shared, all: readonly Shared[]): Promise<World> {
  const generation = generationOf(shared.manifest)
  const standing = await readStanding(shared)
  const given = await viewGeneration(shared, shared, all, standing.latest !== undefined)
  const { file, folder } = given
  // A partner can make its card only once the site has published the generation.
  const awaitedCards = file.operators.flatMap(one =>
    !standing.latest && 'card' in one && !folder.has(one.card) ? one.card : [],
  )
  const operators = file.operators.filter(one => !('card' in one && awaitedCards.includes(one.card)))
  const members = await readMembers({ ...given, file: { ...file, operators } }, shared)
  const isOver = file.generations?.[generation]?.retired && standing.inForce?.isClosed
  // A deposit into a stranger's empty pool must not start the services of a closed committee again.
  const otherPoolsUntil = isOver ? 0 : findOtherPoolsEnd(file, generation)
  const { work, ignored } = generation < all.length ? await readWork(shared, shared.now, otherPoolsUntil) : {}
  const deps = { ...shared.deps, vault: placeVault(shared.deps.vault, generation) }
  const world = { ...shared, ...standing, ...given, ...members, deps, awaitedCards, work, ignored }
  if (!isOver || work?.length !== 0) return withWitnesses(world)
  const left = members.own.flatMap(({ name, registration }) => (registration ? { name, registration } : []))
  return {
    ...world,
    hasEnded: true,
    file: { ...file, payments: undefined },
    own: [],
    partners: [],
    former: [...members.former, ...left],
    serving: new Set(),
  }
}

async function readStanding(deployment: Deployment) {
  const { client, manifest, contracts } = deployment
  const isEmpty = contracts || !hasSystem(manifest, 'oracle')
  const [inForce, latest] = isEmpty ? [] : await readCommittees(client, manifest)
  const serving = new Set([inForce, latest].flatMap(one => one?.operators ?? []))
  return { inForce, latest, serving, slashed: new Set(isEmpty ? [] : await listSlashed(deployment)) }
}

async function guessPayer({ client }: ApplyDeps, file: NetworkFile, folder: Folder): Promise<Address> {
  const safe = await findSafe(client, file, file.admin)
  const signer = safe && file.signer && resolveSigner(file.signer, folder.at)
  return signer && hasFiles(signer) ? getAddress(await readSignerAddress(signer)) : (safe?.owners[0] ?? file.admin)
}

async function listSlashed(network: DeployedNetwork): Promise<string[]> {
  const events = await readEvents(network.client, {
    ...requireBonds(network),
    eventName: 'BondSlashed',
    strict: true,
    fromBlock: BigInt(network.manifest.deployedAtBlock),
  })
  return events.map(({ args }) => args.operator.toLowerCase())
}

async function readCommittees(client: DeployedNetwork['client'], manifest: Manifest) {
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
