import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { expect } from 'chai'
import { secondsAt } from '../more/support/installed-network.ts'
import { person } from '../support/growing-network.ts'
import { type Offered, openRecallNetwork, PUBLISHER, type RecallNetwork, USD } from '../support/recall-network.ts'

const [early, late, stopped] = [20, 21, 22].map(n => person(n).address) as [`0x${string}`, `0x${string}`, `0x${string}`]

describe('a recall, with the real operators and keeper', function () {
  this.timeout(0) // each wait has its own limit
  let w: RecallNetwork
  afterEach(() => w?.stop())

  async function delist(): Promise<void> {
    for (const step of ['suspend-urgently', 'confirm', 'answer', 'delist'])
      await w.run(`registry ${step} model --reason wrong --yes`, step === 'answer' ? PUBLISHER : 0)
  }

  async function listAnchors() {
    const registry = { address: w.manifest().registry, abi: evidenceRegistryAbi } as const
    const events = await w.chain.client.getContractEvents({
      ...registry,
      eventName: 'AepAnchored',
      fromBlock: 0n,
      strict: true,
    })
    const read = events.map(({ args }) =>
      w.chain.client.readContract({ ...registry, functionName: 'evidenceOf', args: [args.aepId] }),
    )
    return (await Promise.all(read)).map(([feedId, { to, eql }]) => ({ feedId, to, eql }))
  }

  async function paySummer({ feedId }: Offered): Promise<void> {
    await w.moveTo('2015-08-02')
    await w.startNode()
    await w.mineUntil('the evidence', async () => (await listAnchors()).length > 0)
    await w.passDays(3.1)
    await w.mineUntil('the payout', async () => (await w.balanceOf(early)) > 0n)
    expect(await w.balanceOf(early)).to.equal(900n * USD)
    expect(await listAnchors()).to.deep.equal([{ feedId, to: secondsAt('2015-08-01'), eql: 3 }])
  }

  it('pays a cover that was sold before it, and refunds one that was bought since or whose feed was stopped', async () => {
    w = await openRecallNetwork()
    const sold = await w.offer()
    const direct = await w.offer({ season: '06-01..07-30' })
    // Its packs have level 1, which no cap holds back.
    const plain = await w.offer({ name: 'tacoma', isStated: false })
    await w.certify('model', sold.feed.modelCodeHash)
    await w.moveTo('2015-03-01')
    const { premiumAssets } = await w.buy(plain, stopped)
    await w.buy(sold, early)
    await delist()
    await w.buyDirectly(direct, late)
    await w.linkDirectly(sold)
    await w.run(`registry stop-feeds --feeds ${plain.feedId} --reason wrong --yes`)
    await paySummer(sold)

    await w.moveTo('2016-06-01')
    const readRefunds = () => Promise.all([late, stopped].map(w.balanceOf))
    await w.mineUntil('the refunds', async () => (await readRefunds()).every(assets => assets > 0n))
    const [ofLate, ofStopped] = await readRefunds()
    expect(ofStopped).to.equal(premiumAssets)
    expect(ofLate).to.satisfy((assets: bigint) => assets < 900n * USD)
    expect(await listAnchors()).to.have.length(1)
  })

  it('pays such a cover in the next generation of a network from before 0.6.0, whose registry caps its feed', async () => {
    w = await openRecallNetwork({ isReleased: true })
    const first = w.manifest().registry
    w.edit({ generations: { 2: {} } })
    await w.apply()
    await w.apply()
    const sold = await w.offer()
    await w.certify('model', sold.feed.modelCodeHash)
    await w.moveTo('2015-03-01')
    await w.buy(sold, early)
    await w.linkDirectly(sold)
    await delist()
    expect(await w.capOf(sold, first)).to.equal(1)
    await paySummer(sold)
  })
})
