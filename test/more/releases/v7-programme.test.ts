/** The tests marked (deep) run the programme's node, and finish its season. */

import { localRpc } from '@nexus/practice/local/rpc'
import { expect } from 'chai'
import { erc20Abi, getAddress } from 'viem'
import type { Part } from '../../releases/programme/files.ts'
import { finishSeason } from '../../releases/programme/finish.ts'
import { expectRecordedReports, FAUCET, usd } from '../../releases/programme/observe.ts'
import { type Opened, openPart } from '../../releases/programme/open.ts'
import { releaseNamed } from '../../releases/releases.ts'

describe('the programme that the seventh release left in mid-season', function () {
  this.bail(true)
  finishSeason('v7', [])
})

/** Opens a network of one system for a suite, and checks that today's code reads it as the release did. */
function useNetwork(part: Part): () => Opened {
  let network: Opened
  before(async () => {
    network = await openPart(releaseNamed('v7'), part)
  })
  after(() => network?.close())

  it('says the same as that release did', () => expectRecordedReports(network))

  it('is as its network file says', async () => {
    expect(await network.run('deploy plan', 'ADMIN')).to.deep.nested.include({ permanent: [], 'cost.feesWei': '0' })
  })
  return () => network
}

describe("the seventh release's network of one round, with gifts", function () {
  this.bail(true)
  const network = useNetwork('round')

  it("pays each project its gifts and its match, as that release's manual says", async () => {
    const { run, expand } = network()
    await run('clock 2027-03-31')
    await run('round push terms.json --yes', 'ANA')
    for (const project of [0, 1]) {
      await run(`round release terms.json ${project} --milestone 2 --reason Done --yes`, 'MAYOR')
      await run(`round collect terms.json ${project} --yes`, 'ANA')
    }
    const { client } = localRpc(expand('$NEXUS_RPC'))
    const address = getAddress(expand('$TOKEN'))
    const balances = ['$WELLS', '$STORE'].map(name =>
      client.readContract({ address, abi: erc20Abi, functionName: 'balanceOf', args: [getAddress(expand(name))] }),
    )
    expect(await Promise.all(balances)).to.deep.equal([usd(FAUCET + 48 + 4_000), usd(FAUCET + 145 + 1_000)])
  })
})

describe("the seventh release's feed on an own API, with signed periods", function () {
  this.bail(true)
  const network = useNetwork('feed')

  it('records the signed periods at its address, and signs the next', async () => {
    await network().startNode()
    const { events } = await network().run<{ events: { text: string }[] }>('clock 2027-01-15T12:00:00Z --wait')
    const recorded = events.flatMap(({ text }) => /recorded for (\S+: \d+)/.exec(text)?.[1] ?? [])
    expect(recorded).to.deep.equal(['2027-01-10: 139', '2027-01-11: 160', '2027-01-12: 183'])
    expect(await network().run('feed show --address $FEED')).to.nested.include({ 'latest.value': '183.00000000' })
  })
})
