import { localRpc } from '@nexus/practice/local/rpc'
import { expect } from 'chai'
import { getAddress, parseAbi } from 'viem'
import { expectNextPeriod, payProjects, useNetwork } from '../../releases/programme/networks.ts'
import { usd } from '../../releases/programme/observe.ts'

describe("the eighth release's network of one COCM round, with a post", function () {
  this.bail(true)
  const network = useNetwork('v8', 'round')

  it('pays each project its gifts and its cluster match', async () => {
    await network().run('clock 2027-04-08')
    // The matches were computed from the gifts by the formulas of standards/cocm.md, without any of our code.
    expect(await payProjects(network(), ['$WELLS', '$STORE', '$PUMPS'])).to.deep.equal([
      usd(48 + 2_079.895382),
      usd(154 + 1_620.750431),
      usd(61 + 1_299.354186),
    ])
  })
})

describe("the eighth release's FeedAggregator on an own API, with signed periods", function () {
  this.bail(true)
  const network = useNetwork('v8', 'feed')

  /** Asks the feed as a user's contract does. Feeds of earlier releases lack this function. */
  const readAnswer = () =>
    localRpc(network().expand('$NEXUS_RPC')).client.readContract({
      address: getAddress(network().expand('$FEED')),
      abi: parseAbi(['function latestAnswer() view returns (int256)']),
      functionName: 'latestAnswer',
    })

  it('answers with its recorded period, and then with the next one that it signs', async () => {
    expect(await readAnswer()).to.equal(120_0000_0000n)
    await expectNextPeriod(network())
    expect(await readAnswer()).to.equal(183_0000_0000n)
  })
})
