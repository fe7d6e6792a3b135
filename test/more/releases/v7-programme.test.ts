/** The tests marked (deep) run the programme's node, and finish its season. */

import { expect } from 'chai'
import { finishSeason } from '../../releases/programme/finish.ts'
import { expectNextPeriod, payProjects, useNetwork } from '../../releases/programme/networks.ts'
import { usd } from '../../releases/programme/observe.ts'

describe('the programme that the seventh release left in mid-season', function () {
  this.bail(true)
  finishSeason('v7', [])
})

describe("the seventh release's network of one round, with gifts", function () {
  this.bail(true)
  const network = useNetwork('v7', 'round')

  it("pays each project its gifts and its match, as that release's manual says", async () => {
    await network().run('clock 2027-03-31')
    expect(await payProjects(network(), ['$WELLS', '$STORE'])).to.deep.equal([usd(48 + 4_000), usd(145 + 1_000)])
  })
})

describe("the seventh release's feed on an own API, with signed periods", function () {
  this.bail(true)
  const network = useNetwork('v7', 'feed')

  it('records the signed periods at its address, and signs the next', () => expectNextPeriod(network()))
})
