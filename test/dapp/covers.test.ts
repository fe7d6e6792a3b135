import { WAD } from '@nexus/kit/bigint'
import { formula, type Knot, payoutAt } from '@nexus/kit/formula'
import { expect } from 'chai'
import { nextOf } from '../../dapp/src/cover/next.ts'
import { triggerOf } from '../../dapp/src/index/trigger.ts'

const knot = (x: bigint, below: bigint, at: bigint, above: bigint): Knot => ({ x, below, at, above })
const half = WAD / 2n

describe('when a cover pays, in words', () => {
  const cases: Record<string, [Knot[], ReturnType<typeof triggerOf>]> = {
    'a slope that ends at 60': [[knot(0n, WAD, WAD, WAD), knot(60n, 0n, 0n, 0n)], { kind: 'below', x: 60n }],
    'a step down after 20': [[knot(20n, WAD, WAD, 0n)], { kind: 'up-to', x: 20n }],
    'a step up at 600': [[knot(600n, 0n, WAD, WAD)], { kind: 'from', x: 600n }],
    'half at 559, all above': [[knot(559n, 0n, half, WAD)], { kind: 'from', x: 559n }],
    'a slope that begins at 550': [[knot(550n, 0n, 0n, 0n), knot(650n, WAD, WAD, WAD)], { kind: 'above', x: 550n }],
    'the middle only': [[knot(1n, 0n, WAD, WAD), knot(5n, WAD, WAD, 0n)], { kind: 'other' }],
    'a gap in what pays': [[knot(1n, WAD, 0n, half), knot(5n, half, 0n, 0n)], { kind: 'other' }],
  }
  for (const [name, [knots, expected]] of Object.entries(cases))
    it(`names where payouts begin: ${name}`, () => {
      const f = formula('down', 0, knots)
      const trigger = triggerOf(f)
      expect(trigger).to.deep.equal(expected)
      if (trigger.kind === 'other') return
      // what the words say, against what the formula pays at every value around them
      const says = { below: (x: bigint) => x < trigger.x, 'up-to': (x: bigint) => x <= trigger.x }
      const saysHigh = { above: (x: bigint) => x > trigger.x, from: (x: bigint) => x >= trigger.x }
      for (let x = trigger.x - 3n; x <= trigger.x + 3n; x++)
        expect(payoutAt(f, x).payoutWad > 0n, `${x}`).to.equal({ ...says, ...saysHigh }[trigger.kind](x))
    })
})

describe('what happens next to a cover', () => {
  const terms = { from: 100, to: 200, reportingDeadline: 900 }
  const result = { isWhole: true, isFinal: false, finalAt: 300 }
  const next = (now: number, reading: object | null, status = 'active') =>
    nextOf({ now, status, parts: [{ terms, reading }] } as unknown as Parameters<typeof nextOf>[0]) // what it looks at

  it('follows the time and the readings', () => {
    expect(next(50, null)).to.deep.equal({ kind: 'begins', at: 100 })
    expect(next(100, null)).to.deep.equal({ kind: 'ends', at: 200 })
    expect(next(150, { isWhole: false })).to.deep.equal({ kind: 'ends', at: 200 })
    expect(next(200, { isWhole: false })).to.deep.equal({ kind: 'waits', at: 900 })
    expect(next(210, result)).to.deep.equal({ kind: 'final', at: 300 })
    expect(next(300, { ...result, isFinal: true })).to.deep.equal({ kind: 'settles', at: null })
    expect(next(300, null, 'paid')).to.equal(null)
  })
})
