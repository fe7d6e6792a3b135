import type { Wallet } from 'ethers'
import { CHALLENGE, keyHashesOf, type Report, roles } from '../evidence/world.ts'
import { ACCUSE, BOND, empower, REWARD } from '../staking/world.ts'
import {
  anchor,
  commitmentFor,
  DAY,
  deploy,
  ethers,
  hash,
  networkHelpers,
  REASON,
  SALT,
  terms,
  type World,
} from './world.ts'

const { time } = networkHelpers
export const [TRUE, FALSE] = [0, 1]
export const WHY = 'Two other stations agree.'
/** The roles as the worlds of evidence and grievances number them, and one more. */
const [ADJUDICATOR, CASES, LEDGER, RULING] = [12n, 62n, 63n, 70n]

/** The institutions voided the first report of a window. A quorum signed it again, and that is disputed too. */
export async function withHearings(base: World) {
  const { evidence } = base.registry
  const { authority, registry } = evidence
  const { adjudicator, disputer } = await roles()
  const hearings = await ethers.deployContract('EvidenceHearings', [authority, base.rail])
  const names = ['rule', 'voidDisputed', 'extendDispute', 'overrule', 'overruleAll'] as const
  const selectors = names.map(name => hearings.interface.getFunction(name).selector)
  await authority.setTargetFunctionRole(hearings, selectors, RULING)
  await authority.grantRole(RULING, adjudicator, 0)
  await authority.revokeRole(ADJUDICATOR, adjudicator)
  for (const role of [ADJUDICATOR, CASES, LEDGER]) await authority.grantRole(role, hearings, 0)
  const disputed = async (sequence: number, change: Partial<Report> = {}, isBrief = false) => {
    const report = { ...evidence.report, sequence, aepRoot: hash(`report ${sequence}`), ...change }
    await anchor(evidence, report)
    await registry.connect(disputer)[isBrief ? 'disputeBriefly' : 'dispute'](report.aepRoot, REASON)
    return report.aepRoot
  }
  const institutions = hearings.connect(adjudicator)
  const first = await disputed(1)
  await institutions.voidDisputed(first, REASON)
  const again = await disputed(2)
  const caseId = await hearings.caseOf(again)
  return { ...base, evidence, anchors: registry, hearings, institutions, disputed, first, again, caseId }
}
export type Heard = Awaited<ReturnType<typeof withHearings>>

export const signedAgain = async () => withHearings(await deploy())

export async function drawPanel(w: Heard): Promise<Wallet[]> {
  await w.hearings.connect(w.filer).open(w.again)
  await networkHelpers.mine(terms.appealDrawBlocks)
  await w.hearings.advance(w.again)
  const seats = await w.panels.seatsOf(w.caseId, 1)
  return [...seats].flatMap(({ arbiter }) => w.arbiters.filter(one => one.address === arbiter))
}

export async function sitting() {
  const w = await networkHelpers.loadFixture(signedAgain)
  return { ...w, panel: (await drawPanel(w)) as [Wallet, Wallet, Wallet, Wallet, Wallet] }
}

export const commit = async (w: Heard, arbiter: Wallet, vote: number, reasons = WHY) =>
  w.panels
    .connect(arbiter)
    .commit(w.caseId, await commitmentFor(w, w.caseId, 1, arbiter.address, vote, { reasons: hash(reasons) }))
export const explain = (w: Heard, arbiter: Wallet, vote: number, reasons = WHY) =>
  w.hearings.connect(arbiter).explain(w.again, vote, reasons, SALT)
export const reveal = (w: Heard, arbiter: Wallet, vote: number) =>
  w.panels.connect(arbiter).reveal(w.caseId, vote, hash(WHY), SALT)

/** The first arbiters of the panel vote, and the others stay away. @param silent seats that publish no reasons */
export async function vote(w: Heard & { panel: Wallet[] }, votes: readonly number[], silent: readonly number[] = []) {
  const voters = w.panel.flatMap((arbiter, seat) => votes.slice(seat, seat + 1).map(value => ({ arbiter, value })))
  for (const { arbiter, value } of voters) await commit(w, arbiter, value)
  if (votes.length < w.panel.length) await time.increase(4 * DAY)
  for (const [seat, { arbiter, value }] of voters.entries()) {
    if (!silent.includes(seat)) await explain(w, arbiter, value)
    await reveal(w, arbiter, value)
  }
}

/** A bonded committee anchored a report, and the chain made no block until it was final. */
export async function finalInOutage() {
  const w = await signedAgain()
  const { authority, registry, operators, quorum } = w.evidence
  const settings = { asset: w.token, bondAssets: BOND, rewardAssets: REWARD, accuseSeconds: ACCUSE }
  const deployBonds = () => ethers.deployContract('EvidenceBonds', [authority, registry, settings, w.commons, []])
  const bonds = await deployBonds()
  await empower(w.evidence, bonds as never) // it has the functions of the frozen contract
  await authority.setTargetFunctionRole(bonds, [bonds.interface.getFunction('declareFalse').selector], CASES)
  await w.token.connect(w.stranger).approve(bonds, 20n * BOND)
  async function rotate(number: number) {
    const content = [operators, keyHashesOf(operators), quorum, number] as const
    for (const one of operators) await bonds.connect(w.stranger).post(await bonds.committeeIdOf(...content), one)
    await bonds.connect((await roles()).curator).announce(...content, (await time.latest()) + CHALLENGE + DAY)
    await time.increase(CHALLENGE + DAY)
  }
  await rotate(1)
  const report = { ...w.evidence.report, configVersion: 2, sequence: 3, aepRoot: hash('unseen') }
  await anchor(w.evidence, report)
  await time.increase(CHALLENGE)
  return { ...w, bonds, deployBonds, rotate, report, aepId: report.aepRoot }
}
