import { usePart } from '../../releases/programme/networks.ts'
import { expectRecordedReports } from '../../releases/programme/observe.ts'

describe("the ninth release's regional index on a linked feed, with a cover in mid-season", function () {
  this.bail(true)
  const network = usePart('v9', 'index')

  it('says the same as that release did', () => expectRecordedReports(network()))
})
