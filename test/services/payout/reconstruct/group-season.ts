/**
 * A cover that pays 75 %, on real contracts and evidence. In dollars:
 * - A group holds 300: Akinyi 100 and a top-up of 20, Baraka 40, Chebet 80, and 60 that a stranger added.
 * - A wallet holds 100. A list holds 40, of which Dalia has a third.
 * - The first run pays Akinyi 50 of her 90, and Dalia 10. Baraka's 30 are refused, and Chebet's 60 are confirmed and then reversed.
 * - The second pays Akinyi's 40 and Baraka's 30.
 */
import { once } from 'node:events'
import { mkdirSync, readFile, readFileSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import path from 'node:path'
import { coverPoolsAbi } from '@nexus/chain/abi/CoverPools'
import { payoutRunsAbi } from '@nexus/chain/abi/PayoutRuns'
import { windowRegistryAbi } from '@nexus/chain/abi/WindowRegistry'
import type { Manifest } from '@nexus/chain/manifest'
import { INDEX_CLAIM, publicPackSecret, sealLeaves } from '@nexus/evidence/aep/leaves'
import { merkleRoot } from '@nexus/evidence/aep/merkle'
import { packHeader, reportDigest } from '@nexus/kit/report'
import { receiptCodeOf } from '@nexus/payments/formats/orders/receipt-code'
import { type Account, accounts } from '@nexus/practice/local/accounts'
import { expect } from 'chai'
import { SigningKey } from 'ethers'
import {
  type Abi,
  concatHex,
  erc20Abi,
  getAddress,
  type Hex,
  hexToBytes,
  sha256,
  stringToHex,
  toHex,
  zeroHash,
} from 'viem'
import { privateKeyToAccount } from 'viem/accounts'
import { type BuiltRun, buildRun } from '../../../../services/cover/src/runs/build.ts'
import { enrolCall, openCall } from '../../../../services/cover/src/runs/calls.ts'
import {
  buildMembers,
  buildReturns,
  LINES,
  type LineState,
  type NewLine,
} from '../../../../services/cover/src/runs/formats.ts'
import { accountOf, coverGroupId, type Origin, sourceIdOf } from '../../../../services/cover/src/runs/groups.ts'
import { type List, type ListRoot, recordsOf } from '../../../../services/cover/src/runs/list.ts'
import { orderIdOf } from '../../../../services/cover/src/runs/order.ts'
import { runsOf } from '../../../../services/cover/src/runs/reader.ts'
import { markRail } from '../../../../services/cover/src/runs/rule.ts'
import { runTypedData, toOrder } from '../../../../services/cover/src/runs/run.ts'
import { readLists } from '../../../../services/cover/src/runs/stores.ts'
import { buildVerdict, verdictLeaf } from '../../../../services/cover/src/runs/verdict.ts'
import { CHAIN_ID, startChain, type World } from './fixture.ts'
import { settlingModule } from './module.ts'
import { offerOf } from './offer.ts'

const DAY = 86_400
const { sponsor: seller, keeper, underwriter } = accounts
const [wallet, initiator, approver] = accounts.holders
const officers = { initiator: initiator.address, approver: approver.address }
const dollars = (amount: number) => BigInt(amount) * 1_000_000n
const share = (name: string, amount: number) => ({ member: sha256(stringToHex(name)), assets: dollars(amount) })

const caller =
  ({ rpc }: World, address: Hex, abi: Abi, from: Account = seller) =>
  (functionName: string, ...args: unknown[]) =>
    rpc.send(from, { address, abi, functionName, args })

/** An operator's public store: a folder of files. */
async function serveStore(folder: string) {
  const hidden = new Set<string>()
  const server = createServer(({ url = '' }, response) =>
    readFile(path.join(folder, url), (error, bytes) => {
      const isThere = !error && !hidden.has(path.basename(url))
      response.writeHead(isThere ? 200 : 404, { 'access-control-allow-origin': '*' }).end(isThere ? bytes : '')
    }),
  )
  await once(server.listen(0, '127.0.0.1').unref(), 'listening')
  mkdirSync(path.join(folder, 'lists'))
  function publish({ root, head, chunks }: List) {
    for (const blob of [head, ...chunks]) writeFileSync(path.join(folder, 'lists', sha256(blob)), blob)
    return root
  }
  return { server, folder, hidden, publish, url: `http://127.0.0.1:${(server.address() as AddressInfo).port}` } // it listens on TCP
}

/** Anchors one claim, and waits until it is final. @returns its proof */
async function anchorClaim(world: World, feedId: Hex, sequence: number, claim: Hex) {
  const to = await world.clock.nowSeconds()
  const window = { from: to - DAY, to }
  const [leaf = expect.fail()] = sealLeaves(
    new Map([[INDEX_CLAIM, hexToBytes(claim)]]),
    publicPackSecret(feedId, window, sequence),
  )
  const aepRoot = toHex(merkleRoot([leaf.hash]))
  const report = {
    ...window,
    feedId,
    aepRoot,
    sequence,
    value: 1n,
    eql: 1,
    flags: 0,
    receiptsRoot: zeroHash,
    configVersion: 1,
  }
  const digest = reportDigest(CHAIN_ID, world.registry, report)
  const signed = accounts.operators
    .slice(0, 4)
    .map(({ privateKey, address }, n) =>
      n < 3 ? (new SigningKey(privateKey).sign(digest).compactSerialized as Hex) : address,
    )
  await caller(world, world.registry, windowRegistryAbi)(
    'anchor',
    feedId,
    aepRoot,
    zeroHash,
    packHeader(report, 0b111),
    concatHex(signed),
  )
  await world.clock.moveBy(world.challengeSeconds)
  return { aepId: aepRoot, salt: toHex(leaf.salt), index: 0n, size: 1n, proof: [] }
}

type Publish = () => ReturnType<typeof offerOf>

async function openPool(world: World, publishOffer: Publish) {
  const { rpc, asset, registry, clock } = world
  const coverPools = world.deployed['Local#CoverPools'] ?? expect.fail()
  const { abi, bytecode } = JSON.parse(readFileSync('services/chain/generated/artifacts/PayoutRuns.json', 'utf8'))
  const hash = await rpc
    .walletOf(accounts.deployer)
    .deployContract({ abi, bytecode, args: [registry, keeper.address, coverPools] })
  const payoutRuns = getAddress((await rpc.client.waitForTransactionReceipt({ hash })).contractAddress ?? '')
  await world.open()
  await world.mint(seller.address, dollars(9_000))
  for (const spender of [coverPools, payoutRuns])
    await caller(world, asset, erc20Abi)('approve', spender, dollars(9_000))
  const offers = [await publishOffer()]
  const startsAt = (await clock.nowSeconds()) + DAY
  const terms = {
    asset,
    manager: underwriter.address,
    isManagerSeller: false,
    startsAt,
    seniorPerJunior: 0,
    juniorPremiumPercent: 100,
    offers,
  }
  const poolId = await rpc.client.readContract({
    address: coverPools,
    abi: coverPoolsAbi,
    functionName: 'poolIdOf',
    args: [terms as never],
  })
  await caller(world, coverPools, coverPoolsAbi, underwriter)('open', terms)
  await caller(world, coverPools, coverPoolsAbi)('deposit', poolId, dollars(1_000), seller.address)
  await clock.moveTo(startsAt)
  return { coverPools, payoutRuns, pool: toHex(poolId, { size: 32 }), cover: toHex(poolId + 2n, { size: 32 }) }
}

/** Opens a pool of one offer, for a seller that is also its group's provider. */
export async function openGroup(world: World, publishOffer: Publish) {
  const { rpc, asset, registry } = world
  const { client } = rpc
  const store = await serveStore(path.dirname(world.store))
  const contracts = await openPool(world, publishOffer)
  const { coverPools, payoutRuns, cover } = contracts
  const [onPools, onRuns] = [caller(world, coverPools, coverPoolsAbi), caller(world, payoutRuns, payoutRunsAbi)]
  const manifest: Manifest = {
    chainId: CHAIN_ID,
    genesis: (await client.getBlock({ blockNumber: 0n })).hash,
    deployedAtBlock: 0,
    accessManager: world.access,
    registry,
    termsStore: world.termsStore,
    pools: {},
    assets: { nxUSD: asset },
    contracts: { CoverPools: coverPools },
    payoutRuns,
    publicStores: [store.url],
    listStores: [store.url],
  }
  const reader = runsOf({ client, manifest }, readLists(manifest))
  const group: Origin = { kind: 'cover', id: coverGroupId(seller.address, cover) }
  const enrol = (root: ListRoot) =>
    rpc.send(seller, enrolCall(contracts, { ...officers, seller: seller.address, cover }, root))
  await onRuns('deposit', asset, seller.address, dollars(1_000))

  let rail = stringToHex('phone', { size: 32 })
  function markRuns(): void {
    rail = markRail(rail)
  }

  /** Opens and takes a run, whether it is right or not. */
  async function openRun(origins: Origin[], lines: NewLine[], currency: string) {
    const sendBy = (await world.clock.nowSeconds()) + DAY
    const terms = {
      ...officers,
      asset,
      provider: seller.address,
      currency: stringToHex(currency),
      rail,
      sendBy,
      answerBy: sendBy + 20 * DAY,
    }
    const built = await buildRun(await reader.read(), terms, origins, lines)
    store.publish(built.list)
    const sign = ({ privateKey }: Account) =>
      privateKeyToAccount(privateKey).signTypedData(runTypedData(CHAIN_ID, payoutRuns, built.run))
    const tx = await rpc.send(
      keeper,
      openCall(payoutRuns, built, { initiator: await sign(initiator), approver: await sign(approver) }),
    )
    const { blockNumber } = await client.getTransactionReceipt({ hash: tx })
    await onRuns('take', built.run)
    const orderId = (n: number) =>
      orderIdOf(CHAIN_ID, payoutRuns, toOrder(built.run, [...recordsOf(LINES, built.list)][n] ?? expect.fail()))
    return { ...built, tx, orderId, code: (n: number) => receiptCodeOf(blockNumber, orderId(n), n) }
  }

  let sequence = 0
  async function confirm({ runId, run }: BuiltRun, finding: LineState = 'paid'): Promise<Hex> {
    const { verdict, list: states } = await buildVerdict(
      await runsOf({ client, manifest }, readLists(manifest)).read(),
      runId,
      () => finding,
    )
    const feedId = await client.readContract({
      address: payoutRuns,
      abi: payoutRunsAbi,
      functionName: 'feedOf',
      args: [seller.address],
    })
    await onRuns('answer', run, verdict, await anchorClaim(world, feedId, ++sequence, verdictLeaf(runId, verdict)))
    return store.publish(states).hash
  }

  async function stop(): Promise<void> {
    store.server.close()
    await world.stop()
  }
  const payer = { ...officers, asset }
  return {
    ...contracts,
    manifest,
    store,
    reader,
    payer,
    group,
    onPools,
    onRuns,
    enrol,
    openRun,
    markRuns,
    confirm,
    stop,
  }
}

export async function playGroupSeason({ isDurable = false } = {}) {
  const world = await startChain(settlingModule, undefined, undefined, undefined, isDurable)
  const {
    rpc: { client },
    registry,
  } = world
  const { payoutRuns, pool, cover, manifest, store, group, onPools, onRuns, enrol, openRun, markRuns, confirm, stop } =
    await openGroup(world, () => offerOf(world, world.terms('0', '60')))
  const listOf = (...members: ReturnType<typeof share>[]) => store.publish(buildMembers(zeroHash, members))
  const batches = [
    listOf(share('Akinyi', 100), share('Baraka', 40), share('Chebet', 80)),
    listOf(share('Akinyi', 20)),
  ] as const
  const list: Origin = { kind: 'list', id: listOf(share('Dalia', 1), share('Esi', 2)).hash }
  const [groupAccount, listAccount] = [group, list].map(one =>
    accountOf(payoutRuns, { ...officers, id: sourceIdOf(one) }),
  )
  for (const root of batches) await enrol(root)
  await onPools('buy', cover, dollars(60), groupAccount)
  await onPools('buy', cover, dollars(40), listAccount)
  await onPools('buy', cover, dollars(100), wallet.address)
  await world.anchor()
  const listed = await client.getContractEvents({
    address: registry,
    abi: windowRegistryAbi,
    eventName: 'PackListed',
    fromBlock: 0n,
  })
  await onPools(
    'settle',
    cover,
    listed.map(({ args }) => args),
  )
  await onPools('collect', cover, wallet.address, wallet.address)
  const listPayout = await onPools('collect', cover, listAccount, listAccount)

  function order(...wanted: [name: string, dollars: number, replaces?: Hex][]) {
    const lines = wanted.map(([name, amount, replaces = zeroHash]) => ({
      ...share(name, amount),
      origin: (['Dalia', 'Esi'].includes(name) ? list : group).id,
      payee: zeroHash,
      amount: BigInt(amount) * 12_500n,
      reference: 0,
      replaces,
    }))
    return openRun([group, list], lines, 'KES')
  }

  const first = await order(['Akinyi', 50], ['Baraka', 30], ['Chebet', 60], ['Dalia', 10])
  const returnOf = (number: number, amount: number) =>
    store.publish(buildReturns(first.runId, [{ number, assets: dollars(amount) }]))
  const [refusal, reversal] = [returnOf(1, 30), returnOf(2, 60)]
  await onRuns('giveBack', first.run, refusal, 0n, 0n)
  await confirm(first)
  await onRuns('giveBack', first.run, reversal, dollars(60), dollars(30))
  const second = await order(['Akinyi', 40], ['Baraka', 30, first.orderId(1)])
  const lists = {
    topUp: batches[1].hash,
    refusal: refusal.hash,
    reversal: reversal.hash,
    verdict: await confirm(second),
  }
  return {
    rpcUrl: world.url,
    client,
    manifest,
    store,
    pool,
    listAccount,
    listPayout,
    first,
    second,
    lists,
    order,
    confirm,
    onRuns,
    markRuns,
    stop,
  }
}
export type GroupSeason = Awaited<ReturnType<typeof playGroupSeason>>
