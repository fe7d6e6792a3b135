import { expect } from 'chai'
import { readCoefficients } from '../../../oracles/models/learned/coefficients.ts'
import { run } from '../../../oracles/models/learned/index.ts'
import { predict } from '../../../oracles/models/learned/predict.ts'
import { merge, parse } from '../../../oracles/sources/series/v4/parse.ts'
import { request } from '../../../oracles/sources/series/v4/request.ts'
import trained from './learned/trained.json' with { type: 'json' }

const MODEL = {
  features: [
    { variable: 'rain', days: '2..3' },
    { variable: 'ndvi', operation: 'mean', by: 'value' },
  ],
  trainedOn: [2020],
  arithmetic: 'float64',
  intercept: -1,
  weights: [0.01, 4],
  checks: [{ features: [100, 0.5], prediction: 2 }],
}
const WIDE = 'date,rain (cm),NDVI\n2024-03-01,9,0.4\n2024-03-02,1,\n2024-03-03,2.5,\n2024-03-04,9,0.7\n'
const VARIABLES = 'rain: value=rain (cm), unit=mm | ndvi: value=NDVI'
const WINDOW = { from: Date.UTC(2024, 2, 1) / 1_000, to: Date.UTC(2024, 2, 5) / 1_000 }

function compute(table: string, changes: object = {}, options: Record<string, string> = { variables: VARIABLES }) {
  const dataset = merge([parse(new TextEncoder().encode(table), options)])
  return run(dataset, { coefficients: JSON.stringify({ ...MODEL, ...changes }) }, WINDOW)
}

describe('the model learned', () => {
  for (const [library, { coefficients, rows, predictions }] of Object.entries(trained))
    it(`predicts what ${library} did, also at thresholds`, () => {
      const model = readCoefficients(JSON.stringify(coefficients))
      const tolerance = model.trees.length > 0 ? 0 : 1e-14
      for (const [n, row] of rows.entries())
        expect(predict(model, row), `${row}`).to.be.closeTo(predictions[n] ?? Number.NaN, tolerance)
    })

  it('computes each feature from its own variable, unit and days', () => {
    const { index, used } = compute(WIDE)
    expect(index.value).to.equal('1.55') // -1 + 0.01 × 35 mm + 4 × 0.55
    expect(used).to.deep.equal(['ndvi 2024-03-01', 'ndvi 2024-03-04', 'rain 2024-03-02', 'rain 2024-03-03'])
  })

  it('reads variables from rows, too', () => {
    const rows = ['02,A,P,10', '03,A,P,25', '04,A,P,0', '04,A,V,0.55', '02,B,P,99'].map(row => `2024-03-${row}`)
    const options = { value: 'x', where: 'site=A', variables: 'rain: where=kind=P | ndvi: where=kind=V' }
    expect(compute(['date,site,kind,x', ...rows].join('\n'), {}, options).index.value).to.equal('1.55')
  })

  it('has no index if a feature is missing, and waits for a variable that lags', () => {
    expect(compute(WIDE.replace(',2.5,', ',,')).index.value).to.equal(null)
    const late = compute(WIDE.replace('0.7', ''))
    expect([late.index.value, late.waitingFor.length]).to.deep.equal([null, 1])
    const absent = compute(WIDE, { features: [{ variable: 'Rain', maxMissing: 9, missingAs: 0 }, MODEL.features[1]] })
    expect([absent.index.value, absent.quality.flags]).to.deep.equal([null, ['no values of the variable "Rain"']])
  })

  it('asks far enough for the next value of a sparse variable, also on a chain that is ahead of the clock', () => {
    const options = { variables: VARIABLES, address: 'https://fields.test/{first}/{last}' }
    const input = { params: {}, options, window: WINDOW, baseUrl: options.address }
    const lastAskedOn = (day: string) => request({ ...input, nowSeconds: Date.parse(day) / 1_000 }).url.slice(-10)
    expect(lastAskedOn('2024-03-25')).to.equal('2024-03-24')
    expect(lastAskedOn('2024-09-01')).to.equal('2024-05-05')
    expect(lastAskedOn('2024-01-01')).to.equal('2024-05-05')
  })

  const deep = Array.from({ length: 40 }).reduce(tree => [0, 1, tree, 0], 0)
  const REFUSED: [changes: object, message: string][] = [
    [{ intercept: -0.999 }, 'and the training library gave 2'],
    [{ checks: [] }, 'checks must be a list'],
    [{ weights: [1] }, 'weights needs 2 numbers'],
    [{ link: 'log' }, 'unknown field "link"'],
    [{ arithmetic: 'toString' }, 'arithmetic must be one of'],
    [{ weights: undefined, trees: [[2, 0, 1, 1]] }, 'a feature of trees[0]'],
    [{ weights: undefined, trees: [deep] }, 'deeper than 32'],
    [{ weights: undefined, trees: Array(60_000).fill(0) }, 'fewer or smaller trees'],
    [{ features: [{ days: '1..5' }, {}] }, 'needs day 5 of the season'],
    [{ features: [{ operation: 'median' }, {}] }, 'features[0]: operation must be'],
  ]
  for (const [changes, message] of REFUSED)
    it(`refuses coefficients with: ${message}`, () => expect(() => compute(WIDE, changes)).to.throw(message))

  it('lets no variable name an address of its own', () => {
    const variables = 'rain: value=x, address=https://example.org'
    expect(() => compute(WIDE, {}, { variables })).to.throw('unknown option "address=')
  })
})
