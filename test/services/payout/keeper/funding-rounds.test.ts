import { postedResultOf } from '@nexus/cli/keeper/posted-results'
import type { Hex } from '@nexus/kit/canonical'
import { connectChain } from '@nexus/runtime/chain/chain'
import { chainSchema } from '@nexus/runtime/service/config'
import { expect } from 'chai'
import {
  attest,
  connection,
  deploy,
  ethers,
  gift,
  give,
  hash,
  networkHelpers,
  personOf,
  projectOf,
  REASON,
  revoke,
  type Started,
  Status,
  started,
  to,
  UNIT,
  Variant,
  WAD,
} from '../../../contracts/funding/rounds/world.ts'
import { eventually } from '../../../support/process.ts'
import { receives, useKeeper } from './running.ts'

async function suite() {
  const w = await deploy()
  const registry = await ethers.deployContract('WindowRegistry', [w.authority, 3_600])
  const store = await ethers.deployContract('TermsStore', [w.authority])
  const policyBook = await ethers.deployContract('PolicyBook', [w.authority, registry, store])
  const chain = {
    registry: registry.target,
    policyBook: policyBook.target,
    termsStore: store.target,
    fundingRounds: w.factory.target,
  }
  return { w, chain }
}

/** @returns from when the person can be refunded */
async function strike(r: Started, person: number): Promise<number> {
  await revoke(r, r.uids[person] ?? '')
  await r.round.strike(personOf(r, person))
  return Number(await r.round.refundableFrom(personOf(r, person)))
}

describe('a keeper of funding rounds (long)', () => {
  const keeper = useKeeper(connection)
  let s: Awaited<ReturnType<typeof suite>>
  beforeEach(async () => {
    s = await networkHelpers.loadFixture(suite)
  })

  it('computes the match, pays donations and each milestone, and refunds the funder and the donor of a removed project', async () => {
    const [funder, donor] = await Promise.all([s.w.funder, personOf(s.w, 2)].map(one => s.w.usd.balanceOf(one)))
    const r = await started(s.w, { capBps: 6_000, milestoneBps: [5_000, 3_000, 2_000] })
    for (const person of [0, 1]) await give(r, person, gift(0, 100n * UNIT))
    await give(r, 2, gift(1, 30n * UNIT), gift(2, 7n * WAD, 1))
    await r.round.connect(r.reviewer).disqualify(1, REASON)
    await keeper.start(s.chain) // the round and its donations are in one range of blocks
    await to(r.terms.reviewUntil)
    // Only project 0 has two donors, so it gets all that the cap allows: 6,000 of 10,000.
    const project = projectOf(r, 0).address
    await receives(r.usd, project, (200n + 3_000n) * UNIT)
    await receives(r.euro, projectOf(r, 2).address, 7n * WAD)
    await receives(r.usd, r.funder.address, (funder ?? 0n) - 6_000n * UNIT)
    await receives(r.usd, personOf(r, 2).address, donor ?? 0n)
    await r.round.connect(r.reviewer).release(0, REASON)
    await receives(r.usd, project, (200n + 4_800n) * UNIT)
    await to(r.terms.payoutUntil)
    await receives(r.usd, await r.round.getAddress(), 0n)
    expect(await r.usd.balanceOf(project)).to.equal(6_200n * UNIT)
    expect(await keeper.settled()).not.to.have.property('alarms')
  })

  for (const variant of ['linear', 'pairwise'] as const)
    it(`refunds a removed donor during the review of a ${variant} round, but not one who came back`, async () => {
      const results = await (await ethers.deployContract('TestMatchResult')).getAddress()
      const posted = { variant: Variant.pairwise, results, postedParameter: 1_000n * UNIT }
      const r = await started(s.w, variant === 'pairwise' ? posted : {})
      const [removed, back, late] = [personOf(r, 0).address, personOf(r, 1).address, personOf(r, 2).address]
      const [usd, euro] = [await r.usd.balanceOf(removed), await r.euro.balanceOf(removed)]
      await give(r, 0, gift(0, 100n * UNIT), gift(1, 1n), gift(1, 7n * WAD, 1))
      await give(r, 1, gift(0, 9n * UNIT))
      await give(r, 2, gift(0, 4n * UNIT))
      await to(r.terms.contributeUntil)
      await keeper.start(s.chain)
      await strike(r, 0)
      const from = await strike(r, 1)
      await keeper.settled()
      await r.round.renewAttestation(back, await attest(r, back))
      await keeper.settled()
      await to(from)
      await receives(r.usd, removed, usd)
      await receives(r.euro, removed, euro)
      expect(await r.round.tallyOf(0)).to.deep.equal([3_000n + 2_000n, 13n * UNIT, 2n])

      await strike(r, 2) // in the second half of the review
      const { what, why } = await keeper.shows('the late removal', ({ skipped }) => skipped[0])
      expect(what).to.include(late)
      expect(why).to.include('count in the match')
      await networkHelpers.time.increase(3_600)
      expect(await keeper.settled()).not.to.have.property('alarms')
    })

  it('does not refund a replaced wallet while its successor can register', async () => {
    const r = await started(s.w)
    const lost = personOf(r, 0).address
    const before = await r.usd.balanceOf(lost)
    await give(r, 0, gift(0, 100n * UNIT))
    await to(r.terms.contributeUntil)
    const from = await strike(r, 0)
    const uid = await attest(r, r.stranger.address, { identity: hash(`person ${lost}`) })
    await to(from)
    await keeper.start(s.chain)
    const { why } = await keeper.shows('the held refund', ({ skipped }) => skipped[0])
    expect(why).to.include(r.stranger.address)
    await keeper.settled()
    expect(await r.usd.balanceOf(lost)).to.equal(before - 100n * UNIT)

    await revoke(r, uid) // the person was false after all
    await networkHelpers.time.increase(600)
    await receives(r.usd, lost, before)
  })

  it('raises an alarm if its budget holds back the refund of a removed donor', async () => {
    const r = await started(s.w)
    await give(r, 0, gift(1, 7n * WAD, 1))
    await to(await strike(r, 0))
    await keeper.start(s.chain, { gas: { maxPerDay: 30_000 } })
    await keeper.shows('the refund', ({ skipped }) => skipped[0])
    await networkHelpers.time.increase(600)
    const { message } = await keeper.alarm('removal-late')
    expect(message)
      .to.include(`1 ${personOf(r, 0).address} --token 1`)
      .and.to.include('budget "removals"')
  })

  it('adds a plain transfer to the pool on the last day of the review, and frees what is not matched of it', async () => {
    const r = await started(s.w, { capBps: 2_500 }, 0n)
    for (const person of [0, 1]) await give(r, person, gift(0, 100n * UNIT))
    await r.usd.connect(r.funder).transfer(r.round, 1_000n * UNIT)
    await to(r.terms.contributeUntil)
    await keeper.start(s.chain)
    await keeper.settled()
    expect(await r.round.poolAssets()).to.equal(0n)
    await to(r.terms.reviewUntil - 86_400)
    await eventually('the pool', async () => (await r.round.poolAssets()) === 1_000n * UNIT || undefined)
    await to(r.terms.reviewUntil)
    await receives(r.usd, projectOf(r, 0).address, 450n * UNIT)
    await eventually('the rest', async () => (await r.round.unmatched()) === 0n || undefined)
    await r.round.connect(r.reviewer).returnPlainTransfer(r.usd, r.funder, 750n * UNIT)
  })

  it('refunds everybody in a round that is cancelled', async () => {
    await keeper.start(s.chain)
    const r = await started(s.w)
    await give(r, 0, gift(0, 100n * UNIT), gift(1, 5n * UNIT))
    await r.factory.connect(r.canceller).cancelRound(r.round, REASON)
    await receives(r.usd, await r.round.getAddress(), 0n)
  })

  it('adopts a posted result only if the donations give the same, and pays it out', async () => {
    const results = await ethers.deployContract('TestMatchResult')
    const terms = { variant: Variant.pairwise, results: await results.getAddress(), postedParameter: 1_000n * UNIT }
    const r = await started(s.w, terms)
    for (const person of [0, 1]) await give(r, person, gift(0, 100n * UNIT))
    await to(r.terms.reviewUntil)
    await results.set(hash('a wrong result'), 1n)
    await keeper.start(s.chain, {}, { postedResultOf })
    const { command } = await keeper.shows('the wrong result', ({ skipped }) => skipped[0])
    expect(command).to.match(/^nexus round adopt/)
    expect(await r.round.status()).to.equal(Status.open)

    const { client } = connectChain(chainSchema.parse({ chainId: 31_337, rpcUrls: [keeper.endpoint().url] }))
    const right = await postedResultOf(
      { client, factory: r.factory.target as Hex, fromBlock: 0n },
      r.round.target as Hex,
    )
    const { matched } = right.lineOf(0).leaf as { matched: bigint } // a MatchLeaf
    expect(matched).to.be.above(0n)
    await results.set(right.root, matched)
    await networkHelpers.time.increase(3_600)
    await receives(r.usd, projectOf(r, 0).address, 200n * UNIT + matched)
  })
})
