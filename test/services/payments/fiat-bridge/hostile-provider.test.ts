/**
 * The real contract, the code that computes lines, and the members' findings, against a provider's key that makes any call with any
 * list. The model is the phone company's own record of each payment. It knows nothing of states, funding or verdicts.
 */
import { expect } from 'chai'
import * as fc from 'fast-check'
import type { Hex } from 'viem'
import { type BuiltRun, buildRun } from '../../../../services/cover/src/runs/build.ts'
import { checkRun } from '../../../../services/cover/src/runs/check.ts'
import { buildMembers, buildReturns } from '../../../../services/cover/src/runs/formats.ts'
import type { Origin } from '../../../../services/cover/src/runs/groups.ts'
import { requireRun } from '../../../../services/cover/src/runs/history.ts'
import type { List } from '../../../../services/cover/src/runs/list.ts'
import { recipientIdOf } from '../../../../services/cover/src/runs/order.ts'
import { readOwed } from '../../../../services/cover/src/runs/owed.ts'
import { claimedAssets, markRail } from '../../../../services/cover/src/runs/rule.ts'
import { linesRootOf } from '../../../../services/cover/src/runs/run.ts'
import { readStates } from '../../../../services/cover/src/runs/states.ts'
import { readVerdictList } from '../../../../services/cover/src/runs/step-lists.ts'
import { buildVerdict } from '../../../../services/cover/src/runs/verdict.ts'
import { surveyRun } from '../../../../services/payments/src/bridge/runs/findings.ts'
import { mergePending } from '../../../../services/payments/src/bridge/runs/pending.ts'
import { memoryLists } from '../../../support/memory-lists.ts'
import { idOf, lineOf } from '../../cover/runs/lines.ts'
import { type RunsWorld, startRunsWorld } from '../../cover/runs/world.ts'

const SEED = Number(process.env['NEXUS_FUZZ_SEED'] ?? 1)
/** What each farmer is due for one phase. Equal amounts let one line pass for another. */
const FARMERS = [200n, 200n, 400n, 700n].map((assets, n) => ({ member: idOf(`farmer ${n}`), assets }))
const GROUP = buildMembers(idOf('village'), FARMERS)
const ORIGIN: Origin = { kind: 'list', id: GROUP.root.hash }
const total = (all: readonly { assets: bigint }[]) => all.reduce((sum, { assets }) => sum + assets, 0n)

interface Payment {
  number: number
  member: Hex
  assets: bigint
  /** At the phone company. A reversed payment is `refused`. */
  answer: 'missing' | 'paid' | 'refused'
  /** It was made after `sendBy`, at the provider's own risk. */
  isLate?: boolean
}

interface Order extends BuiltRun {
  payments: Payment[]
  pending: { codes: Uint8Array; apply(): Promise<unknown> }[]
}

const KINDS = 'phase order order pay reverse claim claim claim publish report grab look look wait wait lose'.split(' ')
const move = fc.record({
  kind: fc.constantFrom(...KINDS),
  picks: fc.array(fc.nat(3), { minLength: 8, maxLength: 8 }),
  size: fc.nat(1_500),
})
type Move = typeof move extends fc.Arbitrary<infer T> ? T : never

async function playSeason(w: RunsWorld, moves: readonly Move[], met: Set<string>): Promise<void> {
  const store = memoryLists(GROUP)
  const lost = new Set<Hex>()
  const withheld: List[] = []
  const orders: Order[] = []
  const { asset, provider } = await w.terms()
  let [phases, withdrawnAssets] = [0n, 0n]

  const read = () => w.reader({ get: async hash => (lost.has(hash) ? undefined : store.get(hash)) }).read()
  const now = async () => Number((await w.client.getBlock()).timestamp)
  const readAccount = (functionName: 'balanceOf' | 'debtOf') =>
    w.client.readContract({ ...w.at, functionName, args: [asset, provider] })
  const attempt = (call: Promise<unknown>) => call.catch(error => expect(`${error}`).to.contain('revert'))
  async function readDue() {
    const { members } = await readOwed(await read(), w.payer, ORIGIN)
    return FARMERS.map(({ member }) => ({ member, assets: members.get(member)?.owedAssets ?? 0n }))
  }
  async function deposit(assets: bigint) {
    await w.asProvider('deposit', asset, provider, assets)
    withdrawnAssets -= assets
  }

  async function order(answerOf: (number: number) => Payment['answer']) {
    const due = (await readDue()).filter(({ assets }) => assets > 0n)
    if (due.length === 0) return
    const terms = await w.terms()
    const lines = due.map(({ member, assets }) => lineOf(ORIGIN, member, assets))
    const built = await buildRun(await read(), { ...terms, rail: markRail(terms.rail) }, [ORIGIN], lines)
    await store.publish(built.list)
    expect(await checkRun(await read(), built)).to.deep.equal({ kind: 'right' })
    await w.open(built)
    await deposit(built.run.assets + (await readAccount('debtOf')))
    await w.asProvider('take', built.run)
    const payments = due.map((one, number) => ({ ...one, number, answer: answerOf(number) }))
    orders.push({ ...built, payments, pending: [] })
  }

  /** An honest quorum anchors what is due. */
  async function look() {
    const [view, nowSeconds] = [await read(), await now()]
    for (const one of orders) {
      const { runId, payments, pending } = one
      const record = requireRun(view, runId)
      const observe = async () => (number: number) => payments[number] ?? expect.fail()
      const refused = new Set(payments.flatMap(({ answer, number }) => (answer === 'refused' ? number : [])))
      const { isDue, findings } = await surveyRun({ view, record, nowSeconds, observe }, pending, refused)
      if (!isDue) continue
      const { verdict, list } = await buildVerdict(view, runId, n => findings.get(n) ?? mergePending(pending)(n))
      await store.publish(list)
      const { codes, isReplacement } = await readVerdictList(view, record, verdict)
      if (isReplacement) met.add('a replaced list')
      pending.push({ codes, apply: await w.anchorVerdict(one, verdict) })
    }
  }

  /** The members never sleep for longer than a run waits for them. The provider tries to abandon before their verdict is applied. */
  async function wait(days: number) {
    for (let left = days; left > 0; left -= 14) {
      await look()
      await w.wait(Math.min(14, left))
      for (const { run, pending } of orders.filter(one => one.pending.length > 0)) {
        await attempt(w.asProvider('abandon', run))
        for (const { apply } of pending.splice(0)) await apply()
      }
    }
  }

  async function grab() {
    for (const { run } of orders) for (const name of ['abandon', 'releaseBond']) await attempt(w.asProvider(name, run))
    const assets = (await readAccount('balanceOf')) - (await readAccount('debtOf'))
    if (assets <= 0n) return
    await w.asProvider('withdraw', asset, assets)
    withdrawnAssets += assets
  }

  async function claim(one: Order, { picks, size }: Move) {
    const named = one.payments.filter(({ number }) => Number(picks[number]) < 2)
    const list = buildReturns(one.runId, named.length > 0 ? named : [{ number: 9, assets: 200n }])
    const roots = [list.root, list.root, linesRootOf(one.run), { ...list.root, total: BigInt(size) }]
    if (Number(picks[5]) < 2) await store.publish(list)
    else withheld.push(list)
    await attempt(w.giveBack(one, roots[picks[4] ?? 0] ?? list.root, BigInt(picks[6] ?? 0) * 200n))
  }

  async function play(next: Move) {
    const { kind, picks, size } = next
    const one = orders[size % orders.length]
    const picked = one?.payments.filter(({ number }) => Number(picks[number]) < 2) ?? []
    if (kind === 'phase') {
      await w.give(ORIGIN, total(FARMERS))
      phases++
    } else if (kind === 'order') await order(n => (['missing', 'refused'] as const)[picks[n] ?? 2] ?? 'paid')
    else if (kind === 'look') await look()
    else if (kind === 'wait') await wait([4, 8, 28, 112][picks[0] ?? 0] ?? 4)
    else if (kind === 'grab') await grab()
    else if (!one) return
    else if (kind === 'pay') {
      const isLate = (await now()) >= one.run.sendBy
      for (const payment of picked) if (payment.answer === 'missing') Object.assign(payment, { answer: 'paid', isLate })
    } else if (kind === 'reverse') {
      for (const payment of picked) if (payment.answer === 'paid') payment.answer = 'refused'
    } else if (kind === 'lose') {
      const step = requireRun(await read(), one.runId).steps.findLast(step => step.kind === 'verdict')
      if (step) lost.add(step.verdict.states)
    } else {
      const [before, debt] = [await readDue(), await readAccount('debtOf')]
      if (kind === 'claim') await claim(one, next)
      else if (kind === 'report') await attempt(w.asProvider('report', one.run, BigInt(size)))
      else for (const list of withheld.splice(0)) await store.publish(list)
      const after = await readDue()
      // Its tokens can fund a line that a verdict has returned.
      const mayFund = kind === 'claim' && (debt > 0n || (await now()) > one.run.answerBy)
      if (mayFund)
        for (const [n, { assets }] of before.entries()) expect(Number(after[n]?.assets)).to.be.at.least(Number(assets))
      else expect(after, `what is owed after a ${kind}`).to.deep.equal(before)
    }
  }

  /** What each farmer lacks, by the phone company. A late payment of a line that was returned is the provider's gift. */
  async function readLacking() {
    const view = await read()
    const received: Payment[] = []
    for (const { runId, payments } of orders) {
      const { stateOf } = await readStates(view, runId)
      for (const payment of payments.filter(({ answer }) => answer === 'paid'))
        if (payment.isLate && stateOf(payment.number) === 'returned') met.add('a second payment')
        else received.push(payment)
    }
    return FARMERS.map(({ member, assets }) => ({
      member,
      assets: phases * assets - total(received.filter(one => one.member === member)),
    }))
  }

  await grab()
  withdrawnAssets = 0n
  const [first = expect.fail()] = moves
  for (const next of [{ ...first, kind: 'phase' }, { ...first, kind: 'order' }, ...moves]) await play(next)

  // The provider does nothing more, and every wait ends.
  await wait(126)
  await grab()
  await wait(28)
  const [lacking, due, debt] = [await readLacking(), await readDue(), await readAccount('debtOf')]
  const { members } = await readOwed(await read(), w.payer, ORIGIN)
  for (const [n, { member, assets }] of lacking.entries()) {
    const inDebt = total(members.get(member)?.lines.filter(one => one.state === 'returned' && !one.isFunded) ?? [])
    expect((due[n]?.assets ?? 0n) + inDebt, `what farmer ${n} is visibly owed`).to.equal(assets)
    if (inDebt > 0n) expect(debt > 0n, "the provider's debt").to.equal(true)
  }
  if (debt > 0n) met.add('a debt')

  // Every file turns up, the debt is collected, and the rest is paid.
  lost.clear()
  for (const list of withheld) await store.publish(list)
  expect(await readDue(), 'what is owed once every file is there').to.deep.equal(due)
  if (debt > 0n) await deposit(debt)
  for (const { run } of orders) await attempt(w.asProvider('repay', run))
  await order(() => 'paid')
  await wait(28)
  await w.wait(90)
  await grab()
  expect((await readLacking()).map(({ assets }) => assets)).to.deep.equal([0n, 0n, 0n, 0n])
  const view = await read()
  let [leftAssets, claimed] = [0n, 0n]
  for (const record of view.runs.values()) {
    expect(await checkRun(view, record)).to.deep.equal({ kind: 'right' })
    const args = [recipientIdOf({ ...w.payer, id: record.runId }), asset] as const
    leftAssets += await w.client.readContract({ ...w.at, functionName: 'owedOf', args })
    claimed += claimedAssets(record)
  }
  expect(claimed, "the tokens that are booked as the provider's").to.equal(leftAssets)
  if (claimed > 0n) met.add('a false return')
  const losses = await w.client.getContractEvents({ ...w.at, eventName: 'RunBondLost', fromBlock: 0n, strict: true })
  expect(withdrawnAssets + claimed + total(losses.map(({ args }) => args)), 'what the provider has earned').to.equal(
    phases * total(FARMERS),
  )
}

describe("marked runs, with a hostile provider's key and an honest quorum (INV-RUN-11)", () => {
  async function playSeasons(numRuns: number): Promise<Set<string>> {
    const w = await startRunsWorld(1)
    const start = await w.snapshot()
    const met = new Set<string>()
    const seasons = fc.property(fc.array(move, { minLength: 24, maxLength: 32 }), async moves => {
      await start.restore()
      await playSeason(w, moves, met)
    })
    await fc.assert(seasons, { seed: SEED, numRuns, plugins: [fc.unbiased()], endOnFailure: true })
    return met
  }

  it('give each farmer her amount, or leave it visibly owed, and charge a second payment to the provider', () =>
    playSeasons(8))

  it('do so in many seasons (deep)', async () => {
    expect(await playSeasons(60)).to.have.keys('a replaced list', 'a second payment', 'a debt', 'a false return')
  })
})
