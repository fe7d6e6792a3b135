import type { EvidenceBonds, PoolCompensation } from '../../../types/ethers-contracts/index.ts'
import { anchor, keyHashesOf } from '../evidence/world.ts'
import { ACCUSE, BOND, empower, packOf, REWARD, signedBy } from '../staking/world.ts'
import {
  CHALLENGE,
  DAY,
  deploy as deployPools,
  ethers,
  hash,
  networkHelpers,
  people,
  roles,
  type World,
} from './world.ts'

const { time } = networkHelpers

export interface Bonded extends World {
  bonds: EvidenceBonds
  compensation: PoolCompensation
}

/** The same four people, with new bonds. */
export async function startCommittee({ evidence, bonds }: Pick<Bonded, 'evidence' | 'bonds'>, number: bigint) {
  const { buyer } = await people()
  const operators = evidence.operators.map(({ address }) => address)
  const content: [string[], string[], number, bigint] = [
    operators,
    keyHashesOf(evidence.operators),
    evidence.quorum,
    number,
  ]
  const id = await bonds.committeeIdOf(...content)
  for (const operator of operators) await bonds.connect(buyer).post(id, operator)
  const activeFrom = (await time.latest()) + CHALLENGE + DAY
  await bonds.connect((await roles()).curator).announce(...content, activeFrom)
  await time.increaseTo(activeFrom)
}

/** Pools, and bonds that pay for false evidence of their covers, with a committee of four in force. */
export async function deploy(): Promise<Bonded> {
  const w = await deployPools()
  const { evidence } = w
  const { buyer } = await people()
  const compensation = await ethers.deployContract('PoolCompensation', [evidence.authority, w.pools])
  const commons = await ethers.deployContract('TestCommonsInflow')
  const settings = { asset: w.token, bondAssets: BOND, rewardAssets: REWARD, accuseSeconds: ACCUSE }
  const bonds = (await ethers.deployContract('EvidenceBonds', [
    ...[evidence.authority, w.registry, settings, commons, [await compensation.getAddress()]],
  ] as never)) as unknown as EvidenceBonds
  await empower(evidence, bonds as never)
  await w.token.connect(buyer).approve(bonds, 10n * BOND)
  await startCommittee({ evidence, bonds }, 1n)
  return { ...w, bonds, compensation, evidence: { ...evidence, report: { ...evidence.report, configVersion: 2 } } }
}

let lastSequence = 5_000

/** Anchors a value where the pack says another one. @returns what proves it */
export async function anchorLie(w: Bonded, value: bigint, window: { from: number; to: number }) {
  const truth = { ...w.evidence.report, ...window, sequence: ++lastSequence, value: value + 1n }
  const { root, claim } = packOf(truth)
  const report = { ...truth, value, aepRoot: root }
  await anchor(w.evidence, report)
  return { aepId: root, prove: () => w.bonds.accuseMisstatement(signedBy(w.evidence, report, [0, 1, 2]), claim) }
}

export const truth = (w: Bonded, value: bigint, window: { from: number; to: number }) =>
  anchor(w.evidence, { ...w.evidence.report, ...window, value, sequence: ++lastSequence, aepRoot: hash('the truth') })

export const encoded = (packs: { aepId: string; listedAt: bigint }[]) =>
  ethers.AbiCoder.defaultAbiCoder().encode(['tuple(bytes32 aepId,uint40 listedAt)[]'], [packs])
