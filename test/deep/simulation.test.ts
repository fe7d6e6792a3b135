import { expect } from 'chai'
import { delta } from '../reference/delta/programme.ts'
import { runProgramme } from '../reference/engine/run.ts'
import { maize } from '../reference/maize/programme.ts'

describe('the reference programmes, at their small size', () => {
  it('leave everybody in the maize programme what the checker says after two bad years', async () => {
    const { struck } = await runProgramme(maize, 6)
    expect(struck).to.include.members(['kill', 'lie', 'veto', 'hostile-officer', 'empty-wallet', 'moving-rate'])
  })

  it('leave everybody in the delta city what the checker says', async () => {
    const { struck } = await runProgramme(delta, 4)
    expect(struck).to.include.members(['lost-disk', 'silent-seats', 'gauge-washed-away', 'gateway-offline'])
  })
})
