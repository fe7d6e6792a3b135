import { exitOf, triggerOf } from '@nexus/cover/terms/trigger'
import { WAD } from '@nexus/kit/bigint'
import { formula } from '@nexus/kit/formula'
import { expect } from 'chai'

const HALF = WAD / 2n
/** `[x, below, at, above]` */
const sentence = (unit: string | null, ...knots: [number, bigint, bigint, bigint][]) =>
  triggerOf(
    formula(
      'down',
      1,
      knots.map(([x, below, at, above]) => ({ x: BigInt(x), below, at, above })),
    ),
    unit,
  )

describe('the exit of a formula', () => {
  const exit = (...knots: [bigint, bigint, bigint, bigint][]) =>
    exitOf(
      formula(
        'down',
        1,
        knots.map(([x, below, at, above]) => ({ x, below, at, above })),
      ),
    )

  it('is the end of a slope or of several steps, on the side that pays', () => {
    expect(exit([10n, WAD, WAD, WAD], [60n, 0n, 0n, 0n])).to.deep.equal({ side: 'or-less', x: 10n, payoutWad: WAD })
    expect(exit([10n, 0n, HALF, HALF], [60n, HALF, WAD, WAD])).to.deep.equal({
      side: 'or-more',
      x: 60n,
      payoutWad: WAD,
    })
  })

  it('does not exist for one step, or if both sides pay', () => {
    expect([exit([60n, WAD, WAD, 0n]), exit([10n, WAD, 0n, 0n], [60n, 0n, 0n, WAD])]).to.deep.equal([null, null])
  })
})

describe('the sentence about a trigger', () => {
  it('says a step in the unit of the index', () => {
    expect(sentence('mm', [60, WAD, WAD, 0n])).to.equal('full payout at 6.0 mm or less; nothing at 6.1 mm or more')
    expect(sentence(null, [60, 0n, WAD, WAD])).to.equal('nothing at 5.9 or less; full payout at 6.0 or more')
  })

  it('says a slope with its ends', () => {
    expect(sentence('mm', [200, WAD, WAD, WAD], [600, 0n, 0n, 0n])).to.equal(
      'full payout at 20.0 mm or less; from full payout down to nothing between 20.0 mm and 60.0 mm; nothing at 60.0 mm or more',
    )
    expect(sentence('mm', [0, 0n, 0n, 0n], [50, WAD, WAD, WAD], [100, 0n, 0n, 0n])).to.equal(
      'nothing at 0.0 mm or less; from nothing up to full payout between 0.0 mm and 5.0 mm; from full payout down to nothing between 5.0 mm and 10.0 mm; nothing at 10.0 mm or more',
    )
  })

  it('joins what pays the same, and names a single value that does not', () => {
    expect(sentence('mm', [10, 0n, 0n, 0n], [20, 0n, HALF, 0n], [30, 0n, 0n, 0n])).to.equal(
      'nothing at 1.9 mm or less; 50 % at 2.0 mm; nothing at 2.1 mm or more',
    )
    expect(sentence('mm', [10, 0n, HALF, HALF], [20, HALF, WAD, WAD])).to.equal(
      'nothing at 0.9 mm or less; 50 % between 1.0 mm and 1.9 mm; full payout at 2.0 mm or more',
    )
    expect(sentence('mm', [10, HALF, HALF, HALF])).to.equal('50 % at any index')
  })

  it('has nothing to say between neighbours', () => {
    expect(sentence('mm', [10, 0n, 0n, HALF], [11, 0n, WAD, WAD])).to.equal(
      'nothing at 1.0 mm or less; full payout at 1.1 mm or more',
    )
  })
})
