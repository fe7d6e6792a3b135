import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { signReport } from '@nexus/evidence/relayer/signatures'
import type { Hex } from '@nexus/kit/canonical'
import { askMembers, packOf } from '@nexus/payments/bridge/committee'
import { answerOrders, type CommitteeDeps } from '@nexus/payments/bridge/single-orders/answer'
import { createVaultKey } from '@nexus/payments/people/vault/vault'
import { hear } from '@nexus/payments/store/heard'
import { clearAlarm, listAlarms } from '@nexus/runtime/alarms/alarms'
import type { Configuration } from '@nexus/runtime/evidence-registry/registry'
import { silentLog } from '@nexus/runtime/service/log'
import { expect } from 'chai'
import { zeroAddress } from 'viem'
import { privateKeyToAddress } from 'viem/accounts'
import { watchPayments } from '../../../../services/payments/src/bridge/alarms.ts'
import { createBondCheck } from '../../../../services/payments/src/bridge/bonds.ts'
import { type Answers, aepIdOf, reportOf } from '../../../../services/payments/src/formats/orders/answers.ts'
import { iban } from '../iso20022/bank-world.ts'
import { NOW, openWorld, orderOf, word } from './world.ts'

const MINUTE = 60_000
const at = { chainId: 1, registry: zeroAddress }
const paymentId = (n: number) => `N${`${n}`.padStart(19, '0')}`
const operators = [1, 2, 3, 4].map(n => privateKeyToAddress(word(n)).toLowerCase()).sort()

describe('a bridge and its committee', () => {
  let folder: string
  let world: ReturnType<typeof openWorld>
  let nowMs: number
  /** The orders that each running member does not see paid. */
  let members: number[][]
  let anchored: Answers[]
  let questions: number
  let foreignSequence: number

  const confirmed = () => anchored.map(({ answers }) => answers.map(({ orderId }) => Number(orderId)))
  async function work(minutes = 0, formerFeeds = new Map<string, Hex>()): Promise<void> {
    nowMs += minutes * MINUTE
    const { store, rail } = world
    const deps: CommitteeDeps = {
      store,
      rail,
      at,
      feedId: word(9),
      formerFeeds,
      log: silentLog,
      clock: { nowMs: () => nowMs },
      registry: {
        configuration: () => ({ version: 1, quorum: 3, operators }) as unknown as Configuration, // all that is read of it
        head: () => ({ number: 1n, hash: word(1), timestamp: NOW, baseFeePerGas: 0n }),
        latestSequence: async () => anchored.at(-1)?.sequence ?? foreignSequence,
        stateOf: async aepId => (anchored.some(one => aepIdOf(one) === aepId) ? 'anchored' : 'none'),
      },
      ask(answers) {
        questions++
        return Promise.all(
          members.map(async (unseen, n) => {
            const unconfirmed = answers.answers.map(one => one.orderId).filter(id => unseen.includes(Number(id)))
            return unconfirmed.length > 0
              ? { unconfirmed }
              : { signature: await signReport(at, reportOf(answers, 1), word(n + 1)) }
          }),
        )
      },
      submit: ({ key }) => anchored.push(packOf(store, key.slice('anchor:'.length) as Hex) ?? expect.fail(key)),
      isUnderWay: () => false,
      call() {},
    }
    for (let pass = 0; pass < 10; pass++) await answerOrders(deps)
    watchPayments({ store, account: folder, isCash: false }, nowMs)
  }
  const alarm = (code: string) => listAlarms().find(one => one.code === code && one.subject === folder)?.message

  beforeEach(async () => {
    folder = mkdtempSync(path.join(tmpdir(), 'nexus-committee-'))
    createVaultKey(path.join(folder, 'key'))
    world = openWorld(folder)
    nowMs = Date.now()
    members = [[], [], []]
    anchored = []
    questions = 0
    foreignSequence = 0
    const about = { person: 'P', name: 'Household', bank: '', town: '', country: '', by: 'officer', at: '2026' }
    const payee = await world.vault.add({ ...about, to: iban(100), consent: 'form' })
    for (const n of [1, 2, 3, 4]) world.add(n, orderOf(n, payee))
    for (let pass = 0; pass < 2; pass++) await world.work()
    for (const n of [1, 2, 3]) hear(world.store, paymentId(n), { said: 'settled', source: 'report' })
    await world.work()
  })
  afterEach(() => {
    for (const { code } of listAlarms()) clearAlarm(code, folder)
    world.close()
    rmSync(folder, { recursive: true })
  })

  it("confirms an unreported order of the bridge's former key in that key's feed", async () => {
    const [former, present] = [`0x${'b6'.repeat(20)}`, orderOf(1, '0x').provider]
    const sql = `UPDATE fiat_orders SET is_reported = 0, provider = ?, terms = replace(terms, ?, ?) WHERE order_id = ?`
    world.store.run(sql, former, present, former, word(1))
    await work(0, new Map([[former, word(8)]]))
    expect(anchored.map(({ feedId }) => Number(feedId))).to.deep.equal([8, 9])
    expect(confirmed()[0]).to.deep.equal([1])
  })

  it('confirm the other orders while one is denied, even if a member denies all', async () => {
    members = [[1, 2, 3], [2], [2], [2]]
    await work()
    expect([confirmed(), questions]).to.deep.equal([[[1, 3]], 2])
    await work(29)
    expect(alarm('payments-unconfirmed')).to.equal(undefined)
    await work(1)
    expect(alarm('payments-unconfirmed')).to.match(/^1 payment .* do not see them paid: N0+2$/)
    members = [[], [], []]
    await work(1)
    expect([confirmed(), alarm('payments-unconfirmed')]).to.deep.equal([[[1, 3], [2]], undefined])
  })

  it('wait for missing members, and go on under a new number if theirs was taken', async () => {
    members = [[], []]
    await work()
    await work(30)
    expect(questions).to.equal(2)
    expect(alarm('payments-unconfirmed')).to.include('3 payments').and.include('too few members')
    members = [[], [], []]
    foreignSequence = 5
    await work(1)
    expect([confirmed(), anchored[0]?.sequence]).to.deep.equal([[[1, 2, 3]], 6])
  })

  it('name a contradiction until two people decide it', async () => {
    hear(world.store, paymentId(1), { said: 'refused', source: 'later report' })
    await work()
    await work(30)
    expect(alarm('payments-unconfirmed')).to.match(/contradict each other: N0+1$/)
    hear(world.store, paymentId(1), { said: 'found paid', source: 'decision' })
    await work()
    expect([confirmed(), alarm('payments-unconfirmed')]).to.deep.equal([[[2, 3], [1]], undefined])
  })

  it('name neither of two refused payments once one order repeats both', async () => {
    hear(world.store, paymentId(4), { said: 'refused', source: 'report', reason: 'PAWAPAY_WALLET_OUT_OF_FUNDS' })
    world.add(5, orderOf(4, word(1), { sendBy: NOW + 2 * 86_400 }))
    world.add(6, orderOf(4, word(1), { replaces: word(5) }))
    await work()
    expect(alarm('payments-refused'), 'a retry of the second alone').to.include('1 payment')
    world.add(7, orderOf(4, word(1), { replaces: word(5), amount: 208n }))
    await work()
    expect(alarm('payments-refused')).to.equal(undefined)
  })

  it('name a refused payment until it is ordered again', async () => {
    hear(world.store, paymentId(4), { said: 'refused', source: 'report', reason: 'PAWAPAY_WALLET_OUT_OF_FUNDS' })
    await work()
    expect(alarm('payments-refused')).to.match(/refused 1 payment: the wallet is empty .*N0+4$/)
    world.add(5, orderOf(4, word(1), { replaces: word(4) }))
    await work()
    expect(alarm('payments-refused')).to.equal(undefined)
  })

  it("leave out a member's reply that is none", async () => {
    const transport = { request: async () => ({ status: 200, bytes: Buffer.from('<html>') }), close() {} }
    const answers = { feedId: word(9), sequence: 1, from: 0, to: 1, answers: [] }
    expect(await askMembers(transport, ['member'], answers, 1)).to.deep.equal([])
  })
})

describe("a provider's deposit", () => {
  it('backs no more orders than it can, counting those on their way', async () => {
    const orders = [1, 2, 3].map(n => ({ orderId: word(n), order: orderOf(n, word(n), { assets: 40n }) }))
    let deposit = 100n
    const check = createBondCheck({ readDeposit: async () => deposit, isUnmined: () => deposit === 100n })
    expect((await check(orders)).backed).to.deep.equal(orders.slice(0, 2))
    expect((await check(orders.slice(2))).backed).to.deep.equal([])
    deposit = 20n
    expect((await check(orders.slice(2))).shortfalls.map(({ assets }) => assets)).to.deep.equal([20n])
    deposit = 40n
    expect(await check(orders.slice(2))).to.deep.equal({ backed: orders.slice(2), shortfalls: [] })
  })
})
