import { expect } from 'chai'
import { runProgramme } from '../reference/run.ts'
import { createSchedule } from '../reference/schedule.ts'

const TROUBLES = [
  'kill',
  'restore',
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
    const { struck } = await runProgramme(createSchedule(1, { districts: 3, farmers: 50 }, TROUBLES))
    expect(struck).to.have.members(TROUBLES)
  })
})
