/** The tests marked (deep) run the programme's node, and finish its season. */

import { expect } from 'chai'
import { zeroAddress } from 'viem'
import { finishSeason } from '../../releases/programme/finish.ts'
import { readGain, usePart } from '../../releases/programme/networks.ts'
import { usd } from '../../releases/programme/observe.ts'

describe('the programme that the eighth release left in mid-season', function () {
  this.bail(true)
  finishSeason('v8', [])
})

describe("the eighth release's rail without a guardian, with an open proposal", () => {
  const town = usePart('v8', 'programme')

  it('passes the proposal, and pays the engineer', async () => {
    const { run } = town()
    expect(await run('rail show')).to.nested.include({ 'settings.guardian': zeroAddress })
    await run('rail vote $PROPOSAL for --yes', 'MAYOR')
    await run('rail queue $PROPOSAL --yes', 'MAYOR')
    await run('clock +25h')
    expect(await readGain(town(), '$ENGINEER')).to.equal(0n)
    await run('rail execute $PROPOSAL --yes', 'MAYOR')
    expect(await readGain(town(), '$ENGINEER')).to.equal(usd(100))
  })
})
