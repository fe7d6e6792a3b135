import { expect } from 'chai'
import * as covers from '../../cover/world.ts'
import {
  type Call,
  callOf,
  consent,
  DAY,
  decideAlone,
  deployRails,
  ethers,
  openRail,
  pay,
  ripen,
  termsOf,
} from './world.ts'

const { whole } = covers

describe('A rail that cedes its loss to another pool', () => {
  it('buys the layer with the NVM’s consent, and its deposit and the payout reach its treasury, in a token like USDT', async () => {
    const w = await covers.deployWith('TetherLike')
    w.startsAt += 10 * DAY // time for a vote
    const { token, pools } = w
    const rails = await deployRails(w.evidence, await ethers.deployContract('TestComponents'))
    const terms = await termsOf()
    terms.page.packs = []
    const rail = await openRail(rails, terms, { asset: token, assets: whole(50_000), periodSeconds: 0 })
    const { treasury, timelock } = rail
    await token.mint(treasury, whole(60_000))

    // The rail is the only depositor of its own pool. The region's pool sells the same product until later.
    const own = await covers.open(w, [{ waitingSeconds: 9 * DAY }])
    await decideAlone(rail, callOf(treasury, 'deposit', pools.target, own.junior, whole(50_000)))
    const layer = (await covers.running(w)).cover
    const households = own.junior + 2n
    await covers.buy(w, households, 40_000)

    const buying: Call[] = [
      pay(rail, token, `${timelock.target}`, whole(3_000)),
      callOf(token, 'approve', pools.target, 0),
      callOf(token, 'approve', pools.target, whole(3_000)),
      callOf(pools, 'buy', layer, whole(30_000), treasury.target),
    ]
    const proposed = await ripen(rail, buying, 'Cede 30,000')
    await expect(rail.governor.execute(...proposed.action)).to.be.revertedWithCustomError(
      timelock,
      'Rails_NeedsConsent',
    )
    await consent(rails, rail, proposed)
    await rail.governor.execute(...proposed.action)
    expect(await token.balanceOf(treasury)).to.equal(whole(7_000))

    await covers.measure(w, households, 1_000n)
    await covers.settle(w, layer)
    expect((await pools.coverOf(layer)).payoutWad).to.equal(covers.ONE)
    const { stranger } = await covers.people()
    await expect(pools.connect(stranger).collect(layer, treasury, stranger)).to.be.revertedWithCustomError(
      pools,
      'ERC1155MissingApprovalForAll',
    )
    await expect(pools.connect(stranger).collect(layer, treasury, treasury))
      .to.emit(token, 'Transfer')
      .withArgs(pools.target, treasury.target, whole(30_000))
    await pools.connect(stranger).collect(own.junior, treasury, treasury)
    // 7,000 kept, 30,000 from the layer, and the deposit of 50,000 with 4,000 of premiums less 40,000 of payouts
    expect(await token.balanceOf(treasury)).to.equal(whole(51_000))
    expect(await token.balanceOf(timelock)).to.equal(0n)
    expect(await token.allowance(timelock, pools)).to.equal(0n)
  })
})
