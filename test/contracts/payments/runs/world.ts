import type { HardhatEthersSigner } from '@nomicfoundation/hardhat-ethers/types'
import { AbiCoder, concat, encodeBytes32String, keccak256, ZeroHash } from 'ethers'
import { deployWith, measure, open as openPool, people, whole } from '../../cover/world.ts'
import { leafHash, pathOf, rootOf } from '../../evidence/tree.ts'
import { anchor, CHALLENGE, DAY, ethers, hash, networkHelpers } from '../../evidence/world.ts'
import { people as payers } from '../world.ts'

export const { time, loadFixture } = networkHelpers
export const { initiator, approver, provider } = await payers()
export const { alice: investor, carol: sponsor, buyer: seller, stranger } = await people()
export const officers = { initiator: initiator.address, approver: approver.address }

const coder = AbiCoder.defaultAbiCoder()
const ROOT = 'tuple(bytes32 hash,uint128 total,uint32 count)'
const SOURCES =
  'tuple(bytes32 id,bytes32 previous,uint128 assets,uint128 receivedAssets,uint256 coverId,uint128 coverAssets)[]'
const VERDICT = 'tuple(uint128 paidAssets,uint128 returnedAssets,uint128 deniedAssets,bytes32 states)'

/** A run as its officers sign it, written out here once more. */
const runTypes = {
  Run: Object.entries({
    initiator: 'address',
    approver: 'address',
    provider: 'address',
    asset: 'address',
    assets: 'uint128',
    amount: 'uint128',
    currency: 'bytes3',
    rail: 'bytes32',
    count: 'uint32',
    lines: 'bytes32',
    sources: 'bytes32',
    sendBy: 'uint40',
    answerBy: 'uint40',
  }).map(([name, type]) => ({ name, type })),
}

export interface Root {
  hash: string
  total: bigint
  count: number
}

export interface Source {
  id: string
  previous: string
  assets: bigint
  receivedAssets: bigint
  coverId: bigint
  coverAssets: bigint
}

let serial = 0
/** The contract never opens a list, so any new hash serves. */
export const newRoot = (total: bigint, count = 1): Root => ({ hash: hash(`list ${++serial}`), total, count })
export const sumOf = (items: readonly { assets: bigint }[]) => items.reduce((sum, { assets }) => sum + assets, 0n)
export const recipientIdOf = (id: string) =>
  keccak256(coder.encode(['address', 'address', 'bytes32'], [initiator.address, approver.address, id]))

/** The real registry and pools, and a provider with a balance of 10,000. */
export async function deployRuns(decimals = 6, hostileToken?: string) {
  const w = await (hostileToken ? deployWith(hostileToken) : deployWith('TestStablecoin', 'Dollar', 'USD', decimals))
  const commons = await ethers.deployContract('TestCommonsInflow')
  const runs = await ethers.deployContract('PayoutRuns', [w.registry, commons, w.pools])
  const one = 10n ** BigInt(decimals)
  await w.token.connect(investor).approve(runs, ethers.MaxUint256)
  await runs.connect(investor).deposit(w.token, provider, 10_000n * one)
  const domain = { ...w.evidence.domain, name: 'Nexus Payout Runs', verifyingContract: await runs.getAddress() }
  return { ...w, commons, runs, asProvider: runs.connect(provider), one, domain }
}
export type Runs = Awaited<ReturnType<typeof deployRuns>>

export async function groupOf(w: Runs, coverId: bigint) {
  const id = keccak256(coder.encode(['string', 'address', 'uint256'], ['Nexus group', seller.address, coverId]))
  const groupId = recipientIdOf(id)
  return { ...officers, seller: seller.address, coverId, id, groupId, account: await w.runs.accountOf(groupId) }
}
export type Group = Awaited<ReturnType<typeof groupOf>>

/** A pool on sale, with two offers. The sponsor pays half of the second one's premium. */
export async function deployOnSale(decimals = 6, hostileToken?: string) {
  const w = await deployRuns(decimals, hostileToken)
  const offers = [
    { documentHash: ZeroHash, sponsor: ethers.ZeroAddress, subsidyBps: 0 },
    { documentHash: ZeroHash, sponsor: sponsor.address, subsidyBps: 5_000 },
  ]
  const { junior: poolId } = await openPool(w, [{}, {}], {}, { offers })
  await w.pools.connect(investor).deposit(poolId, 1_000_000n * w.one, investor)
  await w.pools.connect(sponsor).fundSubsidy(poolId + 3n, seller, 1_000n * w.one)
  await time.increaseTo(w.startsAt)
  return { ...w, poolId, group: await groupOf(w, poolId + 2n), subsidised: await groupOf(w, poolId + 3n) }
}
export const onSale = () => deployOnSale()

/** The group has insured 2,000, and 1,000 wait for it in the pool. */
export async function afterDrought() {
  const w = await loadFixture(onSale)
  await sell(w, w.group, newRoot(whole(2_000), 10))
  await measure(w, w.group.coverId, 500n)
  return w
}

export const enrolmentOf = (members: Root) =>
  coder.encode(['address', 'address', ROOT], [initiator.address, approver.address, members])

/** Buys and enrols in one transaction. */
export function sell(w: Runs, { coverId, account }: Group, members: Root, bought = members.total) {
  const pools = w.pools.interface
  return w.pools
    .connect(seller)
    .multicall([
      pools.encodeFunctionData('buy', [coverId, bought, account]),
      pools.encodeFunctionData('safeTransferFrom', [seller.address, w.runs.target, coverId, 0, enrolmentOf(members)]),
    ])
}

/** As a desk that has read the chain names it. @param from a group, or the `id` of another recipient */
export async function sourceOf(w: Runs, from: Group | string, assets: bigint): Promise<Source> {
  const id = typeof from === 'string' ? from : from.id
  const previous = await w.runs.lastRunOf(recipientIdOf(id), w.token)
  if (typeof from === 'string') return { id, previous, assets, receivedAssets: assets, coverId: 0n, coverAssets: 0n }
  const { receivedAssets, coverAssets } = await w.runs.groupOf(from)
  return { id, previous, assets, receivedAssets, coverId: from.coverId, coverAssets }
}

/** Its deadlines lie half a day from all whole days, by which tests move the clock. */
export async function draft(w: Runs, sources: Source[], changes: object = {}) {
  const sendBy = (await time.latest()) + 2.5 * DAY
  const run = {
    ...officers,
    provider: provider.address,
    asset: await w.token.getAddress(),
    assets: sumOf(sources),
    amount: 12_950_000n,
    currency: '0x4b4553', // KES
    rail: encodeBytes32String('mobile'),
    count: 10,
    lines: hash(`lines ${++serial}`),
    sources: keccak256(coder.encode([SOURCES], [sources])),
    sendBy,
    answerBy: sendBy + 14 * DAY,
    ...changes,
  }
  return { run, sources, runId: ethers.TypedDataEncoder.hash(w.domain, runTypes, run) }
}
export type Draft = Awaited<ReturnType<typeof draft>>

export const signatureOf = (w: Runs, { run }: Draft, officer: HardhatEthersSigner) =>
  officer.signTypedData(w.domain, runTypes, run)

export const open = async (w: Runs, one: Draft, first = initiator, second = approver) =>
  w.runs.open(one.run, one.sources, await signatureOf(w, one, first), await signatureOf(w, one, second))

export async function opened(w: Runs, from: Group | string, assets: bigint): Promise<Draft> {
  const one = await draft(w, [await sourceOf(w, from, assets)])
  await open(w, one)
  return one
}

export interface Finding {
  paid?: bigint
  returned?: bigint
  denied?: bigint
}

/** Anchors a pack with one verdict. @returns the arguments of `answer` */
export async function signVerdict(w: Runs, { run, runId }: Draft, finding: Finding, report: object = {}) {
  const { paid = 0n, returned = 0n, denied = 0n } = finding
  const verdict = { paidAssets: paid, returnedAssets: returned, deniedAssets: denied, states: hash('states') }
  const salt = hash(`salt ${++serial}`)
  const contents = [hash('the index claim'), concat([runId, coder.encode([VERDICT], [verdict])])]
  const hashes = contents.map(content => leafHash({ salt, content }))
  const [aepId, to, feedId] = [rootOf(hashes), await time.latest(), await w.runs.feedOf(provider)]
  const pack = { feedId, aepRoot: aepId, value: 1n, from: to - DAY, to, sequence: serial }
  await anchor(w.evidence, { ...w.evidence.report, ...pack, ...report })
  return [run, verdict, { aepId, salt, index: 1, size: 2, proof: pathOf(1, hashes) }] as const
}

/** Signs a verdict, waits until it is final, and applies it. */
export async function answer(w: Runs, one: Draft, finding: Finding) {
  const signed = await signVerdict(w, one, finding)
  await time.increase(CHALLENGE)
  return w.runs.answer(...signed)
}
