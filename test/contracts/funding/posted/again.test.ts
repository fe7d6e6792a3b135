import { type Contribution, indexRound, type PostedTerms } from '@nexus/funding/collusion-resistant/round'
import type { KnownRound } from '@nexus/funding/legacy/known-round'
import { computePost } from '@nexus/funding/legacy/posted/post'
import { sumsOf } from '@nexus/funding/legacy/posted/sums'
import { plan, type Scene } from '@nexus/funding/legacy/watch/plan'
import type { HardhatEthersSigner } from '@nomicfoundation/hardhat-ethers/types'
import { expect } from 'chai'
import type { MatchPosts } from '../../../../types/ethers-contracts/index.ts'
import {
  DAY,
  deploy,
  ethers,
  gift,
  give,
  networkHelpers,
  personOf,
  type Started,
  Status,
  started,
  to,
  UNIT,
  Variant,
  type World,
} from '../rounds/world.ts'

const POOL = 10_000n * UNIT
const M = 50n * UNIT
const BOND = 5_000n * UNIT
const CHALLENGE_BOND = 500n * UNIT
const STATUSES = ['none', 'live', 'defeated', 'final', 'released', 'void'] as const
const [POSTING, WINDOW, CLOCK] = [14 * DAY, 7 * DAY, 3 * DAY]
/** Person, project, whole dollars. */
const GIVEN = [
  [0, 0, 40n],
  [1, 0, 40n],
  [2, 0, 40n],
  [0, 1, 300n],
  [1, 1, 200n],
  [3, 2, 600n],
] as const

interface Posted extends Started {
  posts: MatchPosts
  known: KnownRound
  attacker: HardhatEthersSigner
  friend: HardhatEthersSigner
  honest: HardhatEthersSigner
}

/** A round of the real factory whose contributions have just closed, and its real posts. */
async function closedRound(): Promise<Posted> {
  const w: World = await deploy()
  const posts = (await ethers.deployContract('MatchPosts', [
    ...[w.factory, w.usd, w.commons, BOND, CHALLENGE_BOND, 5_000n, POSTING, WINDOW, CLOCK],
  ])) as unknown as MatchPosts
  const posted = { variant: Variant.pairwise, results: await posts.getAddress(), postedParameter: M, others: [] }
  const r = await started(w, posted, POOL)
  for (const [person, project, dollars] of GIVEN) await give(r, person, gift(project, dollars * UNIT))
  const [attacker, friend, honest] = [r.stranger, r.funder, personOf(r, 5)]
  for (const one of [attacker, friend, honest]) await r.usd.connect(one).approve(posts, 10n ** 30n)
  await to(r.terms.reviewUntil)
  const terms: PostedTerms = {
    ...{ variant: 'pairwise', parameter: M, budgetAssets: POOL, capAssets: POOL, projectCount: r.projects.length },
  }
  const given = GIVEN.map(([person, project, dollars]): Contribution => {
    return { project, contributor: personOf(r, person).address as `0x${string}`, amount: dollars * UNIT }
  })
  const indexed = indexRound(terms, given)
  const known = { indexed, right: computePost(indexed), sums: sumsOf(indexed) } as unknown as KnownRound
  return { ...r, posts, known, attacker, friend, honest }
}

/** The chain's state, as the watcher reads it, but for challenges: nobody here moves in one. */
async function sceneOf({ posts, round, known }: Posted): Promise<Scene> {
  const address = (await round.getAddress()) as `0x${string}`
  const found: Scene['posts'][number][] = []
  for (let postId = 1n; ; postId++) {
    const { status, posting, poster, challengeBy, openChallenges } = await posts.postOf(postId)
    if (status === 0n) break
    const { resultRoot, contributionRoot, contributionCount, dataHash } = posting
    const { raw, matched, capped, cappedRaw } = posting.totals
    const totals = { raw, matched, capped, cappedRaw }
    found.push({
      ...{ postId, round: address, poster: poster as `0x${string}`, openChallenges, challengeBy: Number(challengeBy) },
      status: STATUSES[Number(status)] ?? 'none',
      posting: {
        resultRoot,
        contributionRoot,
        contributionCount,
        dataHash,
        totals,
      } as Scene['posts'][number]['posting'],
    })
  }
  const watched = {
    ...{ address, known, isOpen: (await round.status()) === Status.open, owedToCommons: 0n },
    ...{ finalPost: await posts.finalPostOf(address), hasFailed: await posts.hasFailed(address) },
    ...{ postBy: Number(await posts.postBy(address)), defeats: 0 },
  }
  const nowSeconds = await networkHelpers.time.latest()
  return { nowSeconds, posts: found, challenges: [], rounds: [watched], owedAssets: 0n, credits: 0 }
}

/** Does what the watcher of the honest account plans. */
async function watch(r: Posted): Promise<void> {
  const self = r.honest.address as `0x${string}`
  for (const action of plan(await sceneOf(r), { self, postResults: true })) {
    if (action.kind === 'post') await r.posts.connect(r.honest).post(r.round, action.posting, '')
    else if (action.kind === 'conclude') await r.posts.connect(r.honest).conclude(action.postId)
    else if (action.kind === 'adopt') await r.round.connect(r.honest).adoptResult()
    else if (action.kind === 'lapse') await r.round.connect(r.honest).lapse()
  }
}

async function post(r: Posted, by: HardhatEthersSigner): Promise<bigint> {
  await r.posts.connect(by).post(r.round, r.known.right.posting, '')
  const posted = await r.posts.queryFilter(r.posts.filters.Posted())
  return posted.at(-1)?.args.postId ?? expect.fail()
}

/** The poster lets a friend win, as late as can be. */
async function fallOnPurpose(r: Posted, postId: bigint): Promise<void> {
  const { challengeBy } = await r.posts.postOf(postId)
  await networkHelpers.time.setNextBlockTimestamp(challengeBy - 1n)
  await r.posts.connect(r.friend).demand(postId, true)
  const challengeId = await lastChallenge(r)
  await networkHelpers.time.increaseTo(challengeBy + BigInt(CLOCK))
  await r.posts.connect(r.friend).expire(challengeId)
}

const lastChallenge = async ({ posts }: Posted) => {
  const opened = await posts.queryFilter(posts.filters.ChallengeOpened())
  return opened.at(-1)?.args.challengeId ?? expect.fail()
}

describe('A round whose posts fall', () => {
  it('is matched though a poster lets right posts fall on purpose, with a watcher that posts too', async () => {
    const r = await networkHelpers.loadFixture(closedRound)
    const { matched } = r.known.right.posting.totals
    for (let n = 0; n < 2 && (await r.round.status()) === Status.open; n++) {
      const postId = await post(r, r.attacker) // before the watcher looks: a right post seems to be there
      await watch(r)
      await fallOnPurpose(r, postId)
    }
    await watch(r)
    await watch(r)
    expect(await r.round.status()).to.equal(Status.matched)
    expect(await r.round.result()).to.deep.equal([r.known.right.posting.resultRoot, matched, 0n])
    expect(await r.round.refundablePool(r.funder)).to.equal(POOL - matched)
  })

  it('can be posted for a whole posting period after each defeat, and fails only if nobody does', async () => {
    const r = await networkHelpers.loadFixture(closedRound)
    const closedAt = BigInt(r.terms.reviewUntil)
    expect(await r.posts.postBy(r.round)).to.equal(closedAt + BigInt(POSTING))
    await to(Number(closedAt) + POSTING - DAY)
    await fallOnPurpose(r, await post(r, r.attacker))
    const defeatedAt = await networkHelpers.time.latest()
    const postBy = await r.posts.postBy(r.round)
    expect(postBy).to.equal(defeatedAt + POSTING)
    expect(await r.posts.hasFailed(r.round)).to.equal(false)
    await expect(r.round.lapse()).to.be.revertedWithCustomError(r.round, 'Rounds_NotFailed')

    const snapshot = await networkHelpers.takeSnapshot()
    await networkHelpers.time.setNextBlockTimestamp(postBy - 1n)
    const again = await post(r, r.honest)
    await networkHelpers.time.increase(WINDOW)
    await r.posts.conclude(again)
    await r.round.adoptResult()
    expect(await r.round.status()).to.equal(Status.matched)

    await snapshot.restore()
    await networkHelpers.time.increaseTo(postBy)
    await expect(r.posts.connect(r.honest).post(r.round, r.known.right.posting, ''))
      .to.be.revertedWithCustomError(r.posts, 'Posts_TooLate')
      .withArgs(postBy)
    expect(await r.posts.hasFailed(r.round)).to.equal(true)
    await r.round.lapse()
    expect(await r.round.result()).to.deep.equal([ethers.ZeroHash, 0n, 0n])
    expect(await r.round.refundablePool(r.funder)).to.equal(POOL) // who paid it gets it back
  })

  it('gets more time for a lost bond only, of which half is gone even among friends', async () => {
    const r = await networkHelpers.loadFixture(closedRound)
    const purses = async () => {
      const held = await Promise.all([r.attacker, r.friend].map(one => r.usd.balanceOf(one)))
      const owed = await Promise.all([r.attacker, r.friend].map(one => r.posts.owedTo(one)))
      return [...held, ...owed].reduce((sum, assets) => sum + assets, 0n)
    }
    const before = await purses()
    const postBy = await r.posts.postBy(r.round)
    // a challenge that is lost, and a post that is released, cost nothing and move nothing
    const first = await post(r, r.attacker)
    const second = await post(r, r.attacker)
    await r.posts.connect(r.friend).demand(first, true)
    const challengeId = await lastChallenge(r)
    const { contributionTree } = r.known.right
    await r.posts.connect(r.attacker).showNodes(challengeId, contributionTree.below(3, 0, 3))
    await networkHelpers.time.increase(CLOCK + 1)
    await r.posts.expire(challengeId)
    await networkHelpers.time.increase(WINDOW)
    for (const postId of [first, second]) await r.posts.conclude(postId)
    expect([await r.posts.postBy(r.round), await purses()]).to.deep.equal([postBy, before])
    await fallOnPurpose(r, await post(r, r.attacker))
    expect(await r.posts.postBy(r.round)).to.equal((await networkHelpers.time.latest()) + POSTING)
    expect(await purses()).to.equal(before - BOND / 2n)
  })
})

describe('A right post beside others', () => {
  it('has its whole bond back after another one is final and used, though it is challenged still', async () => {
    const r = await networkHelpers.loadFixture(closedRound)
    const first = await post(r, r.attacker)
    const later = await post(r, r.honest)
    await networkHelpers.time.increase(WINDOW - DAY)
    await r.posts.connect(r.friend).demand(later, true)
    const challengeId = await lastChallenge(r)
    await networkHelpers.time.increase(DAY)
    await r.posts.conclude(first)
    await r.round.adoptResult()
    await expect(r.posts.conclude(later)).to.be.revertedWithCustomError(r.posts, 'Posts_Challenged')
    await r.posts.connect(r.honest).showNodes(challengeId, r.known.right.contributionTree.below(3, 0, 3))
    await networkHelpers.time.increase(CLOCK + 1)
    await r.posts.expire(challengeId)
    await expect(r.posts.conclude(later)).to.emit(r.posts, 'PostConcluded').withArgs(later, r.round, false)
    expect(await r.posts.owedTo(r.honest)).to.equal(BOND + CHALLENGE_BOND)
  })
})

describe('A poster that is away', () => {
  it('keeps the bond if whoever it named answers', async () => {
    const r = await networkHelpers.loadFixture(closedRound)
    const [poster, answerer] = [r.honest, personOf(r, 4)]
    await expect(r.posts.connect(poster).setAnswerer(answerer, true))
      .to.emit(r.posts, 'AnswererSet')
      .withArgs(poster, answerer, true)
    expect(await r.posts.isAnswerer(poster, answerer)).to.equal(true)
    const postId = await post(r, poster)
    await r.posts.connect(r.friend).demand(postId, true)
    const challengeId = await lastChallenge(r)
    await networkHelpers.time.increase(CLOCK - DAY)
    await r.posts.connect(answerer).showNodes(challengeId, r.known.right.contributionTree.below(3, 0, 3))
    await networkHelpers.time.increase(CLOCK + 1)
    await r.posts.expire(challengeId)
    await networkHelpers.time.increase(WINDOW)
    await r.posts.conclude(postId)
    expect([await r.posts.owedTo(poster), await r.posts.owedTo(answerer)]).to.deep.equal([BOND + CHALLENGE_BOND, 0n])
  })

  it('is answered for by nobody that it did not name, or names no more', async () => {
    const r = await networkHelpers.loadFixture(closedRound)
    const [poster, answerer] = [r.honest, personOf(r, 4)]
    // a stranger who names itself does so for its own posts
    await r.posts.connect(r.attacker).setAnswerer(r.attacker, true)
    await r.posts.connect(r.attacker).setAnswerer(poster, true)
    await r.posts.connect(poster).setAnswerer(answerer, true)
    await r.posts.connect(poster).setAnswerer(answerer, false)
    await r.posts.connect(r.friend).demand(await post(r, poster), true)
    const challengeId = await lastChallenge(r)
    const nodes = r.known.right.contributionTree.below(3, 0, 3)
    for (const one of [r.attacker, r.friend, answerer])
      await expect(r.posts.connect(one).showNodes(challengeId, nodes))
        .to.be.revertedWithCustomError(r.posts, 'Posts_NotParty')
        .withArgs(one)
  })

  it('has nobody who moves for its challengers', async () => {
    const r = await networkHelpers.loadFixture(closedRound)
    const [challenger, answerer] = [r.friend, personOf(r, 4)]
    await r.posts.connect(challenger).setAnswerer(answerer, true)
    await r.posts.connect(challenger).demand(await post(r, r.honest), true)
    const challengeId = await lastChallenge(r)
    const nodes = r.known.right.contributionTree.below(3, 0, 3)
    await r.posts.connect(r.honest).showNodes(challengeId, nodes)
    await expect(r.posts.connect(answerer).choose(challengeId, nodes, 0))
      .to.be.revertedWithCustomError(r.posts, 'Posts_NotParty')
      .withArgs(answerer)
  })
})
