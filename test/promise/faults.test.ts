// The search must find the faults that release 0.5.0 had. It is told the story and the extra party, and none of the calls.
import { expect } from 'chai'
import { releasedRegistry, useReleasedRegistry } from '../support/released-registry.ts'
import { encode, usd } from './abis.ts'
import { type Network, openNetwork } from './network.ts'
import { record, type Story } from './record.ts'
import { replayMoves, search } from './search.ts'
import { expiry, renewal } from './stories/certificate.ts'
import { openRail } from './stories/rail.ts'

/** A finding ends the search much sooner. */
const MAX_RUNS = 200

async function findFirst(network: Network, story: Story) {
  const recording = await record(network, story)
  const goesOn = ({ runs, findings }) => runs < MAX_RUNS && findings.length === 0
  const { findings } = await search(recording, { extra: recording.extras[0], seed: 'fixed', goesOn })
  expect(findings, `nothing found in ${MAX_RUNS} runs`).to.have.length(1)
  return { titles: findings[0].moves.map(({ title }) => title), losses: findings[0].losses }
}

/** The publisher names the Safe as the model's maintainer before the seats renew its certificate. @returns the kinds of losers */
async function nameSafe(network: Network) {
  const recording = await record(network, renewal)
  const { manifest, model, publisher } = network
  const data = encode('ComponentRegistry', 'nameMaintainer', model, manifest.governance.safe)
  const move = { from: publisher.address, to: manifest.registries.component, data, gap: 0, time: 0 }
  return (await replayMoves(recording, 'publisher', [move])).losses.flatMap(({ is }) => is)
}

describe('the search, on the released registry of components', () => {
  let network: Network
  before(async () => {
    const released = await openNetwork(({ chain, manifest }) =>
      useReleasedRegistry(({ method, params }) => chain.ask(method, ...params), manifest),
    )
    const address = released.manifest.registries.component.toLowerCase()
    network = { ...released, abis: { [address]: { name: 'ComponentRegistry', abi: releasedRegistry.abi } } }
  })
  after(() => network?.chain.close())

  it('finds that a stranger turns a payout into a refund by linking a feed to an ended certificate', async () => {
    const { titles, losses } = await findFirst(network, expiry)
    expect(titles).to.deep.equal(['ComponentRegistry.linkFeed'])
    // The cover pays 900, and its premium was 300.0006.
    expect(losses).to.deep.equal([{ name: 'holder', is: ['holder'], assets: usd(900 - 300.0006) }])
  })

  it('finds that a member who resigns makes one proposal of three removals fail', async () => {
    const { titles, losses } = await findFirst(network, async stage => {
      const { leavers, remove } = await openRail(stage)
      await stage.begin()
      await remove(leavers)
      return ['leaver1']
    })
    expect(titles).to.deep.equal(['RailMembership.resign'])
    expect(losses.map(({ is }) => is)).to.deep.equal([['proposal']])
  })

  it("reports that a publisher blocks a certificate by naming the Safe, which today's registry ignores", async () => {
    expect(await nameSafe(network)).to.deep.equal(['decision'])
    const today = await openNetwork()
    expect(await nameSafe(today).finally(today.chain.close)).to.deep.equal([])
  })
})
