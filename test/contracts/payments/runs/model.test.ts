import { expect } from 'chai'
import { randomOf } from '../../cover/random.ts'
import { CHALLENGE, DAY, measure } from '../../cover/world.ts'
import {
  abandonableAt,
  findingOf,
  heldBy,
  judge,
  type Line,
  linesIn,
  type Member,
  type ModelRun,
  passDeadline,
  repay,
  returnLine,
} from './model.ts'
import {
  approver,
  deployOnSale,
  draft,
  initiator,
  investor,
  newRoot,
  open,
  provider,
  recipientIdOf,
  sell,
  seller,
  signVerdict,
  sourceOf,
  stranger,
  sumOf,
  time,
} from './world.ts'

const SEED = Number(BigInt(process.env['NEXUS_FUZZ_SEED'] ?? 0) % 1_000_000n)
const STEPS = 120

/** One season by chance. After each step, every balance of the contract must be the model's. */
async function play(seed: number, decimals: number, seen: Set<string>) {
  const random = randomOf(seed)
  const pick = <T>(items: readonly T[]) => items[random(items.length)]
  const w = await deployOnSale(decimals)
  const { group } = w
  const refuses = (call: Promise<unknown>, error: string) => expect(call).to.be.revertedWithCustomError(w.runs, error)
  const someAssets = () => BigInt(20 + random(200)) * w.one + BigInt(random(1_000))
  const members: Member[] = []
  const runs: ModelRun[] = []
  const verdicts: Awaited<ReturnType<typeof signVerdict>>[] = []
  const balance = { assets: 10_000n * w.one }
  const allLines = () => runs.flatMap(run => run.lines)
  const debts = () => runs.reduce((sum, run) => sum + run.debtAssets, 0n)

  // The seller repeats batches, overstates them, and buys cover whose members it wants to choose after the drought.
  let coverAssets = 0n
  for (let batch = 0; batch < 3; batch++) {
    const sums = Array.from({ length: 2 + random(4) }, () => ({ assets: someAssets() }))
    const root = newRoot(sumOf(sums), sums.length)
    await refuses(sell(w, group, root, root.total - 1n), 'Runs_MoreMembersThanCover')
    await sell(w, group, root)
    await refuses(sell(w, group, root), 'Runs_AlreadyEnrolled')
    members.push(...sums.map(({ assets }) => ({ sumAssets: assets, orderedAssets: 0n })))
    coverAssets += root.total
  }
  const unenrolled = someAssets()
  await w.pools.connect(seller).buy(group.coverId, unenrolled, group.account)
  coverAssets += unenrolled
  const reading = BigInt(100 + random(800))
  await measure(w, group.coverId, reading)
  let received = (coverAssets * reading) / 1_000n
  let surplus = 0n
  const shareOf = (sumAssets: bigint) => (sumAssets * received) / coverAssets

  async function deposit(assets: bigint) {
    await w.runs.connect(investor).deposit(w.token, provider, assets)
    balance.assets += assets
  }

  /** Orders what some members are owed, with all returned lines whose money is there. */
  async function order(owed: readonly Member[], manner: ModelRun['manner'], from = runs) {
    const fresh = owed.map(member => ({ member, assets: shareOf(member.sumAssets) - member.orderedAssets }))
    const due = fresh.filter(({ assets }) => assets > 0n)
    for (const { member, assets } of due) member.orderedAssets += assets
    const sources = [await sourceOf(w, group, sumOf(due))]
    for (const run of from.filter(one => one.debtAssets === 0n)) {
      const returned = linesIn(run, 'returned').filter(line => !line.isReplaced)
      if (returned.length > 0) sources.push(await sourceOf(w, run.runId, sumOf(returned)))
      for (const line of returned) line.isReplaced = true
      due.push(...returned)
    }
    if (due.length === 0) return undefined
    const lines = due.map(({ member, assets }): Line => ({ member, assets, atBank: 'unknown', state: 'open' }))
    const run: ModelRun = { ...(await draft(w, sources, { count: lines.length })), manner, lines, debtAssets: 0n }
    await open(w, run)
    runs.push(run)
    return run
  }

  async function take(run: ModelRun) {
    const missing = run.run.assets + debts() - balance.assets
    if (missing > 0n) {
      await refuses(w.asProvider.take(run.run), 'Fiat_BalanceTooSmall')
      await deposit(missing)
    }
    await w.asProvider.take(run.run)
    balance.assets -= run.run.assets
    run.isTaken = true
  }

  async function pay(run: ModelRun) {
    if ((await time.latest()) >= run.run.answerBy) return
    for (const line of linesIn(run, 'open')) {
      if (line.atBank === 'unknown') line.atBank = pick(['paid', 'paid', 'unpaid', 'unknown'] as const) ?? 'unknown'
      line.isReported = run.manner === 'lying' || (run.manner === 'honest' && line.atBank === 'paid')
    }
    if (run.manner === 'silent') return
    await w.asProvider.report(run.run, sumOf(run.lines.filter(line => line.isReported && line.state !== 'returned')))
  }

  async function confirm(run: ModelRun) {
    passDeadline(run, (await time.latest()) + CHALLENGE)
    const { paid } = findingOf(run)
    judge(balance, run)
    const signed = await signVerdict(w, run, findingOf(run))
    await time.increase(CHALLENGE)
    await w.runs.answer(...signed)
    if (findingOf(run).paid < paid) run.loweredAt = await time.latest()
    verdicts.push(signed)
    if (run.debtAssets > 0n) seen.add('debt')
  }

  async function giveBack(run: ModelRun) {
    const lines = run.lines.filter(line => line.atBank === 'unpaid' && line.state !== 'returned')
    if (lines.length === 0) return
    const reversed = sumOf(lines.filter(line => line.state === 'paid'))
    const { returned } = findingOf(run)
    const send = () => w.asProvider.giveBack(run.run, newRoot(sumOf(lines), lines.length), reversed, returned)
    if (run.isReleased && balance.assets < reversed + debts()) return refuses(send(), 'Fiat_BalanceTooSmall')
    await send()
    await refuses(send(), 'Runs_ReturnsChanged') // a restored bridge
    passDeadline(run, await time.latest())
    for (const line of lines) returnLine(balance, run, line)
    repay(balance, run)
    seen.add('given back')
  }

  async function abandon(run: ModelRun) {
    // The one assumption: the committee confirms a payment before the last deadline.
    if (linesIn(run, 'open').some(line => line.atBank === 'paid')) await confirm(run)
    if (linesIn(run, 'open').length === 0) return
    const now = await time.latest()
    if (now < abandonableAt(run)) return refuses(w.runs.abandon(run.run), 'Runs_TooEarly')
    await w.runs.abandon(run.run)
    passDeadline(run, now)
    for (const line of linesIn(run, 'open')) returnLine(balance, run, line)
    seen.add(run.isTaken ? 'abandoned' : 'never taken')
  }

  async function release(run: ModelRun) {
    if (linesIn(run, 'open').length > 0) return refuses(w.runs.releaseBond(run.run), 'Runs_StillOpen')
    if (heldBy(run) === 0n) return refuses(w.runs.releaseBond(run.run), 'Runs_NoBond')
    await time.increase(90 * DAY)
    await w.runs.releaseBond(run.run)
    balance.assets += heldBy(run)
    run.isReleased = true
  }

  async function withdraw() {
    const free = balance.assets > debts() ? balance.assets - debts() : 0n
    await refuses(w.asProvider.withdraw(w.token, free + 1n), 'Fiat_BalanceTooSmall')
    await w.asProvider.withdraw(w.token, free)
    balance.assets -= free
  }

  async function collectDebt(run: ModelRun) {
    if (run.debtAssets === 0n || balance.assets === 0n) return refuses(w.runs.repay(run.run), 'Runs_NothingToRepay')
    await w.runs.repay(run.run)
    repay(balance, run)
  }

  async function reverse(run: ModelRun) {
    const line = pick(linesIn(run, 'paid'))
    if (!line) return
    line.atBank = 'unpaid'
    seen.add('reversal')
    await withdraw()
    await (random(3) === 0 ? giveBack(run) : confirm(run))
  }

  async function reverseLate(run: ModelRun) {
    await release(run)
    await reverse(run)
  }

  async function dishonestSeller() {
    await refuses(w.runs.connect(seller).enrol(initiator, approver, group.coverId, newRoot(1n)), 'Runs_EnrolmentEnded')
    if (shareOf(unenrolled) === surplus) return refuses(w.runs.releaseSurplus(group), 'Runs_NoSurplus')
    await w.runs.releaseSurplus(group)
    surplus = shareOf(unenrolled)
  }

  async function dishonestOfficer() {
    const sources = [await sourceOf(w, pick(runs)?.runId ?? group.id, 1n)]
    await refuses(open(w, await draft(w, sources), initiator, stranger), 'Runs_BadSignature')
    const fresh = sources.map(source => ({ ...source, previous: `0x${'00'.repeat(32)}` }))
    const withFriend = await draft(w, fresh, { approver: stranger.address })
    await refuses(open(w, withFriend, initiator, stranger), 'Runs_TooLittleOwed')
  }

  /** A desk that has forgotten a run signs its lines again, and a bridge sends an old verdict. */
  async function restore() {
    const [run, verdict] = [pick(runs), pick(verdicts)]
    if (run) await refuses(open(w, await draft(w, run.sources)), 'Runs_NotLastRun')
    if (verdict) await refuses(w.runs.answer(...verdict), 'Runs_VerdictTooOld')
    if (run?.lines.length === 1) seen.add('repeated run of one line')
  }

  async function startRun() {
    const more = someAssets()
    await w.token.mint(group.account, more)
    received += more
    const manner = pick(['honest', 'silent', 'lying'] as const) ?? 'honest'
    const run = await (random(3) === 0
      ? order(members.slice(0, 1), manner, [])
      : order(
          members.filter(() => random(2) === 0),
          manner,
        ))
    if (!run || random(5) === 0) return
    await take(run)
    await pay(run)
    if (random(2) === 0) await confirm(run)
  }

  async function check(when: string, changed: readonly ModelRun[]) {
    const returnsOf = (run: ModelRun) =>
      sumOf(linesIn(run, 'returned').filter(line => !line.isReplaced)) - run.debtAssets
    for (const run of changed) {
      const { paidAssets, returnedAssets, heldAssets, debtAssets } = await w.runs.progressOf(run.runId)
      const returns = await w.runs.owedOf(recipientIdOf(run.runId), w.token)
      const { paid, returned } = findingOf(run)
      expect([paidAssets, returnedAssets, heldAssets, debtAssets, returns], when).to.deep.equal([
        paid,
        returned,
        heldBy(run),
        run.debtAssets,
        returnsOf(run),
      ])
    }
    const lost = sumOf(allLines().filter(line => line.hasLostBond))
    const inRuns = runs.reduce((sum, run) => sum + heldBy(run) + returnsOf(run), 0n)
    expect(await w.runs.balanceOf(w.token, provider), when).to.equal(balance.assets)
    expect(await w.runs.debtOf(w.token, provider), when).to.equal(debts())
    expect(await w.runs.balanceOf(w.token, w.commons), when).to.equal(lost)
    const claims = balance.assets + lost + surplus + inRuns + (await w.runs.owedOf(group.groupId, w.token))
    expect(await w.token.balanceOf(w.runs), `INV-RUN-1, ${when}`).to.equal(claims)
  }

  const onRun = [pay, confirm, confirm, giveBack, reverse, reverseLate, reverseLate, abandon, collectDebt]
  const others = [startRun, startRun, startRun, restore, restore, dishonestSeller, dishonestOfficer]
  for (let step = 0; step < STEPS; step++) {
    if (random(10) === 0) await time.increase((1 + random(40)) * DAY)
    const run = random(3) === 0 ? undefined : pick(runs.slice(-4))
    if (run) await (run.isTaken ? pick(onRun) : abandon)?.(run)
    else await pick(others)?.()
    await check(`seed ${seed}, step ${step}`, run ? [run] : runs.slice(-1))
  }

  // Whatever has happened, honest people can finish the season.
  await time.increase(120 * DAY)
  await deposit(10_000n * w.one)
  for (const run of runs) {
    if (run.isTaken) await confirm(run)
    await time.increase(30 * DAY)
    await abandon(run)
  }
  await dishonestSeller()
  const last = await order(members, 'honest')
  if (last) {
    await take(last)
    for (const line of last.lines) line.atBank = 'paid'
    await confirm(last)
  }
  for (const run of runs) if (run.isTaken) await release(run)
  await withdraw()
  await check(`seed ${seed}, at the end`, runs)
  for (const member of members) {
    const payments = allLines().filter(line => line.member === member && line.atBank === 'paid')
    expect(sumOf(payments), 'what reached her phone').to.equal(shareOf(member.sumAssets))
  }
  await w.runs.forward(w.token)
  await w.runs.connect(seller).withdraw(w.token, surplus)
  expect(await w.token.balanceOf(w.runs), 'what rounding leaves').to.be.at.most(members.length)
  for (const line of allLines()) if (line.hasLostBond) seen.add(line.isReported ? 'false report' : 'silence')
}

describe('Payout runs, against a model of single lines', () => {
  it('stay solvent and pay each member her share once, with 6 and 18 decimals', async () => {
    const seen = new Set<string>()
    await play(SEED + 1, 6, seen)
    await play(SEED + 2, 18, seen)
    // other seeds may miss a case by chance
    if (SEED === 0)
      expect([...seen]).to.have.members([
        'given back',
        'reversal',
        'debt',
        'silence',
        'false report',
        'abandoned',
        'never taken',
        'repeated run of one line',
      ])
  })
})
