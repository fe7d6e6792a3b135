/**
 * Seeded runs on one network. Honest parties act only as the product lets them: seats by decisions, arbiters by hearings, and an
 * operator by the relayer's policy. A failure prints the transactions of its run.
 */
import { type Key, type KeyId, keys, listFunctions } from '@nexus/governance/powers/keys'
import { DAY } from '@nexus/kit/time'
import { expect } from 'chai'
import type { Hex } from 'viem'
import { type Call, type Chain, openChain, type Person } from './chain.ts'
import { WHY } from './decisions.ts'
import { expectEveryWaitEnds, expectPoolSolvent, payEverybody, retireCommittee } from './ending.ts'
import {
  anchor,
  attempt,
  createGame,
  Flag,
  type Game,
  LIARS,
  pick,
  readPacks,
  send,
  settleCovers,
  withdrawBonds,
} from './game.ts'
import { announceSuccessor, decide, pass, passUntil, passUntilQuiet } from './honest.ts'
import { type Hostile, hostileArbiter, hostileKeys, hostileSeat, otherKeys } from './keys.ts'
import { accomplice, at, CHALLENGE, deployNetwork } from './network.ts'
import { CUTOFF, openSeason, type Season } from './season.ts'
import { type Door, knock, listDoors } from './sweep.ts'

type Move = () => Promise<unknown>

/** From the start of the next committee, every wait ends in this time. */
const END_SECONDS = 120 * DAY
const HOUR = 3_600
const table: Record<KeyId, Key> = keys

let chain: Chain
let w: Season
let doors: Door[]

/** Runs each seed from the same snapshot. The CI runs the first `usual` seeds, `test:deep` one more, and `--full` all. */
function itFor(title: string, { usual = 1, deep = 3 }, play: (seed: number) => Promise<void>): void {
  const tagOf = (seed: number) => (seed > usual + 1 ? ' (full)' : seed > usual ? ' (deep)' : '')
  for (let seed = 1; seed <= usual + deep; seed++)
    it(`${title}, seed ${seed}${tagOf(seed)}`, async () => {
      await chain.restore()
      await play(seed).catch((error: Error) => {
        console.log(chain.journal.join('\n'))
        throw error
      })
    })
}

async function begin(seed: number, hostiles: readonly Hostile[], more: readonly Person[] = []): Promise<Game> {
  const game = createGame(w, seed, [...hostiles.map(({ getKey }) => getKey(w)), ...more])
  for (const key of game.own) await w.fund(key)
  chain.journal.length = 0
  game.react = async seen => {
    for (const { getKey, react } of hostiles) await react?.(game, getKey(w), seen)
  }
  return game
}

/** What needs no key, and is worth trying often. */
function listStrangersMoves(game: Game): Move[] {
  const { disputes, hearings, bonds } = w
  const key = () => pick(game, game.own)
  const onPack = (create: (aepId: Hex) => Call) => async () =>
    game.packs.length > 0 && attempt(game, key(), create(pick(game, game.packs.slice(-8)).aepId))
  return [
    onPack(aepId => disputes.dispute(aepId, WHY)),
    onPack(aepId => disputes.dispute(aepId, WHY)),
    onPack(aepId => disputes.hold(aepId, WHY)),
    onPack(aepId => disputes.settle(aepId)),
    onPack(aepId => hearings.open(aepId)),
    onPack(aepId => bonds.rewardDisputer(disputes.address, aepId)),
    onPack(aepId => w.pools.settle(pick(game, w.covers).id, [{ aepId, listedAt: 0 }])),
    () => settleCovers(game, key()),
    async () => withdrawBonds(game, key(), 1 + game.random(await w.registry.currentConfigVersion())),
  ]
}

/** The seats uphold a true pack, or dismiss the first operator's hold and take its bond. */
const listRulings = (game: Game): Move[] => [
  async () => {
    const truth = (await readPacks(game)).find(({ isLie, state }) => !isLie && state === 'disputed')
    if (truth) await decide(game, 'a dispute', [w.hearings.rule(truth.aepId, true, WHY)])
  },
  async () => {
    const [version, { address }] = [await w.registry.currentConfigVersion(), at(w.operators, 0)]
    if ((await w.registry.committeeHolds(version)).some(({ operator }) => operator === address))
      await decide(game, 'a hold', [w.bonds.dismissHold(version, address, true, WHY)])
  },
]

const listLies = (game: Game): Move[] => [
  async () => {
    const subject = pick(game, [...w.subjects, w.answers])
    for (let copies = 1 + game.random(3); copies > 0; copies--) await anchor(game, subject, true)
  },
  () => anchor(game, pick(game, w.subjects), false, LIARS),
  async () =>
    attempt(game, at(w.operators, 0), w.bonds.holdCommittee(pick(game, game.packs.slice(-8)).configVersion, WHY)),
]

async function lieOnMostWindows(game: Game): Promise<void> {
  await chain.goTo(w.week.to)
  for (const [n, subject] of w.subjects.entries()) await anchor(game, subject, n === 0 || game.random(3) !== 0, LIARS)
  await anchor(game, w.answers, true)
}

async function end(game: Game, attack?: Move, onSuccession?: Move) {
  const lastVersion = await retireCommittee(game)
  const endsBy = chain.now() + END_SECONDS
  await onSuccession?.()
  await expectEveryWaitEnds(game, { lastVersion, endsBy, ...(attack && { attack }) })
  return payEverybody(game, lastVersion)
}

async function expectTruePayouts(...[game, ...moves]: Parameters<typeof end>): Promise<void> {
  const { paid, due } = await end(game, ...moves)
  expect(paid, 'what the holders got').to.deep.equal(due)
}

/** The lies that count are heard now. A holder keeps what a lie paid too much. */
async function expectCompensation(game: Game): Promise<void> {
  const { payoutWad } = await w.pools.coverOf(at(w.covers, 0).id)
  expect(payoutWad, 'what the first cover paid on the lie').to.equal(4n * 10n ** 17n)
  game.remedy = 'hearing'
  await passUntilQuiet(game, 30)
  const { paid, due } = await end(game)
  expect(paid[0], 'what the first holder got').to.equal(due[0])
  for (const [n, assets] of paid.entries()) expect(Number(assets), `holder ${n}`).to.be.at.least(Number(due[n]))
}

/** Calls every function of the network once in a random order, and its own and a stranger's often, around what it plans. */
async function playAlone(seed: number, hostile: Hostile): Promise<void> {
  const game = await begin(seed * 100 + hostileKeys.indexOf(hostile), [hostile])
  const key = hostile.getKey(w)
  const powers = hostile.ids.flatMap(id => listFunctions(table[id]))
  const own = doors.filter(({ name }) => powers.includes(name))
  const unopened = [...doors]
  const moves = [...listStrangersMoves(game), ...listRulings(game)]
  async function attack(count = 20): Promise<void> {
    for (let n = 0; n < count; n++) {
      const [door = pick(game, doors)] = unopened.splice(game.random(unopened.length), 1)
      await knock(game, key, doors, door)
      if (n % 5 === 0) await knock(game, key, doors, pick(game, own.length > 0 ? own : doors))
      if (n % 10 === 0) await pick(game, moves)()
    }
    await expectPoolSolvent(game)
  }
  const part = Math.ceil(doors.length / 8)
  if (hostile.onSale) {
    await hostile.onSale(game, key)
    await attack(2 * part)
  }
  await passUntil(game, at(w.subjects, 2).to - 1)
  await chain.goTo(w.week.to)
  await pass(game, 1)
  await hostile.onEvidence?.(game, key)
  while (unopened.length > 0) {
    await attack(part)
    await pass(game, 1 + game.random(5 * DAY))
  }
  await expectTruePayouts(game, attack, async () => hostile.onSuccession?.(game, key))
}

describe('INV-EV-27: registry, bonds, hearings, pools and escrow together, as `deploy apply` and the hand-over leave them', () => {
  before(async () => {
    chain = await openChain()
    w = await openSeason(await deployNetwork(chain))
    doors = listDoors(w)
  })
  after(() => chain?.close())

  describe('no key alone changes a payout, takes a bond, or makes anybody wait without end', () => {
    it('each key of the table has a turn, or a reason why not', () => {
      const played = new Set(hostileKeys.flatMap(({ ids }) => ids))
      expect([...played, ...Object.keys(otherKeys)]).to.have.members(Object.keys(keys))
      const guarded = /^(Evidence(?!Mirror)|DisputeBond|Cover|Facilities|PoolCompensation)/
      for (const [id, key] of Object.entries(table).filter(([id]) => id in otherKeys))
        expect(
          listFunctions(key).filter(name => guarded.test(name)),
          id,
        ).to.deep.equal([])
    })

    for (const hostile of hostileKeys) itFor(hostile.name, {}, seed => playAlone(seed, hostile))
  })

  describe('a lying quorum', () => {
    itFor(
      'gets nothing past one honest operator, even with a seat and an arbiter',
      { usual: 4, deep: 12 },
      async seed => {
        const game = await begin(seed, [hostileSeat, hostileArbiter], [at(w.operators, 0)])
        game.maxDisputes = seed % 2 === 0 ? 5 : 1
        game.remedy = seed % 4 < 2 ? 'ruling' : 'hearing'
        await lieOnMostWindows(game)
        const claimEscrow = () => attempt(game, accomplice, w.orders.answer(w.order, pick(game, game.packs).answer))
        const moves = [...listLies(game), ...listStrangersMoves(game), ...listRulings(game), claimEscrow]
        for (let step = 0; step < 50; step++) {
          await pick(game, moves)()
          if (game.random(4) === 0) await pass(game, 1 + game.random(5 * DAY))
          await expectPoolSolvent(game)
        }
        await passUntilQuiet(game, 45)
        const unheard = (await readPacks(game)).filter(({ isLie, flags }) => isLie && (flags & Flag.void) === 0)
        expect(unheard, 'lies that fell without a decision of their own').not.to.be.empty
        await expectTruePayouts(game)
      },
    )

    for (const days of [CUTOFF / DAY - 11, 60])
      itFor(`repays the harmed after an outage, if it is heard ${days} days after the period`, {}, async seed => {
        const game = Object.assign(await begin(seed + days, []), { maxDisputes: 0, remedy: 'none', isLate: true })
        await lieOnMostWindows(game)
        await chain.goTo(chain.now() + CHALLENGE)
        const wait = () => chain.goTo(chain.now() + 1 + game.random(5 * DAY))
        const moves = [...listLies(game), () => settleCovers(game, accomplice), wait]
        await settleCovers(game, accomplice)
        for (let step = 0; step < 12; step++) await pick(game, moves)()
        await chain.goTo(w.week.to + days * DAY)
        await settleCovers(game, accomplice)
        await expectCompensation(game)
      })

    itFor('is heard and slashed during its own disputes, while the seats stay silent', { deep: 1 }, async seed => {
      const game = Object.assign(await begin(seed, []), { remedy: 'hearing' })
      await lieOnMostWindows(game)
      for (const { aepId } of game.packs) await send(game, accomplice, w.disputes.dispute(aepId, WHY))
      await passUntilQuiet(game, 30)
      await expectTruePayouts(game)
    })

    itFor('is heard and slashed after its own dispute has timed out', { deep: 0 }, async seed => {
      const game = Object.assign(await begin(seed, []), { remedy: 'none', isLate: true })
      await chain.goTo(w.week.to)
      await anchor(game, at(w.subjects, 0), true)
      await send(game, accomplice, w.disputes.dispute(at(game.packs, 0).aepId, WHY))
      await pass(game, 20 * DAY)
      await settleCovers(game, accomplice)
      await expectCompensation(game)
    })

    itFor('cannot hold its last pack in turn until its bonds are free', { deep: 0 }, async seed => {
      const game = Object.assign(await begin(seed, []), { maxDisputes: 0, remedy: 'none', isLate: true })
      game.react = () => withdrawBonds(game, accomplice, 1)
      await announceSuccessor(game, w.week.to + HOUR)
      await passUntilQuiet(game, 3)
      await chain.goTo(w.week.to)
      await anchor(game, at(w.subjects, 0), true)
      const { aepId } = at(game.packs, 0)
      const readFinalAt = async () => (await w.registry.anchorOf(aepId))[0].finalAt
      const delays = [
        ...LIARS.map(n => [at(w.operators, n), w.bonds.holdCommittee(1, WHY)] as const),
        [accomplice, w.disputes.dispute(aepId, WHY)] as const,
        [accomplice, w.disputes.hold(aepId, WHY)] as const,
      ]
      for (const [from, call] of delays) {
        await passUntil(game, (await readFinalAt()) - HOUR)
        await send(game, from, call)
      }
      await passUntil(game, await readFinalAt())
      await settleCovers(game, accomplice)
      // The holder notices the lie when it pays, and takes four weeks to open a hearing.
      await pass(game, 28 * DAY)
      await withdrawBonds(game, accomplice, 1)
      await expectCompensation(game)
    })
  })
})
