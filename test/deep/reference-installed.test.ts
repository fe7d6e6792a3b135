import { expect } from 'chai'
import { runProgramme } from '../reference/engine/run.ts'
import { maize } from '../reference/maize/programme.ts'

const TROUBLES = [
  'kill',
  'lost-disk',
  'lost-answers',
  'lost-days',
  'list-corrected',
  'number-changed',
  'late-answers',
  'moving-rate',
  'todays-value',
  'death',
  'top-up',
]

describe('the reference programme, with 3 districts and 50 farmers', () => {
  it('leaves everybody what the checker says after two bad years', async () => {
    const { struck } = await runProgramme(maize, 1, { troubles: TROUBLES })
    expect(struck).to.have.members(TROUBLES)
  })
})
