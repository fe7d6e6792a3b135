import { type Phase, phasePayout, readPhases } from '@nexus/cover/terms/phases'
import { expect } from 'chai'

const HEADER = 'Stage,Start,End,Trigger (mm),Exit (mm),Rate per mm,Max payout'
const table = (...rows: string[]) => [HEADER, ...rows].join('\n')
const paid = (phases: readonly Phase[] | null, values: readonly string[]) =>
  (phases ?? []).map(phase => values.map(value => phasePayout(phase, value)))

describe('a trigger table', () => {
  it('pays by the mm from trigger to exit, and all from there on: for too little rain and for too much', () => {
    const phases = readPhases(table('Planting,5 May,20 Jun,80,30,12.5,625', 'Harvest,1 Sep,30 Sep,100,150,20,900'))
    expect(phases?.map(({ name, from, to, unit }) => [name, from, to, unit])).to.deep.equal([
      ['Planting', '5 May', '20 Jun', 'mm'],
      ['Harvest', '1 Sep', '30 Sep', 'mm'],
    ])
    expect(paid(phases, ['0', '30', '79.9', '80', '100', '100.5', '146', '149.9', '150', '400'])).to.deep.equal([
      ['625', '625', '1.25', '0', '0', '0', '0', '0', '0', '0'],
      ['0', '0', '0', '0', '0', '10', '900', '900', '900', '900'],
    ])
  })

  it('is found below a title, with semicolons and decimal commas, and without its total', () => {
    const text = `Cover 2024\r\n\r\n${HEADER.replaceAll(',', ';')}\r\nA;;;80;30;12,5;625\r\nTotal;;;;;;625\r\n`
    expect(paid(readPhases(text), ['40'])).to.deep.equal([['500']])
  })

  it('can have money with its currency, as spreadsheets write it', () => {
    for (const [rate, most, currency] of [
      ['$12.50', '"$1,625.00"', undefined],
      ['12.5 EUR', '1625 EUR', 'EUR'],
      ['Rs. 12.5', 'Rs. 1625', undefined],
      ['KES 12.5', '1625', 'KES'],
    ]) {
      const phases = readPhases(table(`A,,,80,30,${rate},${most}`))
      expect(paid(phases, ['40', '0']), rate).to.deep.equal([['500', '1625']])
      expect(phases?.[0]?.currency).to.equal(currency)
    }
    expect(() => readPhases(table('A,,,80,30,12.5 EUR,1625 USD'))).to.throw('in EUR and USD')
  })

  it('can have units in its cells, or in a row of their own', () => {
    const bare = HEADER.replaceAll(' (mm)', '')
    for (const rows of ['A,,,80 mm,30mm,12.5,625', ',,,mm,mm,USD,USD\nA,,,80,30,12.5,625']) {
      const phases = readPhases(`${bare}\n${rows}`)
      expect(paid(phases, ['40'])).to.deep.equal([['500']])
      expect(phases?.[0]?.unit).to.equal('mm')
    }
    expect(() => readPhases(table('A,,,8 cm,3 cm,12.5,625'))).to.throw('in mm and cm')
    expect(readPhases(table('A,15\u00a0March,30\u202fApril,80,30,12.5,625'))?.[0]).to.include({
      from: '15 March',
      to: '30 April',
    })
  })

  it('is nothing that any other text is', () => {
    for (const text of ['', 'date,rain\n2024-01-01,3', '{"version":1}']) expect(readPhases(text)).to.equal(null)
  })

  for (const [what, text, problem] of [
    ['a number that is none', table('A,,,80,,12.5,625'), 'line 2: "exit (mm)" must be a number, not ""'],
    ['a number that can be two', table('A,,,80,30,40,2.000'), 'line 2: "2.000" can be 2000 or 2'],
    ['no side to pay on', table('A,,,80,80.0,12.5,625'), 'line 2: trigger and exit are the same'],
    ['no phase', HEADER, 'line 1: there is no phase'],
    ['two units', table('A,,,8,3,12.5,625').replace('Trigger (mm)', 'Trigger (cm)'), 'in cm and mm'],
  ] as const)
    it(`is refused for ${what}`, () => {
      expect(() => readPhases(text))
        .to.throw(problem)
        .with.property('code', 'bad-phases')
    })
})
