import { expect } from 'chai'
import { runProgramme } from '../reference/engine/run.ts'
import { maize } from '../reference/maize/programme.ts'

describe('the maize programme, at its small size', () => {
  it('leaves everybody what the checker says after two bad years', async () => {
    const { struck } = await runProgramme(maize, 6)
    expect(struck).to.include.members(['kill', 'lie', 'veto', 'hostile-officer', 'empty-wallet', 'moving-rate'])
  })
})
