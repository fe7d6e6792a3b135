import { expect } from 'chai'
import { delta } from '../reference/delta/programme.ts'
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

describe('the reference programmes, at their small size', () => {
  it('leave everybody in the maize programme what the checker says after two bad years', async () => {
    const { struck } = await runProgramme(maize, 1, { troubles: TROUBLES })
    expect(struck).to.have.members(TROUBLES)
  })

  it('leave everybody in the delta city what the checker says', async () => {
    const { struck } = await runProgramme(delta, 3, { troubles: ['gauge-stuck'] })
    expect(struck).to.deep.equal(['gauge-stuck'])
  })
})
