import { expect } from 'chai'
import { delta } from '../reference/delta/programme.ts'
import { runProgramme } from '../reference/engine/run.ts'

describe('the delta city, at its small size', () => {
  it('leaves everybody what the checker says after two bad years', async () => {
    const { struck } = await runProgramme(delta, 4)
    expect(struck).to.include.members(['lost-disk', 'silent-seats', 'gauge-washed-away', 'gateway-offline'])
  })
})
