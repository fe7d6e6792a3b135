import { expect } from 'chai'
import { Wallet } from 'ethers'
import {
  advance,
  credit,
  DAY,
  DISMISS,
  decide,
  draw,
  FULL,
  hash,
  hearing,
  networkHelpers,
  Outcome,
  seated,
  terms,
  toBlock,
  toDeadline,
  UNIT,
  type World,
  world,
} from './world.ts'

const sham = { respondent: new Wallet(hash('has no bond')).address, claimedAssets: 50_000n * UNIT }

async function withArbiters(count: number): Promise<World> {
  const w = await networkHelpers.loadFixture(world)
  for (const arbiter of w.arbiters.slice(count)) await w.register.connect(arbiter).resign()
  await networkHelpers.time.increase(DAY)
  return w
}

/** Two arbiters have upheld a claim that only the commons could pay, and `w.filer` has appealed. */
async function appealed(w: World): Promise<bigint> {
  const { caseId } = await hearing(w, sham)
  await decide(w, caseId, [FULL, FULL, DISMISS])
  await w.rail.connect(w.filer).appeal(caseId)
  return caseId
}

async function expectLapsed(w: World, caseId: bigint): Promise<void> {
  const { outcome, ruled, ruling } = await w.rail.grievanceOf(caseId)
  expect([outcome, ruled, ruling]).to.deep.equal([Outcome.unheard, false, 0n])
  expect((await w.orders.ordersOf(caseId)).dueAssets).to.equal(0n)
  expect(await credit(w, w.filer)).to.equal(terms.appealBondAssets)
  expect(await credit(w, w.complainant)).to.equal(terms.bondAssets)
  expect(await w.respondents.reservedAssets(sham.respondent)).to.equal(0n)
}

describe('An appeal that is not heard (INV-GRV-17)', () => {
  for (const count of [5, 7])
    it(`lapses where ${count} arbiters are too few for a second panel`, async () => {
      const w = await withArbiters(count)
      const caseId = await appealed(w)
      await toBlock(w, caseId)
      await advance(w, caseId)
      await expectLapsed(w, caseId)
    })

  it('lapses if nobody draws its panel, and the complaint can be filed and won again', async () => {
    const w = await withArbiters(12)
    const caseId = await appealed(w)
    await toDeadline(w, caseId)
    await advance(w, caseId)
    await expectLapsed(w, caseId)

    const again = await appealed(w)
    await draw(w, again)
    await decide(w, again, [FULL, FULL, FULL])
    expect((await w.orders.ordersOf(again)).dueAssets).to.equal(sham.claimedAssets)
  })

  for (const votes of [[], [FULL, FULL]])
    it(`lapses if ${votes.length} of five arbiters vote`, async () => {
      const w = await withArbiters(12)
      const caseId = await appealed(w)
      await draw(w, caseId)
      await decide(w, caseId, votes)
      await expectLapsed(w, caseId)
    })
})

describe('An unheard appeal against a bonded respondent (INV-GRV-17)', () => {
  /** Upheld, with two quarters of the claim. */
  const HALF = 0b101
  const cases = [
    { name: 'keeps a unanimous award', votes: [FULL, FULL, FULL], bond: 5_000n, paid: 1_000n },
    { name: 'keeps only what every arbiter awarded', votes: [FULL, HALF, FULL], bond: 5_000n, paid: 500n },
    { name: 'charges the commons nothing beyond the bond', votes: [FULL, FULL, FULL], bond: 300n, paid: 300n },
    { name: 'lapses without a bond', votes: [FULL, FULL, FULL], bond: 0n, paid: 0n },
    { name: 'lapses after a dissent', votes: [FULL, FULL, DISMISS], bond: 5_000n, paid: 0n },
    { name: 'lapses if a seat was silent', votes: [FULL, FULL], bond: 5_000n, paid: 0n },
  ]
  for (const { name, votes, bond, paid } of cases)
    it(name, async () => {
      const w = await withArbiters(7)
      await w.token.mint(w.respondent, 6_000n * UNIT)
      await w.token.connect(w.respondent).approve(w.ledger, 6_000n * UNIT)
      if (bond > 0n) await w.respondents.connect(w.respondent).bondFor(w.respondent, bond * UNIT)
      const { caseId } = await hearing(w, { claimedAssets: 1_000n * UNIT })
      await decide(w, caseId, votes)
      await w.rail.connect(w.respondent).appeal(caseId)
      await toBlock(w, caseId)
      await advance(w, caseId)
      expect(await credit(w, w.complainant)).to.equal(paid * UNIT + terms.bondAssets)
      expect((await w.rail.grievanceOf(caseId)).outcome).to.equal(paid > 0n ? Outcome.upheld : Outcome.unheard)
      expect((await w.orders.ordersOf(caseId)).issuedAt).to.equal(0n)
    })
})

describe('An arbiter who appeals (INV-GRV-6)', () => {
  for (const [count, size] of [
    [8, 0],
    [9, 5],
  ] as const)
    it(`does not sit on that appeal, among ${count} arbiters`, async () => {
      const w = await withArbiters(count)
      const { caseId, panel } = await hearing(w)
      await decide(w, caseId, [FULL, FULL, FULL])
      const first = panel.map(({ address }) => address)
      const appellant = w.arbiters.find(({ address }) => !first.includes(address)) ?? expect.fail()
      await w.token.mint(appellant, terms.appealBondAssets)
      await w.token.connect(appellant).approve(w.ledger, terms.appealBondAssets)
      await w.rail.connect(appellant).appeal(caseId)
      await toBlock(w, caseId)
      await advance(w, caseId)
      const second = (await seated(w, caseId)).map(({ address }) => address)
      expect(second).to.have.length(size).and.not.include(appellant.address)
    })
})
