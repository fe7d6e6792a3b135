import { expect } from 'chai'
import { applyNetwork, payProjects, useNetwork } from '../../releases/programme/networks.ts'
import { usd } from '../../releases/programme/observe.ts'
import { until, WITHIN_MS } from '../../support/process.ts'

describe("the ninth release's network of one COCM round, with a post", function () {
  this.bail(true)
  const network = useNetwork('v9', 'round')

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

describe("the ninth release's feed with a mirror, whose bridge has not delivered an entry", function () {
  this.bail(true)
  const network = useNetwork('v9', 'feed')
  const second = () => network().second ?? expect.fail('no second chain was kept')

  async function waitForParcels(wanted: number): Promise<void> {
    const look = async () => (await second().relay().then(second().readFeed)) === wanted || undefined
    await until(look, { what: `the mirror to answer ${wanted}`, withinMs: WITHIN_MS, everyMs: 700 })
  }

  it('keeps its outbox and mirror when the network is applied, and their code is known', async () => {
    const readMirrors = () => JSON.parse(network().read('manifest.json')).mirrors
    const before = readMirrors()
    expect((await applyNetwork(network())).done.join()).not.to.include('deploy')
    expect(readMirrors()).to.deep.equal(before)
    expect(JSON.stringify(await network().run('deploy verify'))).to.include('EvidenceMirror')
  })

  it('has that entry accepted (deep)', async () => {
    expect(await second().countEntries()).to.deep.equal({ sent: 2, accepted: 1 })
    expect(await second().readFeed()).to.equal(120)
    await network().startNode()
    await waitForParcels(139)
  })
})
