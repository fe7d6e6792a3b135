import { parseMoney } from '@nexus/cover/backtest/money'
import { parsePays } from '@nexus/cover/backtest/pays'
import { readDesign } from '@nexus/cover/design/design'
import { phasesOfTable } from '@nexus/cover/design/from-table'
import { suggestPays } from '@nexus/cover/design/templates'
import { designText } from '@nexus/cover/design/write'
import { phasePayout, readPhases } from '@nexus/cover/terms/phases'
import { reachOf } from '@nexus/cover/terms/reach'
import { payoutAt } from '@nexus/kit/formula'
import { expect } from 'chai'

const mm = { unit: 'mm', decimals: 1 }
const read = (text: string) =>
  readDesign(text, 'new.json', { indexOf: () => ({ title: 'Rain', ...mm }), tableIn: () => '' })

describe('a new design', () => {
  it('pays what the trigger table says at every index value', () => {
    const table = [
      'Stage,Start,End,Trigger (mm),Exit (mm),Rate per mm,Max payout',
      'ends at the exit,5 May,20 Jun,80,30,12.5,625',
      'ends before the exit,21-Jun,30-Jun,90,30,45,2400',
      'jumps at the exit,1 Jul,20 Jul,80,30,7,625',
      'too much rain,1 Sep,30 Sep,100,150,33,900',
    ].join('\n')
    const phases = readPhases(table) ?? []
    const limit = parseMoney('9000 KES')
    const text = designText({
      name: 'x',
      station: 'a.csv',
      limit: '9000 KES',
      phases: phasesOfTable(phases, limit, mm),
    })
    const design = read(text)
    for (const [n, phase] of phases.entries()) {
      const made = design.phases[n] ?? expect.fail('there are as many phases')
      for (let x = 0; x <= 1600; x++) {
        const { payoutWad } = payoutAt(made.formula, BigInt(x))
        const paid = (Number(payoutWad) / 1e18) * Number(phase.maxPayout)
        expect(paid, `${phase.name} at ${x / 10} mm`).to.be.closeTo(Number(phasePayout(phase, `${x / 10}`)), 1e-9)
      }
    }
  })

  it('begins to pay at what came once in 5 years, and pays all at what came once in 20', () => {
    const years = Array.from({ length: 40 }, (_, n) => BigInt(1000 + 100 * n + 3))
    expect(suggestPays(years, mm, 'ramp', 'less')).to.deep.equal({ '171 mm': '0 %', '111 mm': '100 %' })
    expect(suggestPays(years, mm, 'scale', 'more')).to.deep.equal({
      'from 420 mm': '25 %',
      'from 460 mm': '50 %',
      'from 480 mm': '100 %',
    })
    expect(suggestPays(years, { unit: 'mm', decimals: 1 }, 'step', 'less')).to.deep.equal({ 'up to 131 mm': '100 %' })
    expect(() => suggestPays(years.slice(31), mm, 'ramp', 'less')).to.throw('9 years with a result, too few')
    expect(() =>
      suggestPays(
        years.map(() => 0n),
        mm,
        'ramp',
        'less',
      ),
    ).to.throw('too much alike')
  })
})

describe('the reach of a payout rule', () => {
  for (const [rule, trigger, exit] of [
    ['60: 0 %, 20: 100 %', 600n, 200n],
    ['60: 0 %, 60: 20 %, 20: 80 %, 10: 80 %', 600n, 200n],
    ['200: 0 %, 300: 50 %, 400: 100 %', 2000n, 4000n],
    ['under 60: 50 %, under 30: 100 %', 600n, 300n],
    ['over 300: 50 %, from 400: 100 %', 3000n, 4000n],
    ['80: 0 %, 60: 0 %, 20: 100 %', 600n, 200n],
  ] as const)
    it(`is from ${trigger} to ${exit} for "${rule}"`, () =>
      expect(reachOf(parsePays(rule, mm))).to.deep.equal({ trigger, exit }))
})
