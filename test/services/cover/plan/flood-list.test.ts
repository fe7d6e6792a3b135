import { parseFloods } from '@nexus/cover/plan/flood-list'
import { expect } from 'chai'

const floods = (text: string, order?: 'dmy') => parseFloods(new TextEncoder().encode(text), order)
const days = (text: string, order?: 'dmy') => floods(text, order).map(({ first }) => first)

describe('a list of floods', () => {
  it('is read in the forms that people keep', () => {
    for (const text of [
      'date\n2024-10-14\n2017-08-12\n2024-10-14\n',
      'Floods by date of onset\n\nPlace;Date;Peak\nBardiya;14.10.2024;11,2\nBardiya;12.08.2017;10,9\nTotal;;\n',
      'reported,start,end\n2025-01-01,14/10/2024,20/10/2024\n2025-01-01,12/08/2017,13/08/2017\n',
      'Country,Start Year,Start Month,Start Day\nNepal,2024,10,14\nNepal,2017,8,12\n',
      '2024-10-14,Bardiya\n2017-08-12,Banke\n',
      'when,where\n14 Oct 2024,Bardiya\n12 Aug 2017,Banke\n',
    ])
      expect(days(text), text).to.deep.equal(['2017-08-12', '2024-10-14'])
  })

  it('has the last day of a flood where it gives one', () => {
    for (const text of [
      'Event;Start date;End date\nA;20/07/2024;23/07/2024\nB;20/07/2024;21/07/2024\nC;01/08/2025;ongoing\n',
      'Start Year,Start Month,Start Day,End Year,End Month,End Day\n2024,7,20,2024,7,23\n2025,8,1,2025,8,\n',
      'from,to\n2025-08-01,2024-08-03\n2024-07-20,2024-07-23\n',
    ])
      expect(floods(text), text).to.deep.equal([
        { first: '2024-07-20', last: '2024-07-23' },
        { first: '2025-08-01', last: null },
      ])
  })

  it('is refused where a flood would be lost or misdated', () => {
    expect(() => days('date\n2024-10-14\n2017-02-30\n')).to.throw('line 3: "2017-02-30" is not a day')
    expect(() => days('date,place\n2024-10-14,A\n,B\n')).to.throw('line 3')
    expect(() => days('date\n01/08/2024\n')).to.throw('can be 2024-08-01 or 2024-01-08')
    expect(days('date\n01/08/2024\n', 'dmy')).to.deep.equal(['2024-08-01'])
    expect(() => days('place\nBardiya\n')).to.throw('no dates')
  })
})
