import { expect } from 'chai'
import { canPayEarly } from '../../../../oracles/models/expression/design.ts'
import { run as runSecond } from '../../../../oracles/models/expression/v2/index.ts'
import { run } from '../../../../oracles/models/expression/v3/index.ts'
import { readAnyRule } from '../../../../oracles/models/expression/versions.ts'
import { dataset, days, firstDays, RAIN } from './support.ts'

const measure = (expression: string, rain: (number | null)[], more = {}, until = rain.length) =>
  run(dataset(days(rain)), { ...RAIN, expression, decimals: 9, ...more }, firstDays(until))

describe('exp in expressions', () => {
  it('has the digits of published constants, to 12 decimals', () => {
    const thousandTimes = (x: string) => measure(`1000 * exp(${x} * sum(rain) / 1 mm)`, [1]).index.value
    expect(['0', '1', '-1', '10', '-28', '-29', '-500'].map(thousandTimes)).to.deep.equal([
      '1000.000000000',
      '2718.281828459',
      '367.879441171',
      '22026465.794806717',
      '0.000000001',
      '0.000000000',
      '0.000000000',
    ])
  })

  it('is unknown above 100, but large', () => {
    expect(measure('exp(sum(rain) / 1 mm) > 1000000', [101]).index.value).to.equal('1.000000000')
    expect(measure('exp(sum(rain) / 1 mm) / exp(100)', [101]).range).to.deep.equal({ low: '1.000000000', high: null })
  })

  it('pays early what the days so far make certain', () => {
    const expression = 'exp(sum(rain) / 10 mm)'
    const terms = { decimals: 2, payout: '1:0/0/0 5:1/1/1', lastDay: '06-20' }
    expect(canPayEarly(readAnyRule({ ...RAIN, expression, ...terms }))).to.equal(true)
    expect(measure(expression, [4, 6], terms).index.value).to.equal('2.72')
  })

  it('needs a plain number, and says how to get one', () => {
    const read = (expression: string) => () => readAnyRule({ ...RAIN, 't.unit': '°C', 'h.unit': '%', expression })
    expect(read('sum(exp(t))')).to.throw(/exp needs a plain number, and this is in °C.* x \/ 1 °C/)
    expect(read('sum(t + h)')).to.throw(
      /the units differ: °C and %.* divide each variable by its unit, as in x \/ 1 °C/,
    )
    expect(read('sum(t + 1 °F)')).to.throw(/the units differ: °C and °F(?!.*divide)/)
    expect(read('sum(exp(t / 1 °C) + h / 1 %)')().unit).to.equal('')
  })

  it('is not in the version that sold covers name', () =>
    expect(() =>
      runSecond(dataset(days([1])), { ...RAIN, expression: 'exp(count(rain > 0) / 1 day)' }, firstDays(1)),
    ).to.throw('unknown function "exp"'))
})
