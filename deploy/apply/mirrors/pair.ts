/** Deploys a new mirror: the outbox at home, and on the second chain the mirror, its aggregators and its gateway. */
import { evidenceOutboxAbi } from '@nexus/chain/abi/EvidenceOutbox'
import type { MirrorRecord } from '@nexus/chain/manifest'
import { locateGateway } from '@nexus/cover/onchain/gateway'
import { feedIdOf } from '@nexus/kit/feed'
import { ownArtifact } from '@nexus/runtime/chain/create2'
import type { Address, Hex } from 'viem'
import { createRoute, locatePair, readCommittee } from '../../mirror/route.ts'
import type { DeployedNetwork } from '../../network/network.ts'
import type { Plan, PlannedContract } from '../../network/plan.ts'
import { locateAggregator } from '../feeds/aggregator.ts'
import { type Admin, deployPlan } from '../step.ts'
import type { World } from '../world.ts'
import { listFixedFields } from './entries.ts'
import type { MirrorEntry } from './schema.ts'
import { deployThere } from './sending.ts'

type Client = DeployedNetwork['client']

/** A reorganisation can move a deployment into an earlier block. */
const SPARE_BLOCKS = 64

/** @returns undefined until the entry's feeds are deployed, and a sound committee is in force */
export async function locateContracts(world: World, entry: MirrorEntry) {
  const { file, folder, manifest, inForce } = world
  const { feeds: feedNames, ...ends } = listFixedFields(file, entry)
  const requests = feedNames.flatMap(name => folder.lock.feeds?.[name]?.request ?? [])
  if (!inForce || inForce.isClosed || requests.length < feedNames.length) return undefined
  const { hash } = await readCommittee(world, inForce.version)
  const feedIds = requests.map(({ feed }) => feedIdOf(feed))
  const { outbox, mirror } = locatePair(createRoute(manifest, ends, hash, feedIds))
  const feeds = requests.map(request => ({
    name: request.name,
    feedId: feedIdOf(request.feed),
    ...locateAggregator(file, mirror.address, request),
  }))
  return { ends, firstCommittee: inForce.version, outbox, mirror, feeds, gateway: locateGateway(mirror.address) }
}
export type MirrorContracts = NonNullable<Awaited<ReturnType<typeof locateContracts>>>

/** No constructor here calls another contract of the mirror, so none has to wait for one. */
const toContract = (artifact: string, { address, data }: { address: Address; data: Hex }): PlannedContract => ({
  name: artifact,
  artifact,
  abi: ownArtifact(artifact).abi,
  address,
  data,
  needs: [],
})

/** Deploys what the chains lack, so it is safe to repeat. @returns the record for the manifest */
export async function deployContracts(
  world: World,
  admin: Admin,
  second: Client,
  { ends, firstCommittee, outbox, mirror, feeds, gateway }: MirrorContracts,
): Promise<Omit<MirrorRecord, 'publicRpc'>> {
  const starts = await findStartBlocks(world, second, outbox.address)
  const toPlan = (...contracts: PlannedContract[]): Plan => ({
    contracts,
    accessManager: world.manifest.accessManager,
    calls: [],
  })
  // The mirror comes first, so that no outbox sends to an empty address.
  const readers = [...feeds.map(feed => toContract('FeedAggregator', feed)), toContract('EvidenceGateway', gateway)]
  await deployThere(world, admin, second, toPlan(toContract('EvidenceMirror', mirror), ...readers))
  await deployPlan(admin, toPlan(toContract('EvidenceOutbox', outbox)))
  return {
    ...ends,
    ...starts,
    firstCommittee,
    outbox: outbox.address,
    mirror: mirror.address,
    gateway: gateway.address,
    feeds: Object.fromEntries(feeds.map(({ name, feedId, address }) => [name, { feedId, aggregator: address }])),
  }
}

/** The outbox can be older than this apply: an earlier one was interrupted, or the mirror had another name. */
async function findStartBlocks({ client, manifest }: World, second: Client, outbox: Address) {
  const same = Object.values(manifest.mirrors ?? {}).find(one => one.outbox === outbox)
  if (same) return { homeFromBlock: same.homeFromBlock, fromBlock: same.fromBlock }
  const startOf = async (one: Client) => Math.max(0, Number(await one.getBlockNumber()) - SPARE_BLOCKS)
  const [homeFromBlock, fromBlock] = await Promise.all([startOf(client), startOf(second)])
  const hasSent =
    (await client.getCode({ address: outbox })) &&
    (await client.readContract({ address: outbox, abi: evidenceOutboxAbi, functionName: 'count' })) > 0n
  return hasSent ? { homeFromBlock: manifest.deployedAtBlock, fromBlock: 0 } : { homeFromBlock, fromBlock }
}
