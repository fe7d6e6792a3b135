import { systemClock } from '@nexus/runtime/service/clock'
import { expect } from 'chai'
import { chooseSourceClock } from '../../../../services/evidence/src/packs/source-clock.ts'

describe('the clock that dates fetched data', () => {
  it("follows the practice world's chain, and never a real one", () => {
    const machine = { ...systemClock, nowMs: () => 5_000 }
    const practice = { NEXUS_PRACTICE: 'on' }
    let block: { timestamp: number } | undefined
    const head = () => block
    const clocks = [
      chooseSourceClock(machine, { chainId: 31_337, head }, practice),
      chooseSourceClock(machine, { chainId: 31_337, head }, {}),
      chooseSourceClock(machine, { chainId: 1, head }, practice),
    ]
    expect(clocks.map(clock => clock.nowMs())).to.deep.equal([5_000, 5_000, 5_000])
    block = { timestamp: 9 }
    expect(clocks.map(clock => clock.nowMs())).to.deep.equal([9_000, 5_000, 5_000])
  })
})
