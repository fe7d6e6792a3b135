import { SINGLETON_FACTORY } from '@nexus/chain/singleton-factory'
import { createRoute, locatePair } from '@nexus/deploy/mirror/route'
import { decodeEntry, hashCommittee, witnessDigest } from '@nexus/evidence/mirror/entry'
import { DAY } from '@nexus/kit/time'
import { encodeDeployData, getAddress, type Hex, keccak256, pad, parseEventLogs, slice, toHex, zeroAddress } from 'viem'
import { readCommittedArtifact } from '../../../scripts/build/committed-artifacts.ts'
import type { Stage } from '../stage.ts'
import { DRY, WET } from './sales.ts'

const [HOME, AWAY] = [7001, 7002]
const QUORUM = 3
const [FINAL, VOID] = [3, 5]
const SPECIFICATION = toHex('{"name":"roof","decimals":1,"unit":"mm"}')
const FEED_ID = keccak256(SPECIFICATION)
/** Hyperlane's header comes before the body of a message. */
const HEADER_BYTES = 77

/** Returns an address without a key, which comes after the operators in a committee's order. */
const lastAddress = (n: number): Hex => getAddress(`0x${'f'.repeat(39)}${n}`)

/** Deploys a contract that only tests have. */
async function deployFixture({ chain, client, keeper }: Stage, name: string, ...args): Promise<Hex> {
  const data = encodeDeployData({ ...readCommittedArtifact(name), args })
  const sent = await client.request({ method: 'eth_sendTransaction', params: [{ from: keeper, data }] })
  return getAddress((await chain.ask('eth_getTransactionReceipt', sent)).contractAddress)
}

/** Deploys an outbox and its mirror. Both ends share the chain, and only their mailboxes' domains differ. */
async function deployPair(stage: Stage) {
  const { chain, client, keeper, manifest } = stage
  const homeMailbox = await deployFixture(stage, 'TestMailbox', HOME, 0)
  const mailbox = await deployFixture(stage, 'TestMailbox', AWAY, 0)
  const ends = { homeDomain: HOME, homeMailbox, chainId: manifest.chainId, domain: AWAY, mailbox }
  const pair = locatePair(
    createRoute(manifest, ends, hashCommittee({ operators: stage.operators, quorum: QUORUM }), [FEED_ID]),
  )
  for (const { data } of [pair.outbox, pair.mirror])
    await client.request({ method: 'eth_sendTransaction', params: [{ from: keeper, to: SINGLETON_FACTORY, data }] })
  await chain.ask('hardhat_impersonateAccount', mailbox)
  await chain.ask('hardhat_setBalance', mailbox, toHex(10n ** 22n))
  return {
    outbox: stage.at('EvidenceOutbox', pair.outbox.address),
    mirror: stage.at('EvidenceMirror', pair.mirror.address),
    homeMailbox,
    mailbox,
  }
}

/** Has the bridge deliver each message once. The extra party can send entries too, so no recorded delivery would fit. */
function serveBridge(stage: Stage, { outbox, mirror, homeMailbox, mailbox }) {
  const { abi } = readCommittedArtifact('TestMailbox')
  stage.serve(() => {
    const logs = stage.chain.logs().filter(({ address }) => address === homeMailbox.toLowerCase())
    return parseEventLogs({ abi, logs, eventName: 'Dispatch' })
      .slice(mirror.events('Bridged').length)
      .map(({ args }) => mirror.call('handle', HOME, pad(outbox.address), slice(args.message, HEADER_BYTES)))
  }, mailbox)
}

/** Has the keeper bring each entry's signatures. @param online the committees that sign, each as its operators */
function serveWitnesses(stage: Stage, { outbox, mirror }, online: Hex[][]) {
  const { chainId } = stage.manifest
  const pair = { homeChainId: chainId, outbox: outbox.address, chainId, mirror: mirror.address }
  const committees = new Map(online.map(operators => [hashCommittee({ operators, quorum: QUORUM }), operators]))
  const sign = (operators: Hex[], hash: Hex) =>
    Promise.all(operators.map((operator, n) => (n < QUORUM ? stage.signerOf(operator).sign({ hash }) : '0x')))
  stage.serve(async () => {
    const entries = outbox.events('Sent').map(({ entry }) => decodeEntry(entry))
    const calls = []
    for (const { number, body, hash } of entries.slice(mirror.events('Accepted').length)) {
      const operators = number === 1 ? online[0] : committees.get(entries[number - 2].committee)
      if (operators)
        calls.push(mirror.call('accept', body, operators, QUORUM, await sign(operators, witnessDigest(pair, hash))))
    }
    return calls
  })
}

/**
 * A mirror copies a true reading and a lie, which is then proved false. The next committee never comes online, and the one after it
 * measures again. A consumer and an aggregator read the mirror.
 */
export async function mirror(stage: Stage) {
  const { chain, keeper, stranger, operators } = stage
  const pair = await deployPair(stage)
  const { outbox, mirror } = pair
  const aggregator = await stage.deploy(
    'FeedAggregator',
    mirror.address,
    SPECIFICATION,
    DAY,
    DAY,
    1000 * DAY,
    3,
    false,
    'Rain',
  )
  const gateway = await stage.deploy('EvidenceGateway', mirror.address, zeroAddress)
  const consumer = await deployFixture(stage, 'LatestReading', gateway.address, FEED_ID, 0, 3)
  const first = [...operators]
  const measure = (value: number, truth = value) =>
    stage.anchor({ feedId: FEED_ID, from: stage.now(), to: stage.now() + DAY, value, truth })
  /** The three who sign stay, and another takes the fourth place. */
  async function replaceFourth(newcomer: Hex) {
    operators[QUORUM] = newcomer
    await stage.nextCommittee(keeper)
  }
  const [early, lie] = [await measure(DRY), await measure(WET, DRY)]
  await stage.begin()

  await stage.wait(3)
  for (const { aepId } of [early, lie]) await outbox.write(keeper, 'send', aepId)
  await outbox.may(stranger, 'resend', outbox.events('Sent')[0].entry)
  await stage.bonds.write(keeper, 'accuseMisstatement', lie.report, lie.statement)
  await outbox.write(keeper, 'send', lie.aepId)
  await replaceFourth(lastAddress(1))
  await stage.wait(5)
  await replaceFourth(lastAddress(2))
  const late = await measure(DRY + 1)
  await outbox.write(keeper, 'handOver', late.aepId)
  await stage.wait(3)
  await outbox.write(keeper, 'send', late.aepId)

  serveBridge(stage, pair)
  serveWitnesses(stage, pair, [first, [...operators]])
  for (const { aepId } of [early, lie, late])
    for (const call of [
      outbox.call('send', aepId),
      aggregator.call('record', aepId),
      gateway.call('deliver', consumer, aepId),
    ])
      stage.serve(call)
  /** Promises the answer of a read, which may also revert. */
  const promiseAnswer = (name: string, call, expected: number) =>
    stage.promise(name, [], async () => {
      const [{ success, returnData }] = await chain.probe(keeper, [call])
      return success && Number(returnData) === expected
    })
  /** A proof that comes before the lie is sent closes its committee, and the outbox then sends nothing more of that one. */
  const promiseState = (name: string, aepId: Hex, expected: number) =>
    stage.promise(name, [], async () => {
      const calls = [aepId, lie.aepId].map(id => mirror.call('stateOf', id))
      const [own, ofLie] = (await chain.probe(keeper, calls)).map(one => one.success && Number(one.returnData))
      return own === expected || (own === 0 && ofLie === 0)
    })
  promiseState('the first reading is final on the mirror', early.aepId, FINAL)
  promiseState('the lie is void on the mirror', lie.aepId, VOID)
  promiseAnswer('the aggregator answers with the last reading', aggregator.call('latestAnswer'), DRY + 1)
  stage.promise('the consumer has the last reading', [], async () =>
    gateway.events('EvidenceDelivered').some(({ aepId }) => aepId === late.aepId),
  )
  return ['stranger', 'operator1', 'seat']
}
