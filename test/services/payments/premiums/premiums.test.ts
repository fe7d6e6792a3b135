import { copyFileSync, existsSync, readdirSync, readFileSync, renameSync, rmSync } from 'node:fs'
import { DatabaseSync } from 'node:sqlite'
import { brakeAbi } from '@nexus/cover/onchain/brake'
import { DAY } from '@nexus/kit/time'
import { deposit, fundSubsidy, getCover, openPool, withdrawSubsidy } from '@nexus/lib/actions'
import { openVault } from '@nexus/payments/people/vault/vault'
import { accounts } from '@nexus/practice/local/accounts'
import { seconds, USD } from '@nexus/practice/local/scenario'
import { suite } from '@nexus/practice/local/suite'
import { chainClock } from '@nexus/runtime/localchain/clock'
import { expect } from 'chai'
import { erc20Abi, type Hex, keccak256, parseEther, parseTransaction } from 'viem'
import { endCommandProcess } from '../../../support/nexus.ts'
import { startPostgres, type TestDatabase } from '../../../support/postgres.ts'
import { eventually, getJson, until, WITHIN_MS } from '../../../support/process.ts'
import { type RecordsWorld, startRecords } from '../../cli/records.ts'
import { droughtTerms, poolHelpers } from '../../lib/pool-fixtures.ts'
import { followClosedOffer } from './closed-offer.ts'
import { sellUnderFaults } from './many-sales.ts'
import { type Fork, forkChain } from './relays.ts'
import { openSeller, poolsOn, rival, type Seller, seller } from './seller.ts'

const { officer, manager, keeper, operators } = accounts
const isDeep = process.env['NEXUS_DEEP'] === '1'
const CAPITAL = 1_000_000n * USD
/** Of each offer. */
const CAPACITY = CAPITAL / 10n

const JOURNAL = '.nexus/payees.key.journal'
const BOOK = '.nexus/payments/payments.db'

describe('premiums by mobile money (long)', () => {
  let world: RecordsWorld
  let helpers: ReturnType<typeof poolHelpers>
  let poolId: Hex
  let districts: { poolId: Hex; coverIds: Hex[] }
  let maize: Hex
  let beans: Hex
  let millet: Hex
  let sponsored: Hex
  let shop: Seller

  const giveGas = async (to: Hex, { rpc }: Pick<Fork, 'rpc'> = world) => {
    const hash = await rpc.walletOf(accounts.deployer).sendTransaction({ to, value: parseEther('10') })
    await rpc.client.waitForTransactionReceipt({ hash })
  }
  const sellTo = (person: string, phone: string, cover: Hex, ...more: string[]) =>
    shop.sell('--id', person, '--phone', phone, '--amount', '10,000', '--cover', cover, ...more)
  const reach = (person: string, state: string) =>
    until(async () => (await shop.sales())?.find(sale => sale.person === person && sale.state === state), {
      what: `${person} to be ${state}`,
      withinMs: WITHIN_MS,
      everyMs: 250,
    })
  const alarm = (code: string, text = '') =>
    eventually(`the alarm ${code} ${text}`, async () => {
      const ready = await getJson<{ alarms?: { code: string; message: string }[] }>(`${shop.url()}/ready`)
      return ready?.alarms?.find(one => one.code === code && one.message.includes(text))?.message
    })
  const textTo = (phone: string, part = '') =>
    eventually(
      'an SMS',
      async () => shop.texts().find(({ to, text }) => to === `+${phone}` && text.includes(part))?.text,
    )
  const copyDatabase = (from: string, to: string) => {
    for (const ending of ['', '-wal', '-shm']) {
      rmSync(shop.file(to + ending), { force: true })
      if (existsSync(shop.file(from + ending))) copyFileSync(shop.file(from + ending), shop.file(to + ending))
    }
  }
  const replicaFolder = () => `${JOURNAL}/${readdirSync(shop.file(JOURNAL)).find(name => name.startsWith('replica-'))}`
  async function replicated(): Promise<void> {
    const book = new DatabaseSync(shop.file(BOOK), { readOnly: true, timeout: WITHIN_MS })
    const behind = book.prepare(
      "SELECT kind FROM replica_changes UNION SELECT name FROM replica_files WHERE state = 'unwritten'",
    )
    await eventually('the replica', async () => !behind.get() || undefined).finally(() => book.close())
  }
  /** She pays, and the seller hears of it only after this. */
  async function payDuring(person: string, phone: string, cover: Hex, between: () => Promise<unknown>) {
    const hasPaid = () => shop.movesOn(phone).length > 0
    shop.relay.faults.meddle = async (_, forward) => (hasPaid() ? null : forward())
    expect((await sellTo(person, phone, cover)).stdout).to.match(/^1 person to be asked/)
    await eventually('her payment', async () => hasPaid() || undefined)
    await between()
    shop.relay.faults.meddle = undefined
  }

  before(async () => {
    world = await startRecords({ start: '2017-12-01T00:00:00Z' })
    helpers = poolHelpers(world)
    const { manifest } = world
    const pools = poolsOn(world.rpc, world)
    await pools.mint(rival.address, 2n * CAPITAL)
    await suite(world.rpc, manifest).announceCommittee(operators.map(({ address }) => keccak256(address)))
    const offer = (from: string, to: string) => ({
      terms: droughtTerms(from, to),
      premiumPercent: 5,
      cancelFeePercent: 0,
      maxPercent: 10,
      reportDays: 30,
    })
    const client = helpers.clientFor(rival)
    const opened = await openPool(client, {
      manifest,
      allowUnmeasured: true,
      pool: {
        sources: { kisumu: null },
        asset: 'nxUSD',
        startsAt: seconds('2018-01-01'),
        complaintBond: 0n,
        offers: [
          offer('2018-02-01', '2018-02-11'),
          offer('2018-02-11', '2018-02-21'),
          offer('2018-02-21', '2018-03-03'),
          { ...offer('2018-03-03', '2018-03-13'), sponsor: { account: rival.address, percent: 60 } },
        ],
      },
    })
    poolId = opened.poolId
    ;[maize = '0x', beans = '0x', millet = '0x', sponsored = '0x'] = opened.coverIds
    await deposit(client, { manifest, poolId, assets: CAPITAL })
    await fundSubsidy(client, { manifest, coverId: sponsored, seller: seller.address, assets: 100n * USD })
    const inPlace = (dataset: string) => {
      const one = offer('2018-02-01', '2018-02-11')
      one.terms.feed.source.dataset = dataset
      return one
    }
    districts = await openPool(client, {
      manifest,
      allowUnmeasured: true,
      pool: {
        sources: { siaya: null, 'homa-bay': null },
        asset: 'nxUSD',
        startsAt: seconds('2018-01-01'),
        complaintBond: 0n,
        offers: [inPlace('siaya'), inPlace('homa-bay')],
      },
    })
    await deposit(client, { manifest, poolId: districts.poolId, assets: 10_000n * USD })
    await pools.approve()
    await world.clock.moveTo(seconds('2018-01-02'))
  })
  after(() => world?.stop())

  describe('on a chain that forgets and reorganises', () => {
    let fork: Fork
    async function open(name: string, times = {}) {
      fork = await forkChain(world)
      await giveGas(seller.address, fork)
      await poolsOn(fork.rpc, world).mint(seller.address, 10_000n * USD)
      const offers = [maize, beans].map(cover => ({ cover, name: 'Maize', rate: '125' }))
      shop = await openSeller(world, { name, rpcUrl: fork.url, offers, times })
      await shop.start()
    }
    afterEach(async () => {
      await shop.close()
      await fork.close()
    })

    it('refund nobody whose signed purchase could still succeed (INV-PREM-1)', async () => {
      await open('dropped')
      const pools = poolsOn(fork.rpc, world)
      const phone = '254712000150'
      await payDuring('F-1', phone, maize, async () => {
        fork.signed.clear()
        fork.faults.drops = () => true
      })
      const purchase = await eventually('her purchase', async () => [...fork.signed][0])
      await pools.rivalDoes('buy', maize, CAPACITY)
      const isEmpty = (raw: Hex) => parseTransaction(raw).data === undefined
      await eventually('the seller to give up', async () => [...fork.signed].find(isEmpty) ?? shop.movesOn(phone)[1])
      await pools.rivalDoes('cancel', maize, CAPACITY)
      await fork.request('eth_sendRawTransaction', purchase)
      expect(shop.movesOn(phone)).to.deep.equal([-50_000])
      await reach('F-1', 'covered')
      expect((await pools.purchases(maize)).map(({ coverAssets }) => coverAssets)).to.deep.equal([80n * USD])
      expect(shop.movesOn(phone)).to.deep.equal([-50_000])
    })

    it('refund her if the seller has lost its gas since she was asked, and buy nothing later', async () => {
      await open('no-gas', { buyMs: 500 })
      await payDuring('F-1', '254712000150', maize, () => fork.request('hardhat_setBalance', seller.address, '0x0'))
      expect((await reach('F-1', 'refunded')).line).to.include('not sent in time')
      await giveGas(seller.address, fork)
      await sellTo('F-2', '254712000250', maize)
      await eventually('a second deposit', async () => shop.pawapay.deposits.size === 2 || undefined)
      expect(shop.movesOn('254712000150')).to.deep.equal([-50_000, 50_000])
      const { holder } = await reach('F-1', 'refunded')
      expect((await poolsOn(fork.rpc, world).purchases(maize)).map(one => one.holder)).not.to.include(holder)
    })

    it('wait for a pause without gas, and refund her if sales end during it or permanently (INV-POOL-25)', async () => {
      await open('braked', { buyMs: 2_000 })
      const clock = chainClock(fork.rpc.request)
      const products = { address: world.manifest.contracts?.['CoverProducts'] ?? '0x', abi: brakeAbi } as const
      const pause = (hours: number) =>
        fork.rpc.send(accounts.governor, { ...products, functionName: 'pause', args: [hours * 3_600] })
      const sent = () => fork.rpc.client.getTransactionCount({ address: seller.address, blockTag: 'pending' })
      const waits = (person: string) =>
        eventually(`${person} to wait`, async () =>
          (await shop.sales())?.find(sale => sale.person === person && sale.line.includes('sales are paused until')),
        )

      await payDuring('B-1', '254712100150', maize, () => pause(1))
      expect((await waits('B-1')).state).to.equal('paid')
      const sentBefore = await sent()
      expect((await sellTo('B-2', '254712100250', maize)).stdout).to.include('sales are paused until')
      expect([await sent(), shop.movesOn('254712100250')]).to.deep.equal([sentBefore, []])
      await clock.moveBy(3_600)
      await reach('B-1', 'covered')
      expect(shop.movesOn('254712100150')).to.deep.equal([-50_000])

      // She is enrolled before a pause, and not asked yet.
      await fork.request('hardhat_setBalance', seller.address, '0x0')
      await sellTo('B-2', '254712100250', maize)
      await pause(1)
      const { line } = await waits('B-2') // a look that began before the pause must not find the gas
      await giveGas(seller.address, fork)
      await pause(2) // its later end shows that the bridge has looked again, now with gas
      const later = await eventually('the later end', () =>
        waits('B-2').then(sale => (sale.line === line ? undefined : sale)),
      )
      expect([later.state, shop.movesOn('254712100250')]).to.deep.equal(['new', []])
      await clock.moveBy(7_200)
      await reach('B-2', 'covered')

      await clock.moveTo(seconds('2018-01-29'))
      await payDuring('B-3', '254712100350', maize, () => pause(72)) // the sale closes in two days
      expect((await reach('B-3', 'refunded')).line).to.include('sales are paused until 2018-02-01')
      await clock.moveTo(seconds('2018-02-02'))
      await payDuring('B-4', '254712100450', beans, () => pause(1))
      await waits('B-4')
      await fork.rpc.send(accounts.governor, { ...products, functionName: 'endSales', args: [] })
      expect((await reach('B-4', 'refunded')).line).to.include('all sales have ended permanently')
      for (const phone of ['254712100350', '254712100450']) expect(shop.movesOn(phone)).to.deep.equal([-50_000, 50_000])
      expect(await poolsOn(fork.rpc, world).purchases(maize)).to.have.length(2)
    })

    it('buy no second cover after the database is restored without its replica (INV-PREM-1)', async () => {
      await open('restored')
      const phone = '254712000150'
      await payDuring('F-1', phone, maize, async () => {
        await shop.kill9()
        copyDatabase(BOOK, 'backup.db')
      })
      await shop.start()
      await reach('F-1', 'covered')
      await shop.kill9()
      copyDatabase('backup.db', BOOK)
      rmSync(shop.file(replicaFolder()), { recursive: true })
      await shop.start()
      expect((await reach('F-1', 'unclear')).line).to.include('holds the cover already')
      expect(await poolsOn(fork.rpc, world).purchases(maize)).to.have.length(1)
      expect(shop.movesOn(phone)).to.deep.equal([-50_000])
    })

    it('insure her by a late premium, top her up, and cancel only what is not bought', async () => {
      await open('life')
      const phone = '254712000127'
      const [policy = ''] = (await sellTo('F-1', phone, maize)).stdout.match(/P\d{10}/) ?? expect.fail()
      await reach('F-1', 'covered')
      const cancel = () => shop.ask('sales', '--cancel', policy, '--by', 'agent')
      const raise = async (...args: string[]) =>
        (await shop.ask('sell', '--policy', policy, '--by', 'agent', '--amount', ...args)).stdout
      expect((await cancel()).stderr).to.include('cover-bought')
      await fork.request('hardhat_setBalance', seller.address, '0x0')
      expect(await raise('120,000')).to.include('to insure 110,000 KES')
      expect((await cancel()).stdout).to.include('Cancelled')
      await giveGas(seller.address, fork)
      expect(await raise('12,000')).to.include('asked for 100 KES, to insure 2,000 KES\n1 sum topped up')
      await eventually('the top-up', async () => (await shop.sales())?.filter(({ state }) => state === 'covered')[1])
      const bought = await poolsOn(fork.rpc, world).purchases(maize)
      expect(bought.map(({ coverAssets }) => coverAssets)).to.deep.equal([80n * USD, 16n * USD])
      expect(shop.movesOn(phone)).to.deep.equal([-50_000, -10_000])
      await shop.ask('sales', '--policies', 'policies.csv')
      expect(readFileSync(shop.file('policies.csv'), 'utf8')).to.match(
        new RegExp(`${policy},F-1,kisumu,insured,2018-01-02,,12000(.00)?,KES,125`),
      )
      await shop.run('fiat', 'export', 'F-1', '--out', 'her.json')
      expect(readFileSync(shop.file('her.json'), 'utf8')).to.include(policy)
    })

    const count = isDeep ? 1_000 : 32
    it(`give each of ${count} farmers the cover or her money back, once, whatever fails (INV-PREM-1)`, async () => {
      await open('many', isDeep ? { confirmMs: 1_000 } : {})
      const seen = await sellUnderFaults({
        world,
        fork,
        shop,
        covers: [maize, beans],
        capacityAssets: CAPACITY,
        count,
        kills: isDeep ? 12 : 2,
        seed: Number(BigInt.asIntN(31, BigInt(process.env['NEXUS_FUZZ_SEED'] ?? 48))),
      })
      if (isDeep) console.log(`      ${JSON.stringify(seen)}`)
      expect(seen.kills).to.be.above(0)
      expect(seen.emptyWallet).to.be.above(0)
    })
  })

  describe('for a whole pool, from a bridge in PostgreSQL', () => {
    let fork: Fork
    let database: TestDatabase
    before(async () => {
      ;[fork, database] = await Promise.all([forkChain(world), startPostgres()])
      await giveGas(seller.address, fork)
      await poolsOn(fork.rpc, world).mint(seller.address, 10_000n * USD)
      shop = await openSeller(world, {
        name: 'districts',
        rpcUrl: fork.url,
        offers: [
          { pool: districts.poolId, name: 'Maize', rate: '125' },
          { cover: sponsored, name: 'Sorghum', rate: '125' },
        ],
        shop: {},
        databaseUrl: database.url,
        more: { ussd: { secretFile: 'ussd.secret', languages: ['en'] } },
      })
      shop.write('ussd.secret', 'the-secret-of-the-test')
      await shop.start()
    })
    after(async () => {
      await shop.close()
      await Promise.all([fork.close(), database.stop()])
    })

    it('insure each member in her district, and nobody again whose district is corrected (INV-PREM-4)', async () => {
      const sell = async (...rows: string[]) => {
        shop.write('members.csv', ['id,phone,amount,district', ...rows].join('\n'))
        const { stdout, stderr } = await shop.sell('--list', 'members.csv', '--paid-by', 'Coop')
        return stdout + stderr
      }
      expect(await sell('1,0712000150,1000,SIAYA', '2,0712000250,2000,Homa Bay', '3,0712000350,3000,Busia')).to.match(
        /^2 people to be insured.*row 4: no offer is for this place: use one of siaya, homa-bay/s,
      )
      await reach('1', 'covered') // until then, her district can be corrected
      expect(await sell('1,0712000150,1000,Homa Bay', '3,0712000350,3000,Siaya')).to.match(
        /^1 person to be insured.*still insured: 2\nrow 2: this ID or number has a cover for siaya/s,
      )
      for (const n of [1, 3]) expect(await textTo(`254712000${n}50`)).to.include('Maize, siaya is insured')
      await textTo('254712000250')
      const bought = await Promise.all(districts.coverIds.map(poolsOn(fork.rpc, world).purchases))
      expect(
        bought.map(some => some.map(({ coverAssets }) => Number(coverAssets / USD)).sort((a, b) => a - b)),
      ).to.deep.equal([[8, 24], [16]])
    })

    it("spend a sponsor's budget on no stranger, and sell to nobody who is left out (INV-PREM-6)", async () => {
      const listing = await getJson<{ offers: { cover: Hex }[] }>(`${shop.url()}/shop/offers`)
      expect(listing?.offers.map(({ cover }) => cover)).to.deep.equal(districts.coverIds)
      const order = {
        cover: sponsored,
        phone: '0712000950',
        sumAmount: '1000000',
        priceAmount: '20000',
        language: 'en',
        ticket: `0x${'1'.repeat(32)}`,
      }
      const answer = await fetch(`${shop.url()}/shop/orders`, {
        method: 'POST',
        headers: { 'content-type': 'application/json' },
        body: JSON.stringify(order),
      })
      expect(await answer.json()).to.deep.equal({ kind: 'refused', reason: 'closed' })
      const vault = openVault(shop.file('.nexus/payees'), shop.file('.nexus/payees.key'))
      for (const entry of vault.entries('2')) await vault.copy({ ...entry, isExcluded: true })
      expect((await sellTo('2', '0712000250', sponsored)).stdout).to.include('the register leaves this person out')
    })

    it('show the districts and her payments by USSD, and answer a complaint', async () => {
      async function dial(...keys: string[]): Promise<string> {
        let screen = ''
        for (let n = 0; n <= keys.length; n++) {
          const body = new URLSearchParams({
            sessionId: `${keys[0]}`,
            phoneNumber: '+254712000150',
            text: keys.slice(0, n).join('*'),
          })
          screen = await (await fetch(`${shop.url()}/ussd/the-secret-of-the-test`, { method: 'POST', body })).text()
        }
        return screen
      }
      expect(await dial('1')).to.match(/1 Maize, siaya\n2 Maize, homa-bay$/)
      expect(await dial('3')).to.include('no payments')
      const [reference = ''] = (await dial('4', 'Wrong district')).match(/C\d{7}/) ?? expect.fail()
      await shop.ask('sales', '--complaint', reference, '--answer', 'We will call', '--by', 'Olive')
      await eventually('the answer', async () => shop.texts().find(({ text }) => text.includes('We will call')))
      expect(existsSync(shop.file('bridge.db'))).to.equal(false)
      expect(readFileSync(shop.file('bridge.log'), 'utf8').match(/^.*failed.*$/gm)).to.equal(null)
    })
  })

  describe('through the commands', () => {
    const [akinyi, baraka] = ['254712345650', '254722345651']
    before(async () => {
      const names = { Maize: maize, Beans: beans, Millet: millet, Sorghum: sponsored }
      const offers = Object.entries(names).map(([name, cover]) => ({ cover, name, rate: '129.50' }))
      const now = async () => 1_000 * (await world.clock.nowSeconds())
      shop = await openSeller(world, { name: 'shop', now, rpcUrl: world.chain.url, offers, times: { lateMs: 2_000 } })
      await shop.start()
      await shop.kill9()
      copyDatabase(BOOK, 'first-book.db')
      copyDatabase('bridge.db', 'first-bridge.db')
      await shop.start()
    })
    after(() => shop?.close())

    it('ask nobody while the seller lacks gas or tokens (INV-PREM-3)', async () => {
      const rows = [
        'id,name,phone,amount,language',
        'F-1,Akinyi,0712 345 650,"10,010",',
        'F-3,Chebet,0712 345,"10,000",',
        'F-4,Dalila,0712 345 654,"300,000",',
      ]
      shop.write('farmers.csv', rows.join('\n'))
      const list = ['--list', 'farmers.csv', '--cover', maize]
      expect((await shop.sell(...list, '--dry-run')).stdout).to.match(/^1 person to be .*Nothing was written\n$/s)
      expect(await shop.sales()).to.deep.equal([])
      // 5 % of 10,010 is 500.50, and M-Pesa collects whole shillings.
      expect((await shop.sell(...list)).stdout.split('\n')).to.deep.equal([
        '1 person to be asked for 501 KES, to insure 10,010 KES',
        'row 3: this is no mobile number of KE: check that no digit is missing, wrong or too many',
        'row 4: the phone company pays out at most 250,000 KES at once: lower the sum insured',
        'Next: nexus fiat sales',
        '',
      ])
      await alarm('premiums-unfunded', 'lacks gas')
      await giveGas(seller.address)
      await alarm('premiums-unfunded', 'lacks tokens')
      expect(await alarm('premiums-late')).to.include((await reach('F-1', 'new')).sale)
      expect(shop.pawapay.deposits.size).to.equal(0)
    })

    it('collect the premium, buy the cover, and confirm it by SMS once the gateway has credit', async () => {
      shop.gateway.account.hasCredit = false
      await poolsOn(world.rpc, world).mint(seller.address, 1_000n * USD)
      const { holder } = await reach('F-1', 'covered')
      await alarm('premium-texts')
      shop.gateway.account.hasCredit = true
      expect((await textTo(akinyi)).replace(/P\d{10}/, 'P')).to.equal(
        `Shamba Coop, Policy P: you paid 501 KES. Maize is insured for up to 10,010 KES, 1 Feb to 10 Feb 2018. A measurement decides the payout, not your loss. It comes to this phone. Rain in the driest 10 days, 1 Feb to 10 Feb 2018: pays below 20 mm, 10,010 KES at 0 mm. Questions: 0800 720 600. https://cover.example.org/#/cover/${maize}`,
      )
      // 10,010 / 129.5 = 77.2972972…
      expect(await poolsOn(world.rpc, world).purchases(maize)).to.deep.equal([
        { coverId: BigInt(maize), holder, payer: seller.address, coverAssets: 77_297_298n, premiumAssets: 3_864_865n },
      ])
      expect(shop.movesOn(akinyi)).to.deep.equal([-50_100])
      await sellTo('F-2', baraka, beans, '--language', 'sw')
      expect(await textTo(baraka)).to.match(/^Shamba Coop, Bima namba P\d{10}: umelipa 500 KES\. Beans ina bima/)
    })

    it('never ask twice, and let no sale change where a payout goes (INV-PREM-4)', async () => {
      expect((await shop.sell('--list', 'farmers.csv', '--cover', maize, '--retry')).stdout).to.match(
        /^0 people to be asked.*\n1 person enrolled before/,
      )
      const refusal = async (...args: Parameters<typeof sellTo>) => {
        const { status, stdout } = await sellTo(...args)
        expect(status, stdout).to.equal(2)
        return stdout
      }
      expect(await refusal('F-1', akinyi, maize)).to.include('which cannot be changed')
      expect(await refusal('F-01', akinyi, maize)).to.include('under another ID')
      expect(await refusal('F-1', '0712 999 950', beans)).to.include('the vault has another number')
      expect((await sellTo('F-9', akinyi, `${poolId.slice(0, -1)}9` as Hex)).stderr).to.include('which-cover')
      for (const method of ['GET', 'POST'])
        expect((await fetch(`${shop.url()}/sales`, { method })).status, method).to.equal(401)
      expect(shop.pawapay.deposits.size).to.equal(2)
    })

    it('ask again only on request, or at a corrected number', async () => {
      await sellTo('F-5', '0712 000 520', millet)
      expect((await reach('F-5', 'declined')).line).to.include('PAYMENT_NOT_APPROVED')
      expect((await sellTo('F-5', '0712 000 520', millet)).stdout).to.include('add --retry')
      expect((await sellTo('F-5', '0712 000 520', millet, '--retry', '--dry-run')).stdout).to.match(/^1 person to be/)
      await sellTo('F-5', '0712 000 550', millet)
      await reach('F-5', 'covered')
    })

    it('refund her if the offer sells out, or the sponsor leaves, after she has paid', async () => {
      const { manifest } = world
      const pools = poolsOn(world.rpc, world)
      await payDuring('F-6', '254712000650', millet, () => pools.rivalDoes('buy', millet, CAPACITY - 100n * USD))
      expect((await reach('F-6', 'refunded')).line).to.include('the offer is sold out')
      expect(shop.movesOn('254712000650')).to.deep.equal([-50_000, 50_000])
      expect(await textTo('254712000650', 'We sent your 500 KES back')).to.include('NOT insured: the cover is sold out')
      expect((await sellTo('F-7', '254712000750', millet)).stdout).to.include('the offer has less left')

      await payDuring('F-7', '254712000750', sponsored, () =>
        withdrawSubsidy(helpers.clientFor(rival), { manifest, coverId: sponsored }),
      )
      expect((await reach('F-7', 'refunded')).line).to.include("the sponsor's budget is empty")
      expect(shop.movesOn('254712000750')).to.deep.equal([-20_000, 20_000])
      expect(await pools.purchases(sponsored)).to.deep.equal([])
    })

    it('refund her if the sale closes after she has paid', async () => {
      await payDuring('F-8', '254712000850', maize, () => world.clock.moveTo(seconds('2018-01-31')))
      expect((await reach('F-8', 'refunded')).line).to.include('the sale has closed')
      expect(shop.movesOn('254712000850')).to.deep.equal([-50_000, 50_000])
    })

    it('leave a sale to a person if only the provider remembers it', async () => {
      await replicated()
      await shop.kill9()
      const lost = ['bridge.db', '.nexus/payments', '.nexus/payees', replicaFolder()].map(name => shop.file(name))
      for (const file of lost) renameSync(file, `${file}.kept`)
      await shop.start()
      await sellTo('F-2', baraka, beans, '--language', 'sw')
      const { sale } = await reach('F-2', 'unclear')
      expect((await shop.ask('sales')).stdout).to.match(new RegExp(`^1 unclear\npremiums-unclear: .*${sale}`))
      expect((await shop.ask('sales', '--close', sale, '--by', 'manager')).stdout).to.equal('1 closed\n')
      expect(await poolsOn(world.rpc, world).purchases(beans)).to.have.length(1)
      await shop.kill9()
      for (const file of lost) {
        rmSync(file, { recursive: true, force: true })
        renameSync(`${file}.kept`, file)
      }
    })

    it('have all sales again after both databases are restored from before the first (INV-BOOK-3)', async () => {
      copyDatabase('first-book.db', BOOK)
      copyDatabase('first-bridge.db', 'bridge.db')
      await shop.start()
      expect(
        (await shop.sales())
          ?.map(({ person, state }) => `${person} ${state}`)
          .sort()
          .join(),
      ).to.equal('F-1 covered,F-2 covered,F-5 covered,F-5 declined,F-6 refunded,F-7 refunded,F-8 refunded')
      await shop.kill9()
    })

    it("pay a cover's payout, and its refund for lack of evidence, to the phone that paid", async () => {
      const send = async (key: string, ...args: string[]) => {
        const { status, stdout, stderr } = await shop.run(...args, '--key-env', key)
        expect(status, stderr).to.equal(0)
        return stdout
      }
      await Promise.all([send('SELLER_KEY', 'fiat', 'deposit', '200 nxUSD', '--yes'), giveGas(manager.address)])
      shop.pawapay.wallet.book({ id: 'top-up', phone: '', cents: 1_000_000 })
      await shop.start()
      const holders = [(await reach('F-1', 'covered')).holder, (await reach('F-2', 'covered')).holder]
      const { feedId } = await getCover(helpers.clientFor(), { manifest: world.manifest, coverId: maize })
      await world.clock.moveTo(seconds('2018-02-12'))
      await helpers.measure(feedId, '2018-02-01', '2018-02-11', 50n) // 5 mm pay three quarters
      await world.clock.moveBy(60 * DAY)
      for (const cover of [maize, beans]) await world.act(keeper, 'pool', 'settle', cover)
      await alarm('premium-payouts-due', 'can collect')
      for (const holder of holders) await world.act(keeper, 'pool', 'collect', poolId, '--account', holder)
      await alarm('premium-payouts-due', `${officer.address.toLowerCase()} runs nexus fiat order`)

      const terms = ['--approver', manager.address, '--provider', seller.address, '--template', 'pawapay']
      const order = ['fiat', 'order', ...terms, '--rate', '129.50', '--out', 'orders.json']
      expect(await send('OFFICER_KEY', ...order, '--whole-units', '--dry-run')).to.match(/^2 people, 8,007 KES/)
      await send('OFFICER_KEY', ...order)
      await send('MANAGER_KEY', 'fiat', 'approve', 'orders.json', '--yes')
      await eventually('both payouts', async () => shop.pawapay.payouts.size === 2 || undefined)
      expect(shop.movesOn(akinyi)).to.deep.equal([-50_100, 750_750])
      // The pool rounds her refund down by a base unit, which the provider bears.
      expect(shop.movesOn(baraka)).to.deep.equal([-50_000, 50_000])
    })

    it('pay a new number and an heir once the approver has signed for them, also from a restored book (INV-PAYEE-1)', async () => {
      const run = async (line: string) => {
        const { status, stdout, stderr } = await shop.run('fiat', ...line.split(' '), '--json')
        expect(status, stderr).to.equal(0)
        return JSON.parse(stdout)
      }
      for (const { person, state, holder } of (await shop.sales()) ?? [])
        if (['F-1', 'F-2'].includes(person) && state === 'covered') await poolsOn(world.rpc, world).mint(holder, USD)
      const about = '--template pawapay --consent forms --by agent'
      shop.write('numbers.csv', 'id,phone\nF-1,0712399150')
      await run(`import --id F-2 --died 2018-03-04 --heir Joy --phone 0712399250 ${about}`)
      const approver = '--key-env MANAGER_KEY --yes'
      expect((await run(`approve --payees --initiator ${officer.address} ${approver}`)).effects.changes).to.equal(1)
      await run(`import numbers.csv ${about}`)
      await replicated()
      await Promise.all([shop.kill9(), endCommandProcess()])
      copyDatabase('first-book.db', BOOK)
      await shop.start()
      await run(
        `order --approver ${manager.address} --provider ${seller.address} --template pawapay --rate 129.50 --out more.json --key-env OFFICER_KEY`,
      )
      const keyless = await shop.run('fiat', 'approve', 'more.json', '--from', manager.address, '--unsigned', 'no.json')
      expect(keyless.stderr).to.include('sign them on the desk')
      expect((await run(`approve more.json ${approver}`)).effects).to.include({ orders: 2, changes: 1 })
      await eventually('both payouts', async () => shop.pawapay.payouts.size === 4 || undefined)
      expect(['254712399150', '254712399250'].map(shop.movesOn)).to.deep.equal([[12_950], [12_950]])
    })

    it("close the months in agreement with pawaPay's wallet and the chain", async () => {
      const book = new DatabaseSync(shop.file(BOOK), { readOnly: true, timeout: WITHIN_MS })
      const has = (what: string, sql: string) => eventually(what, async () => book.prepare(sql).get())
      const { payouts } = shop.pawapay
      const paid = shop.pawapay.wallet.entries.reduce((sum, { id, cents }) => (payouts.has(id) ? sum - cents : sum), 0)
      await has("pawaPay's minimum of one shilling", "SELECT 1 FROM provider_limits WHERE minAmount = '100'")
      await has(
        'the text to the old number',
        "SELECT 1 FROM farmer_texts WHERE id LIKE '%:number:%' AND state = 'sent'",
      )
      await has('all answers', `SELECT count(*) FROM payments WHERE state = 'paid' HAVING count(*) = ${payouts.size}`)
      await world.clock.moveTo(seconds('2018-05-02'))
      await has(
        'May',
        `SELECT id FROM book_clock WHERE unixepoch() + offsetMs / 1000 > ${seconds('2018-05-01') + DAY / 2}`,
      )
      book.close()
      await poolsOn(world.rpc, world).mint(seller.address, 7n * USD)
      // Over HTTP, a statement is fetched only from the API's own origin, so the close goes without the relay.
      shop.write('pawapay.json', { url: shop.pawapay.url, tokenFile: 'pawapay.token', pawapay: {} })
      const { status, stdout, stderr } = await shop.run(
        'pay',
        'close',
        '--config',
        'bridge.json',
        '--by',
        'officer',
        '--json',
      )
      expect(status, stdout + stderr).to.equal(0)
      const { closedNow, differences, wallet, business, tokens } = JSON.parse(stdout)
      expect([closedNow, differences]).to.deep.equal([['2018-01', '2018-02', '2018-03', '2018-04'], []])
      expect(wallet).to.include({ payoutAmount: `${-paid}`, bookAmount: `${shop.pawapay.wallet.cents()}` })
      expect(business.owedAmount).to.equal(`${business.claimAmount - 800_750}`) // the minted dollars were no claim
      const { bridgeAssets, escrowAssets, bondAssets, depositAssets } = tokens.holdings[0]
      const token = { address: world.manifest.assets['nxUSD'] ?? '0x', abi: erc20Abi }
      const held = await world.rpc.client.readContract({ ...token, functionName: 'balanceOf', args: [seller.address] })
      expect(BigInt(bridgeAssets), 'at the end of April').to.equal(held - 7n * USD)
      expect(escrowAssets / 1e6).to.be.closeTo(paid / 100 / 129.5, 0.001)
      expect(BigInt(bondAssets) + BigInt(depositAssets)).to.equal(200n * USD)
    })

    it('ask no more about a closed offer, until it is compensated', () => followClosedOffer(world, maize))

    it('keep names and numbers out of the chain, the database and the log', async () => {
      const vault = readdirSync(shop.file('.nexus/payees')).map(name => `.nexus/payees/${name}`)
      const files = ['bridge.db', BOOK, `${BOOK}-wal`, 'bridge.log', ...vault].map(name =>
        readFileSync(shop.file(name), 'latin1'),
      )
      const logs = await world.rpc.client.getLogs({ fromBlock: 0n })
      const events = logs.map(({ topics, data }) => [...topics, data].join('').replaceAll('0x', ''))
      const all = [...files, ...events, ...events.map(hex => Buffer.from(hex, 'hex').toString('latin1'))]
      expect(all.filter(text => /Akinyi|\bF-[12]\b|712345650|722345651/.test(text))).to.deep.equal([])
    })
  })
})
