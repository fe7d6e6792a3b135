/** A registry with an outbox, and its mirror. Both ends share one chain here, and only their mailboxes' domains differ. */
import { SINGLETON_FACTORY } from '@nexus/chain/singleton-factory'
import { getSingletonFactoryInfo } from '@safe-global/safe-singleton-factory'
import type { Wallet } from 'ethers'
import type { RouteStruct } from '../../../types/ethers-contracts/contracts/evidence/EvidenceOutbox.ts'
import {
  anchor,
  CHALLENGE,
  DAY,
  deploy,
  ethers,
  hash,
  keyHashesOf,
  leastQuorumOf,
  networkHelpers,
  type Report,
  roles,
  State,
  ZeroAddress,
} from './world.ts'

export const FEE = 1_000n
export const HOME = 7_001
export const AWAY = 7_002
export const MAX_AGE = 40 * DAY
export const OTHER_FEED = hash('a second feed of the route')
const SPECIFICATION = '{"datasetVersion":"1","decimals":1,"model":"rain"}'
export const FEED = hash(SPECIFICATION)

const coder = ethers.AbiCoder.defaultAbiCoder()
const ENTRY =
  '(uint64 number, bytes32 committee, bytes32 feedId, bytes32 aepId, (int64 value, uint40 from, uint40 to, uint40 finalAt, uint32 sequence, uint24 feedIndex, uint8 eql, uint8 flags) anchor, uint8 state)'
export const readEntry = (body: string) => coder.decode([ENTRY], body)[0].toObject(true)
export const alter = (body: string, fields: object) => coder.encode([ENTRY], [{ ...readEntry(body), ...fields }])

export const addressesOf = (operators: readonly Wallet[]) => operators.map(({ address }) => address)
export const committeeOf = (operators: readonly Wallet[], quorum = leastQuorumOf(operators.length)) =>
  ethers.keccak256(coder.encode(['address[]', 'uint8'], [addressesOf(operators), quorum]))

async function place(name: string, args: unknown[]) {
  const { data } = await (await ethers.getContractFactory(name)).getDeployTransaction(...args)
  return {
    address: ethers.getCreate2Address(SINGLETON_FACTORY, ethers.ZeroHash, ethers.keccak256(data)),
    transaction: { to: SINGLETON_FACTORY, data: ethers.concat([ethers.ZeroHash, data]) },
  }
}

/** A stranger deploys both, the mirror first. */
export async function deployPair(route: RouteStruct) {
  const { stranger } = await roles()
  const outbox = await place('EvidenceOutbox', [route])
  const mirror = await place('EvidenceMirror', [route, outbox.address])
  for (const { transaction } of [mirror, outbox]) await stranger.sendTransaction(transaction)
  return {
    outbox: await ethers.getContractAt('EvidenceOutbox', outbox.address, stranger),
    mirror: await ethers.getContractAt('EvidenceMirror', mirror.address, stranger),
  }
}

export async function mirrorWorld(n = 4) {
  const base = await deploy(n, 'WindowRegistry')
  const { registry, operators, domain } = base
  const { chainId } = domain
  const creation = ethers.Transaction.from(getSingletonFactoryInfo(Number(chainId))?.transaction).data
  await networkHelpers.setCode(SINGLETON_FACTORY, ethers.dataSlice(creation, 14)) // what follows its constructor
  const home = await ethers.deployContract('TestMailbox', [HOME, FEE])
  const away = await ethers.deployContract('TestMailbox', [AWAY, FEE])
  const route = {
    home: { chainId, domain: HOME, mailbox: await home.getAddress() },
    destination: { chainId, domain: AWAY, mailbox: await away.getAddress() },
    registry: await registry.getAddress(),
    securityModule: ZeroAddress,
    firstCommittee: committeeOf(operators),
    feeds: [FEED, OTHER_FEED],
  }
  const { outbox, mirror } = await deployPair(route)
  const aggregatorOn = (source: string) =>
    ethers.deployContract('FeedAggregator', [
      source,
      ethers.toUtf8Bytes(SPECIFICATION),
      DAY,
      DAY,
      MAX_AGE,
      1,
      false,
      'rain',
    ])
  const feed = await aggregatorOn(await mirror.getAddress())
  const homeFeed = await aggregatorOn(route.registry)
  const gateway = await ethers.deployContract('EvidenceGateway', [mirror, ZeroAddress])
  const consumer = await ethers.deployContract('LatestReading', [gateway, FEED, 0, 1])
  const firstEnd = (await networkHelpers.time.latest()) - 5 * DAY

  /** Anchors a day's value. The sequence is the time, so it rises. */
  async function measure(day: number, value: bigint, fields: Partial<Report> = {}, by = operators) {
    const sequence = await networkHelpers.time.latest()
    const to = firstEnd + day * DAY
    const report = {
      ...base.report,
      feedId: FEED,
      aepRoot: hash(`pack ${sequence}`),
      value,
      from: to - DAY,
      to,
      sequence,
      configVersion: Number(await registry.currentConfigVersion()),
      ...fields,
    }
    await anchor({ ...base, operators: by, quorum: leastQuorumOf(by.length) }, report)
    return report.aepRoot
  }

  /** Anchors a value, and waits until it is final. A hold on the committee can make that later. */
  async function finalize(...args: Parameters<typeof measure>) {
    const aepId = await measure(...args)
    await networkHelpers.time.increaseTo((await registry.anchorOf(aepId))[0].finalAt)
    return aepId
  }

  async function send(aepId: string, through = outbox, name: 'send' | 'handOver' = 'send') {
    const receipt = await (await through[name](aepId, { value: FEE })).wait()
    const [sent, dispatch] = receipt?.logs ?? []
    const body: string = sent && outbox.interface.parseLog(sent)?.args['entry']
    const message: string = dispatch && home.interface.parseLog(dispatch)?.args['message']
    return { body, message, gasUsed: receipt?.gasUsed ?? 0n }
  }

  const handOver = (aepId: string) => send(aepId, outbox, 'handOver')

  /** Delivers what the bridge says, true or not. */
  function bridge(body: string, { origin = HOME, sender = outbox.target, recipient = mirror.target } = {}) {
    const { number, state } = readEntry(body)
    const retraction = state === State.void ? number : 0
    const types = ['uint8', 'uint32', 'uint32', 'uint256', 'uint32', 'uint256', 'uint64', 'bytes']
    const fields = [3, 2 ** 31, origin, sender, AWAY, recipient, retraction, body]
    return away.process('0x', ethers.solidityPacked(types, fields))
  }

  /** Signs with the smallest quorum. `other` replaces fields of the domain or of the witness. */
  function witness(body: string, by = operators, other: { domain?: object; witness?: object } = {}) {
    const types = {
      Witness: [
        { name: 'homeChainId', type: 'uint256' },
        { name: 'outbox', type: 'address' },
        { name: 'entryHash', type: 'bytes32' },
      ],
    }
    const digest = ethers.TypedDataEncoder.hash(
      { name: 'Nexus Mirror', version: '1', chainId, verifyingContract: `${mirror.target}`, ...other.domain },
      types,
      { homeChainId: chainId, outbox: outbox.target, entryHash: ethers.keccak256(body), ...other.witness },
    )
    return by.map((one, i) => (i < leastQuorumOf(by.length) ? one.signingKey.sign(digest).serialized : '0x'))
  }

  const accept = (body: string, by = operators, signatures = witness(body, by)) =>
    mirror.accept(body, addressesOf(by), leastQuorumOf(by.length), signatures)

  /** Sends, delivers and accepts. */
  async function copy(aepId: string, by = operators) {
    const { body, message } = await send(aepId)
    await away.process('0x', message)
    await accept(body, by)
  }

  async function succeed(by: Wallet[]) {
    const { curator } = await roles()
    const activeFrom = (await networkHelpers.time.latest()) + CHALLENGE + 60
    await registry.connect(curator).announceConfiguration(by, keyHashesOf(by), leastQuorumOf(by.length), activeFrom)
    await networkHelpers.time.increaseTo(activeFrom)
  }

  /** Voids a pack, as a panel's finding does. */
  const findFalse = (aepId: string) => registry.voidAndHold(aepId, ZeroAddress, hash('finding'))

  const contracts = { home, away, outbox, mirror, feed, homeFeed, gateway, consumer }
  const steps = { measure, finalize, send, handOver, bridge, witness, accept, copy, succeed, findFalse }
  return { ...base, route, ...contracts, ...steps }
}
