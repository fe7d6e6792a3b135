import type { Wallet } from 'ethers'
import type {
  EvidenceBonds,
  TestAdvancingCovers,
  TestCommonsInflow,
  TestHarmedCovers,
} from '../../../types/ethers-contracts/index.ts'
import {
  anchor,
  CHALLENGE,
  DAY,
  deploy,
  ethers,
  keyHashesOf,
  networkHelpers,
  operatorsOf,
  type Report,
  roles,
  type World,
} from '../evidence/world.ts'
import { ACCUSE, BOND, empower, packOf, REWARD, signedBy } from './world.ts'

const { time } = networkHelpers
type Signer = Awaited<ReturnType<typeof ethers.getSigners>>[number]
type Content = [string[], string[], number, bigint]

export interface Committee {
  operators: Wallet[]
  quorum: number
  content: Content
  id: string
  configVersion: number
}

export interface Backed extends World {
  bonds: EvidenceBonds
  token: Awaited<ReturnType<typeof deployToken>>
  book: TestHarmedCovers
  /** A second book, which pays during disputes. */
  advancing: TestAdvancingCovers
  commons: TestCommonsInflow
  payer: Signer
  friend: Signer
  /** In force, with all its bonds. */
  committee: Committee
}

const deployToken = () => ethers.deployContract('TestStablecoin', ['Test Dollar', 'TUSD', 6])

/** Posts the bonds of a committee. */
export async function postFor(w: Backed, operators: Wallet[], quorum: number, number: number): Promise<Committee> {
  const content: Content = [operators.map(({ address }) => address), keyHashesOf(operators), quorum, BigInt(number)]
  const id = await w.bonds.committeeIdOf(...content)
  for (const { address } of operators) await w.bonds.connect(w.payer).post(id, address)
  return { operators, quorum, content, id, configVersion: 0 }
}

/** Announces it, and waits until it is in force. */
export async function start(w: Backed, committee: Committee): Promise<Committee> {
  const activeFrom = (await time.latest()) + CHALLENGE + DAY
  await w.bonds.connect((await roles()).curator).announce(...committee.content, activeFrom)
  await time.increaseTo(activeFrom)
  return { ...committee, configVersion: Number(await w.registry.currentConfigVersion()) }
}

/** A registry, bonds and two books. Committee 1 has no bonds; committee 2 has them. */
export async function backed(): Promise<Backed> {
  const world = await deploy(7)
  const token = await deployToken()
  const book = await ethers.deployContract('TestHarmedCovers', [token])
  const advancing = await ethers.deployContract('TestAdvancingCovers', [token])
  const commons = await ethers.deployContract('TestCommonsInflow')
  const settings = { asset: token, bondAssets: BOND, rewardAssets: REWARD, accuseSeconds: ACCUSE }
  const bonds = await ethers.deployContract('EvidenceBonds', [
    world.authority,
    world.registry,
    settings,
    commons,
    [await book.getAddress(), await advancing.getAddress()],
  ] as never)
  await empower(world, bonds as never)
  const [, , , , , , payer, friend] = (await ethers.getSigners()) as [
    Signer,
    Signer,
    Signer,
    Signer,
    Signer,
    Signer,
    Signer,
    Signer,
  ]
  for (const who of [payer, friend]) {
    await token.mint(who, 1_000n * BOND)
    await token.connect(who).approve(bonds, 1_000n * BOND)
  }
  const w = { ...world, bonds, token, book, advancing, commons, payer, friend } as unknown as Backed
  const committee = await start(w, await postFor(w, world.operators, world.quorum, 1))
  return { ...w, committee }
}

export const successor = (w: Backed, seed: number): Promise<Committee> => postFor(w, operatorsOf(7), 5, seed)

let lastSequence = 0

export interface Lie {
  report: Report
  truth: Report
  claim: ReturnType<typeof packOf>['claim']
}

/** A report that says 0 where its pack says 640. */
export function lieBy(w: Backed, committee: Committee = w.committee, over: Partial<Report> = {}): Lie {
  const sequence = ++lastSequence
  const said = {
    ...w.report,
    configVersion: committee.configVersion,
    sequence,
    from: w.report.from + sequence,
    ...over,
  }
  const { root, claim } = packOf(said)
  return { report: { ...said, value: 0n, aepRoot: root }, truth: { ...said, aepRoot: root }, claim }
}

export const anchorBy = (w: Backed, report: Report, { operators, quorum }: Committee = w.committee) =>
  anchor({ ...w, operators, quorum }, report)

/** Proves a lie of some members. */
export const accuse = (
  w: Backed,
  { report, claim }: Lie,
  by: readonly number[],
  { operators }: Committee = w.committee,
) => w.bonds.connect(w.friend).accuseMisstatement(signedBy(w, report, by, operators), claim)

export const statesOf = (w: Backed, { id, operators }: Committee = w.committee): Promise<number[]> =>
  Promise.all(operators.map(async ({ address }) => Number((await w.bonds.bondOf(id, address)).state)))
