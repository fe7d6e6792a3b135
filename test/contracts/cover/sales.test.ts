import { expect } from 'chai'
import { AbiCoder, keccak256, toUtf8Bytes } from 'ethers'
import {
  buy,
  Combine,
  collect,
  deploy,
  detailsOf,
  goTo,
  hash,
  measure,
  networkHelpers,
  open,
  people,
  publish,
  publishBasket,
  running,
  termsOf,
  type World,
  week,
  whole,
  ZeroAddress,
  ZeroHash,
} from './world.ts'

describe('What a pool may sell (INV-POOL-17)', () => {
  let w: World
  let who: Awaited<ReturnType<typeof people>>
  beforeEach(async () => {
    w = await networkHelpers.loadFixture(deploy)
    who = await people()
  })

  it('nothing in the name of a manager who has not consented', async () => {
    const { carol, stranger } = who
    const { junior, cover } = await running(w, [{}], { manager: carol.address })
    expect((await w.pools.poolLedgerOf(junior)).awaitsConsent).to.equal(true)
    await expect(buy(w, cover, 10))
      .to.be.revertedWithCustomError(w.pools, 'Pools_NotAccepted')
      .withArgs(junior, carol)
    await expect(w.pools.connect(stranger).accept(junior)).to.be.revertedWithCustomError(w.pools, 'Pools_NotManager')
    await expect(w.pools.connect(carol).accept(junior)).to.emit(w.pools, 'PoolAccepted').withArgs(junior, carol)
    await expect(w.pools.connect(carol).accept(junior)).not.to.emit(w.pools, 'PoolAccepted')
    await buy(w, cover, 10)
  })

  it('anything at once, if its manager opened it or it has none', async () => {
    await expect(w.pools.connect(who.manager).open(await termsOf(w))).to.emit(w.pools, 'PoolAccepted')
    const { cover } = await running(w, [{}], { manager: ZeroAddress })
    await buy(w, cover, 10)
    expect(await w.pools.version()).to.equal(2n)
  })

  for (const [scope, feedId] of [
    ['its feed', hash('feed')],
    ['every feed', ZeroHash],
  ] as const)
    it(`nothing on a formula delisted for ${scope}, while covers that were sold still pay`, async () => {
      const productId = await publish(w)
      const part = { productId, ...week(w), limit: 1 }
      const withFallback = await publish(w, { feedId: hash('other feed'), insteadId: productId })
      const basket = await publishBasket(w, Combine.sum, 1, [part])
      const { cover, covers } = await running(w, [{}, { productId: withFallback }, basket])
      await buy(w, cover, 100)
      await w.store.withdrawTemplate(w.product.formulaId, feedId, true)
      const refused = (sent: Promise<unknown>) =>
        expect(sent).to.be.revertedWithCustomError(w.products, 'Products_Delisted')
      await refused(publish(w, { minEql: 2 }))
      await refused(publishBasket(w, Combine.sum, 2, [part]))
      await refused(open(w, [{ premiumPpm: 1 }]))
      for (const one of covers) await refused(buy(w, one, 1))
      await measure(w, cover, 500n)
      expect(await collect(w, cover, who.holder)).to.equal(whole(50))
    })

  it('offers whose documents are part of its ID, and can be read from the chain', async () => {
    const document = toUtf8Bytes('{"name":"Long rains, Kisumu"}')
    const documentHash = keccak256(document)
    await expect(w.products.publishDocument(document))
      .to.emit(w.products, 'DocumentPublished')
      .withArgs(documentHash, document)
    const details = detailsOf(1, { offers: [{ documentHash, sponsor: ZeroAddress, subsidyBps: 0 }] })
    const terms = await termsOf(w)
    const { inputs } = w.pools.interface.getFunction('openPool')
    const text = AbiCoder.defaultAbiCoder().encode(inputs, [terms, details])
    await expect(w.pools.openPool(terms, details))
      .to.emit(w.pools, 'PoolOpened')
      .withArgs(BigInt(keccak256(text)) & ~0xffffn, w.token, who.manager, text)
    await expect(w.pools.openPool(terms, detailsOf(2)))
      .to.be.revertedWithCustomError(w.pools, 'Pools_LengthMismatch')
      .withArgs(1, 2)
  })

  it('a cover to each of many holders for one payment, or to none of them', async () => {
    const { buyer, holder, carol } = who
    const { cover } = await running(w, [{ maxBps: 1 }])
    const buyMany = (sums: bigint[]) => w.pools.connect(buyer).buyMany(cover, sums, [holder, carol])
    await expect(buyMany([1n])).to.be.revertedWithCustomError(w.pools, 'Pools_LengthMismatch')
    await expect(buyMany([whole(60), whole(41)])).to.be.revertedWithCustomError(w.pools, 'Pools_SoldOut')
    const before = await w.token.balanceOf(buyer)
    await buyMany([whole(60) + 1n, 1n])
    // each premium is rounded up, as if bought alone
    expect(before - (await w.token.balanceOf(buyer))).to.equal(whole(6) + 2n)
    expect(await w.pools.balanceOfBatch([holder, carol], [cover, cover])).to.deep.equal([whole(60) + 1n, 1n])
    await goTo(week(w).from)
    await expect(buyMany([1n, 1n])).to.be.revertedWithCustomError(w.pools, 'Pools_NotOnSale')
  })
})
