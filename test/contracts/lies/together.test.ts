import { expect } from 'chai'
import { reportHarm } from '../cover/bonded.ts'
import { randomOf } from '../cover/random.ts'
import {
  CHALLENGE,
  CUTOFF,
  collect,
  DAY,
  goTo,
  networkHelpers,
  people,
  roles,
  Status,
  settle,
  week,
} from '../cover/world.ts'
import { Flag, State } from '../evidence/world.ts'
import { State as OrderState } from '../payments/world.ts'
import { defend } from './honest-operator.ts'
import {
  accuse,
  attempt,
  claimEscrow,
  type Game,
  listAttacks,
  pick,
  readPacks,
  replaceCommittee,
  rotate,
  ruleIfDue,
  type SeenPack,
  sign,
  WHY,
} from './parties.ts'
import { deployTogether, ESCROW } from './world.ts'

const { time } = networkHelpers
const FIRST_SEED = Number(BigInt(process.env['NEXUS_FUZZ_SEED'] ?? 0) % 2n ** 30n)
/** The honest operator gets a transaction in this often. */
const TURN_SECONDS = CHALLENGE / 2 - 600

async function begin(seed: number): Promise<Game> {
  const w = await networkHelpers.loadFixture(deployTogether)
  const game: Game = {
    w,
    random: randomOf(FIRST_SEED + seed),
    packs: [],
    maxDisputes: seed % 2 === 0 ? 5 : 1,
    rulingAt: new Map(),
  }
  for (const [n, subject] of w.subjects.entries()) await sign(game, subject, n === 0 || game.random(3) !== 0)
  await sign(game, w.answers, true)
  return game
}

function expectNoLieCounts(seen: readonly SeenPack[]): void {
  const counting = seen.filter(({ isLie, isOpen, state }) => isLie && !isOpen && state !== State.void)
  expect(counting.length, 'lies that count').to.equal(0)
  for (const disputed of seen.filter(({ state }) => state === State.disputed))
    for (const { subject, report, state, finalAt } of seen)
      if (
        state === State.anchored &&
        subject === disputed.subject &&
        report.configVersion === disputed.report.configVersion
      )
        expect(finalAt, 'INV-EV-22: the end of a pack beside a dispute').to.be.at.least(disputed.finalAt)
}

/** Time passes. It jumps while no lie is open, and otherwise gives the operator and the institutions their turns. */
async function pass(game: Game, seconds: number): Promise<void> {
  const until = (await time.latest()) + seconds
  for (let now = await time.latest(); now < until; now = await time.latest()) {
    const seen = await readPacks(game)
    expectNoLieCounts(seen)
    const lies = seen.filter(({ isLie, isOpen }) => isLie && isOpen)
    await defend(game, lies)
    await ruleIfDue(game, seen)
    await goTo(lies.length === 0 ? until : Math.min(until, now + TURN_SECONDS))
  }
}

async function expectPoolSolvent({ w }: Game): Promise<void> {
  const { holder, alice } = await people()
  let owed = await w.pools.collectable(w.junior, alice)
  for (const cover of w.covers) owed += await w.pools.collectable(cover, holder)
  expect(await w.token.balanceOf(w.pools)).to.be.at.least(owed)
}

/** Everybody takes what is theirs. Every wait has ended if nothing but rounding is left, and no transfer may lack tokens. */
async function payEverybody(game: Game): Promise<bigint[]> {
  const { w, packs } = game
  const { holder, alice } = await people()
  const lastVersion = Number(await w.registry.currentConfigVersion())
  await rotate(game)
  await time.increase(CUTOFF)
  for (const pack of packs) {
    if (pack.subject === w.answers) await claimEscrow(game, pack)
    await attempt(w.disputes.settle(pack.aepId))
    await attempt(w.disputes.settleHold(pack.aepId))
  }
  expect((await w.orders.progressOf(w.orderId)).state, 'the order that was never paid').to.equal(OrderState.sent)
  await w.orders.giveBack(w.order)
  await w.orders.forward(w.token)
  for (let version = 2; version <= lastVersion; version++) {
    await w.bonds.divide(version)
    await attempt(w.bonds.payCommons(version))
    for (const operator of w.evidence.operators)
      await attempt(w.bonds.withdraw(await w.bonds.committeeOf(version), operator))
  }
  const paid = []
  for (const cover of w.covers) {
    if ((await w.pools.coverOf(cover)).status === Status.open) await settle(w, cover)
    await attempt(w.bonds.compensate(w.compensation, cover))
    paid.push(await collect(w, cover, holder))
  }
  await collect(w, w.junior, alice)
  expect(await w.token.balanceOf(w.disputes), 'left of disputes').to.equal(0)
  expect(await w.token.balanceOf(w.pools), 'left in the pool').to.be.below(10)
  expect(
    (await w.token.balanceOf(w.bonds)) - 4n * (await w.bonds.bondAssets()),
    'beside the bonds in force',
  ).to.be.within(0, 10)
  expect([await w.token.balanceOf(w.orders), await w.orders.owedOf(w.order.recipientId, w.token)]).to.deep.equal([
    ESCROW,
    ESCROW,
  ])
  return paid
}

describe('INV-EV-27: registry, bonds, pools and escrow together, against a lying quorum, a hostile operator and a stranger', () => {
  for (const seed of [1, 2, 3, 4, 5, 6])
    it(`pay only the truth, with one honest operator and one ruling for each committee, seed ${seed}${seed > 2 ? ' (long)' : ''}`, async () => {
      const game = await begin(seed)
      const { w, random } = game
      const { adjudicator } = await roles()
      const actions = [
        ...listAttacks(game),
        () =>
          claimEscrow(
            game,
            pick(
              game,
              game.packs.filter(({ subject }) => subject === w.answers),
            ),
          ),
        async () => w.bonds.dismissHold(await w.registry.currentConfigVersion(), w.hostile, true, WHY),
        async () => {
          const truth = (await readPacks(game)).find(({ isLie, state }) => !isLie && state === State.disputed)
          if (truth) await w.registry.connect(adjudicator).rule(truth.aepId, true, WHY)
        },
      ]
      for (let step = 0; step < 50; step++) {
        await attempt(pick(game, actions)())
        if (random(4) === 0) await pass(game, 1 + random(5 * DAY))
        await expectPoolSolvent(game)
      }
      await pass(game, 45 * DAY)
      const seen = await readPacks(game)
      expectNoLieCounts(seen)
      expect(
        seen.filter(({ isOpen }) => isOpen),
        'open packs',
      ).to.have.length(0)
      expect(
        seen.filter(({ isLie, flags }) => isLie && (flags & Flag.void) === 0),
        'lies without a ruling',
      ).not.to.be.empty
      expect(await payEverybody(game)).to.deep.equal(w.trueAssets)
    })

  for (const [seed, provedAfter] of [
    [7, CUTOFF - 2 * DAY],
    [8, 60 * DAY],
  ] as const)
    it(`repay the harmed after an outage, if the proof comes ${provedAfter / DAY} days after the period${seed > 7 ? ' (long)' : ''}`, async () => {
      const game = await begin(seed)
      const { w, random } = game
      await time.increase(CHALLENGE) // without a block
      const actions = [...listAttacks(game), () => time.increase(1 + random(5 * DAY))]
      for (let step = 0; step < 25; step++) await attempt(pick(game, actions)())
      await goTo(week(w).to + provedAfter)
      for (const cover of w.covers) await attempt(settle(w, cover))
      const lies = game.packs.filter(({ isLie }) => isLie)
      for (const lie of lies) {
        await w.bonds.declareFalse(lie.aepId, WHY) // the admin stands in for the panel
        await accuse(game, lie)
      }
      await replaceCommittee(game)
      await time.increase(40 * DAY)
      for (const cover of w.covers) {
        await attempt(settle(w, cover))
        for (const { aepId } of lies) await attempt(reportHarm(w, aepId, cover))
      }
      await expectPoolSolvent(game)
      // a holder keeps what a lie paid too much
      for (const [n, paid] of (await payEverybody(game)).entries())
        expect(paid, `cover ${n}`).to.be.at.least(w.trueAssets[n])
    })
})
