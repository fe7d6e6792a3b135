import { expect } from 'chai'
import { type Hex, toHex } from 'viem'
import { chooseOffer, findChoiceWarning } from '../../../../services/payments/src/policies/premiums/catalogue.ts'
import type { SellerDeps } from '../../../../services/payments/src/policies/premiums/deps.ts'
import type { Offer } from '../../../../services/payments/src/policies/premiums/offer.ts'
import { isElsewhere } from '../../../../services/payments/src/policies/terms.ts'

/** It has only the fields that the choice reads. */
const createOffer = (n: number, place: string, peril?: string) =>
  ({
    coverId: toHex(n << 16, { size: 32 }),
    sale: 'on-sale',
    pool: { poolId: toHex(n) },
    windowStartsAt: 0,
    windowEndsAt: 1,
    untrustedDocument: { place: { name: place } },
    parts: [{ untrusted: peril && { peril } }],
  }) as unknown as Offer

describe('a resident whose quarter has its own flood cover', () => {
  const own = createOffer(0, 'Quay', 'flood')
  const ofTown = [createOffer(1, 'Town', 'heat'), createOffer(2, 'Town', 'flood'), createOffer(3, 'Town')]
  const all = [own, ...ofTown]
  const sold = all.map((one, n) => ({
    cover: one.coverId,
    name: `offer ${n}`,
    rate: '1',
    place: n === 0 ? 'Quay' : 'Town',
  }))
  const read = async (cover: Hex) => all.find(one => one.coverId === cover)
  const deps = { config: { offers: [] }, offers: { read, recent: read } } as unknown as SellerDeps

  it('gets that cover by her place, with a warning if heat is on sale too', async () => {
    const chosen = sold[0] ?? expect.fail()
    expect(await findChoiceWarning(deps, sold, chosen)).to.deep.equal({
      warning: 'the people of Quay get "offer 0"',
      remedy: { name: 'sellOffer', value: sold[1]?.cover, when: 'you mean "offer 1"' },
    })
    expect(await findChoiceWarning(deps, sold.toSpliced(1, 1), chosen)).to.equal(undefined)
  })

  it("can buy the town's heat cover, but none that is or may be against floods", async () => {
    const chosen = await Promise.all(ofTown.map(({ coverId }) => chooseOffer(deps, sold, coverId, 'Quay')))
    expect(chosen.map(one => 'problem' in one)).to.deep.equal([false, true, true])
    expect(ofTown.map(one => isElsewhere(own, one))).to.deep.equal([false, true, true])
  })
})
