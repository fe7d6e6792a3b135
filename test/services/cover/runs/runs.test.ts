import { ok, rejects } from 'node:assert/strict'
import { expect } from 'chai'
import * as fc from 'fast-check'
import { type Hex, zeroHash } from 'viem'
import { type BuiltRun, buildRun, MAX_ORIGINS } from '../../../../services/cover/src/runs/build.ts'
import { checkRun } from '../../../../services/cover/src/runs/check.ts'
import {
  buildMembers,
  buildReturns,
  LINES,
  type Line,
  type LineState,
  lineStates,
  MEMBERS,
  type NewLine,
} from '../../../../services/cover/src/runs/formats.ts'
import { listGroupId, type Origin } from '../../../../services/cover/src/runs/groups.ts'
import { listOrigins, requireRun } from '../../../../services/cover/src/runs/history.ts'
import { buildList, type List, proveRecord, recordsOf } from '../../../../services/cover/src/runs/list.ts'
import { readLine, readProgress } from '../../../../services/cover/src/runs/one-line.ts'
import { orderIdOf, recipientIdOf } from '../../../../services/cover/src/runs/order.ts'
import { readOwed } from '../../../../services/cover/src/runs/owed.ts'
import { markRail } from '../../../../services/cover/src/runs/rule.ts'
import {
  type FundedRun,
  hashSources,
  linesRootOf,
  runIdOf,
  type Source,
  toOrder,
} from '../../../../services/cover/src/runs/run.ts'
import { readLines, readStates } from '../../../../services/cover/src/runs/states.ts'
import { buildVerdict } from '../../../../services/cover/src/runs/verdict.ts'
import { surveyRun } from '../../../../services/payments/src/bridge/runs/findings.ts'
import { memoryLists } from '../../../support/memory-lists.ts'
import { idOf, lineOf } from './lines.ts'
import { type RunsWorld, startRunsWorld } from './world.ts'

const [ana, ben, cai] = [idOf('ana'), idOf('ben'), idOf('cai')]
const membersOf = (salt: string, ...sums: [Hex, bigint][]) =>
  buildMembers(
    idOf(salt),
    sums.map(([member, assets]) => ({ member, assets })),
  )
const total = (all: readonly { assets: bigint }[]) => all.reduce((sum, { assets }) => sum + assets, 0n)

describe('payout runs, computed beside the real contract', () => {
  const first = membersOf('first', [ana, 1000n], [ben, 2000n], [ben, 1000n])
  const topUp = membersOf('top-up', [ana, 1000n], [cai, 4000n])
  const southern = membersOf('south', [ana, 2000n], [ben, 1000n])
  const households = membersOf('households', [ana, 1n], [cai, 2n])
  const village: Origin = { kind: 'list', id: households.root.hash }
  const alone: Origin = { kind: 'single', id: ben }
  const store = memoryLists(first, topUp, southern, households)
  const hidden = new Set<Hex>()
  const lists = { get: async (hash: Hex) => (hidden.has(hash) ? undefined : store.get(hash)) }
  let w: RunsWorld
  let north: Origin
  let south: Origin
  let start: Awaited<ReturnType<RunsWorld['snapshot']>>

  const look = () => w.reader(lists).read()
  const check = async (run: FundedRun) => checkRun(await look(), run)
  async function owed(origin: Origin) {
    const { members } = await readOwed(await look(), w.payer, origin)
    return [ana, ben, cai].map(member => members.get(member)?.owedAssets)
  }
  async function build(...lines: NewLine[]) {
    const built = await buildRun(await look(), await w.terms(), [north, south, village, alone], lines)
    await store.publish(built.list)
    return built
  }
  async function take(built: BuiltRun) {
    await w.open(built)
    await w.asProvider('take', built.run)
    return built
  }
  const payNorth = async () =>
    take(await build(lineOf(north, ana, 500n), lineOf(north, ben, 750n), lineOf(north, cai, 1000n)))
  async function giveBack(built: BuiltRun, list: List, reversedAssets = 0n) {
    await store.publish(list)
    await w.giveBack(built, list.root, reversedAssets)
    return list.root.hash
  }
  async function answer(built: BuiltRun, ...findings: LineState[]) {
    const { verdict, list } = await buildVerdict(await look(), built.runId, n => findings[n] ?? 'open')
    await store.publish(list)
    await w.answer(built, verdict)
    return verdict
  }
  /** Other sources or lines, under totals and hashes that match them. */
  async function alter(built: BuiltRun, sources: Source[], lines: Line[] = [...recordsOf(LINES, built.list)]) {
    const list = buildList(LINES, zeroHash, lines)
    await store.publish(list)
    const amount = lines.reduce((sum, line) => sum + line.amount, 0n)
    const run = {
      ...built.run,
      assets: total(lines),
      amount,
      count: lines.length,
      lines: list.root.hash,
      sources: hashSources(sources),
    }
    return { run, sources, list, runId: runIdOf(await w.client.getChainId(), w.at.address, run) }
  }
  async function expectWrong(run: FundedRun, reason: string) {
    expect(await check(run))
      .to.include({ kind: 'wrong' })
      .and.have.property('reason')
      .that.includes(reason)
  }

  before(async () => {
    w = await startRunsWorld(2)
    north = w.groupOf(0)
    south = w.groupOf(1)
    await w.enrol(0, first.root)
    await w.addCover(0, 1000n)
    await w.enrol(0, topUp.root)
    await w.enrol(1, southern.root)
    await w.settle(250n)
    await w.give(village, 100n)
    await w.give(alone, 70n)
    start = await w.snapshot()
  })
  beforeEach(async () => {
    hidden.clear()
    await start.restore()
  })

  it("derives the contract's accounts, and proofs that it accepts", async () => {
    const groupId = recipientIdOf({ ...w.payer, id: north.id })
    expect(await w.client.readContract({ ...w.at, functionName: 'accountOf', args: [groupId] })).to.equal(
      w.accountOfOrigin(north),
    )
    for (const number of [0, 1, 2]) {
      const { record, proof } = await proveRecord(lists, MEMBERS, first.root, number)
      const args = [groupId, record.member, record.assets, proof] as const
      expect(await w.client.readContract({ ...w.at, functionName: 'insuredOf', args })).to.equal(record.assets)
    }
    expect(listOrigins(await look(), w.payer)).to.deep.equal([north, south])
    expect(listOrigins(await look(), { ...w.payer, approver: w.at.address })).to.deep.equal([])
  })

  it("owes each member her share, whatever a stranger's cover gets", async () => {
    expect(await owed(north)).to.deep.equal([500n, 750n, 1000n])
    expect(await owed(village)).to.deep.equal([33n, undefined, 66n])
    expect(await owed(alone)).to.deep.equal([undefined, 70n, undefined])
    await w.releaseSurplus(0)
    const paid = await payNorth()
    await w.compensate(0, 5000n)
    expect(await owed(north)).to.deep.equal([1000n, 1500n, 2000n])
    expect(await check(paid)).to.deep.equal({ kind: 'right' })
  })

  it("pays the others while a batch's list is missing, and calls its members' lines unknown", async () => {
    hidden.add(topUp.root.hash)
    expect(await owed(north)).to.deep.equal([250n, 750n, undefined])
    expect(await check(await build(lineOf(north, ben, 750n)))).to.deep.equal({ kind: 'right' })
    for (const member of [ana, cai])
      expect(await check(await build(lineOf(north, member, 500n)))).to.deep.include({
        kind: 'unknown',
        unread: [topUp.root.hash],
      })
    await expectWrong(await build(lineOf(north, cai, 1n), lineOf(south, ben, 251n)), 'line 1 pays 251')
  })

  it('refuses wrong lines and wrong funding', async () => {
    await expectWrong(await build(lineOf(north, ana, 300n), lineOf(north, ana, 201n)), 'is owed 200')
    await expectWrong(await build(lineOf(south, cai, 1n)), 'no member')
    await expectWrong(await build({ ...lineOf(south, ana, 1n), amount: 0n }), 'pays nothing')
    await expectWrong(await build({ ...lineOf(south, ana, 1n), reference: 86_400 }), 'invalid reference')
    await rejects(build(lineOf(north, ana, 2251n)), { code: 'run-not-funded' })
    const built = await build(lineOf(north, ana, 10n), lineOf(south, ben, 10n))
    const [[a, b], [one, two]] = [built.sources, [...recordsOf(LINES, built.list)]]
    ok(a && b && one && two)
    const both = { ...a, assets: 20n }
    await expectWrong({ ...built, sources: [b, a] }, 'not those that it signs')
    await expectWrong({ ...built, run: { ...built.run, amount: 9n } }, 'not 9')
    await expectWrong({ ...built, run: { ...built.run, count: 3 } }, 'is invalid')
    await expectWrong({ ...built, run: { ...built.run, answerBy: built.run.answerBy - 1 } }, 'whole days')
    await expectWrong(await alter(built, [both, { ...b, assets: 0n }]), 'gives more than its lines')
    await expectWrong(await alter(built, [both]), 'gives more than its lines')
    await expectWrong(await alter(built, [a, { ...b, assets: 0n }], [one]), 'has no line')
    await expectWrong(await alter(built, [{ ...a, receivedAssets: 2501n }, b]), 'has received 2500')
    await expectWrong(await alter(built, [{ ...a, coverAssets: 9000n }, b]), 'holds a cover of 10000')
    await expectWrong(await alter(built, [{ ...a, coverId: b.coverId }, b]), 'not its own')
    await expectWrong(await alter(built, [both], [one, one]), 'order ID of an earlier line')
    await expectWrong(await alter(built, [both, b], [one, two, one]), 'line 2 is apart')
  })

  it("takes neither a list's account nor returns for one person's", async () => {
    const refused = await build(lineOf(north, ana, 100n))
    await w.open(refused)
    await w.asProvider('abandon', refused.run)
    for (const id of [listGroupId(village.id), refused.runId]) {
      const origin = { kind: 'single', id } as const
      const built = await buildRun(await look(), await w.terms(), [origin], [lineOf(origin, id, 100n)])
      await store.publish(built.list)
      await expectWrong(built, 'no group or person')
    }
  })

  it('calls a run outdated after another of its origin, even if returns pay all of it', async () => {
    await w.abandon(await payNorth())
    const [one, again] = [await build(lineOf(north, ana, 500n)), await build(lineOf(north, ana, 499n))]
    expect(one.sources.map(({ assets }) => assets)).to.deep.equal([0n, 500n])
    await expectWrong(await alter(one, one.sources.slice(1)), 'no group or person')
    await w.open(one)
    expect(await check(again)).to.include({ kind: 'wrong', isOutdated: true })
    await rejects(w.open(again), /revert/)
  })

  it('owes everything again once a wrong, unpublished run is refused', async () => {
    const built = await build(lineOf(north, ana, 2250n), lineOf(south, cai, 750n))
    await w.open(built)
    hidden.add(built.run.lines)
    expect(await check(built)).to.deep.include({ kind: 'unknown', unread: [built.run.lines] })
    expect(await owed(south)).to.deep.equal([0n, 0n, undefined])
    await w.asProvider('abandon', built.run)
    expect(await owed(south)).to.deep.equal([500n, 250n, undefined])
    expect(await check(await payNorth())).to.deep.equal({ kind: 'right' })
    const other = await build(lineOf(alone, ben, 70n))
    const [own, returns] = [other.sources[0], (await build(lineOf(south, ben, 70n))).sources[1]]
    ok(own && returns)
    await expectWrong(await alter(other, [{ ...own, assets: 0n }, returns]), 'belong to others')
  })

  it('shares the loss of a wrong run that was taken, until it is given back', async () => {
    const built = await take(await build(lineOf(north, ana, 1375n)))
    await expectWrong(built, 'is owed 500')
    expect(await owed(north)).to.deep.equal([0n, 375n, 500n])
    expect((await readOwed(await look(), w.payer, north)).shortAssets).to.equal(875n)
    await w.giveBack(built, linesRootOf(built.run))
    expect(await owed(north)).to.deep.equal([500n, 750n, 1000n])
  })

  it('returns no line by an invalid or missing list', async () => {
    const built = await payNorth()
    const invalid = [
      await giveBack(built, buildReturns(built.runId, [{ number: 0, assets: 499n }])),
      await giveBack(built, buildReturns(built.runId, [{ number: 3, assets: 1n }])),
      await giveBack(built, buildReturns(zeroHash, [{ number: 0, assets: 500n }])),
    ]
    hidden.add(await giveBack(built, buildReturns(built.runId, [{ number: 1, assets: 750n }])))
    expect(await readStates(await look(), built.runId)).to.deep.include({ invalid, unread: [...hidden] })
    expect(await owed(north)).to.deep.equal([0n, 0n, 0n])
    await answer(built, 'paid', 'returned')
    hidden.clear()
    expect(await owed(north)).to.deep.equal([0n, 750n, 0n])
  })

  it('abandons no line while the last verdict is unread', async () => {
    const built = await payNorth()
    hidden.add((await answer(built, 'paid')).states)
    await w.abandon(built)
    expect(await owed(north)).to.deep.equal([0n, 0n, 0n])
    await rejects(answer(built), { code: 'list-unread' })
    hidden.clear()
    expect(await owed(north)).to.deep.equal([0n, 750n, 1000n])
  })

  it('keeps a line returned that an older verdict calls paid', async () => {
    const built = await payNorth()
    const { verdict, list } = await buildVerdict(await look(), built.runId, n => (n === 1 ? 'returned' : 'paid'))
    await store.publish(list)
    await giveBack(built, buildReturns(built.runId, [{ number: 0, assets: 500n }]))
    await w.answer(built, verdict)
    expect(await owed(north)).to.deep.equal([500n, 0n, 0n])
    expect(await answer(built)).to.include({ paidAssets: 1000n, returnedAssets: 1250n, deniedAssets: 750n })
    expect(await owed(north)).to.deep.equal([500n, 750n, 0n])
  })

  it('keeps a line paid that a verdict, signed meanwhile, leaves open', async () => {
    const built = await payNorth()
    const { verdict, list } = await buildVerdict(await look(), built.runId, n => (n === 1 ? 'returned' : 'open'))
    await store.publish(list)
    const { states } = await answer(built, 'paid')
    await w.answer(built, verdict)
    await w.abandon(built)
    async function showFirstLine() {
      const view = await look()
      return readProgress(view, await readLine(view, requireRun(view, built.runId), 0))
    }
    expect(await owed(north)).to.deep.equal([0n, 750n, 1000n])
    expect(await showFirstLine()).to.include({ state: 'paid', isKnown: true })
    hidden.add(states)
    expect(await owed(north)).to.deep.equal([0n, 750n, 0n])
    expect(await showFirstLine()).to.include({ state: 'open', isKnown: false })
    await rejects(answer(built), { code: 'list-unread' })
  })

  it("owes a late reversal as the provider's debt is repaid", async () => {
    const built = await payNorth()
    const args = [built.run.asset, built.run.provider] as const
    await answer(built, 'paid', 'paid', 'paid')
    await w.wait(90)
    await w.asProvider('releaseBond', built.run)
    const balance = await w.client.readContract({ ...w.at, functionName: 'balanceOf', args })
    await w.asProvider('withdraw', built.run.asset, balance - 600n)
    await answer(built, 'returned', 'returned')
    expect(await owed(north)).to.deep.equal([500n, 0n, 0n])
    await w.asProvider('deposit', ...args, 650n)
    await w.asProvider('repay', built.run)
    expect(await owed(north)).to.deep.equal([500n, 750n, 0n])
  })

  describe('with the mark (INV-RUN-11)', () => {
    async function payMarked(...lines: NewLine[]) {
      const terms = await w.terms()
      const built = await buildRun(await look(), { ...terms, rail: markRail(terms.rail) }, [north], lines)
      await store.publish(built.list)
      return take(built)
    }
    const payBoth = () => payMarked(lineOf(north, ana, 500n), lineOf(north, ben, 500n))

    it('owes both lines after a reversal that the provider passed off as the open line', async () => {
      const built = await payBoth()
      await answer(built, 'paid')
      await giveBack(built, buildReturns(built.runId, [{ number: 0, assets: 500n }]), 0n)
      expect(await owed(north)).to.deep.equal([0n, 250n, 1000n])
      await answer(built, 'returned')
      await w.wait(120)
      await rejects(w.asProvider('releaseBond', built.run), /revert/)
      await w.asProvider('abandon', built.run)
      expect(await owed(north)).to.deep.equal([500n, 750n, 1000n])
    })

    it("keeps a repaid line returned in a lost list's replacement, though it was paid after all", async () => {
      const built = await payBoth()
      const { states } = await answer(built, 'returned', 'returned')
      const again = await payMarked(lineOf(north, ana, 500n))
      hidden.add(states)
      expect(await answer(built, 'paid', 'paid')).to.include({ paidAssets: 500n, returnedAssets: 500n })
      await w.compensate(0, 2500n)
      expect(await owed(north)).to.deep.equal([500n, 1000n, 2000n])
      hidden.clear()
      expect(await owed(north)).to.deep.equal([500n, 1000n, 2000n])
      expect(await check(again)).to.deep.equal({ kind: 'right' })
    })

    it('has a line returned again that was repaid while the replacement was pending', async () => {
      const built = await payBoth()
      hidden.add((await answer(built, 'returned', 'returned')).states)
      const { verdict, list } = await buildVerdict(await look(), built.runId, () => 'paid')
      await store.publish(list)
      hidden.clear()
      await payMarked(lineOf(north, ana, 500n))
      await w.answer(built, verdict)
      const observe = async () => () => ({ answer: 'paid' }) as const
      async function survey() {
        const view = await look()
        const record = view.runs.get(built.runId) ?? expect.fail()
        return surveyRun({ view, record, nowSeconds: 0, observe }, [], new Set())
      }
      expect([...(await survey()).findings]).to.deep.equal([[0, 'returned']])
      await answer(built, 'returned')
      expect(await survey()).to.include({ isDue: false })
      await w.compensate(0, 2500n)
      expect(await owed(north)).to.deep.equal([500n, 1000n, 2000n])
    })
  })

  it('gives equal payments different order IDs, within a run and across runs', async () => {
    const lines = [lineOf(north, ana, 250n), lineOf(south, ana, 250n)]
    const one = await take(await build(...lines))
    const two = await buildRun(await look(), one.run, [north, south], lines)
    const orders = [one, two].flatMap(({ run, list }) => Array.from(recordsOf(LINES, list), line => toOrder(run, line)))
    expect(new Set(orders.map(order => orderIdOf(1, w.at.address, order))).size).to.equal(4)
  })

  it('checks an opened run without a request, and reads no final block twice', async () => {
    const reader = w.reader(lists)
    const earlier = await w.client.getBlockNumber({ cacheTime: 0 })
    await reader.read({ toBlock: earlier })
    const built = await payNorth()
    const toBlock = await w.client.getBlockNumber({ cacheTime: 0 })
    const { events } = await reader.read({ toBlock })
    const { requests } = w.used
    expect(await checkRun(await reader.read({ toBlock }), built)).to.deep.equal({ kind: 'right' })
    expect((await reader.read({ toBlock: earlier })).runs.size).to.equal(0)
    expect(w.used.requests).to.equal(requests)
    expect((await reader.read()).events).to.deep.equal(events)
    expect((await look()).events).to.deep.equal(events)
  })

  const action = fc.record({
    kind: fc.constantFrom('receive', 'pay', 'pay', 'refuse', 'return', 'return', 'verdict', 'verdict', 'abandon'),
    picks: fc.array(fc.nat(2), { minLength: 8, maxLength: 8 }),
    size: fc.bigInt(1n, 10n ** 22n),
  })
  type Action = typeof action extends fc.Arbitrary<infer T> ? T : never

  /** The model has an account for each person and origin, as single orders do, and knows nothing of sources. */
  async function compareWithAccounts(actions: Action[]) {
    await start.restore()
    const reader = w.reader(lists)
    const pot = (origin: Origin, received: bigint, units: bigint, sums: Record<Hex, bigint>) => ({
      origin,
      received,
      units,
      sums,
    })
    const pots = [
      pot(north, 2500n, 10_000n, { [ana]: 2000n, [ben]: 3000n, [cai]: 4000n }),
      pot(south, 750n, 3000n, { [ana]: 2000n, [ben]: 1000n }),
      pot(village, 100n, 3n, { [ana]: 1n, [cai]: 2n }),
      pot(alone, 70n, 1n, { [ben]: 1n }),
    ]
    const runs: { built: BuiltRun; lines: (NewLine & { number: number; state: LineState })[] }[] = []
    const due = () =>
      pots.flatMap(({ origin, received, units, sums }) =>
        [ana, ben, cai]
          .filter(member => member in sums)
          .map(member => {
            const own = runs
              .flatMap(run => run.lines)
              .filter(line => line.origin === origin.id && line.member === member)
            const spent = total(own.filter(line => line.state !== 'returned'))
            return lineOf(origin, member, ((sums[member] ?? 0n) * received) / units - spent)
          }),
      )
    const payAll: Action = { kind: 'pay', picks: [], size: 0n }
    for (const { kind, picks, size } of [...actions, payAll]) {
      const run = runs[Number(size % BigInt(runs.length || 1))]
      const live = run?.lines.filter(line => line.state !== 'returned') ?? []
      if (kind === 'receive') {
        for (const one of pots.filter((_, n) => picks[n])) {
          await w.give(one.origin, size)
          one.received += size
        }
      } else if (kind === 'pay' || kind === 'refuse') {
        const lines = due()
          .map((line, n) => ({ ...line, assets: (line.assets * BigInt(picks[n] ?? 2)) / 2n }))
          .filter(line => line.assets > 0n)
        if (lines.length === 0) continue
        const built = await build(...lines)
        expect(await check(built)).to.deep.equal({ kind: 'right' })
        await w.open(built)
        await w.asProvider(kind === 'pay' ? 'take' : 'abandon', built.run)
        if (kind === 'pay')
          runs.push({ built, lines: lines.map((line, number) => ({ ...line, number, state: 'open' })) })
      } else if (run && kind === 'verdict') {
        const findings = picks.map(pick => lineStates[pick] ?? 'open')
        await answer(run.built, ...findings)
        for (const line of live) if (picks[line.number]) line.state = findings[line.number] ?? 'open'
      } else if (run) {
        const back = live.filter(line => (kind === 'return' ? picks[line.number] === 0 : line.state === 'open'))
        if (back.length === 0) continue
        if (kind === 'abandon') await w.abandon(run.built)
        else
          await giveBack(
            run.built,
            buildReturns(run.built.runId, back),
            total(back.filter(line => line.state === 'paid')),
          )
        for (const line of back) line.state = 'returned'
      }
      const view = await reader.read()
      const found = await Promise.all(pots.map(({ origin }) => readOwed(view, w.payer, origin)))
      expect(found.flatMap(({ members }) => [...members.values()].map(one => one.owedAssets))).to.deep.equal(
        due().map(line => line.assets),
      )
    }
    const view = await reader.read()
    for (const { built, lines } of runs) {
      expect(await checkRun(view, built)).to.deep.equal({ kind: 'right' })
      const read: { state: LineState }[] = []
      for await (const chunk of readLines(view, built.runId)) read.push(...chunk)
      expect(read.map(line => line.state)).to.deep.equal(lines.map(line => line.state))
    }
  }
  const seasons = fc.property(fc.array(action, { minLength: 12, maxLength: 20 }), compareWithAccounts)

  it('owes what an account for each person would, and can always pay it', () =>
    fc.assert(seasons, { numRuns: 3, endOnFailure: true }))
  it('does so in many seasons (deep)', () => fc.assert(seasons, { numRuns: 40, endOnFailure: true }))

  it('opens the largest run with gas to spare for returns (deep)', async () => {
    const large = await startRunsWorld(MAX_ORIGINS)
    const origins = Array.from({ length: MAX_ORIGINS }, (_, offer) => large.groupOf(offer))
    for (const offer of origins.keys()) await large.enrol(offer, southern.root)
    await large.settle(250n)
    const [view, terms] = [await large.reader(lists).read(), await large.terms()]
    const runOf = (some: Origin[]) =>
      buildRun(
        view,
        terms,
        some,
        some.map(origin => lineOf(origin, ben, 250n)),
      )
    await rejects(runOf([...origins, alone]), { code: 'too-many-groups' })
    expect(await large.open(await runOf(origins))).to.be.below(12_000_000)
  })
})
