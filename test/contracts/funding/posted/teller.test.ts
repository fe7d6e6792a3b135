/** The attacks on TellerResults, and its gas. test/solidity/funding/TellerResults.invariant.t.sol tries its calls in any order. */
import type { ActionContext } from '@nexus/actions/action'
import { MAX_POSTED_PROJECTS } from '@nexus/actions/posting'
import { placeTellerResults } from '@nexus/chain/teller-results'
import { acceptApplication } from '@nexus/funding/actions/projects'
import { hashAmounts } from '@nexus/funding/cocm/post'
import { expect } from 'chai'
import { type Address, createPublicClient, custom, getAddress, toHex, zeroHash } from 'viem'
import {
  connection,
  DAY,
  deploy,
  ethers,
  networkHelpers,
  open,
  projectOf,
  REASON,
  started,
  to,
  UNIT,
  Variant,
  ZeroAddress,
} from '../rounds/world.ts'

const [POST_SECONDS, WINDOW_SECONDS] = [10 * DAY, 3 * DAY]
const POOL = 10_000n * UNIT
const CAP = 4_000n * UNIT
const MAX_TRANSACTION_GAS = 2n ** 24n

async function deployResults() {
  const w = await deploy()
  const [teller, guard] = [w.compliance, w.attester]
  const results = await ethers.deployContract('TellerResults', [teller, guard, POST_SECONDS, WINDOW_SECONDS])
  const terms = {
    variant: Variant.pairwise,
    results: await results.getAddress(),
    postedParameter: 10_000n,
    capBps: 4_000,
  }
  return { w, terms, results, asTeller: results.connect(teller), asGuard: results.connect(guard) }
}

/** Six projects, of which the last is disqualified. The review ends in a day. */
async function reviewed() {
  const { w, terms, ...contracts } = await deployResults()
  const r = await started(w, terms)
  await r.round.connect(r.reviewer).disqualify(5, REASON)
  await to(r.terms.reviewUntil - DAY)
  const round = (await r.round.getAddress()) as Address // ethers types it as text
  return { ...contracts, r, round, deadline: r.terms.reviewUntil + POST_SECONDS }
}

describe('TellerResults', () => {
  const right = [CAP, CAP, 2_000n * UNIT, 0n, 0n, 0n]
  const other = [0n, 0n, 0n, CAP, 1n, 0n]
  const at = networkHelpers.time.setNextBlockTimestamp.bind(networkHelpers.time)

  it('has the address that rounds of this release name', () => {
    const [teller, guard] = [toHex(1, { size: 20 }), toHex(2, { size: 20 })]
    // If this changes, `readPosting` must go on recognising the earlier code.
    expect(placeTellerResults({ teller, guard, postSeconds: 3, windowSeconds: 4 }).address).to.equal(
      '0x5607C93B72cbf989B41A87103b8aBe88959e4c71',
    )
  })

  it('needs two accounts and two durations', async () => {
    const { results, r } = await networkHelpers.loadFixture(reviewed)
    const deployed = (...args: unknown[]) => expect(ethers.deployContract('TellerResults', args))
    await deployed(r.funder, r.funder, 1, 1).to.be.revertedWithCustomError(results, 'Teller_BadAccounts')
    await deployed(r.funder, ZeroAddress, 1, 1).to.be.revertedWithCustomError(results, 'Teller_BadAccounts')
    await deployed(r.funder, r.stranger, 1, 0).to.be.revertedWithCustomError(results, 'Teller_NoDuration')
  })

  it('INV-ROUND-16: refuses every post that the round could not pay', async () => {
    const { results, asTeller, asGuard, r, round } = await networkHelpers.loadFixture(reviewed)
    const refuses = (amounts: bigint[], error: string) =>
      expect(asTeller.post(round, amounts)).to.be.revertedWithCustomError(results, error)
    await refuses(right, 'Teller_TooEarly')
    await to(r.terms.reviewUntil)
    await refuses(right.slice(1), 'Teller_WrongCount')
    await refuses([...right, 0n], 'Teller_WrongCount')
    await refuses([0n, 0n, 0n, 0n, 0n, 1n], 'Teller_NotAccepted')
    await refuses([CAP + 1n, 0n, 0n, 0n, 0n, 0n], 'Teller_AboveCap')
    await refuses(right.with(3, 1n), 'Teller_AbovePool')
    await expect(asGuard.post(round, right)).to.be.revertedWithCustomError(results, 'Teller_NotTeller')
    await asTeller.post(round, right)
    expect((await results.postOf(round)).slice(0, 2)).to.deep.equal([hashAmounts(round, right), POOL])
    await refuses(right, 'Teller_AlreadyPosted')
    await r.factory.connect(r.canceller).cancelRound(round, REASON)
    await refuses(other, 'Teller_RoundCancelled')
  })

  it('INV-ROUND-17: gives a post in the last second its whole window, and then nobody can touch it', async () => {
    const { results, asTeller, asGuard, r, round, deadline } = await networkHelpers.loadFixture(reviewed)
    await to(deadline - DAY)
    await asTeller.post(round, other)
    await at(deadline - 1)
    await asTeller.post(round, right)
    await expect(asTeller.post(round, other)).to.be.revertedWithCustomError(results, 'Teller_PastDeadline')
    const voids = (amounts: bigint[], as = asGuard) => expect(as.voidPost(round, hashAmounts(round, amounts), REASON))
    await voids(other).to.be.revertedWithCustomError(results, 'Teller_NoSuchPost')
    await voids(right, asTeller).to.be.revertedWithCustomError(results, 'Teller_NotGuard')
    await to(deadline - 1 + WINDOW_SECONDS - 1)
    await expect(results.finalResult(round)).to.be.revertedWithCustomError(results, 'Teller_NotFinal')
    expect(await results.hasFailed(round)).to.equal(false)
    await voids(right).to.be.revertedWithCustomError(results, 'Teller_AlreadyFinal')
    await expect(r.round.adoptResult()).to.emit(r.round, 'RoundMatched').withArgs(POOL, 0n, hashAmounts(round, right))
  })

  it('pays the stored amount, whatever a line claims', async () => {
    const { results, asTeller, r, round } = await networkHelpers.loadFixture(reviewed)
    expect(await results.settings()).to.deep.equal([
      r.compliance.address,
      r.attester.address,
      POST_SECONDS,
      WINDOW_SECONDS,
    ])
    await to(r.terms.reviewUntil)
    await asTeller.post(round, right)
    await networkHelpers.time.increase(WINDOW_SECONDS)
    await expect(asTeller.post(round, other)).to.be.revertedWithCustomError(results, 'Teller_AlreadyFinal')
    await r.round.adoptResult()
    const line = { project: 2n, raw: POOL, matched: POOL, before: { raw: 0n, matched: 0n, capped: 0n, cappedRaw: 0n } }
    const project = projectOf(r, 2)
    await expect(r.round.collectMatch(2, project, line, [])).to.changeTokenBalance(
      ethers,
      r.usd,
      project,
      2_000n * UNIT,
    )
  })

  it('INV-ROUND-18: fails at once if the last post is voided after the deadline', async () => {
    const { asTeller, asGuard, r, round, deadline } = await networkHelpers.loadFixture(reviewed)
    await to(deadline - DAY)
    await asTeller.post(round, right)
    await to(deadline)
    await expect(r.round.lapse()).to.be.revertedWithCustomError(r.round, 'Rounds_NotFailed')
    await asGuard.voidPost(round, hashAmounts(round, right), REASON)
    await r.round.lapse()
    await expect(r.round.refundPool(r.funder)).to.changeTokenBalance(ethers, r.usd, r.funder, POOL)
  })

  it('returns the pool if the round is cancelled after its post is final', async () => {
    const { asTeller, r, round } = await networkHelpers.loadFixture(reviewed)
    await to(r.terms.reviewUntil)
    await asTeller.post(round, right)
    await networkHelpers.time.increase(WINDOW_SECONDS)
    await r.factory.connect(r.canceller).cancelRound(round, REASON)
    await expect(r.round.adoptResult()).to.be.revertedWithCustomError(r.round, 'Rounds_WrongStatus')
    await expect(r.round.refundPool(r.funder)).to.changeTokenBalance(ethers, r.usd, r.funder, POOL)
  })

  it('keeps the posts of two rounds apart, of which one has no project and one has one', async () => {
    const { w, terms, results, asTeller, asGuard } = await deployResults()
    const [empty, lone] = [await open(w, terms), await open(w, terms)]
    for (const { round, funder } of [empty, lone]) await round.connect(funder).fundPool(POOL)
    await lone.round.connect(w.stranger).applyAsProject(REASON, '')
    await lone.round.connect(w.reviewer).review(w.stranger, REASON, true, REASON)
    await to(lone.terms.reviewUntil)
    await asTeller.post(empty.round, [])
    await asTeller.post(lone.round, [1n])
    const root = hashAmounts((await lone.round.getAddress()) as Address, [1n]) // ethers types it as text
    await expect(asGuard.voidPost(empty.round, root, REASON)).to.be.revertedWithCustomError(
      results,
      'Teller_NoSuchPost',
    )
    await asGuard.voidPost(lone.round, root, REASON)
    await asTeller.post(lone.round, [CAP])
    await networkHelpers.time.increase(WINDOW_SECONDS)
    for (const [{ round }, left] of [
      [empty, POOL],
      [lone, POOL - CAP],
    ] as const) {
      await round.adoptResult()
      await expect(round.refundPool(w.funder)).to.changeTokenBalance(ethers, w.usd, w.funder, left)
    }
  })

  it('keeps the gas of a post for as many projects as a round may accept within one transaction, and refuses one more (long)', async () => {
    const { w, terms, results } = await deployResults()
    // Only at this address does the round count as a COCM round.
    const [teller, guard] = [getAddress(w.compliance.address), getAddress(w.attester.address)]
    const { address } = placeTellerResults({ teller, guard, postSeconds: POST_SECONDS, windowSeconds: WINDOW_SECONDS })
    await networkHelpers.setCode(address, await ethers.provider.getCode(results))
    const asTeller = await ethers.getContractAt('TellerResults', address, w.compliance)
    const r = await open(w, { ...terms, results: address })
    const client = createPublicClient({ transport: custom(connection.provider, { retryCount: 0 }) })
    const manifest = { funding: { factory: w.factory.target }, deployedAtBlock: 0 }
    const context = { chain: { client, manifest } } as unknown as ActionContext // it reads nothing else
    const round = getAddress(await r.round.getAddress())
    const tryAccepting = () =>
      acceptApplication.prepare(context, { round, applicant: guard, dossier: zeroHash, reason: 'It fits' }).then(
        () => 'accepted',
        error => error.code,
      )
    await r.round.connect(r.funder).fundPool(POOL)
    const send = (from: string, data: string) =>
      connection.provider.request({
        method: 'eth_sendTransaction',
        params: [{ from, to: r.round.target, data, gas: toHex(300_000) }],
      })
    const application = r.round.interface.encodeFunctionData('applyAsProject', [REASON, ''])
    for (let n = 0; n < MAX_POSTED_PROJECTS; n++) {
      if (n === MAX_POSTED_PROJECTS - 1) expect(await tryAccepting()).to.equal('accepted')
      const applicant = toHex(0x10000 + n, { size: 20 })
      await networkHelpers.impersonateAccount(applicant)
      await networkHelpers.setBalance(applicant, 10n ** 18n)
      await send(applicant, application)
      await send(
        r.reviewer.address,
        r.round.interface.encodeFunctionData('review', [applicant, REASON, true, zeroHash]),
      )
    }
    expect(await tryAccepting()).to.equal('too-many-projects')
    await to(r.terms.reviewUntil)
    const amounts = Array.from({ length: MAX_POSTED_PROJECTS }, (_, n) => POOL / 1_000n + BigInt(n))
    const { gasUsed = MAX_TRANSACTION_GAS } = (await (await asTeller.post(r.round, amounts)).wait()) ?? {}
    console.log(`      ${MAX_POSTED_PROJECTS} amounts: ${gasUsed} gas`)
    // The rest is for larger amounts, and for the margin that a sender adds.
    expect(gasUsed).to.be.below((MAX_TRANSACTION_GAS * 9n) / 10n)
  })
})
