/** A mirror on Hyperlane's own contracts: first their fees and validators, and then the journey of the how-to. */
import { evidenceMirrorAbi } from '@nexus/chain/abi/EvidenceMirror'
import { evidenceOutboxAbi } from '@nexus/chain/abi/EvidenceOutbox'
import { feedAggregatorAbi } from '@nexus/chain/abi/FeedAggregator'
import { windowRegistryAbi } from '@nexus/chain/abi/WindowRegistry'
import { isSecurityModule, quoteBridge, refusesOrigin, type Simulate } from '@nexus/evidence/mirror/bridge'
import { DAY } from '@nexus/kit/time'
import { ensureDeployed, ensureSingletonFactory, mined, ownArtifact, placed } from '@nexus/runtime/chain/create2'
import { tryMulticall } from '@nexus/runtime/rpc/multicall'
import { expect } from 'chai'
import {
  type Abi,
  type Address,
  concat,
  createPublicClient,
  createWalletClient,
  encodeAbiParameters,
  encodeFunctionData,
  encodePacked,
  type Hex,
  http,
  keccak256,
  parseEventLogs,
  parseSignature,
  serializeCompactSignature,
  signatureToCompactSignature,
  toHex,
  zeroAddress,
  zeroHash,
} from 'viem'
import { type PrivateKeyAccount, privateKeyToAccount } from 'viem/accounts'
import { describeJourney } from '../more/mirror/journey.ts'
import { spawnAnvil } from '../support/anvil.ts'
import { deliver, dispatched } from '../support/mailbox.ts'
import {
  deployDefaultModule,
  deployHyperlane,
  deployMultisig,
  GAS_PRICE_WEI,
  OVERHEAD_GAS,
  PROTOCOL_FEE_WEI,
  validators,
  validatorsOf,
} from './support/hyperlane.ts'

const SPECIFICATION = toHex('{"datasetVersion":"1","decimals":1,"model":"rain"}')
const FEED = keccak256(SPECIFICATION)
const FEE_WEI = PROTOCOL_FEE_WEI + (OVERHEAD_GAS + 150_000n) * GAS_PRICE_WEI

const keyOf = (name: string) => privateKeyToAccount(keccak256(toHex(name)))
const addressesOf = (keys: PrivateKeyAccount[]) => keys.map(({ address }) => address)
const committeeOf = (name: string) =>
  [1, 2, 3, 4].map(n => keyOf(`${name} ${n}`)).sort((a, b) => (BigInt(a.address) < BigInt(b.address) ? -1 : 1))
const account = keyOf('keeper')

async function startChain(chainId: number) {
  const node = await spawnAnvil(['--port', '0', '--chain-id', `${chainId}`, '--accounts', '0'])
  const transport = http(node.url, { timeout: 120_000 })
  const client = createPublicClient({ transport, pollingInterval: 25, cacheTime: 0 })
  const wiring = { client, wallet: createWalletClient({ account, transport }) }
  const request = (method: string, ...params: unknown[]) => client.request({ method, params } as never) // the node's own methods have no types
  await request('anvil_setBalance', account.address, toHex(10n ** 21n))
  await ensureSingletonFactory(wiring)
  const call = (to: Address, abi: Abi, functionName: string, args: unknown[], value = 0n) =>
    mined(wiring, functionName, { to, data: encodeFunctionData({ abi, functionName, args }), value })
  const create = (name: string, ...args: unknown[]) => ensureDeployed(wiring, name, ownArtifact(name), args)
  return { ...wiring, chainId, request, call, create, stop: node.stop }
}

async function expectRefusal(attempt: Promise<unknown>, reason: string) {
  expect(await attempt.then(() => 'no refusal', String)).to.include(reason)
}

describe("an outbox and a mirror on Hyperlane's mailboxes (deep)", function () {
  this.bail(true)
  let home: Awaited<ReturnType<typeof startChain>>
  let away: typeof home
  let bridge: Awaited<ReturnType<typeof deployHyperlane>>
  let registry: Address
  let pair: Awaited<ReturnType<typeof deployPair>>
  const operators = committeeOf('operator')
  let windowEnd: number

  const now = async () => Number((await home.client.getBlock()).timestamp)

  async function pass(seconds: number) {
    for (const chain of [home, away]) {
      await chain.request('evm_increaseTime', seconds)
      await chain.request('evm_mine')
    }
  }

  async function deployPair(securityModule: Address) {
    const route = {
      home: { chainId: home.chainId, domain: bridge.homeDomain, mailbox: bridge.homeMailbox },
      destination: { chainId: away.chainId, domain: bridge.domain, mailbox: bridge.mailbox },
      registry,
      securityModule,
      firstCommittee: keccak256(
        encodeAbiParameters([{ type: 'address[]' }, { type: 'uint8' }], [addressesOf(operators), 3]),
      ),
      feeds: [FEED],
    }
    const mirror = await away.create('EvidenceMirror', route, placed(ownArtifact('EvidenceOutbox'), [route]).address)
    const feed = await away.create('FeedAggregator', mirror, SPECIFICATION, DAY, DAY, 30 * DAY, 1, false, 'rain')
    return { outbox: await home.create('EvidenceOutbox', route), mirror, feed }
  }

  /** Anchors a value for the one window, and lets it become final. */
  async function finalize(value: bigint) {
    const sequence = await now()
    const aepId = keccak256(toHex(sequence))
    const read = { address: registry, abi: windowRegistryAbi } as const
    const version = await home.client.readContract({ ...read, functionName: 'currentConfigVersion' })
    const header = encodePacked(
      ['int64', 'uint40', 'uint40', 'uint32', 'uint8', 'uint8', 'uint32', 'uint32'],
      [value, windowEnd - DAY, windowEnd, sequence, 3, 0, version, 0b0111],
    )
    const report = [FEED, aepId, zeroHash, header] as const
    const hash = await home.client.readContract({ ...read, functionName: 'reportDigest', args: report })
    const sign = async (key: PrivateKeyAccount) =>
      serializeCompactSignature(signatureToCompactSignature(parseSignature(await key.sign({ hash }))))
    const signatures = await Promise.all(operators.map((key, i) => (i < 3 ? sign(key) : key.address)))
    await home.call(registry, windowRegistryAbi, 'anchor', [...report, concat(signatures)])
    await pass(DAY)
    return aepId
  }

  async function send(aepId: Hex, value = FEE_WEI) {
    const receipt = await home.call(pair.outbox, evidenceOutboxAbi, 'send', [aepId], value)
    const [sent] = parseEventLogs({ abi: evidenceOutboxAbi, logs: receipt.logs })
    const message = (await dispatched(home.client, bridge.homeMailbox)).at(-1)
    return { body: sent?.args.entry ?? expect.fail('no entry'), message: message ?? expect.fail('no message'), receipt }
  }

  async function accept(body: Hex, keys = operators) {
    const witness = {
      domain: { name: 'Nexus Mirror', version: '1', chainId: away.chainId, verifyingContract: pair.mirror },
      types: {
        Witness: [
          { name: 'homeChainId', type: 'uint256' },
          { name: 'outbox', type: 'address' },
          { name: 'entryHash', type: 'bytes32' },
        ],
      },
      primaryType: 'Witness',
      message: { homeChainId: BigInt(home.chainId), outbox: pair.outbox, entryHash: keccak256(body) },
    } as const
    const signatures = await Promise.all(keys.map((key, i) => (i > 0 ? key.signTypedData(witness) : ('0x' as const))))
    const args = [body, addressesOf(keys), 3, signatures] as const
    await away.client.simulateContract({ address: pair.mirror, abi: evidenceMirrorAbi, functionName: 'accept', args })
    await away.call(pair.mirror, evidenceMirrorAbi, 'accept', [...args])
  }

  const answer = () =>
    away.client.readContract({
      address: pair.feed,
      abi: [...feedAggregatorAbi, ...evidenceMirrorAbi],
      functionName: 'latestAnswer',
    })

  before(async () => {
    home = await startChain(31_337)
    away = await startChain(100)
    bridge = await deployHyperlane(home, away, [7_001, 7_002]) // not the chains' IDs, so that a mix-up fails
    registry = await home.create('WindowRegistry', await home.create('AccessManager', account.address), DAY)
    const keyHashes = operators.map(() => zeroHash)
    await home.call(registry, windowRegistryAbi, 'announceConfiguration', [addressesOf(operators), keyHashes, 3, 0])
    windowEnd = await now()
    pair = await deployPair(zeroAddress)
  })
  after(async () => {
    await home?.stop()
    await away?.stop()
  })

  let first: Awaited<ReturnType<typeof send>>

  it("pays the protocol's fee and the delivery's gas, and gets the rest back", async () => {
    const aepId = await finalize(315n)
    const outbox = { address: pair.outbox, abi: evidenceOutboxAbi } as const
    expect(await home.client.readContract({ ...outbox, functionName: 'quote', args: [aepId] })).to.equal(FEE_WEI)
    const before = await home.client.getBalance(account)
    first = await send(aepId, 3n * FEE_WEI)
    const { gasUsed, effectiveGasPrice } = first.receipt
    expect(before - (await home.client.getBalance(account))).to.equal(gasUsed * effectiveGasPrice + FEE_WEI)
    expect(await home.client.getBalance({ address: pair.outbox })).to.equal(0n)
  })

  it('needs two of three validators, and the quorum', async () => {
    const { body, message } = first
    await expectRefusal(accept(body), 'Mirror_NotBridged')
    const short = await bridge.prove(message, [...validators.slice(0, 1), keyOf('no validator')])
    await expectRefusal(deliver(away, bridge.mailbox, message, short), '!threshold')
    const proof = await bridge.prove(message, validators.slice(1))
    const altered = message.replace(toHex(315, { size: 32 }).slice(2), zeroHash.slice(2)) as Hex // still hex
    await expectRefusal(deliver(away, bridge.mailbox, altered, proof), '!threshold')

    const { gasUsed } = await deliver(away, bridge.mailbox, message, proof)
    expect(Number(gasUsed), 'the gas that the fee has bought').to.be.below(Number(OVERHEAD_GAS) + 150_000)
    await expectRefusal(answer(), 'Evidence_UnknownFeed')
    await expectRefusal(accept(body, committeeOf('friend of the validators')), 'Mirror_OtherCommittee')
    await accept(body)
    expect(await answer()).to.equal(315n)
  })

  it('tells a served route from one on which the mailbox takes a message that nobody carries', async () => {
    const simulateOn =
      ({ client }: typeof home): Simulate =>
      async calls =>
        tryMulticall({ client }, { number: await client.getBlockNumber() }, calls)
    const quote = (domain: number) => quoteBridge(simulateOn(home), bridge.homeMailbox, domain)
    expect(await quote(bridge.domain)).to.deep.equal({ kind: 'prepaid', feeWei: FEE_WEI })
    const unserved = await quote(bridge.domain + 1)
    expect(unserved).to.include({ kind: 'unserved' }).and.property('cause').include('has no route')

    const { mailbox, homeDomain, domain } = bridge
    const securityModule = await deployDefaultModule(away, homeDomain)
    const refuses = (changes: object) => refusesOrigin(simulateOn(away), { mailbox, homeDomain, domain, ...changes })
    expect(await refuses({})).to.equal(false)
    expect(await refuses({ securityModule })).to.equal(false)
    expect(await refuses({ securityModule, homeDomain: homeDomain + 1 })).to.equal(true)
    expect(await isSecurityModule(simulateOn(away), securityModule)).to.equal(true)
    expect(await isSecurityModule(simulateOn(away), mailbox)).to.equal(false)
  })

  it("asks the route's own security module in place of the mailbox's default", async () => {
    const own = validatorsOf('own validator')
    pair = await deployPair(await deployMultisig(away, own))
    const { body, message } = await send(await finalize(15n))
    await expectRefusal(bridge.relay(), '!threshold')
    await deliver(away, bridge.mailbox, message, await bridge.prove(message, own.slice(0, 2)))
    await accept(body)
    expect(await answer()).to.equal(15n)
  })
})

describeJourney("a network's mirror through Hyperlane (deep)", async (home, away) => ({
  ...(await deployHyperlane(home, away)),
  feeWei: FEE_WEI,
}))
