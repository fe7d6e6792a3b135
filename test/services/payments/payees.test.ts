import { createSafe } from '@nexus/governance/create-safe'
import { safeContracts } from '@nexus/governance/establish'
import { ensureDeployed, ensureSingletonFactory, safeArtifact } from '@nexus/runtime/chain/create2'
import { openStore } from '@nexus/runtime/database/sqlite'
import type { Deliver } from '@nexus/runtime/notify/sms'
import { expect } from 'chai'
import { createWalletClient, custom, type Hex, hashTypedData } from 'viem'
import { signTypedData } from 'viem/actions'
import { hardhat } from 'viem/chains'
import { watchPayments } from '../../../services/payments/src/bridge/alarms.ts'
import { memberMigrations, unconfirmedOf } from '../../../services/payments/src/bridge/member.ts'
import { createDecisionInbox } from '../../../services/payments/src/bridge/payees/member-decisions.ts'
import { orderIdOf } from '../../../services/payments/src/formats/orders/order.ts'
import { listPaidDecisions } from '../../../services/payments/src/payouts/payout-decisions.ts'
import { checkChanges, keepChanges } from '../../../services/payments/src/people/payees/changes.ts'
import { addNewest, findContact } from '../../../services/payments/src/people/payees/deaths.ts'
import { changesTypedData } from '../../../services/payments/src/people/payees/message.ts'
import { listWaitingChanges } from '../../../services/payments/src/people/payees/waiting.ts'
import { eraseFromRegister } from '../../../services/payments/src/people/register/erase.ts'
import { listPayees } from '../../../services/payments/src/people/register/payees.ts'
import { queueNumberNews, tellOldNumbers } from '../../../services/payments/src/policies/farmer/number-news.ts'
import { sendQueued } from '../../../services/payments/src/policies/farmer/text-queue.ts'
import { addSale } from '../../../services/payments/src/policies/premiums/sales.ts'
import { hear, heardOf } from '../../../services/payments/src/store/heard.ts'
import { addOrder, applyEvent, ordersIn } from '../../../services/payments/src/store/orders.ts'
import { verdictOf, type Word } from '../../../services/payments/src/store/verdict.ts'
import { providerAnswers } from '../../../services/payments/src/transfers/rail/provider-answers.ts'
import { type Chain, depositBonds, openPayees } from './payees-world.ts'
import { startPayouts } from './payouts-world.ts'

const HEIR = { name: 'Joy Kwamboka', phone: '0712345077', consent: "chief's letter" }
const DEATH = { diedOn: '2024-03-04' }

describe('payees in a book that others can write', () => {
  let w: Chain
  let b: Awaited<ReturnType<typeof openPayees>>
  before(async () => {
    w = await startPayouts()
    await depositBonds(w)
  })
  afterEach(() => b.close())
  after(() => w.stop())

  /** The writer has the vault's key too. */
  const plant = (person = '1') => addNewest(b.vault, { ...b.newest(person), to: '+254712345066' })
  const waiting = () => listWaitingChanges(b.store, b.vault, w.terms)
  let sales = 0
  function sell(person: string, state: 'buying' | 'covered'): string {
    const id = `S${++sales}`
    const { payee } = b.newest(person)
    const amounts = { sumAmount: 1n, sumAssets: 1n, priceAmount: 1n, priceAssets: 1n, paidAmount: 1n }
    const progress = { reason: '', sinceMs: 0, dueMs: null, heard: '', failedPurchases: 0, failedRefunds: 0, told: '' }
    const offer = { cover: payee, name: '', currency: 'KES', asset: w.terms.asset.address }
    const buyer = { recipientId: b.account(person), holder: w.terms.provider, payee, phoneKey: payee, network: '' }
    addSale(b.store, { ...amounts, ...progress, ...offer, ...buyer, id, attempt: sales, state, purchase: id })
    return id
  }

  it('pays changed numbers once the approver has signed them with their orders, in one message', async () => {
    b = await openPayees(w, 10)
    expect(await b.edit('number', { phone: '0712345022' })).to.contain('belongs to another ID')
    await b.edit('number', { phone: '0712345031' })
    await b.register(['2,Ben Kiptoo,0712345032'])
    const number = await b.prepare()
    expect((await b.approver.get(`/payouts/${number}`)).body).to.contain('+254712345031')
    const [batch, changes] = (await b.approver.get(`/payouts/${number}/requests`)).json().requests
    expect(changes.params[1])
      .to.contain('"insured":"1","change":"Another number","payTo":"+254…5031"')
      .and.not.to.contain('Moraa')
    const alone = await b.approver.post(`/payouts/${number}/approve`, {
      signatures: `${await w.wallet.request(batch)}`,
    })
    expect(alone.body).to.contain('has not signed the changed payees')
    expect((await w.useWallet(b.approver, number, 'approve')).answers).to.have.length(2)
    await b.desk.background.run()
    expect(await b.pay()).to.deep.equal(['31', '32'])
  })

  it('warns of no number that the approver has declined, and calls an heir an heir', async () => {
    b = await openPayees(w, 10)
    await b.edit('number', { phone: '0712345031' })
    const { path } = await b.readRequest(b.approver, '/payee-changes')
    await b.approver.post(`${path}/decline`, { payee: b.newest().payee })
    const review = async () => (await b.approver.get(`/payouts/${await b.prepare()}`)).body
    expect(await review()).not.to.match(/another number|old number|345031/)
    await b.edit('death', DEATH, '2')
    await b.edit('heir', HEIR, '2')
    await b.sign()
    expect(await review())
      .to.contain('heir of Ben Kiptoo')
      .and.contain('1 payment to an heir')
      .and.not.match(/another number|old number/)
    await b.edit('number', { phone: '0712345041' })
    await b.sign()
    expect(await review()).to.contain('another number than +254712345021 before')
  })

  it('pays nobody who replaces her first entry and its log, although both officers order it (INV-PAYEE-1)', async () => {
    b = await openPayees(w, 10)
    const first = b.newest().payee
    const planted = await plant()
    b.store.run('DELETE FROM payees WHERE payee = ?', first)
    b.store.run('UPDATE payee_changes SET payee = ? WHERE payee = ?', planted, first)
    await b.order()
    expect(await b.pay()).to.deep.equal(['22'])
    expect(waiting().map(({ entry }) => entry.payee)).to.deep.equal([planted])
    b.store.run('DELETE FROM payee_changes')
    b.restart()
    b.guard().anchorPurchase(sell('1', 'buying'))
    expect(await b.pay(), 'after a forged sale').to.deep.equal([])

    // INV-PAYEE-2
    const paid = ordersIn(b.store, 'sent')[0] ?? expect.fail()
    const order = { ...paid.order, payee: planted }
    addOrder(b.store, {
      orderId: orderIdOf(b.chain.chainId, b.chain.contract, order),
      order,
      paymentId: 'N1',
      since: 0,
    })
    b.store.run("UPDATE fiat_orders SET state = 'sent'")
    expect(await b.pay(), 'orders that it never took').to.deep.equal([])
    b.store.run("UPDATE fiat_orders SET is_handed = 0, payment_id = 'N2' WHERE order_id = ?", paid.orderId)
    expect(await b.pay(), 'another payment ID').to.deep.equal([])
    b.store.run(
      "UPDATE fiat_orders SET payment_id = ?, terms = replace(terms, ?, ?) WHERE payment_id = 'N2'",
      paid.paymentId,
      paid.order.payee,
      planted,
    )
    expect(await b.pay(), 'other terms').to.deep.equal([])
  })

  it('takes no signature of another account, for another payee, or a second time (INV-PAYEE-1)', async () => {
    b = await openPayees(w, 0)
    const first = b.newest().payee
    const planted = await plant()
    expect(await b.sign(b.approver, '/payee-changes', w.terms.initiator)).to.contain('has not signed')
    const account = w.terms.provider
    const forged = waiting().map(one => ({ ...one, recipient: { ...one.recipient, approver: account } }))
    const signed = await checkChanges(
      b.chain,
      forged,
      await signTypedData(w.client, { ...changesTypedData(b.chain, forged), account }),
    )
    for (const approver of [account, w.terms.approver]) {
      keepChanges(b.store, { ...signed, approver, changes: waiting() }, { by: 'Peter', at: '' })
      expect(await b.verdict()).to.equal('unsigned')
    }
    const { path } = await b.readRequest(b.approver, '/payee-changes')
    await b.approver.post(`${path}/decline`, { payee: planted })
    expect(b.newest().payee).to.equal(first)

    await b.edit('number', { phone: '0712345031' })
    expect((await b.approver.get(`${path}/requests`)).body).to.contain('changed since you looked')
    await b.sign()
    b.store.run('UPDATE payee_changes SET payee = ? WHERE sequence = 1', planted)
    expect(await b.verdict(planted)).to.equal('refused')
    await b.sign()
    await b.edit('number', { phone: '0712345041' })
    await b.sign()
    expect([await b.verdict(), await b.verdict(first)]).to.deep.equal(['approved', 'refused'])

    b.bridgeStore.run('DELETE FROM approved_payees')
    b.restart()
    expect(await b.verdict(), "after the loss of the bridge's store").to.equal('approved')

    b.store.run('DELETE FROM payees WHERE payee = ?', b.newest().payee)
    expect(b.newest().to).to.equal('+254712345031')
    b.store.run('DELETE FROM payee_changes WHERE sequence = 2')
    expect(await b.verdict(), 'a later change is deleted').to.equal('unsigned')
    const approval =
      b.store.get<{ approval: string }>('SELECT approval FROM payee_changes WHERE sequence = 1')?.approval ?? ''
    for (const sequence of [1, 3]) {
      b.store.run(
        "REPLACE INTO payee_changes VALUES (?, ?, ?, ?, 'number', ?, 0)",
        b.account(),
        sequence,
        b.vault.recipientKey('1'),
        b.newest().payee,
        approval,
      )
      expect(await b.verdict(), `replayed as ${sequence}`).to.equal('unsigned')
    }
  })

  it('begins with the number of her purchase, or her newest at the upgrade', async () => {
    b = await openPayees(w, 0)
    for (const person of ['3', '4']) await b.vault.add({ ...b.newest(), person, saleRate: '129.50 KES' })
    sell('4', 'covered')
    await b.guard().beginPass()
    const [corrected, changed] = [await plant('3'), await plant('4')]
    b.restart()
    b.guard().anchorPurchase(sell('3', 'buying'))
    for (const [person, payee] of [
      ['3', corrected],
      ['4', changed],
    ] as const) {
      await b.edit('number', { phone: `071234505${person}` }, person)
      expect([await b.verdict(b.newest(person).payee, person), await b.verdict(payee, person)]).to.deep.equal([
        'unsigned',
        'approved',
      ])
    }
  })

  it('returns the order of the dead, keeps her money owed, and pays her heir once signed and screened', async () => {
    b = await openPayees(w, 10)
    await b.order()
    expect(await b.edit('heir', HEIR)).to.contain('record the death first')
    expect(await b.edit('death', { diedOn: '2024-02-30' })).to.contain('date of death: write it like')
    await b.edit('death', DEATH)
    expect(await b.pay()).to.deep.equal(['22'])
    await b.desk.background.run()
    expect((await b.officer.get('/payouts')).body).to.contain('no heir is named')
    await b.edit('heir', HEIR)
    expect((await b.register(['1,Ann Moraa,0712345021'])).problems[0]?.problem).to.contain('deceased')
    expect([findContact(b.store, b.vault, '1'), await b.verdict()]).to.deep.equal([null, 'unsigned'])
    expect((await b.officer.post('/payouts', { rate: '129.50' })).body).to.contain('can get an order now')
    await b.sign()
    expect(findContact(b.store, b.vault, '1')?.to).to.equal('+254712345077')
    expect(listPayees(b.store, b.vault).find(({ person }) => person === '1')).to.include({
      name: 'Ann Moraa',
      held: null,
    })
    await b.order()
    expect(await b.pay(async ({ name }) => (name === HEIR.name ? 'question' : 'clear'))).to.deep.equal([])
    expect(await b.pay()).to.deep.equal(['77'])
    eraseFromRegister(b.store, b.vault, { person: '1', isTrial: false, scrub() {} })
    expect([b.store.all('SELECT * FROM deaths'), b.vault.peopleAt('+254712345077')]).to.deep.equal([[], []])
  })

  it('tells her old number of a change at once, and pays the new one only after that text has left (INV-PAYEE-5)', async () => {
    b = await openPayees(w, 10)
    const sms = { seller: 'Shamba', ask: '0800 720 600', language: 'en' } as const
    const writer = { ...b, sms, nowMs: Date.now(), onError: (error: unknown) => expect.fail(`${error}`) }
    async function texts(delivery: 'sent' | 'deferred' | 'refused') {
      const sent: string[] = []
      const deliver: Deliver = async ({ phone, text }) => {
        sent.push(`${phone} ${text}`)
        return delivery
      }
      await sendQueued(b, deliver, false)
      return sent
    }
    const pay = () => b.pay(undefined, { tellOldNumbers: order => tellOldNumbers(writer, order.recipientId) })
    await b.edit('number', { phone: '0712345031' })
    queueNumberNews(writer)
    expect(await texts('sent')).to.deep.equal([
      '+254712345021 Shamba: We were asked to send your payouts to a new number that ends in 5031. If you did not ask for this, call 0800 720 600 now.',
    ])
    await b.edit('number', { phone: '0712345032' }, '2')
    await b.order()
    expect(await pay()).to.deep.equal(['31'])
    await texts('deferred')
    expect(await pay()).to.deep.equal([])
    queueNumberNews(writer)
    expect((await texts('sent')).map(text => text.slice(0, 13))).to.deep.equal(['+254712345022'])
    expect(await pay()).to.deep.equal(['32'])

    await b.edit('number', { phone: '0712345033' })
    queueNumberNews(writer)
    const haveFailed = () => waiting().map(one => one.hasTextFailed)
    expect(haveFailed()).to.deep.equal([undefined])
    await texts('refused')
    expect(haveFailed()).to.deep.equal([true])
  })

  it('asks for no signature after a new number or a death between the two, and takes no unborn heir', async () => {
    b = await openPayees(w, 10)
    const number = await b.prepare()
    await b.edit('number', { phone: '0712345032' }, '2')
    await b.sign()
    for (const path of [`/payouts/${number}`, `/payouts/${number}/requests`])
      expect((await b.approver.get(path)).body)
        .to.contain('A payee has changed')
        .and.not.to.contain('in your wallet')
    await b.edit('death', DEATH)
    expect((await b.approver.get(`/payouts/${number}`)).body)
      .to.match(/Ann Moraa.*has died/)
      .and.match(/It cannot be approved.*A person has died/s)
      .and.not.to.match(/Not deceased|in your wallet/)
    expect((await b.approver.get(`/payouts/${number}/requests`)).body).to.contain('A person has died')
    expect(await b.edit('heir', { ...HEIR, birthDate: '2095-01-20' })).to.contain('date of birth is in the future')
    expect(await b.edit('heir', { ...HEIR, birthDate: '1995-01-20' })).to.contain('The heir is named')
  })

  it('shows an auditor no phone number that serves as an ID', async () => {
    b = await openPayees(w, 0)
    await b.register(['tel-254712345065,,0712345065'], 10)
    const auditor = await b.desk.logIn('Ada', 'auditor')
    const expectMasked = async (path: string) =>
      expect((await auditor.get(path)).body, path)
        .to.contain('tel-…5065')
        .and.not.to.contain('712345065')
    await b.desk.background.run()
    await expectMasked('/payouts')
    await b.order()
    const payment = b.store.get<{ id: string }>('SELECT id FROM payments')?.id
    for (const path of ['/payouts/1', '/people/1', '/imports/1/follow', `/payments/${payment}`])
      await expectMasked(path)
    expect((await b.officer.get('/payouts/1')).body).to.contain('tel-254712345065')
  })

  it('undoes a death only with the approver, also if it is deleted (INV-PAYEE-1)', async () => {
    b = await openPayees(w, 0)
    await b.edit('death', DEATH)
    await b.edit('heir', HEIR)
    await b.sign()
    const heir = b.newest().payee
    await b.edit('alive')
    expect([await b.verdict(heir), await b.verdict()]).to.deep.equal(['refused', 'unsigned'])
    await b.sign()
    expect([b.newest().to, await b.verdict()]).to.deep.equal(['+254712345021', 'approved'])

    await b.edit('death', DEATH)
    expect(await b.verdict()).to.equal('refused')
    b.store.run('DELETE FROM deaths')
    b.store.run('DELETE FROM payee_changes WHERE sequence > 0')
    expect(await b.verdict()).to.equal('unsigned')
    expect((await b.readRequest(b.approver, '/payee-changes')).typed).to.contain('Not deceased after all')
  })

  it('takes the signature of a Safe', async () => {
    const { approver: account } = w.terms
    const wiring = {
      client: w.network.client,
      wallet: createWalletClient({ account, chain: hardhat, transport: custom(w.wallet) }),
    }
    await ensureSingletonFactory(wiring)
    const ensure = (name: keyof typeof safeContracts) => ensureDeployed(wiring, name, safeArtifact(safeContracts[name]))
    const safe = await createSafe(wiring, {
      owners: [account],
      threshold: 1,
      saltNonce: 0n,
      safeSingleton: await ensure('safeSingleton'),
      safeProxyFactory: await ensure('safeProxyFactory'),
      fallbackHandler: await ensureDeployed(
        wiring,
        'handler',
        safeArtifact('handler/CompatibilityFallbackHandler.sol/CompatibilityFallbackHandler'),
      ),
    })
    b = await openPayees(w, 0, { ...w.terms, approver: safe })
    await b.edit('number', { phone: '0712345031' })
    const { path } = await b.readRequest(b.approver, '/payee-changes')
    const signatures = await signTypedData(w.client, {
      account,
      domain: { chainId: b.chain.chainId, verifyingContract: safe },
      types: { SafeMessage: [{ name: 'message', type: 'bytes' }] },
      primaryType: 'SafeMessage',
      message: { message: hashTypedData((await b.approver.get(`${path}/requests?file`)).json()) },
    })
    expect(await b.verdict()).to.equal('unsigned')
    await b.approver.post(`${path}/sign`, { signatures })
    expect(await b.verdict()).to.equal('approved')
  })

  it("settles a provider's contradiction only with both wallets, and leaves members their own judgement (INV-FIAT-10)", async () => {
    b = await openPayees(w, 10)
    await b.order()
    await b.pay()
    const known = ordersIn(b.store, 'sent')[0] ?? expect.fail()
    const { orderId, paymentId: id } = known
    const page = `/payments/${id}`
    for (const said of ['refused', 'settled'] as const) hear(b.store, id, { said, source: said })
    watchPayments({ store: b.store, account: w.terms.provider, isCash: true }, Date.now())
    expect((await b.officer.get('/decisions')).body).to.match(new RegExp(`${page}"><bdi>(Ann Moraa|Ben Kiptoo)`))
    const verdict = async () => {
      await b.guard().beginPass()
      return verdictOf(heardOf(b.store, id))
    }
    const propose = async (result: string) => {
      await b.officer.post(`${page}/propose`, { result, reason: 'the statement' })
      await b.sign(b.officer, page)
    }
    await propose('unpaid')
    expect(await b.sign(b.approver, page, w.terms.initiator)).to.contain('has not signed')
    b.store.run("UPDATE payout_decisions SET state = 'signed', approverSignature = initiatorSignature")
    expect(await verdict(), 'one signature').to.equal('contradiction')
    await propose('paid')
    await b.sign(b.approver, page)
    b.store.run("UPDATE payout_decisions SET result = 'unpaid'")
    expect(await verdict(), 'another result').to.equal('contradiction')
    await propose('unpaid')
    await b.sign(b.approver, page)
    hear(b.store, id, { said: 'accepted', source: 'later' })
    expect(await verdict(), 'a newer answer').to.equal('contradiction')
    await propose('paid')
    await b.sign(b.approver, page)
    expect(await verdict()).to.equal('paid')

    const decisions = listPaidDecisions(b.store, [orderId])
    expect(JSON.stringify(decisions)).not.to.match(/statement|Olive/)
    async function confirms(words: Word[], officers: Hex[] = [], sent = decisions) {
      const store = openStore(':memory:', memberMigrations)
      const seen = providerAnswers(store, { template: w.terms.template, purpose: 'checked', folder: b.folder })
      addOrder(store, known)
      applyEvent(store, 'OrderSent', orderId, 0)
      seen.expect({ id, amount: known.order.amount })
      for (const said of words) hear(store, id, { said, source: said })
      const inbox = createDecisionInbox(store, b.chain, officers)
      await inbox.receive(sent)
      const answers = { feedId: orderId, sequence: 1, from: 0, to: 1, answers: [{ orderId, isPaid: true }] }
      const unconfirmed = unconfirmedOf(store, seen, answers, undefined, inbox.apply)
      store.close()
      return unconfirmed.length === 0
    }
    const both = [w.terms.initiator, w.terms.approver]
    const alone = decisions.map(one => ({ ...one, initiatorSignature: one.approverSignature }))
    expect(await confirms(['refused', 'settled'])).to.equal(true)
    expect(await confirms(['refused', 'settled'], both, alone)).to.equal(false)
    expect(await confirms(['refused'])).to.equal(false)
    expect(await confirms([])).to.equal(false)
    expect(await confirms(['refused'], both)).to.equal(true)
    expect(await confirms(['settled', 'found unpaid'], both)).to.equal(false)

    await propose('unpaid')
    await b.sign(b.approver, page)
    const replace = (from: string, to: string) =>
      b.store.run('UPDATE fiat_orders SET terms = replace(terms, ?, ?)', from, to)
    replace(known.order.payee, orderId)
    expect(await verdict(), 'forged terms').to.equal('paid')
    replace(orderId, known.order.payee)
    await propose('unpaid')
    await b.sign(b.approver, page)
    expect(await verdict()).to.equal('unpaid')
    expect((await b.officer.get('/payouts')).body).to.contain('1 refused payout is not back yet')
  })
})
