import { parseFloodDays } from '@nexus/cover/plan/flood-list'
import { expect } from 'chai'

const days = (text: string, order?: 'dmy') => parseFloodDays(new TextEncoder().encode(text), order)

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

  it('is refused where a flood would be lost or misdated', () => {
    expect(() => days('date\n2024-10-14\n2017-02-30\n')).to.throw('line 3: "2017-02-30" is not a day')
    expect(() => days('date,place\n2024-10-14,A\n,B\n')).to.throw('line 3')
    expect(() => days('date\n01/08/2024\n')).to.throw('can be 2024-08-01 or 2024-01-08')
    expect(days('date\n01/08/2024\n', 'dmy')).to.deep.equal(['2024-08-01'])
    expect(() => days('place\nBardiya\n')).to.throw('no dates')
  })
})
