import { expect } from 'chai'
import { readGain, usePart } from '../../releases/programme/networks.ts'
import { expectRecordedReports, usd } from '../../releases/programme/observe.ts'

describe("the ninth release's regional index on a linked feed, with a cover in mid-season", function () {
  this.bail(true)
  const network = usePart('v9', 'index')

  it('says the same as that release did', () => expectRecordedReports(network()))

  it('pays what is certain with one member silent, although another has given notice (deep)', async () => {
    await network().startNode()
    await network().run('clock 2027-04-25 --wait')
    // The north and the coast are dry. Their 40 + 35 are certain, and (75 - 50) / (100 - 50) of 1,200 is 600.
    expect(await readGain(network(), '$ANA')).to.equal(usd(600))
  })

  it('is reconstructed (deep)', async () => {
    expect(await network().run('reconstruct drought')).to.include({ ok: true })
  })
})
