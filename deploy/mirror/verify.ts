/** Compares a mirror's record in the manifest with both chains. */
import { evidenceOutboxAbi } from '@nexus/chain/abi/EvidenceOutbox'
import { feedAggregatorAbi } from '@nexus/chain/abi/FeedAggregator'
import type { NamedMirror } from '@nexus/chain/mirrors'
import { locateGateway } from '@nexus/cover/onchain/gateway'
import { findOutboxCode } from '@nexus/evidence/mirror/outbox-code'
import { inputError } from '@nexus/kit/errors'
import { type Address, isAddressEqual, stringify } from 'viem'
import { codeBook } from '../network/code.ts'
import type { DeployedNetwork } from '../network/network.ts'
import { createRoute, locatePair, type Route, readCommittee } from './route.ts'

type Client = DeployedNetwork['client']

export interface VerifiedMirror {
  name: string
  contracts: { name: string; chainId: number; address: Address; artifact: string; isGenuine: boolean }[]
  /** Empty if contracts can rely on the mirror as the manifest describes it. */
  problems: string[]
}

/** @param second reads the mirror's chain @throws NexusError `wrong-chain` */
export async function verifyMirror(
  network: DeployedNetwork,
  second: Client,
  record: NamedMirror,
): Promise<VerifiedMirror> {
  const { name, chainId, outbox, mirror, gateway, feeds } = record
  if (second.chain.id !== chainId)
    throw inputError(
      'wrong-chain',
      `the endpoint of the mirror ${name} serves chain ${second.chain.id}, but the mirror is on chain ${chainId}`,
    )
  const recognise = codeBook()
  async function check(client: Client, label: string, address: Address, artifact: string) {
    const isGenuine = recognise((await client.getCode({ address })) ?? '0x')?.artifact === artifact
    return { name: label, chainId: client.chain.id, address, artifact, isGenuine }
  }
  const contracts = await Promise.all([
    check(network.client, 'outbox', outbox, 'EvidenceOutbox'),
    check(second, 'mirror', mirror, 'EvidenceMirror'),
    check(second, 'gateway', gateway, 'EvidenceGateway'),
    ...Object.entries(feeds).map(([feed, one]) => check(second, `feed ${feed}`, one.aggregator, 'FeedAggregator')),
  ])
  const others = contracts
    .filter(({ isGenuine }) => !isGenuine)
    .map(one => `its ${one.name}, ${one.address} on chain ${one.chainId}, does not have the code of ${one.artifact}`)
  if (others.length > 0) return { name, contracts, problems: others }
  return { name, contracts, problems: [...(await checkPair(network, record)), ...(await checkReaders(second, record))] }
}

/** The outbox's address follows from the route, and so proves what its constructor was given. That computes the mirror's address. */
async function checkPair(network: DeployedNetwork, record: NamedMirror): Promise<string[]> {
  const { hash } = await readCommittee(network, record.firstCommittee)
  const feedIds = Object.values(record.feeds).map(({ feedId }) => feedId)
  const route = createRoute(network.manifest, record, hash, feedIds)
  const outbox = { address: record.outbox, abi: evidenceOutboxAbi } as const
  if (findOutboxCode(record.outbox, route)) {
    const mirror = await network.client.readContract({ ...outbox, functionName: 'mirror' })
    return isAddressEqual(mirror, record.mirror) ? [] : [`its outbox sends to ${mirror}, and not to ${record.mirror}`]
  }
  const stated = await network.client.readContract({ ...outbox, functionName: 'route' })
  const texts: Record<keyof Route, string> = {
    home: 'its outbox has another mailbox or domain at home than the manifest',
    destination: 'its outbox sends to another chain, mailbox or domain than the manifest has',
    registry: `its outbox reads the registry ${stated.registry}, which is not this network's`,
    securityModule: `its messages are checked by ${stated.securityModule}, and not as the manifest says`,
    firstCommittee: `it did not begin with committee ${record.firstCommittee} of this network`,
    feeds: 'its outbox sends other feeds than the manifest has',
  }
  const fields = Object.keys(texts) as (keyof Route)[] // `texts` has exactly these keys
  const differing = fields.filter(
    field => stringify(route[field]).toLowerCase() !== stringify(stated[field]).toLowerCase(),
  )
  return differing.length > 0
    ? differing.map(field => texts[field])
    : [`its outbox was not created from its route, which leads to ${locatePair(route).outbox.address}`]
}

async function checkReaders(second: Client, { mirror, gateway, feeds }: NamedMirror): Promise<string[]> {
  const ofFeeds = Object.entries(feeds).map(async ([name, { feedId, aggregator }]) => {
    const contract = { address: aggregator, abi: feedAggregatorAbi } as const
    const [registry, ownFeedId] = await Promise.all([
      second.readContract({ ...contract, functionName: 'registry' }),
      second.readContract({ ...contract, functionName: 'feedId' }),
    ])
    return isAddressEqual(registry, mirror) && ownFeedId === feedId
      ? []
      : [`${aggregator} does not read the feed ${name} from this mirror`]
  })
  const isOwnGateway = isAddressEqual(locateGateway(mirror).address, gateway)
  return [...(isOwnGateway ? [] : [`${gateway} is not this mirror's gateway`]), ...(await Promise.all(ofFeeds)).flat()]
}
