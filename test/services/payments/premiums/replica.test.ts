import { execFile } from 'node:child_process'
import { cpSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { promisify } from 'node:util'
import type { Store } from '@nexus/runtime/database/sqlite'
import { expect } from 'chai'
import { nameHeir, recordDeath, undoDeath } from '../../../../services/payments/src/people/payees/deaths.ts'
import { eraseFromRegister } from '../../../../services/payments/src/people/register/erase.ts'
import { exclude } from '../../../../services/payments/src/people/register/exclusions.ts'
import { findSources } from '../../../../services/payments/src/people/register/search-index.ts'
import { openReplicaFiles } from '../../../../services/payments/src/people/replica/files.ts'
import { eraseWithReplica } from '../../../../services/payments/src/people/replica/replica.ts'
import { bookVault } from '../../../../services/payments/src/people/vault/book-vault.ts'
import { listTexts, queueLetter } from '../../../../services/payments/src/policies/farmer/text-queue.ts'
import { policiesOf } from '../../../../services/payments/src/policies/policies.ts'
import { buyCovers } from '../../../../services/payments/src/policies/premiums/buy.ts'
import { openSharedLedger } from '../../../../services/payments/src/store/ledger.ts'
import { startPostgres } from '../../../support/postgres.ts'
import { quickly } from '../../../support/process.ts'
import { startS3Sandbox } from '../../evidence/relayer/support/s3.ts'
import { EAST, type Office, openOffice } from './office.ts'

const NAMES = ['Wanza Mutua', 'Kioko Nzau', 'Amina Said', 'Baraka Otieno']
const phone = (n: number) => `0712000${n}50`
const row = (n: number, sum = 1_000 * n) => `${n},${NAMES[n - 1]},3100000${n},${phone(n)},East,${sum}`
const act = (n: number) => ({ person: `hill::${n}`, by: 'Olive', at: '2027-03-01T00:00:00.000Z' })
const PREPAID = { payer: 'Hill' }

const dump = (store: Store) =>
  [
    '* FROM payees ORDER BY payee',
    '* FROM policies ORDER BY number',
    'id, state, payee, paidAmount, receipt, paidMs, boughtMs, refundedMs, seal FROM sales ORDER BY id',
    'policy, sale, kind, atMs FROM policy_events ORDER BY policy, number',
    '* FROM applications ORDER BY id',
    '* FROM deaths ORDER BY personKey',
    'person, reason, endedAt FROM exclusions',
    '* FROM offer_rates',
  ].map(sql => store.all(`SELECT ${sql}`).map(one => ({ ...one })))

describe("a book's replica (INV-BOOK-3)", () => {
  let office: Office
  beforeEach(async () => {
    office = await openOffice(undefined, { hasReplica: true })
  })
  afterEach(() => office.close())

  const replica = () => office.replica ?? expect.fail()
  const policy = (n: number) => policiesOf(office.store, `hill::${n}`)[0] ?? expect.fail('no policy')
  const folder = () =>
    office.file(`key.journal/${readdirSync(office.file('key.journal')).find(name => name.startsWith('replica-'))}`)
  const erase = (n: number, { store, buyers } = office.deps) =>
    eraseFromRegister(store, buyers, { person: `hill::${n}`, isTrial: false, scrub() {} })
  function tidy(): void {
    replica().check()
    while (replica().compact());
  }
  async function insure(...rows: string[]): Promise<void> {
    await office.sell(rows)
    await office.settle()
    replica().flush()
  }
  function decrypt(): string {
    const files = openReplicaFiles(office.store, office.deps.buyers, office.file('key.journal'))
    const text = JSON.stringify(files.list().map(files.read))
    files.storage.close()
    return text
  }

  it('gives an older book its later sales, refunds, deaths, heirs and holds, any number of times', async () => {
    await insure(row(1))
    recordDeath(office.store, office.deps.buyers, { ...act(1), diedOn: '2027-02-10' })
    await office.backUp()
    const { store, buyers } = office.deps
    await undoDeath(store, buyers, act(1))
    await office.sell([row(1, 1_500), row(2), row(3), '4,Baraka Otieno,,07,East,1000'])
    await office.collect()
    await office.client.cancel(policy(3).number, 'Olive')
    await office.settle()
    recordDeath(store, buyers, { ...act(2), diedOn: '2027-02-11' })
    await nameHeir(store, buyers, { ...act(2), heir: { name: 'Joy Nzau', to: '+254712000950' }, consent: 'letter' })
    exclude(store, { ...act(4), reason: 'moved away' })
    tidy()
    const before = dump(store)
    expect(before.filter(rows => rows.length === 0)).to.deep.equal([])
    for (const _ of [1, 2]) {
      await office.restore()
      await office.settle()
      expect(dump(office.store)).to.deep.equal(before)
      tidy()
    }
    for (const name of ['Kioko', 'Baraka']) expect(new Set(findSources(office.store, name)).size).to.equal(1)
    await office.sell([row(1, 1_700), row(2)], { retry: true })
    await office.client.correct({ policy: policy(3).number, by: 'Olive', retry: true })
    await office.settle()
    expect(office.pools.covers()).to.deep.equal([1_700, 2_000, 3_000])
    expect([1, 2, 3].map(n => office.moves(phone(n)))).to.deep.equal([[50, 25, 10], [100], [150, -150, 150]])
  })

  it('has her before she is asked, and before her cover is bought', async () => {
    await office.backUp()
    await office.sell([row(1)])
    await office.collect(1)
    await office.restore()
    await office.settle()
    await office.sell([row(2)], PREPAID)
    await office.collect()
    await buyCovers(office.deps, EAST)
    office.pools.mine(office.deps)
    await office.restore()
    await office.settle()
    expect([policy(1).status, policy(2).status]).to.deep.equal(['insured', 'insured'])
    expect([office.pools.covers(), office.moves(phone(1))]).to.deep.equal([[1_000, 2_000], [50]])
  })

  it('lets nobody be asked while it cannot be written, and is written again when it is lost', async () => {
    await office.backUp()
    await insure(row(1))
    const place = folder()
    rmSync(place, { recursive: true })
    writeFileSync(place, '')
    await office.sell([row(2)])
    for (const _ of [1, 2]) expect(await office.collect().catch(error => error.code)).to.equal('journal-unusable')
    expect(office.pawapay.deposits.size).to.equal(1)
    rmSync(place)
    tidy()
    await office.restore()
    await office.settle()
    expect([policy(1).status, policy(2).status]).to.deep.equal(['insured', 'insured'])
  })

  it('loses an erased person, whom neither an old book nor its own old files bring back', async () => {
    await insure(row(1), row(2))
    queueLetter(office.store, 'T1', { person: 'hill::1', phone: phone(1), messages: ['Insured'] }, 0)
    await office.backUp()
    await insure(row(3))
    cpSync(folder(), office.file('old files'), { recursive: true })
    const erased = /Wanza|Amina|hill::[13]|3100000[13]|712000[13]50/
    expect(decrypt()).to.match(erased)
    for (const n of [1, 3]) eraseWithReplica(office.store, office.deps.buyers, () => erase(n), expect.fail)
    expect(decrypt()).to.include('Kioko').and.not.to.match(erased)
    const before = dump(office.store)
    await office.restore()
    cpSync(office.file('old files'), folder(), { recursive: true })
    tidy()
    expect([dump(office.store), listTexts(office.store, 'hill::1')]).to.deep.equal([before, []])
    expect(decrypt()).not.to.match(erased)
  })

  it('undoes no erasure in an older book that has not caught up yet', async () => {
    await insure(row(1))
    await office.backUp()
    await insure(row(1, 2_000))
    const store = openSharedLedger(office.file('backup'), office.vault.keyFile)
    erase(1, { ...office.deps, store, buyers: bookVault(store, office.vault) })
    store.close()
    await office.restore()
    tidy()
    expect(JSON.stringify(dump(office.store)) + decrypt()).not.to.match(/Wanza|hill::1/)
    expect(office.store.all('SELECT id FROM sales')).to.have.length(2)
  })

  it('names a damaged file, takes in the others, and that one when it is back', async () => {
    await office.backUp()
    await insure(row(1))
    const first = `${folder()}/${readdirSync(folder()).sort()[0]}`
    await insure(row(2))
    renameSync(first, office.file('whole'))
    writeFileSync(first, readFileSync(office.file('whole')).subarray(0, 200))
    await office.restore()
    tidy()
    expect(replica().check()).to.include('cannot take in 1 ')
    expect(office.deps.buyers.people()).to.deep.equal(['hill::2'])
    renameSync(office.file('whole'), first)
    expect([replica().check(), office.deps.buyers.size(), policy(1).status]).to.deep.equal([null, 2, 'insured'])
  })

  it('takes no purchase from a newer book, after an older one has run without it', async () => {
    await office.backUp()
    for (const sum of [1_000, 2_000]) await insure(row(1, sum))
    office.store.run('VACUUM INTO ?', office.file('newer.db'))
    rmSync(folder(), { recursive: true })
    await office.restore()
    await insure(row(1))
    renameSync(office.file('newer.db'), office.file('backup/payments.db'))
    await office.restore()
    expect(policy(1).sumAmount).to.equal(200_000n)
  })

  it('puts back people and sales that were deleted by mistake', async () => {
    await insure(row(1))
    const before = dump(office.store)
    for (const table of ['payees', 'sales']) office.store.run(`DELETE FROM ${table}`)
    while (replica().compact());
    tidy()
    expect(dump(office.store)).to.deep.equal(before)
  })

  it('fills an empty book in PostgreSQL, and follows the journal into a bucket (deep)', async () => {
    await insure(row(1), row(2))
    const [database, s3] = await Promise.all([startPostgres(), startS3Sandbox(office.file(''))])
    const bucket = office.file('bucket.json')
    writeFileSync(bucket, JSON.stringify(s3.bucket('journal')))
    const script = path.join(import.meta.dirname, 'replica-process.ts')
    async function start(book: string, ...args: string[]): Promise<string> {
      const { stdout } = await promisify(execFile)(process.execPath, [
        ...quickly,
        script,
        office.vault.keyFile,
        book,
        ...args,
      ])
      const store = openSharedLedger(book, office.vault.keyFile)
      const found = dump(store)
      store.close()
      expect(found).to.deep.equal(dump(office.store))
      return stdout
    }
    try {
      await start(database.url, office.file('key.journal'))
      erase(1)
      expect(await start(database.url, bucket, 'hill::1'))
        .to.include('Kioko')
        .and.not.to.include('Wanza')
      expect(readdirSync(folder())).to.deep.equal([])
      await start(office.file('empty'), bucket)
    } finally {
      s3.close()
      await database.stop()
    }
  })
})
