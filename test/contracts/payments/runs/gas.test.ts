import { expect } from 'chai'
import {
  anchorPack,
  CHALLENGE,
  DAY,
  day,
  ethers,
  goTo,
  open as openPool,
  publish,
  settleOn,
  whole,
} from '../../cover/world.ts'
import { recordGas } from '../../gas/ledger.ts'
import {
  answer,
  deployRuns,
  draft,
  groupOf,
  investor,
  newRoot,
  open,
  provider,
  type Runs,
  type Source,
  sell,
  sourceOf,
  time,
} from './world.ts'

const [OFFERS, BATCHES] = [30, 4]
const SUM_INSURED = whole(90)

/** The gas of all transactions that `work` sends. */
async function gasOf(work: () => Promise<unknown>): Promise<bigint> {
  const before = await ethers.provider.getBlockNumber()
  await work()
  let gas = 0n
  for (let n = await ethers.provider.getBlockNumber(); n > before; n--)
    gas += (await ethers.provider.getBlock(n))?.gasUsed ?? expect.fail(`no block ${n}`)
  return gas
}

/** A run from its opening to its last verdict. With failures, 2 % are refused and 0.1 % come back. */
async function pay(w: Runs, sources: Source[], count: number, hasFailures: boolean) {
  const one = await draft(w, sources, { count })
  const { assets } = one.run
  const [refused, reversed] = hasFailures ? [assets / 50n, assets / 1_000n] : [0n, 0n]
  await open(w, one)
  await w.asProvider.take(one.run)
  if (hasFailures) await w.asProvider.giveBack(one.run, newRoot(refused, count / 50), 0, 0)
  await w.asProvider.report(one.run, assets - refused)
  await answer(w, one, { paid: assets - refused, returned: refused })
  const returned = refused + reversed
  if (hasFailures) await answer(w, one, { paid: assets - returned, returned })
  return { ...one, returned }
}

/** Sales, and two payouts whose failed lines are paid again. The pool and the weather cost the same without runs, and are left out. */
async function playSeason(farmers: number) {
  const w = await deployRuns()
  const insured = BigInt(farmers) * SUM_INSURED
  const productId = await publish(w, {}, { lengthSeconds: DAY, stepSeconds: DAY })
  const { junior, covers } = await openPool(w, Array(OFFERS).fill({ productId }))
  await w.token.mint(investor, 2n * insured)
  await w.pools.connect(investor).deposit(junior, insured, investor)
  await w.runs.connect(investor).deposit(w.token, provider, insured)
  await goTo(w.startsAt)
  const groups = await Promise.all(covers.map(cover => groupOf(w, cover)))
  const ofGroup = insured / BigInt(OFFERS)

  let [season, batch] = [0n, 0n]
  for (const group of groups)
    for (let n = 0; n < BATCHES; n++) {
      const sent = await sell(w, group, newRoot(ofGroup / BigInt(BATCHES), Math.round(farmers / OFFERS / BATCHES)))
      batch = (await sent.wait())?.gasUsed ?? expect.fail('no receipt')
      season += batch
    }
  const runs: Awaited<ReturnType<typeof pay>>[] = []
  for (const [n, reading] of [250n, 500n].entries()) {
    await goTo(day(w, n).to)
    const aepId = await anchorPack(w, reading, day(w, n))
    await time.increase(CHALLENGE)
    for (const cover of covers) await settleOn(w, cover, aepId)
    season += await gasOf(async () => {
      const first = await pay(
        w,
        await Promise.all(groups.map(group => sourceOf(w, group, ofGroup / 4n))),
        farmers,
        true,
      )
      const origins = await Promise.all(groups.map(group => sourceOf(w, group, 0n)))
      const returns = await sourceOf(w, first.runId, first.returned)
      runs.push(first, await pay(w, [...origins, returns], (farmers * 21) / 1_000, false))
    })
  }
  await time.increase(90 * DAY)
  for (const { run } of runs) season += await gasOf(() => w.runs.releaseBond(run))
  expect(await w.runs.balanceOf(w.token, provider)).to.equal(whole(10_000) + insured + insured / 2n)
  return { season, batch }
}

it('Gas of a season of group covers and payout runs, for 5,000 farmers and for a million (long)', async () => {
  const [few, many] = [await playSeason(5_000), await playSeason(1_000_000)]
  recordGas('runs: a season of 5,000 farmers', few.season, 50_000_000n)
  recordGas('runs: a season of 1,000,000 farmers', many.season, 50_000_000n)
  recordGas('runs: a season, each of 5,000 farmers', few.season / 5_000n, 10_000n)
  recordGas('runs: a season, each of 1,000,000 farmers', many.season / 1_000_000n, 50n)
  recordGas('runs: buy and enrol a further batch', many.batch, 250_000n)
})
