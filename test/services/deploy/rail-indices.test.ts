import { DAY } from '@nexus/kit/time'
import { expect } from 'chai'
import { dateCapital } from '../../../deploy/rail/steps/indices.ts'

describe('the capital of a pool on an index over rails', () => {
  const capital = { kind: 'motion', key: 'capital', text: 'put 5000 nxUSD into the pool' } as const
  const seconds = { min: DAY, usual: 4 * DAY, consent: 0 }
  const pool = { name: 'drought', startsAt: 30 * DAY }
  const date = (indices: Parameters<typeof dateCapital>[3], now = 0) =>
    dateCapital({ now, seconds }, pool, capital, indices)
  const joined = (boundFrom: number) => ({ absent: [], boundFrom })
  const lacking = { absent: [{} as never], boundFrom: 0 }

  it('waits while a member of any phase has not joined, or the members are not known', () => {
    for (const indices of [undefined, [], [joined(0), lacking]])
      expect(date(indices)).to.deep.equal({
        kind: 'wait',
        text: 'drought: once every member has joined its index, the clerk applies again, to put 5000 nxUSD into the pool. That vote must be executed before 1970-01-31T00:00:00Z',
      })
  })

  it('is proposed when no member can leave any more, unless two votes would then not fit', () => {
    expect(date([joined(DAY), joined(21 * DAY)])).to.deep.equal({ ...capital, notBefore: 21 * DAY })
    expect(date([joined(22 * DAY)])).to.deep.equal(capital)
  })

  it('is left to the schedule once no vote can be in time', () => {
    expect(date([lacking], 29 * DAY)).to.equal(capital)
  })
})
