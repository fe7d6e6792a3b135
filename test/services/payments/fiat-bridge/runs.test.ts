import { cpSync, rmSync, writeFileSync } from 'node:fs'
import { paymentMember, payments } from '@nexus/payments/bridge/role'
import { accounts } from '@nexus/practice/local/accounts'
import { passOnTo, startFaultyEndpoint } from '@nexus/practice/sandbox/faulty-endpoint'
import { createBackup } from '@nexus/runtime/backup/create'
import { restoreBackup } from '@nexus/runtime/backup/restore'
import { requireRestored } from '@nexus/runtime/backup/restored'
import { expect } from 'chai'
import type { Hex } from 'viem'
import { privateKeyToAccount } from 'viem/accounts'
import { buildReturns } from '../../../../services/cover/src/runs/formats.ts'
import { readTokenBalances } from '../../../../services/payments/src/accounts/tokens.ts'
import { draftVerdict, requestedMessage, sealVerdict } from '../../../../services/payments/src/bridge/runs/protocol.ts'
import { planUnpaidLines, planVerdict } from '../../../../services/payments/src/bridge/runs/unpaid.ts'
import { findRefusal } from '../../../../services/payments/src/policies/local-currency/account-orders.ts'
import { hear } from '../../../../services/payments/src/store/heard.ts'
import { eventually, getJson } from '../../../support/process.ts'
import { seller } from '../premiums/seller.ts'
import { alarm, DAY, type RunsBridge, startRunsBridge, TOKEN } from './runs-world.ts'
import { word } from './world.ts'

describe('a payout run, through a running bridge and committee', () => {
  let w: RunsBridge
  before(async () => {
    w = await startRunsBridge()
  })
  after(() => w?.stop())

  const wait = (days: number) => w.world.clock.moveBy(days * DAY)
  const awaitChallenge = () => wait(4)
  const askMember = async (route: string, body: object, member = 1) => {
    const headers = { 'content-type': 'application/json' }
    return (await fetch(`${w.urls[member]}/${route}`, { method: 'POST', headers, body: JSON.stringify(body) })).json()
  }
  /** Makes a line wait. @returns what lets it go on */
  function hidePayee(payee: Hex = '0x') {
    const rename = (from: string, to: string) => w.store().run('UPDATE payees SET payee = ? WHERE payee = ?', to, from)
    const hidden = `${payee.slice(0, -8)}00000000`
    w.store().atomically(() => {
      rename(payee, hidden)
      // Or the replica would repair her at its next check.
      for (const table of ['replica_changes', 'replica_records'])
        w.store().run(`DELETE FROM ${table} WHERE key IN (?, ?)`, payee, hidden)
    })
    return () => rename(hidden, payee)
  }

  it('pays each line once, and returns those that are refused, reversed or still waiting (INV-FIAT-13)', async () => {
    // paid; reversed; refused; unknown for long; above the rate; without a payee
    const run = await w.draft(6, { 4: { amount: 10_001n }, 5: { payee: word(1) } })
    await run.open()
    await w.deposit(4)
    const url = await w.startBridge()
    expect(await alarm('payments-unfunded')).to.contain('lack 2')
    await w.deposit(2)
    await run.reaches('sent sent sent sent returned sent')
    expect(findRefusal(w.store(), run.rows()[4]?.orderId ?? '0x')).to.equal('the amount is above the agreed rate')

    run.answer({ 0: 'Completed', 1: 'Completed', 2: 'Failed', 3: 'Pending' })
    await run.anchored(0, 1)
    await awaitChallenge()
    await run.reaches('paid paid sent sent returned sent')
    run.answer({ 1: 'Reversed', 2: 'Failed' })
    await wait(17)
    await run.reaches('paid returned returned sent returned returned')
    expect(await run.totals()).to.deep.equal({ paid: 1, returned: 4, held: 3 })
    const { manifest, rpc } = w.world
    const { holdings } = await readTokenBalances(
      { client: rpc.client, manifest },
      run.run.provider,
      [run.run.asset],
      Number.POSITIVE_INFINITY,
    )
    expect(holdings[0]).to.include({
      escrowAssets: TOKEN,
      bondAssets: 2n * TOKEN,
      depositAssets: 5n * TOKEN,
      lostAssets: 0n,
    })
    expect(await alarm('payments-refused')).to.contain(run.paymentOf(2))

    run.answer({ 3: 'Completed' })
    await run.anchored(3)
    await awaitChallenge()
    await run.reaches('paid returned returned paid returned returned')
    await wait(91)
    await eventually('the bond', async () => run.rows().every(({ hasBond }) => !hasBond) || undefined)
    expect(await w.readDeposit()).to.equal(6 + 2)
    expect(run.timesSent()).to.deep.equal([1, 1, 1, 1, 0, 0])
    expect((await getJson<object[]>(`${url}/reconciliation`))?.[0]).to.deep.include({
      chain: { paid: { count: 2, total: '20000' }, returned: { count: 4, total: '40001' } },
      differences: [],
    })

    run.answer({ 0: 'Reversed' })
    await run.reaches('returned returned returned paid returned returned')
    expect(await w.readDeposit()).to.equal(6 + 1)
    expect(await (await fetch(`${url}/metrics`)).text()).to.match(/_runs\{state="finished"\} 1/)
  })

  describe('with a deposit', () => {
    before(() => w.deposit(1_000))
    beforeEach(() => w.startBridge())

    it('goes back whole if one line has the money of another, and no member finds it right', async () => {
      const run = await w.draft(2, { 0: { assets: TOKEN + 1n }, 1: { assets: TOKEN - 1n } })
      await run.open()
      const reason = 'line 0 pays 1000001 base units, but its member is owed 1000000'
      expect(await alarm('run-refused')).to.contain(reason)
      expect(await askMember('runs', { runId: run.runId })).to.deep.equal({ problem: reason })
      expect(await run.totals()).to.deep.equal({ paid: 0, returned: 2, held: 0 })
      expect(run.timesSent()).to.deep.equal([0, 0])
    })

    it('is found right by a member whose first endpoint has lost its opening', async () => {
      const run = await w.draft(1)
      const { chain } = w.firstConfig
      const real = passOnTo(w.world.chain.url)
      const lossy = await startFaultyEndpoint(async (method, params) => {
        const result = await real(method, params)
        return method === 'eth_getLogs' ? result.filter(log => log.topics[1] !== run.runId) : result
      })
      try {
        await w.lists.publish(run.list)
        await w.stopMember()
        await run.open({ isPublished: false })
        await w.world.clock.moveBy(60)
        await w.restartMember({ chain: { ...chain, rpcUrls: [lossy.url] } })
        expect((await askMember('runs', { runId: run.runId }, 0)).problem).to.include('does not see the run')
        await w.restartMember({ chain: { ...chain, rpcUrls: [lossy.url, ...chain.rpcUrls] } })
        expect(await askMember('runs', { runId: run.runId }, 0)).to.have.keys('signature')
      } finally {
        await w.restartMember()
        await lossy.close()
      }
      await run.handed(0)
    })

    it('goes back whole if the provider does not take its token', async () => {
      const { accepts } = w.config
      await w.stopBridge()
      w.config.accepts = accepts.map(one => ({ ...one, asset: w.at.address }))
      try {
        await w.startBridge()
        const run = await w.draft(1)
        await run.open()
        await eventually('the return', async () => (await run.totals()).returned === 1 || undefined)
        expect(findRefusal(w.store(), run.runId)).to.equal('this provider does not take that token')
        expect(run.timesSent()).to.deep.equal([0])
      } finally {
        await w.stopBridge()
        w.config.accepts = accepts
      }
    })

    it('waits for a missing list, and holds up no other run (deep)', async () => {
      const [unpublished, other] = [await w.draft(1), await w.draft(1)]
      await unpublished.open({ isPublished: false })
      await other.open()
      await other.handed(0)
      expect(await alarm('run-waiting')).to.contain(`cannot read the list ${unpublished.run.lines}`)
      expect(await unpublished.totals()).to.deep.equal({ paid: 0, returned: 0, held: 1 })
      await w.lists.publish(unpublished.list)
      await unpublished.handed(0)
    })

    it('is not taken before a quorum has recomputed it (deep)', async () => {
      const run = await w.draft(1)
      await w.lists.publish(run.list)
      await w.restartMember({ providers: [], lists: { publishers: [seller.address] } })
      await run.open({ isPublished: false })
      expect(await alarm('run-waiting')).to.contain('4 of 5 needed members have found it right')
      expect(await run.totals()).to.deep.equal({ paid: 0, returned: 0, held: 1 })
      await w.restartMember()
      await run.handed(0)
    })

    it('is confirmed only as far as the members see it paid themselves (INV-FIAT-7) (deep)', async () => {
      const run = await w.draft(3)
      await run.open()
      await run.handed(0, 1, 2)
      run.answer({ 0: 'Completed', 2: 'Completed' }, ['seen'])
      run.answer({ 0: 'Completed', 1: 'Completed', 2: 'Completed' }, ['files'])
      await run.anchored(0, 2)
      const view = await w.reader.read()
      const nowSeconds = Number((await w.network.client.getBlock()).timestamp)
      const pack = await draftVerdict(view, view.runs.get(run.runId) ?? expect.fail(), {
        findingOf: number => (number === 0 ? 'paid' : 'open'),
        nowSeconds,
        lastSequence: 0,
      })
      const inflated = { ...pack, verdict: { ...pack.verdict, paidAssets: `${3n * TOKEN}` } }
      const signature = await privateKeyToAccount(seller.privateKey).signTypedData(
        requestedMessage(sealVerdict(inflated).aepId),
      )
      expect(await askMember('verdicts', { ...inflated, signature }))
        .to.have.property('problem')
        .that.contains('does not follow')
      for (const request of [pack, { ...pack, signature }])
        expect(await askMember('verdicts', request))
          .to.have.property('problem')
          .that.contains("only the run's provider")
      const blank = { ...pack, findings: '000', verdict: { ...pack.verdict, paidAssets: '0' } }
      expect(await askMember('verdicts', blank)).to.deep.equal({ problem: 'the verdict says nothing new' })

      // The verdict still calls it paid, so another must correct the totals.
      run.answer({ 2: 'Reversed' })
      await run.reaches('sent sent returned')
      await awaitChallenge()
      await run.reaches('paid sent returned')
      await eventually('the correction', async () => {
        await wait(0.5)
        return (await run.totals()).paid === 1 || undefined
      })
      run.answer({ 1: 'Completed' }, ['seen'])
      await run.anchored(1)
      await awaitChallenge()
      await run.reaches('paid paid returned')
      expect(await run.totals()).to.deep.equal({ paid: 2, returned: 1, held: 2 })
    })

    it('takes neither a line nor a refusal from the book (INV-PAYEE-2, INV-PAYEE-4)', async () => {
      const run = await w.draft(3)
      const show = hidePayee(run.listed[2]?.payee)
      await run.open()
      await run.handed(0, 1)
      const store = w.store()
      store.atomically(() => {
        hear(store, run.paymentOf(0), { said: 'returned', source: 'forged' })
        store.run('UPDATE fiat_orders SET is_handed = 0, sent_at = NULL WHERE payment_id = ?', run.paymentOf(1))
        store.run('DELETE FROM transfers WHERE id = ?', run.paymentOf(1))
        store.run("INSERT INTO order_refusals (orderId, problem) VALUES (?, 'forged')", `${run.rows()[1]?.orderId}`)
        store.run(
          `UPDATE fiat_orders SET terms = replace(terms, '"10000"', '"9000"'), payment_id = 'N1' WHERE payment_id = ?`,
          run.paymentOf(2),
        )
        show()
      })
      expect(await alarm('refusal-unproven')).to.contain(run.paymentOf(0))
      await run.handed(1, 2)
      expect(run.rows()[2]?.order.amount).to.equal(10_000n)
      run.answer({ 2: 'Reversed' })
      await run.reaches('sent sent returned')
      expect(run.timesSent()).to.deep.equal([1, 1, 1])
    })

    for (const [what, restored, lost] of [
      ['both databases are restored', ['book', 'bridge.db'], []],
      ['the book is restored (deep)', ['book'], []],
      ["the bridge's database is lost (deep)", [], ['bridge.db']],
      ['both are restored, and the journal is lost (deep)', ['book', 'bridge.db'], ['payees.key.journal']],
    ] as const)
      it(`neither pays again nor returns a line that has left, if ${what}`, async () => {
        const { file } = w.world
        const remove = (name: string) => rmSync(file(name), { recursive: true, force: true })
        const run = await w.draft(3)
        await w.whileClosed(() => {
          remove('backup')
          for (const name of restored) cpSync(file(name), file(`backup/${name}`), { recursive: true })
        })
        await w.startBridge()
        const show = hidePayee(run.listed[2]?.payee)
        await run.open()
        await run.handed(0, 1)
        expect(run.timesSent()).to.deep.equal([1, 1, 0])
        await w.whileClosed(() => {
          // The provider has taken its files, and only the journal knows of them.
          for (const name of [...restored, ...lost, 'files/in', 'files/.answers.db']) remove(name)
          for (const name of restored) cpSync(file(`backup/${name}`), file(name), { recursive: true })
        })
        hidePayee(run.listed[1]?.payee)
        if (restored.length === 0) show()
        await w.startBridge()
        await run.handed(0, 1, 2)
        const isJournalLost = lost.some(name => name.endsWith('journal'))
        expect(run.timesSent()).to.deep.equal([0, 0, isJournalLost ? 0 : 1])
        run.answer({ 0: 'Completed' })
        await run.anchored(0)
        await wait(21)
        await run.reaches('paid sent sent')
      })

    it('pays no line twice and signs no number twice after a lost server, and then goes on', async () => {
      const { file } = w.world
      const services = [
        { role: payments, config: w.config },
        { role: paymentMember, config: w.firstConfig },
      ]
      const run = await w.draft(1)
      await w.stopMember()
      await w.whileClosed(async () => {
        for (const { role, config } of services) {
          const configFile = file(`config-${role.file}`)
          writeFileSync(
            configFile,
            JSON.stringify(config, (_, value) => (typeof value === 'bigint' ? `${value}` : value)),
          )
          await createBackup({ role, configFile }, file(`copy-${role.file}`))
        }
      })
      await w.restartMember()
      await w.startBridge()
      await run.open()
      await run.handed(0)
      run.answer({ 0: 'Completed' }, ['seen'])
      const nowSeconds = Number((await w.world.rpc.client.getBlock()).timestamp)
      async function isSigned(changes: { sequence?: number }) {
        const view = await w.reader.read()
        const record = view.runs.get(run.runId) ?? expect.fail()
        const pack = {
          ...(await draftVerdict(view, record, { findingOf: () => 'paid', nowSeconds, lastSequence: 0 })),
          ...changes,
        }
        const signature = await privateKeyToAccount(seller.privateKey).signTypedData(
          requestedMessage(sealVerdict(pack).aepId),
        )
        const reply = Object(await askMember('verdicts', { ...pack, signature }, 0))
        if (!reply.signature) expect(reply.problem).to.include('that number')
        return 'signature' in reply
      }
      expect([await isSigned({}), await isSigned({ sequence: nowSeconds + DAY })]).to.deep.equal([true, false])

      await w.stopMember()
      await w.whileClosed(async () => {
        for (const name of ['book', 'bridge.db', 'member-0.db', 'payees.key.journal', 'files'])
          rmSync(file(name), { recursive: true })
        for (const { role } of services) {
          const out = file(`new-${role.file}`)
          const { missing } = await restoreBackup(file(`copy-${role.file}`), out, { roles: [role], isDiskLost: true })
          for (const one of missing.filter(({ kind }) => kind === 'secret'))
            cpSync(one.file.replace(`${out}/`, file('/')), one.file)
          await requireRestored(role, `${out}/${role.file}`)
        }
      })
      // The run's list is newer than the backup.
      await w.restartMember({ lists: { ...w.firstConfig.lists, stores: w.urls.slice(1) } })
      expect(await isSigned({}), 'a number that it has forgotten').to.equal(false)
      await w.startBridge()
      await run.handed(0)
      await wait(2)
      const later = await w.draft(1)
      await later.open()
      await later.handed(0)
      expect([run.timesSent(), later.timesSent()]).to.deep.equal([[0], [1]])
      for (const one of [run, later]) {
        one.answer({ 0: 'Completed' })
        await one.anchored(0)
      }
    })

    it('gets back the tokens of an unpaid line whose verdict has crossed a return, without the provider (deep)', async () => {
      const run = await w.draft(2)
      await w.stopBridge()
      await run.open()
      await w.send({ ...w.at, functionName: 'take', args: [run.run] }, seller)
      writeFileSync(w.world.file('unpaid.txt'), run.runId)
      await wait(21)
      const plan = async () =>
        planUnpaidLines(w.network, await w.reader.read(), { runId: run.runId, lines: [1] }, w.urls)
      async function apply({ call, pack }: Awaited<ReturnType<typeof plan>>) {
        await w.send(call)
        await awaitChallenge()
        for (const one of (await planVerdict(w.network, await w.reader.read(), pack)).calls) await w.send(one)
        await wait(1)
      }
      const crossed = await plan()
      const returned = buildReturns(run.runId, [{ number: 0, assets: TOKEN }])
      await w.lists.publish(returned)
      await w.send({ ...w.at, functionName: 'giveBack', args: [run.run, returned.root, 0n, 0n] }, seller)
      await apply(crossed)
      expect(await run.totals()).to.include({ returned: 1 })
      await apply(await plan())
      expect(await run.totals()).to.deep.equal({ paid: 0, returned: 2, held: 0 })
      expect(await plan().catch(String)).to.contain('that are not returned')
    })

    it("returns a silent provider's lines that the members found unpaid, once it can no longer send them (deep)", async () => {
      const run = await w.draft(3)
      await w.stopBridge()
      await run.open()
      await w.send({ ...w.at, functionName: 'take', args: [run.run] }, seller)
      run.answer({ 0: 'Completed' }, ['seen'])
      writeFileSync(w.world.file('unpaid.txt'), run.runId)
      const plan = async (lines?: number[]) =>
        planUnpaidLines(w.network, await w.reader.read(), { runId: run.runId, lines }, w.urls)
      expect(await plan([1, 2]).catch(String)).to.contain('the provider may send until')
      await wait(21)
      expect(await plan().catch(String)).to.contain('0 of 5 needed members')
      const { call, pack } = await plan([1, 2])
      await w.send(call)
      await awaitChallenge()
      const apply = async () => (await planVerdict(w.network, await w.reader.read(), pack)).calls
      for (const one of await apply()) await w.send(one)
      expect(await apply()).to.deep.equal([])
      expect(await run.totals()).to.deep.equal({ paid: 0, returned: 2, held: 2 })
      await w.startBridge()
      await run.reaches('sent returned returned')
      await run.handed(0)
      expect(run.timesSent()).to.deep.equal([0, 0, 0])
    })

    // Last, because the bridge keeps its new key.
    it('confirms under a new key what the old one paid, and pays nothing that only the old one took', async () => {
      // The alarm names five runs, and the tests before leave more than that unfinished.
      await w.stop()
      w = await startRunsBridge()
      await w.deposit(1_000)
      await w.startBridge()
      const [flying, stolen] = [await w.draft(3), await w.draft(1)]
      const showPayee = hidePayee(flying.listed[2]?.payee)
      await flying.open()
      await flying.handed(0, 1)
      await w.replaceKey(accounts.sponsor)
      showPayee()
      await stolen.open()
      await w.send({ ...w.at, functionName: 'take', args: [stolen.run] }, seller)
      await w.deposit(1)
      await w.startBridge()
      const later = await w.draft(1)
      await later.open()
      await later.handed(0)
      flying.answer({ 0: 'Completed', 1: 'Failed' })
      later.answer({ 0: 'Completed' })
      for (const run of [flying, later]) await run.anchored(0)
      for (const { runId } of [flying, stolen])
        await eventually(
          'an alarm',
          async () => (await alarm('run-waiting')).includes(`${runId} names a revoked key, and`) || undefined,
        )
      await awaitChallenge()
      await flying.reaches('paid sent sent')
      await later.reaches('paid')
      flying.answer({ 1: 'Failed' }) // a refusal counts once a second report has it
      const { call, pack } = await planUnpaidLines(
        w.network,
        await w.reader.read(),
        { runId: flying.runId, lines: [1] },
        w.urls,
      )
      await w.send(call)
      await awaitChallenge()
      for (const one of (await planVerdict(w.network, await w.reader.read(), pack)).calls) await w.send(one)
      expect(await flying.totals()).to.include({ paid: 1, returned: 1 })
      expect([flying, stolen, later].map(run => run.timesSent())).to.deep.equal([[1, 1, 0], [0], [1]])
    })
  })
})
