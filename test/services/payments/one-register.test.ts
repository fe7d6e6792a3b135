import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { sendCalls } from '@nexus/actions/send-calls'
import { createSafe } from '@nexus/governance/create-safe'
import { safeContracts } from '@nexus/governance/establish'
import { buyCover, collect, createOffers, deposit, openPool, settleCover } from '@nexus/lib/actions'
import { anchorReading, mintTokens, skipTo, skipToFinality } from '@nexus/lib/testing'
import { feedOf } from '@nexus/payments/formats/orders/order'
import { findExpired } from '@nexus/payments/payouts/expired-payees'
import { followOrders } from '@nexus/payments/payouts/follow'
import { listMessages } from '@nexus/payments/payouts/messages'
import { readPeople } from '@nexus/payments/people/lists/people'
import { shareChecks } from '@nexus/payments/people/register/checks'
import { eraseFromRegister } from '@nexus/payments/people/register/erase'
import { listPayees } from '@nexus/payments/people/register/payees'
import { syncRegister } from '@nexus/payments/people/register/sync'
import { openScreening } from '@nexus/payments/people/sanctions/screening'
import { keepName, openLedger, paymentsOf } from '@nexus/payments/store/ledger'
import { depositCalls, ordersAt } from '@nexus/payments/store/onchain/contract'
import { knownOrders } from '@nexus/payments/store/onchain/known-orders'
import { balances } from '@nexus/payments/store/owed/balances'
import { importPeople } from '@nexus/payments/transfers/import'
import { countTexts } from '@nexus/payments/transfers/paid-texts'
import { decideHit, listHits } from '@nexus/payments/transfers/screening/hits'
import { screenImport } from '@nexus/payments/transfers/screening/screen-import'
import { decidePayee, screenPayees } from '@nexus/payments/transfers/screening/screen-payees'
import { serveSmsGateway } from '@nexus/practice/sandbox/sms-gateway'
import { ensureDeployed, ensureSingletonFactory, safeArtifact } from '@nexus/runtime/chain/create2'
import type { Store } from '@nexus/runtime/database/sqlite'
import { expect } from 'chai'
import { concat, createPublicClient, createWalletClient, custom, hashTypedData } from 'viem'
import { signTypedData, writeContract } from 'viem/actions'
import { signAnchorCall } from '../../../services/lib/src/testing/committee.ts'
import { aepIdOf, proverOf, reportOf } from '../../../services/payments/src/formats/orders/answers.ts'
import { eachEntry } from '../../../services/payments/src/people/register/entries.ts'
import { ledgerTables } from '../../../services/payments/src/store/ledger-tables.ts'
import { nexus } from '../../support/nexus.ts'
import { quickly } from '../../support/process.ts'
import { serveSanctions } from '../../support/sandbox/sanctions.ts'
import { openDesk } from './desk-world.ts'
import { startPayouts } from './payouts-world.ts'

const THREE = ['001,Ann Moraa,0712345021', '002,Ben Kiptoo,0712345022', '003,Cara Njeri,0712345023']
let lastMs = 0
function now(): string {
  lastMs = Math.max(Date.now(), lastMs + 1)
  return new Date(lastMs).toISOString()
}
const said = (decision: 'cleared' | 'confirmed') => ({ decision, by: 'Peter', reason: 'ID card', at: now() })

describe('lists, commands and the desk', () => {
  let w: Awaited<ReturnType<typeof startPayouts>>
  let url: string
  const closing: (() => unknown)[] = []
  before(async () => {
    w = await startPayouts('2015-01-01')
    const node = await w.serve()
    url = node.url
    closing.push(node.close)
  })
  after(async () => {
    for (const close of closing.reverse()) await close()
    await w.stop()
  })

  /** Three people who are owed 10 dollars each. A list of sanctions has Ben's name. */
  async function start(terms = w.terms) {
    const p = w.newProgramme(true, terms)
    const { people } = await p.register(THREE, 10)
    const store = openLedger(null)
    const vault = p.own.open()
    const file = (name: string) => path.join(p.folder, name)
    const listed = [{ id: '7', name: 'Ben Kiptoo', birthDate: '1961-02-03' }]
    const lists = await serveSanctions(listed, 'secret')
    writeFileSync(file('lists.json'), JSON.stringify({ url: lists.url, watchman: {} }))
    writeFileSync(file('manifest.json'), JSON.stringify(w.manifest))
    const screening = openScreening(file('lists.json'))
    closing.push(store.close, lists.close, screening.close)
    function importList(ledger: Store, purpose: string): number {
      const { template } = terms
      const read = readPeople(
        Buffer.from(['id,name,phone,amount', ...THREE.map(row => `${row},100`)].join('\n')),
        template,
      )
      const about = { template, purpose, isPurposeGiven: true, file: 'f.csv', by: 'Olive', at: now(), retry: false }
      return importPeople(ledger, { ...read, ...about }).number ?? expect.fail('nobody was imported')
    }
    /** The officer has signed import 1. */
    async function signBatch() {
      const desk = openDesk(store, p.settings)
      closing.push(() => desk.server.close())
      const officer = await desk.logIn('Olive', 'officer')
      const approver = await desk.logIn('Peter', 'approver')
      await officer.post('/payouts', { rate: '130' })
      await w.useWallet(officer, 1, 'sign')
      async function approve() {
        const { body } = await w.useWallet(approver, 1, 'approve', { rate: '130' })
        await desk.background.run()
        return body
      }
      return { desk, approver, approve }
    }
    async function fiat(line: string) {
      const args = `fiat ${line} --vault payees --vault-key payees.key`.split(' ')
      const { stdout, stderr } = await nexus(args, { cwd: p.folder, env: { HOME: p.folder } })
      return stdout + stderr
    }
    const orders = async () => (await knownOrders(w.network)).filter(({ order }) => vault.get(order.payee))
    const screen = (ledger?: Store) => screenPayees(vault, screening, now(), ledger)
    return { ...p, people, store, vault, file, listed, importList, signBatch, fiat, orders, screen }
  }

  it('hold and clear a person together, wherever her hit was found or answered', async () => {
    const { store, vault, file, listed, importList, screen } = await start()
    const ben = () => listPayees(store, vault).find(({ name }) => name === 'Ben Kiptoo')
    await screenImport(store, importList(store, 'flood'), now(), file('lists.json'))
    listed[0] = { id: '8', name: 'Zed Barasa', birthDate: '1950-01-01' }
    expect(ben()).to.include({ hasOpenHit: true })
    expect((await screen(store)).hits.map(({ name }) => name)).to.deep.equal(['Ben Kiptoo'])
    await decidePayee(vault, '002', said('cleared'), store)
    expect(listHits(store, 1)[0]).to.include({ decision: 'cleared', by: 'Peter' })
    expect(ben()).to.include({ hasOpenHit: false, held: null })

    // The ledger hears of the older answer last.
    await decidePayee(vault, '002', said('cleared'))
    decideHit(store, listHits(store, 1)[0]?.payment ?? '', { ...said('confirmed'), hasLogin: false })
    await shareChecks(store, vault)
    expect(ben()?.held).to.contain('sanctions')
    expect(vault.entries('002')[0]?.sanctions?.decisions.map(({ decision }) => decision)).to.deep.equal([
      'cleared',
      'cleared',
      'confirmed',
    ])
  })

  it('do so from the command line, which also erases a person who is owed money (long)', async () => {
    const { file, vault, importList, fiat } = await start()
    const standing = async (purpose: string) => {
      const ledger = openLedger(file('ledger'), { keyFile: file('ledger.key') })
      return screenImport(ledger, importList(ledger, purpose), now()).finally(ledger.close)
    }
    const first = openLedger(file('ledger'), { keyFile: file('ledger.key') })
    for (const { name, to, bank } of vault.entries('001'))
      keepName(first, { name, destination: to, bank }, { result: 'none', name: '' })
    first.close()
    expect(await fiat('screen --service lists.json --ledger ledger')).to.contain('2 clear, 1 hit')
    expect(await standing('flood')).to.include({ hit: 1 })
    expect(await fiat('screen --confirm 002 --reason passport --by Peter --ledger ledger')).to.contain('002: confirmed')
    // This server is no bank, so only the ledger has an answer.
    writeFileSync(file('bank.json'), JSON.stringify({ url: JSON.parse(readFileSync(file('lists.json'), 'utf8')).url }))
    expect(await fiat('check --connection bank.json --ledger ledger')).to.contain('1 do not match, 2 unknown')
    expect(await fiat('erase 002 --ledger ledger')).to.contain('Erased 1 entry\nLists keep 1 payment')
    expect(vault.size()).to.equal(2)
    expect(await standing('drought')).to.include({ confirmed: 1 })
  })

  it("ask a stored vault's open question on the desk, give the bridge the answer, and erase both", async () => {
    const { store, vault, theirs, screen, signBatch, orders } = await start()
    await screen()
    await vault.keepName(vault.entries('002')[0]?.payee ?? '0x', { result: 'close', name: 'Benjamin Kiptoo' })
    const { approver, approve } = await signBatch()
    expect(await approve()).to.contain('have not passed the sanctions check')
    expect(await decidePayee(vault, '002', said('cleared'), store).catch(error => error.code)).to.equal('needs-login')
    const payment = listHits(store, 1)[0]?.payment ?? ''
    await approver.post('/imports/1/sanctions', {
      payment,
      [`decision.${payment}`]: 'cleared',
      [`reason.${payment}`]: 'ID card',
    })
    await approve()
    expect(await orders()).to.have.length(3)
    const { hits, problems } = await screen()
    expect(hits[0], problems.join()).to.include({ decision: 'cleared' })
    expect(
      theirs
        .open()
        .all()
        .flatMap(({ sanctions }) => sanctions?.decisions),
    ).to.have.length(1)

    const everything = () =>
      JSON.stringify([vault.all(), ledgerTables().map(({ name }) => store.all(`SELECT * FROM ${name}`))])
    eraseFromRegister(store, vault, { person: '002', isTrial: true, scrub() {} })
    expect(store.all('SELECT found FROM name_checks')).to.have.length(1)
    eraseFromRegister(store, vault, { person: '002', isTrial: false, scrub() {} })
    expect(everything())
      .to.contain('Moraa')
      .and.not.match(/Kiptoo|712345022/)
  })

  it('lose nothing to kill -9 while a ledger takes in a vault with payments in flight (long)', async () => {
    const { store, vault, own, file, listed, screen, signBatch } = await start()
    await (await signBatch()).approve()
    listed.push({ id: '8', name: 'Ann Moraa', birthDate: '1950-01-01' })
    await screen()
    await decidePayee(vault, '001', said('cleared'))
    await decidePayee(vault, '002', said('confirmed'))
    const stored = vault.all()
    const place = { ledger: file('ledger'), keyFile: file('ledger.key') }
    const open = () => openLedger(place.ledger, { keyFile: place.keyFile })
    const nameCheck = { result: 'match', name: '' } as const
    const first = open()
    for (const { name, to, bank } of stored) keepName(first, { name, destination: to, bank }, nameCheck)
    first.close()
    for (const fatal of ['INSERT INTO payees', 'INSERT INTO screening_decisions', 'INSERT INTO payments', 'vault']) {
      const job = JSON.stringify({ ...place, url, manifest: w.manifest, files: own.files, fatal })
      const child = spawn(process.execPath, [...quickly, path.join(import.meta.dirname, 'take-in-killed.ts'), job], {
        stdio: 'inherit',
      })
      expect(await once(child, 'exit'), fatal).to.deep.equal([null, 'SIGKILL'])
    }
    const ledger = open()
    closing.push(ledger.close)
    await followOrders({ store: ledger, vault, network: w.network }, now())
    await shareChecks(ledger, vault)
    await syncRegister(ledger, vault)
    expect([...eachEntry(ledger)]).to.have.deep.members(vault.all())
    expect(paymentsOf(ledger, 1)).to.deep.equal(paymentsOf(store, 1))
    expect(balances(ledger)[0]).to.include({ owed: 390_000n, inFlight: 390_000n })
    expect(ledger.all('SELECT decision FROM screening_decisions').flatMap(Object.values)).to.have.members([
      'cleared',
      'confirmed',
    ])
    expect(vault.all()).to.deep.equal(stored.map(entry => ({ ...entry, nameCheck })))
  })

  it('take the approval of a Safe once all its owners have signed', async () => {
    const transport = custom(w.wallet)
    const wiring = {
      client: createPublicClient({ transport }),
      wallet: createWalletClient({ transport, account: w.client.account }),
    }
    await ensureSingletonFactory(wiring)
    const ensure = (name: keyof typeof safeContracts) => ensureDeployed(wiring, name, safeArtifact(safeContracts[name]))
    const owners = [w.terms.approver, w.terms.provider].sort((a, b) => Number(BigInt(a) - BigInt(b)))
    const safe = await createSafe(wiring, {
      owners,
      threshold: 2,
      saltNonce: 0n,
      safeSingleton: await ensure('safeSingleton'),
      safeProxyFactory: await ensure('safeProxyFactory'),
      fallbackHandler: await ensureDeployed(
        wiring,
        'handler',
        safeArtifact('handler/CompatibilityFallbackHandler.sol/CompatibilityFallbackHandler'),
      ),
    })
    const { store, signBatch, orders } = await start({ ...w.terms, approver: safe })
    const { desk, approver } = await signBatch()
    const message = hashTypedData(listMessages(store, 1, 'approver').messages[0] ?? expect.fail())
    const signatures = await Promise.all(
      owners.map(account =>
        signTypedData(w.client, {
          account,
          domain: { chainId: w.manifest.chainId, verifyingContract: safe },
          types: { SafeMessage: [{ name: 'message', type: 'bytes' }] },
          primaryType: 'SafeMessage',
          message: { message },
        }),
      ),
    )
    const approve = (count: number) =>
      approver.post('/payouts/1/approve', { rate: '130', signatures: concat(signatures.slice(0, count)) })
    expect((await approve(1)).body).to.contain('A Safe needs all its confirmations')
    expect((await approve(2)).body).to.contain('is approved')
    expect(desk.background.chainContact().problems).to.deep.equal([])
    await desk.background.run()
    expect(await orders()).to.have.length(3)
  })

  it('text each person once, under `automatic` with trigger, reading and amount, and erase her once nothing can come (long)', async () => {
    const { client, manifest, network, terms } = w
    const { store, vault, people, settings, file, signBatch, orders, fiat } = await start()
    const data = readFileSync('node_modules/vega-datasets/data/seattle-weather.csv', 'utf8')
    const history = data.slice(0, data.indexOf('2015-01-01'))
    const design = { name: 'seattle', season: '06-01..07-31', pays: 'below 35 mm: 100 %', limit: '900 USD' }
    const { offers } = await createOffers({ design, history, year: 2015 })
    const pool = {
      asset: 'nxUSD',
      startsAt: '2015-02-01',
      complaintBond: '100 nxUSD',
      offers,
      sources: { seattle: history },
    }
    const { poolId } = await openPool(client, { manifest, pool })
    await deposit(client, { manifest, poolId, assets: 5_000_000_000n })
    await skipTo(client, { time: pool.startsAt })
    const holder = people[0]?.account
    const { coverId } = await buyCover(client, { manifest, poolId, holder, sumInsuredAssets: 90_000_000n })
    const kept = async (more = {}) =>
      (await findExpired(network, vault, { ...terms, before: now(), listed: new Set(), ...more })).kept
    expect(await kept()).to.include({ covered: 1, owed: 2 })
    expect(await kept({ approver: terms.provider })).to.include({ untraced: 3 })
    await anchorReading(client, { manifest, coverId, value: '12.5' })
    await settleCover(client, { manifest, coverId })
    await collect(client, { manifest, coverId, owner: holder })

    const phones = await serveSmsGateway(file('sms'), 0)
    closing.push(phones.close)
    const json = { to: '{phone}', text: '{text}' }
    const gateway = { title: 'Sandbox', url: phones.url, headers: {}, json, accepted: '"accepted"', knowsCopies: false }
    writeFileSync(file('gateway.json'), JSON.stringify(gateway))
    settings.sms = { gateway, env: {} }
    settings.automatic = { payer: 'Mutual', ask: '0800' }
    const { desk, approve } = await signBatch()
    await approve()

    const at = { ...ordersAt(manifest), account: terms.provider }
    const opened = await orders()
    const to = Number((await network.client.getBlock()).timestamp)
    const answers = {
      feedId: feedOf(manifest.chainId, at.address, terms.provider),
      sequence: 1,
      from: to - 60,
      to,
      answers: opened.map(({ orderId }) => ({ orderId, isPaid: true })),
    }
    await sendCalls({ network, account: client.account, abi: at.abi }, [
      ...depositCalls(manifest, terms.provider, terms.asset.address, 120_000_000n),
      await signAnchorCall(network, reportOf(answers, 1)),
    ])
    await skipToFinality(client, { manifest, aepId: aepIdOf(answers) })
    async function pay(person: string) {
      const { orderId, order } = opened.find(one => vault.get(one.order.payee)?.person === person) ?? expect.fail()
      await writeContract(client, { ...at, functionName: 'markSent', args: [order] })
      await writeContract(client, { ...at, functionName: 'answer', args: [order, proverOf(answers)(orderId)] })
    }
    await pay('001')
    expect(await kept()).to.include({ recent: 1, owed: 2 })
    await desk.background.run()
    await pay('002')
    // The command does not know of the desk's ledger.
    const command = `sms --gateway gateway.json --payer Office --ask 0800 --rpc ${url} --manifest manifest.json`
    expect(await fiat(command)).to.contain('1 message sent')
    await pay('003')
    await desk.background.run()
    const texts = readFileSync(file('sms/phones.jsonl'), 'utf8').trim().split('\n')
    expect(texts).to.have.length(3)
    expect(texts[0]).to.match(/345021.*Mutual.*13,000 KES.*1 Jun to .* 2015.*below 35 mm\. Measured: 12\.5 mm/)
    expect(texts[1]).to.match(/345022.*Office.*1,300 KES/)
    expect(texts[2])
      .to.match(/345023.*Mutual.*1,300 KES/)
      .and.not.contain('Measured')
    expect(countTexts(store, 1)).to.include({ sent: 3, waiting: 0 })
    expect(desk.errors).to.deep.equal([])

    await skipTo(client, { time: '2017-01-01' })
    await mintTokens(client, { manifest, to: people[1]?.account ?? '0x', assets: 1_000_000n })
    writeFileSync(file('accounts.csv'), `account,weight\n${people[2]?.account},1`)
    const erase = `erase --older-than 0m --initiator ${terms.initiator} --approver ${terms.approver} --rpc ${url} --manifest manifest.json`
    expect(await fiat(`${erase} --list accounts.csv`)).to.contain(
      'Erased 1 person\nKept: 1 with cover, 1 with money owed',
    )
    await desk.background.run()
    expect([...eachEntry(store)].map(({ person }) => person)).to.have.members(['002', '003'])
  })
})
