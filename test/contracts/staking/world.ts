import { type Wallet, ZeroAddress } from 'ethers'
import type { OperatorBonds, TestCommonsInflow, TestStablecoin } from '../../../types/ethers-contracts/index.ts'
import { leafHash, pathOf, rootOf } from '../evidence/tree.ts'
import {
  bitmapOf,
  CHALLENGE,
  DAY,
  deploy,
  digestOf,
  ethers,
  hash,
  headerOf,
  keyHashesOf,
  networkHelpers,
  operatorsOf,
  type Report,
  roles,
  signOf,
  type World,
} from '../evidence/world.ts'

const { time } = networkHelpers
export const BOND = 10_000n * 10n ** 6n
export const REWARD = 20n * 10n ** 6n
export const ACCUSE = 30 * DAY
export const LIABILITY = CHALLENGE + 28 * DAY + ACCUSE
export const BondState = { none: 0n, posted: 1n, slashed: 2n, returned: 3n } as const

export interface Bonds {
  bonds: OperatorBonds
  token: TestStablecoin
  commons: TestCommonsInflow
  payer: Awaited<ReturnType<typeof ethers.getSigners>>[number]
  accuser: Awaited<ReturnType<typeof ethers.getSigners>>[number]
  /** Operators in their order, with the post-quantum key hashes, the quorum and a number. */
  content: [string[], string[], number, bigint]
  id: string
}
export type Bonded = World & Bonds

const BONDS_ROLE = 15n
const COURT_ROLE = 16n

/** Gives a contract for bonds what it needs of a registry, and its callers their roles. */
export async function empower(w: World, bonds: OperatorBonds): Promise<void> {
  const { curator, adjudicator } = await roles()
  const selectorsOf = (contract: { interface: { getFunction(name: never): { selector: string } } }, names: string[]) =>
    names.map(name => contract.interface.getFunction(name as never).selector)
  const grants = [
    [w.registry, ['announceConfiguration', 'setClosed', 'voidMisstated'], BONDS_ROLE, bonds],
    [w.registry, ['markFalse', 'discredit', 'holdCommittee', 'liftHold'], BONDS_ROLE, bonds],
    [bonds, ['announce'], 14n, curator],
    [bonds, ['declareCulpable'], COURT_ROLE, adjudicator],
  ] as const
  for (const [target, names, role, holder] of grants) {
    await w.authority.setTargetFunctionRole(target, selectorsOf(target as never, [...names]), role)
    await w.authority.grantRole(role, holder, 0)
  }
}

export async function deployBonds(
  w: World,
  token: TestStablecoin,
  losses: string = ZeroAddress,
  [bondAssets, rewardAssets] = [BOND, REWARD],
) {
  const commons = await ethers.deployContract('TestCommonsInflow')
  const settings = { asset: token, bondAssets, rewardAssets, accuseSeconds: ACCUSE }
  const bonds = await ethers.deployContract('OperatorBonds', [
    ...[w.authority, w.registry, settings, commons, losses],
  ] as never)
  await empower(w, bonds)
  return { bonds, commons }
}

/** The operators of a registry, whose bonds somebody has paid, not announced yet. */
export async function postAll(w: World, token: TestStablecoin, losses?: string): Promise<Bonds> {
  const { bonds, commons } = await deployBonds(w, token, losses)
  const [, , , , , , payer, accuser] = await ethers.getSigners()
  if (!payer || !accuser) throw new Error('too few accounts')
  const content: Bonded['content'] = [w.operators.map(o => o.address), keyHashesOf(w.operators), w.quorum, 1n]
  const id = await bonds.committeeIdOf(...content)
  await token.mint(payer, 100n * BOND)
  await token.connect(payer).approve(bonds, 100n * BOND)
  for (const { address } of w.operators) await bonds.connect(payer).post(id, address)
  return { bonds, token, commons, payer, accuser, content, id }
}

export async function posted(): Promise<Bonded> {
  const world = await deploy(7)
  const token = await ethers.deployContract('TestStablecoin', ['Test Dollar', 'TUSD', 6])
  return { ...world, ...(await postAll(world, token)) }
}

export const announce = async (w: Bonds, activeFrom?: number) =>
  w.bonds
    .connect((await roles()).curator)
    .announce(...w.content, activeFrom ?? (await time.latest()) + CHALLENGE + DAY / 24)

/** And in force. */
export async function inForce(): Promise<Bonded> {
  const w = await posted()
  const activeFrom = (await time.latest()) + CHALLENGE + DAY
  await announce(w, activeFrom)
  await time.increaseTo(activeFrom)
  return w
}

/** Another committee of this size, without bonds, which takes over from the present one. */
export async function succeed(w: Bonded, activeFrom: number, size = 4) {
  const operators = operatorsOf(size)
  const pqKeyHashes = keyHashesOf(operators)
  const content = [operators.map(o => o.address), pqKeyHashes, 3, BigInt(activeFrom)] as const
  const id = await w.bonds.committeeIdOf(...content)
  for (const { address } of operators) await w.bonds.connect(w.payer).post(id, address)
  await w.bonds.connect((await roles()).curator).announce(...content, activeFrom)
  return { operators, id }
}

/** A pack's leaf about its index, among other leaves. */
export function packOf(report: Report, over: Partial<Report> = {}) {
  const { feedId, value, from, to, eql, flags } = { ...report, ...over }
  const content = ethers.solidityPacked(
    ['bytes32', 'int64', 'uint64', 'uint64', 'uint8', 'uint8'],
    [feedId, value, from, to, eql, flags],
  )
  const leaves = [
    { salt: hash('a'), content: hash('a file') },
    { salt: hash('b'), content },
    { salt: hash('c'), content: hash('another') },
  ]
  const hashes = leaves.map(leafHash)
  const claim = { content, salt: hash('b'), index: 1, size: leaves.length, proof: pathOf(1, hashes) }
  return { root: rootOf(hashes), claim }
}

export const signedBy = (w: World, report: Report, by: readonly number[], signers?: readonly Wallet[]) => ({
  feedId: report.feedId,
  aepId: report.aepRoot,
  receiptsRoot: report.receiptsRoot,
  header: headerOf(report, bitmapOf([])),
  signatures: ethers.concat(by.map(i => signOf((signers ?? w.operators)[i] as Wallet, digestOf(w.domain, report)))),
})

/** A report of the bonded committee whose pack says 640 where the report says 0. */
export function lieOf(w: World) {
  const truth = { ...w.report, configVersion: 2 }
  const { root, claim } = packOf(truth)
  return { report: { ...truth, value: 0n, aepRoot: root }, truth: { ...truth, aepRoot: root }, claim }
}
