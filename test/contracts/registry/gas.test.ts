import { recordGas } from '../gas/ledger.ts'
import { certified, certify, deploy, linked, networkHelpers, propose, publishFeed, REASON } from './world.ts'

describe('Gas of components', () => {
  it('certifies a component that was only proposed', async () => {
    const w = await networkHelpers.loadFixture(deploy)
    const receipt = await (await certify(w, await propose(w))).wait()
    recordGas('registry: certify', receipt?.gasUsed ?? 0n, 105_000n)
  })

  it('links a feed to its model', async () => {
    const w = await networkHelpers.loadFixture(certified)
    const { specification } = await publishFeed(w)
    const receipt = await (await w.components.connect(w.stranger).linkFeed(specification)).wait()
    recordGas('registry: linkFeed', receipt?.gasUsed ?? 0n, 95_000n)
  })

  it('suspends a model urgently', async () => {
    const w = await networkHelpers.loadFixture(linked)
    const receipt = await (await w.components.connect(w.guardian).suspendUrgently(w.componentId, REASON)).wait()
    recordGas('registry: suspendUrgently', receipt?.gasUsed ?? 0n, 75_000n)
  })

  it('stops a feed', async () => {
    const w = await networkHelpers.loadFixture(linked)
    const receipt = await (await w.components.connect(w.ruler).stopFeeds([w.feedId], REASON)).wait()
    recordGas('registry: stopFeeds, one feed', receipt?.gasUsed ?? 0n, 115_000n)
  })
})
