import { writeFileSync } from 'node:fs'
import path from 'node:path'
import { localRpc } from '@nexus/practice/local/rpc'
import { expect } from 'chai'
import { getAddress, parseAbi } from 'viem'
import { applyNetwork, expectNextPeriod, payProjects, useNetwork } from '../../releases/programme/networks.ts'
import { usd } from '../../releases/programme/observe.ts'
import { nexus } from '../../support/nexus.ts'

describe("the eighth release's network of one COCM round, with a post", function () {
  this.bail(true)
  const network = useNetwork('v8', 'round')

  it('pays each project its gifts and its cluster match', async () => {
    // It has no rails, so an upgrade deploys nothing.
    const { done } = await applyNetwork(network())
    expect(done.join()).not.to.include('deploy')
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

  function edit(file: string, change: (json) => unknown): void {
    const json = JSON.parse(network().read(file))
    change(json)
    writeFileSync(path.join(network().folder, file), JSON.stringify(json))
  }
  const readLockedFeeds = () => JSON.parse(network().read('network.lock.json')).feeds

  it('keeps its address when the network is applied, and goes on answering', async () => {
    const { run, expand } = network()
    await run('deploy apply --yes', 'ADMIN')
    expect(getAddress(readLockedFeeds().parcels.contract)).to.equal(getAddress(expand('$FEED')))
    expect(await readAnswer()).to.equal(183_0000_0000n)
    edit('world/tables/parcels.json', ({ data }) => data.push({ day: '2027-01-15', parcels: 197 }))
    await run('clock 2027-01-18T12:00:00Z --wait')
    expect(await readAnswer()).to.equal(197_0000_0000n)
    const { latest, version, warning } = await run('feed show --address $FEED')
    expect([version, latest.value]).to.deep.equal([3, '197.00000000'])
    expect(warning).to.match(
      /^a reader that counts .* a period twice.*`nexus feed open 0x\w+ --max-age-days [\d.]+ --min-eql \d`/,
    )
    expect(latest.aepId).to.match(/^0x/)
  })

  it('is not named by the doctor, because operators sign only its periods', async () => {
    const { stdout } = await nexus(['doctor', '--json'], { cwd: network().folder, env: network().env })
    const findings = JSON.parse(stdout).findings.filter(({ check }) => check === 'feeds')
    expect(findings.map(({ state }) => state)).to.deep.equal(['good', 'good'])
    expect(findings[0].found).to.include('only the periods of its feed')
  })

  it("gives its period to the contract of `feed open`, and stays when the file gains a feed with today's contract", async () => {
    const { run, expand } = network()
    const { feedId } = await run('feed show --address $FEED')
    const aDay = { minWindowSeconds: 86_400, maxWindowSeconds: 86_400 }
    const open = `feed open ${feedId} --max-age-days 5 --min-eql 1 --yes`
    expect((await run(open, 'ADMIN')).effects).to.include(aDay)
    expect(await run(`${open} --window week`, 'ADMIN').catch(String)).to.include('only for each day')

    edit('world/tables/parcels.json', ({ data }) => data.push({ day: '2027-01-17', parcels: 201 }))
    edit('network.json', ({ feeds }) => Object.assign(feeds, { second: feeds.parcels }))
    await run('deploy apply --yes', 'ADMIN')
    const { parcels, second } = readLockedFeeds()
    expect(getAddress(parcels.contract)).to.equal(getAddress(expand('$FEED')))
    expect(await run(`feed show --address ${second.contract}`)).to.deep.include({ version: 4, windowLimits: aDay })
  })
})
