import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { bridgeMigrations } from '@nexus/payments/bridge/migrations'
import { openSubsidyMigration, salesMigration } from '@nexus/payments/store/tables/bridge'
import { lackMigration } from '@nexus/payments/store/tables/policies'
import { servePawaPay } from '@nexus/practice/sandbox/pawapay'
import { clearAlarm, listAlarms } from '@nexus/runtime/alarms/alarms'
import { openPostgres } from '@nexus/runtime/database/postgres'
import { openStore, type Store } from '@nexus/runtime/database/sqlite'
import { httpTransport } from '@nexus/runtime/http/transport'
import { openCalls } from '@nexus/runtime/sender/calls'
import { systemClock } from '@nexus/runtime/service/clock'
import { createLog, silentLog } from '@nexus/runtime/service/log'
import { expect } from 'chai'
import { type Hex, zeroAddress, zeroHash } from 'viem'
import { pawaPayDeposits } from '../../../../services/payments/providers/pawapay/deposits.ts'
import type { Ask } from '../../../../services/payments/src/formats/counterpart.ts'
import { openBridgeJournal } from '../../../../services/payments/src/policies/journal.ts'
import { watchSales } from '../../../../services/payments/src/policies/premiums/alarms.ts'
import { mayStart } from '../../../../services/payments/src/policies/premiums/buy.ts'
import type { SellerDeps } from '../../../../services/payments/src/policies/premiums/deps.ts'
import { followMoney } from '../../../../services/payments/src/policies/premiums/money.ts'
import { quote } from '../../../../services/payments/src/policies/premiums/price.ts'
import type { SaleState } from '../../../../services/payments/src/policies/premiums/sale-types.ts'
import {
  addSale,
  changeSale,
  correctSaleDates,
  countSales,
  findSales,
} from '../../../../services/payments/src/policies/premiums/sales.ts'
import { isSubsidyOpen } from '../../../../services/payments/src/policies/premiums/subsidy.ts'
import { migrations } from '../../../../services/payments/src/store/ledger.ts'
import { startPostgres } from '../../../support/postgres.ts'
import { seededRandom } from '../../../support/power-cut/random.ts'
import { openBackups } from '../journal/disk.ts'

const MINUTE = 60_000

describe('the price of a cover in shillings (INV-PREM-2)', () => {
  const price = (sumAmount: bigint, step: bigint, bps = 0, currency = 'KES') =>
    quote({ premiumPpm: 50_000, subsidy: { bps } }, sumAmount, { currency, rate: '129.50', assetDecimals: 6, step })

  it('is her part of the premium, rounded up to what the phone company takes', () => {
    expect(price(1_000_000n, 100n)).to.deep.equal({
      sumAssets: 77_220_078n, // 10,000 / 129.5 = 77.2200772…
      priceAssets: 3_861_004n,
      priceAmount: 50_000n,
    })
    expect(price(1_000_100n, 100n).priceAmount).to.equal(50_100n)
    expect(price(1_000_100n, 1n).priceAmount).to.equal(50_005n)
    expect(price(1_000_000n, 100n, 6_000)).to.include({ priceAssets: 1_544_402n, priceAmount: 20_000n })
    expect(price(10_001n, 1n, 0, 'UGX')).to.include({ sumAssets: 77_227_800n, priceAmount: 501n })
  })
})

describe('premiums at pawaPay', () => {
  let server: Awaited<ReturnType<typeof servePawaPay>>
  const transport = httpTransport()
  let isDown = false
  const ask: Ask = async (method, route, more) =>
    isDown && method === 'POST'
      ? { status: 502, bytes: new Uint8Array() }
      : transport.request({
          method,
          url: `${server.url}${route}`,
          headers: { authorization: 'Bearer key' },
          timeoutMs: 60_000,
          mostBytes: 100_000,
          ...more,
        })
  beforeEach(async () => {
    isDown = false
    server = await servePawaPay('key')
  })
  afterEach(async () => {
    for (const { code, subject } of listAlarms()) clearAlarm(code, subject)
    await server.close()
  })
  after(() => transport.close())

  /** Asks a phone with each of these endings for 500 KES. The test stands for the chain. */
  function askFor(endings: readonly number[], store: Store = openStore(':memory:', migrations)) {
    let nowMs = 0
    const clock = { ...systemClock, nowMs: () => nowMs }
    const provider = pawaPayDeposits(ask, 'KES', clock.nowMs)
    const deps = {
      store,
      clock,
      provider,
      account: zeroAddress,
      log: createLog('test', 'silent'),
      config: { confirmMs: 10_000, requestMs: 15 * MINUTE, lateMs: 30 * MINUTE },
      buyers: { get: (payee: Hex) => ({ to: `+2547123456${payee.slice(2)}` }) },
    } as unknown as SellerDeps // all that the side of the phone uses
    for (const ending of endings)
      addSale(store, {
        id: `S${ending}`,
        cover: zeroHash,
        holder: `0x${ending}`,
        recipientId: `0x${ending}`,
        attempt: 0,
        payee: `0x${ending}`,
        phoneKey: `0x${ending}`,
        network: 'MPESA_KEN',
        name: 'Maïs, Kisumu',
        currency: 'KES',
        asset: zeroAddress,
        sumAmount: 1_000_000n,
        sumAssets: 1n,
        priceAmount: 50_000n,
        priceAssets: 1n,
        paidAmount: 0n,
        state: 'asked',
        reason: '',
        sinceMs: 0,
        dueMs: 0,
        heard: '',
        purchase: '',
        failedPurchases: 0,
        failedRefunds: 0,
        told: '',
      })
    return {
      provider,
      async pass(times: number, minutes = 1) {
        for (let n = 0; n < times; n++, nowMs += minutes * MINUTE) await followMoney(deps)
        watchSales(deps)
      },
      settle(state: SaleState) {
        for (const sale of findSales(store, "state = 'paid'")) changeSale(store, sale, { state }, nowMs)
      },
      states: () => Object.fromEntries(findSales(store, 'attempt = 0').map(({ id, state }) => [id.slice(1), state])),
    }
  }
  const movesOn = (ending: number) =>
    server.wallet.entries.filter(({ phone }) => phone.endsWith(`${ending}`)).map(({ cents }) => cents)

  it('are dated to the present if a wrong clock dated them later, but never before their sale', () => {
    const store = openStore(':memory:', migrations)
    askFor([50, 51], store)
    store.run("UPDATE sales SET createdMs = 100, paidMs = 210, boughtMs = 9000000 WHERE id = 'S50'")
    store.run("UPDATE sales SET createdMs = 100, paidMs = 9000000, refundedMs = 9100000 WHERE id = 'S51'")
    for (const nowMs of [0, 200]) correctSaleDates(store, nowMs)
    const dates = findSales(store, 'attempt = 0 ORDER BY id').map(one => [one.paidMs, one.boughtMs, one.refundedMs])
    expect(dates).to.deep.equal([
      [210, 200, null],
      [200, null, 200],
    ])
  })

  it('buy one cover or go back, whenever the database or its journal is restored (INV-PAY-14)', async () => {
    const folder = mkdtempSync(path.join(tmpdir(), 'nexus-sales-'))
    const random = seededRandom(Number(BigInt.asIntN(31, BigInt(process.env['NEXUS_FUZZ_SEED'] ?? 70))))
    const vault = { folder, keyFile: path.join(folder, 'key') }
    const open = () =>
      openBridgeJournal(
        openStore(path.join(folder, 'data/bridge.db'), bridgeMigrations),
        { vault },
        'secret',
        silentLog,
      )
    const [database, journal] = [openBackups(path.join(folder, 'data')), openBackups(`${vault.keyFile}.journal`)]
    const endings = [20, 21, 22, 23, 24, 26, 27, 29, 30, 50, 51, 52, 53, 54, 55, 56, 57]
    const bought: string[] = []
    let store = open()
    let seller = askFor(endings, store)
    for (let step = 0; step < 24; step++) {
      database.take()
      journal.take()
      isDown = random() < 0.1
      await seller.pass(2)
      for (const sale of findSales(store, "state = 'paid'").filter(() => random() < 0.4)) {
        const state = random() < 0.5 ? 'buying' : 'refunding'
        changeSale(store, sale, { state, purchase: `buy-covers:${sale.id}`, dueMs: 1 }, 0)
        const deps = { store, calls: openCalls(store), clock: { ...systemClock, nowMs: () => 0 } }
        if (mayStart(deps, `buy-covers:${sale.id}`)) bought.push(sale.id)
      }
      if (step % 4 < 3) continue
      const { restore, copies } = step > 8 && random() < 0.4 ? journal : database
      store.close()
      restore(copies[Math.floor(random() * copies.length)] ?? '')
      store = open()
      seller = askFor([], store)
    }
    store.close()
    rmSync(folder, { recursive: true })
    expect(bought).not.to.deep.equal([])
    for (const ending of endings) {
      const [premium = 0, ...refunds] = movesOn(ending)
      const covers = bought.filter(id => id === `S${ending}`)
      expect(covers.length + refunds.length, `${ending}`).to.be.at.most(premium > 0 ? 1 : 0)
    }
  })

  it('keep sponsored offers in the shop of a seller from an earlier release, until it says otherwise', () => {
    const isOpen = (endings: number[], config: object) => {
      const store = openStore(':memory:', [salesMigration])
      askFor(endings, store)
      for (const sql of openSubsidyMigration.split(';')) store.run(sql)
      const found = isSubsidyOpen({ store, config } as SellerDeps) // it reads two settings
      store.close()
      return found
    }
    const configs = [{}, { shop: { sponsored: true } }, { shop: { sponsored: false } }, { maxSubsidised: '1' }]
    expect(configs.map(config => isOpen([50], config))).to.deep.equal([true, true, false, false])
    expect(configs.map(config => isOpen([], config))).to.deep.equal([false, true, false, false])
  })

  it('count as paid only when two reports agree on the price, and go back whole, once', async () => {
    const pays = [21, 23, 24, 25, 26, 30, 31, 50]
    const sales = askFor([...pays, 20, 22, 27, 28, 29])
    await sales.pass(25)
    const all = (state: string) => Object.fromEntries(pays.map(ending => [ending, state]))
    const others = { 20: 'declined', 22: 'declined', 27: 'refunded', 28: 'declined', 29: 'refunded' }
    expect(sales.states()).to.deep.equal({ ...all('paid'), ...others })
    sales.settle('refunding')
    await sales.pass(20)
    expect(sales.states()).to.deep.equal({ ...all('refunded'), ...others })
    for (const ending of [...pays, 27]) expect(movesOn(ending), `${ending}`).to.deep.equal([50_000, -50_000])
    expect([20, 22, 28, 29].map(movesOn)).to.deep.equal([[], [], [], [49_900, -49_900]])
  })

  it('are not asked for any more after a quarter of an hour', async () => {
    const sales = askFor([50])
    isDown = true
    await sales.pass(3, 5)
    isDown = false
    await sales.pass(3, 5)
    expect([sales.states(), server.deposits.size]).to.deep.equal([{ 50: 'declined' }, 0])
  })

  it('wait for a person if the provider denies one whose cover is bought, or has refunded one for somebody else', async () => {
    const sales = askFor([50, 51])
    await sales.pass(3)
    sales.settle('covered')
    const denied = [...server.deposits.values()].find(({ phone }) => phone.endsWith('50')) ?? expect.fail()
    denied.course = ['FAILED']
    await sales.pass(3)
    expect(sales.states()).to.deep.equal({ 50: 'unclear', 51: 'covered' })
    expect(listAlarms()[0]?.message).to.match(/^sales need a person: S50 \(unclear: the cover is bought/)

    const other = askFor([52])
    await other.pass(3)
    await other.provider.requestRefund({ sale: 'S52', attempt: 99, amount: 50_000n }) // as in the dashboard
    other.settle('refunding')
    await other.pass(3)
    expect([other.states(), movesOn(52)]).to.deep.equal([{ 52: 'unclear' }, [50_000, -50_000]])
  })

  it('are named while their refund is late, also in PostgreSQL (long)', async () => {
    const database = await startPostgres()
    const store = openPostgres(database.url, 'sales', [salesMigration, lackMigration])
    try {
      const sales = askFor([50], store)
      await sales.pass(3)
      sales.settle('refunding')
      isDown = true
      await sales.pass(4, 10)
      expect(listAlarms()[0]?.message).to.match(/^sales wait too long: S50 \(refunding: .*502/)
      isDown = false
      await sales.pass(3, 10)
      expect([countSales(store).refunded, listAlarms()]).to.deep.equal([1, []])
    } finally {
      store.close()
      await database.stop()
    }
  })
})
