import { figuresOf } from '@nexus/payout/report/figures'
import { reasonLines } from '@nexus/payout/report/reasons'
import { type Tables, tableNames } from '@nexus/payout/report/tables'
import { expect } from 'chai'

const RISK = 'climate risk'

describe('the climate report', () => {
  it('divides the capital by what each pool has sold', () => {
    const held = { rain: '1', both: '20', ships: '300', unsold: '4000' }
    const sold = [
      ['rain', 'drought'],
      ['both', 'flood'],
      ['both', null],
      ['ships', null],
    ]
    const tables = {
      ...Object.fromEntries(tableNames.map(name => [name, []])),
      pools: Object.entries(held).map(([pool, amount]) => ({ pool, amount, unit: 'USD' })),
      covers: sold.map(([pool, risk]) => ({ pool, [RISK]: risk, amount: '0', unit: 'USD' })),
    } as Tables
    expect(Object.fromEntries(figuresOf('climate', tables, 5).map(({ id, value }) => [id, value]))).to.deep.equal({
      held: '4321',
      'climate held': '1',
      'mixed held': '20',
      'other held': '4300',
    })
  })

  it('marks only the payouts that it does not count', () => {
    const paid = { time: '2027-03-14', name: 'Cover', place: 'Gauge', amount: '5', unit: 'USD', reason: 'why' }
    const lines = reasonLines({ payouts: [{ ...paid, [RISK]: null }, { ...paid, [RISK]: 'flood' }, paid] })
    expect(lines.map(line => line.includes('not counted'))).to.deep.equal([true, false, false])
  })
})
