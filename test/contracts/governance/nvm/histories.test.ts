import { expect } from 'chai'
import { type Attack, longestWait, pausesBy, reachOf, secondRuling } from './histories.ts'
import { CLASSES } from './model.ts'
import { executeAt, replay } from './replay.ts'
import { DAY, deploy, execute, HOUR, networkHelpers, open, pauseCall, type World, YEAR, yes } from './world.ts'

const { time } = networkHelpers

function* attacks(seats: number): Generator<Attack> {
  for (let hostile = 0; hostile <= seats; hostile++)
    for (let away = 0; hostile + away <= seats; away++) for (const page of [false, true]) yield { hostile, away, page }
}

describe('Within a year, by any sequence of decisions, replacements and waiting', () => {
  it('three hostile seats and a stolen page move no money and change no rule, unless two holders are away for months', () => {
    for (const away of [0, 1]) {
      const reached = reachOf({ hostile: 3, away, page: true }, 6, YEAR)
      expect([reached.ratification, reached.constitutional], `${away} away`).to.deep.equal([undefined, undefined])
    }
    expect(reachOf({ hostile: 3, away: 2, page: true }, 6, YEAR).ratification?.at).to.equal(62.5 * DAY)
  })

  it('four hostile seats change no rule, whoever is away', () => {
    for (const attack of attacks(6))
      if (attack.hostile <= 4)
        expect(reachOf(attack, 6, YEAR).constitutional, JSON.stringify(attack)).to.equal(undefined)
  })

  it('four hostile seats move no money while the two others look at the chain', () => {
    expect(reachOf({ hostile: 4, away: 0, page: true }, 6, YEAR).ratification).to.equal(undefined)
  })

  it('a stolen page alone does nothing that waits: those who were deceived change their votes', () => {
    for (const away of [0, 1, 2]) {
      const reached = reachOf({ hostile: 0, away, page: true }, 6, YEAR)
      expect(Object.keys(reached), `${away} away`).to.have.members(['emergency', 'ordinary', 'ruling'])
    }
  })

  it('true evidence becomes final, unless four seats are hostile and fewer than two others are awake', () => {
    for (const attack of attacks(6)) {
      const awake = 6 - attack.hostile - attack.away
      const lost = attack.hostile >= 4 && awake < 2
      expect(longestWait(attack, 6) === null, JSON.stringify(attack)).to.equal(lost)
    }
  })

  it('three hostile seats and a stolen page neither void nor save evidence that was signed again, while a panel decides', () => {
    for (const hostile of [0, 1, 2, 3])
      for (const away of [0, 1]) {
        const attack = { hostile, away, page: true }
        expect(secondRuling(attack, 6, true)).to.deep.equal({ voidsTruth: false, savesLie: false })
        expect(secondRuling(attack, 6, false).savesLie, JSON.stringify(attack)).to.equal(hostile >= 2)
      }
  })

  it('no attacker is worse off with more seats, or with more holders who are away', () => {
    for (const seats of [5, 6, 7])
      for (const attack of attacks(seats)) {
        if (attack.hostile + attack.away === seats) continue
        const less = reachOf(attack, seats, 2 * YEAR)
        const more = reachOf({ ...attack, hostile: attack.hostile + 1 }, seats, 2 * YEAR)
        for (const name of CLASSES)
          expect(more[name]?.at ?? Number.POSITIVE_INFINITY, `${name} ${JSON.stringify(attack)}`).to.be.at.most(
            less[name]?.at ?? Number.POSITIVE_INFINITY,
          )
      }
  })
})

describe('The contracts take as long as the worst histories', () => {
  let world: World
  beforeEach(async () => {
    world = await networkHelpers.loadFixture(deploy)
    await networkHelpers.mine() // the clock keeps the days that other tests let pass
  })

  for (const [name, attack, actionClass] of [
    ['four hostile seats move money while a holder is away', { hostile: 4, away: 1, page: false }, 'ratification'],
    ['three do with a stolen page and two away', { hostile: 3, away: 2, page: true }, 'ratification'],
    ['four change a rule after more than a year', { hostile: 4, away: 1, page: false }, 'constitutional'],
  ] as const)
    it(name, async () => {
      const worst = reachOf(attack, 6, 2 * YEAR)[actionClass]
      if (!worst) throw new Error('the model knows no way')
      await networkHelpers.setBalance(await world.safe.getAddress(), 10n)
      const { at, last } = await replay(world, attack, worst)
      expect(at).to.be.within(worst.at, worst.at + HOUR)
      expect(await executeAt(world, last)).to.equal('refused')
    })

  for (const [hostile, groups] of [
    [
      3,
      [
        [0, 1],
        [0, 2],
        [1, 2],
        [0, 1, 2],
      ],
    ],
    [
      4,
      [
        [0, 1],
        [2, 3],
        [0, 1, 2, 3],
      ],
    ],
  ] as const)
    it(`${hostile} hostile seats pause evidence as often as the model says${hostile === 3 ? ', and never take the pause from the others' : ''}`, async () => {
      const began = await time.latest()
      const pause = async (by: readonly number[]) => {
        const decision = await open(world, [await pauseCall(world)], by[0])
        await yes(world, decision.id, by)
        await execute(world, decision)
      }
      const canPause = async () => {
        for (const by of groups)
          if (
            await pause(by).then(
              () => true,
              () => false,
            )
          )
            return true
        return false
      }
      let until = 0
      for (const [i, at] of pausesBy(hostile, 12 * DAY).entries()) {
        if (at > until) {
          await time.increaseTo(began + at - HOUR)
          expect(await canPause(), `an hour before pause ${i + 1}`).to.equal(false)
          const before = await networkHelpers.takeSnapshot()
          if (hostile === 3) await pause([4, 5])
          await before.restore()
        }
        if (at > 0) await time.increaseTo(began + at + 60 * i)
        expect(await canPause(), `pause ${i + 1}`).to.equal(true)
        until = at + 3 * DAY
      }
    })
})
