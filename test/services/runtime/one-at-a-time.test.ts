import { oneAtATime } from '@nexus/runtime/service/one-at-a-time'
import { expect } from 'chai'

describe('work that must not overlap', () => {
  it('gives all who call during a run the next one, also after a failure', async () => {
    let [runs, underWay, maxUnderWay] = [0, 0, 0]
    const run = oneAtATime(async () => {
      const number = ++runs
      maxUnderWay = Math.max(maxUnderWay, ++underWay)
      await new Promise(resolve => setImmediate(resolve))
      underWay--
      if (number === 1) throw new Error('no answer')
      return number
    })
    expect(await Promise.all([run().catch(String), run(), run()])).to.deep.equal(['Error: no answer', 2, 2])
    expect([await run(), maxUnderWay]).to.deep.equal([3, 1])
  })
})
