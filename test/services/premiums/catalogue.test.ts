import { expect } from 'chai'
import { type Hex, toHex } from 'viem'
import { isElsewhere } from '../../../services/payments/src/policies/terms.ts'
import { chooseOffer } from '../../../services/payments/src/premiums/catalogue.ts'
import type { SellerDeps } from '../../../services/payments/src/premiums/deps.ts'
import type { Offer } from '../../../services/payments/src/premiums/offer.ts'

/** It has only the fields that the choice reads. */
const createOffer = (n: number, place: string, peril?: string) =>
  ({
    coverId: toHex(n, { size: 32 }),
    pool: { poolId: toHex(n) },
    windowStartsAt: 0,
    windowEndsAt: 1,
    untrustedDocument: { place: { name: place } },
    parts: [{ untrusted: peril && { peril } }],
  }) as unknown as Offer

describe('a resident whose quarter has its own flood cover', () => {
  const own = createOffer(0, 'Quay', 'flood')
  const ofTown = [createOffer(1, 'Town', 'heat'), createOffer(2, 'Town', 'flood'), createOffer(3, 'Town')]

  it("can buy the town's heat cover, but none that is or may be against floods", async () => {
    const all = [own, ...ofTown]
    const sold = all.map(one => ({ cover: one.coverId, name: '', rate: '1', place: one === own ? 'Quay' : 'Town' }))
    const deps = { offers: { read: async (cover: Hex) => all[Number(cover)] } } as unknown as SellerDeps
    const chosen = await Promise.all(ofTown.map(({ coverId }) => chooseOffer(deps, sold, coverId, 'Quay')))
    expect(chosen.map(one => typeof one === 'string')).to.deep.equal([false, true, true])
    expect(ofTown.map(one => isElsewhere(own, one))).to.deep.equal([false, true, true])
  })
})
