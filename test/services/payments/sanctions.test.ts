import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { readTemplate } from '@nexus/payments/formats/template'
import { readPeople } from '@nexus/payments/people/lists/people'
import { openScreening } from '@nexus/payments/people/sanctions/screening'
import { createVaultKey, openVault } from '@nexus/payments/people/vault/vault'
import { importOf, openLedger, paymentsOf } from '@nexus/payments/store/ledger'
import { screeningsMigration } from '@nexus/payments/store/tables/bridge'
import { importPeople } from '@nexus/payments/transfers/import'
import { decideHit, hitsWarning, listHits } from '@nexus/payments/transfers/screening/hits'
import { screenBeforeSend, screenImport } from '@nexus/payments/transfers/screening/screen-import'
import { decidePayee, screenPayees } from '@nexus/payments/transfers/screening/screen-payees'
import { approve, send } from '@nexus/payments/transfers/send'
import { openStore, type Store } from '@nexus/runtime/database/sqlite'
import { expect } from 'chai'
import { createScreen } from '../../../services/payments/src/bridge/screen.ts'
import { watchman } from '../../../services/payments/src/people/sanctions/watchman.ts'
import type { Listed } from '../../support/sandbox/sanctions.ts'
import { serveSanctions } from '../../support/sandbox/sanctions.ts'
import { at } from './iso20022/bank-world.ts'

const later = (days: number) => new Date(Date.parse(at) + days * 86_400_000).toISOString()
const said = (decision: 'cleared' | 'confirmed', by = 'manager') => ({ decision, by, reason: 'ID card', at })

describe('INV-PAY-51: the sanctions check', () => {
  let folder: string
  let store: Store
  let listed: Listed[]
  let server: Awaited<ReturnType<typeof serveSanctions>>
  beforeEach(async () => {
    folder = mkdtempSync(path.join(tmpdir(), 'nexus-sanctions-'))
    store = openLedger(null)
    listed = [{ id: '7', name: 'Ben Example', birthDate: '1961-02-03' }]
    server = await serveSanctions(listed, 'secret')
  })
  afterEach(async () => {
    store.close()
    await server.close()
    rmSync(folder, { recursive: true })
  })

  function service(kind: 'watchman' | 'yente', key = 'secret'): string {
    const file = path.join(folder, `${kind}.json`)
    writeFileSync(path.join(folder, 'key'), key, { mode: 0o600 })
    writeFileSync(file, JSON.stringify({ url: server.url, tokenFile: 'key', [kind]: {} }))
    return file
  }
  function importNames(names: string[], screening?: string, purpose = 'flood'): number {
    const template = { ...readTemplate('mobile-money'), screening }
    const rows = names.map((name, n) => `P${n},${name},071234560${n},100`)
    const read = readPeople(Buffer.from(['id,name,phone,amount', ...rows].join('\n')), template)
    const about = { template, purpose, isPurposeGiven: true, file: 'f.csv', by: 'officer', at, retry: false }
    return importPeople(store, { ...read, ...about }).number ?? expect.fail('nobody was imported')
  }
  const sentNames = (number: number) => send(store, number, at).payments.map(({ name }) => name)
  const answer = (number: number, decision: ReturnType<typeof said>) =>
    decideHit(store, listHits(store, number)[0]?.payment ?? '', { ...decision, hasLogin: false })

  for (const kind of ['watchman', 'yente'] as const) {
    it(`by ${kind} holds back only a hit and an unclear answer, until a second person clears the hit`, async () => {
      approve(store, importNames(['Ann Example', 'Ben Example', 'Server Error'], service(kind)), 'manager', at)
      expect(await screenBeforeSend(store, 1, at, true)).to.include({ waiting: 1, unclear: 1, heldIn: null })
      expect(store.all('SELECT * FROM screenings')).to.deep.equal([])
      expect(await screenBeforeSend(store, 1, at)).to.include({ isReady: true, waiting: 1, unclear: 1, heldIn: 2 })
      expect(sentNames(1)).to.deep.equal(['Ann Example'])
      expect(importOf(store, 2)).to.include({ purpose: 'flood', approvedBy: 'manager', sentAt: null })
      const [hit] = listHits(store, 2)
      expect(hit).to.include({ person: 'P1', at, service: `${kind} at ${new URL(server.url).host}`, decision: null })
      expect(hit?.version).to.equal(kind === 'yente' ? 'default v1' : 'un_csl v1')
      expect(hit?.matches[0]).to.include({ name: 'Ben Example', birthDate: '1961-02-03' })

      // The question stays open, even if the entry has left the list.
      listed[0] = { id: '8', name: 'Somebody Else' }
      expect(await screenBeforeSend(store, 2, later(2))).to.include({ isReady: false, waiting: 1, unclear: 1 })
      expect(() => answer(2, said('cleared', 'Officer'))).to.throw('another person')
      expect(() => answer(2, { ...said('cleared'), reason: ' ' })).to.throw('reason')
      const unclear = paymentsOf(store, 2)[1]?.id ?? ''
      expect(() => decideHit(store, unclear, { ...said('cleared'), hasLogin: true })).to.throw('no hit')
      answer(2, said('cleared'))
      decideHit(store, unclear, { ...said('confirmed'), hasLogin: true })
      expect(await screenBeforeSend(store, 2, later(2))).to.include({ isReady: true, heldIn: null })
      expect(sentNames(2)).to.deep.equal(['Ben Example'])
    })

    it(`by ${kind} gets the details that the service knows`, async () => {
      const screening = openScreening(service(kind))
      const details = { birthDate: '1980-05-17', nationality: 'SO', country: 'KE' }
      const result = await screening.check({ name: 'Ben Example', to: '+254712345600', bank: '', ...details })
      screening.close()
      const both = { name: ['Ben Example'], birthDate: ['1980-05-17'] }
      expect([result, server.queries[0]]).to.deep.equal(
        kind === 'yente'
          ? ['clear', { ...both, nationality: ['so'], country: ['ke'] }]
          : ['hit', { ...both, type: ['person'], minMatch: ['0.75'], limit: ['10'] }],
      )
    })
  }

  it('clears nobody without lists, without a name, with a wrong key, or while the service is down', async () => {
    const ask = async (file: string, name = 'Ann Example') => {
      const screening = openScreening(file)
      const { result, problem } = await screening.ask({ name, to: '', bank: '' }).finally(screening.close)
      return `${result}: ${problem}`
    }
    expect(await ask(service('yente', 'wrong'))).to.equal('unknown: the service answered 401')
    expect(await ask(service('yente'), ' ')).to.equal('unknown: the list has no name for this person')
    listed.pop()
    expect(await ask(service('watchman'))).to.equal('unknown: Watchman has not loaded any list')
    await server.close()
    expect(await ask(service('watchman'))).to.equal('unknown: the service cannot be reached')
  })

  it('reads an older Watchman, which does not echo the query, and no other JSON', async () => {
    const search = (reply: object) => {
      const ask = async () => ({ status: 200, bytes: Buffer.from(JSON.stringify(reply)) })
      return watchman(ask, { minMatch: 0.75 })
        .search({ name: 'Ann Example', to: '', bank: '' })
        .catch(error => error.code)
    }
    const replies = [{ entities: null }, {}, { entities: null, error: 'busy' }]
    expect(await Promise.all(replies.map(search))).to.deep.equal([null, 'not-screened', 'not-screened'])
  })

  it('is repeated for a corrected name and after a day, and a decision covers only the entries that were shown', async () => {
    const file = service('watchman')
    expect(await screenImport(store, importNames(['Ben Exampel']), at, file)).to.include({ clear: 1 })
    const corrected = importNames(['Ben Example'])
    expect(await screenImport(store, corrected, at, file)).to.include({ clear: 0, hit: 1 })
    answer(corrected, said('cleared'))
    approve(store, corrected, 'manager', at)
    expect(await screenBeforeSend(store, corrected, later(0.5))).to.include({ isReady: true })
    expect(server.queries).to.have.length(2)
    sentNames(corrected)

    const april = importNames(['Ben Example'], file, 'April')
    expect(await screenImport(store, april, later(30))).to.include({ cleared: 1 })
    approve(store, april, 'manager', later(30))
    listed.push({ id: '9', name: 'Ben Example' })
    expect(await screenBeforeSend(store, april, later(32))).to.include({ isReady: false, waiting: 1 })
    answer(april, said('confirmed'))
    expect(paymentsOf(store, april)[0]?.state).to.equal('refused')
  })

  it('holds an open or confirmed hit in later imports that name no service, and screens a correction', async () => {
    const names = ['Ann Example', 'Ben Example']
    const file = service('watchman')
    const approved = (list: string[], purpose: string) => {
      const number = importNames(list, undefined, purpose)
      approve(store, number, 'manager', at)
      return number
    }
    const before = approved(names, 'March')
    const first = approved(names, 'flood')
    await screenImport(store, first, at, file)
    expect(await screenBeforeSend(store, before, at, true)).to.include({ waiting: 1 })
    importNames(names, file, 'May')
    expect(hitsWarning(store, importNames([...names, 'Cy Example'], undefined, 'May'))).to.include('1 person has')
    answer(first, said('confirmed'))
    expect(await screenBeforeSend(store, before, at)).to.include({ refused: 1 })
    expect(sentNames(before)).to.deep.equal(['Ann Example'])
    expect(importOf(store, importNames([...names, 'Cy Example'])).layout.screening).to.equal(file)

    const renamed = approved(['Ann Example', 'B. Sample'], 'April')
    expect(await screenImport(store, renamed, at)).to.include({ hit: 1, unchecked: 1 })
    const { heldIn } = await screenBeforeSend(store, renamed, at)
    expect(sentNames(renamed)).to.deep.equal(['Ann Example'])
    answer(heldIn ?? 0, said('cleared'))
    expect(await screenBeforeSend(store, heldIn ?? 0, at)).to.include({ isReady: true, waiting: 0, refused: 0 })
    expect(sentNames(heldIn ?? 0)).to.deep.equal(['B. Sample'])
  })

  it("makes the bridge wait for a person's answer, without asking at each pass", async () => {
    createVaultKey(path.join(folder, 'vault.key'))
    const vault = openVault(path.join(folder, 'vault'), path.join(folder, 'vault.key'))
    const entry = {
      person: 'P1',
      name: 'Ben Example',
      to: '1',
      bank: '',
      town: '',
      country: '',
      consent: 'form',
      by: 'officer',
      at,
    }
    const payee = await vault.add(entry)
    const database = openStore(':memory:', [screeningsMigration])
    const screening = openScreening(service('yente'))
    const screen = createScreen(database, screening, () => Date.parse(at))
    const pass = () => screen(vault.get(payee) ?? expect.fail('not in the vault'), '0x01')
    expect([await pass(), await pass(), server.queries.length]).to.deep.equal(['question', 'question', 1])
    expect((await screenPayees(vault, screening, at)).hits[0]).to.include({ person: 'P1', decision: null })
    const own = await decidePayee(vault, 'P1', said('cleared', 'officer')).catch(error => error.code)
    expect([own, await pass()]).to.deep.equal(['same-person', 'question'])
    await decidePayee(vault, 'P1', said('cleared'))
    await vault.add({ ...entry, language: 'sw' })
    expect(await pass()).to.equal('clear')
    await decidePayee(vault, 'P1', said('confirmed'))
    expect(await pass()).to.equal('hit')
    expect(database.all('SELECT at, version, result, matches FROM fiat_screenings')).to.deep.equal([
      { at, version: 'default v1', result: 'hit', matches: '["7"]' },
    ])
    screening.close()
    database.close()
  })
})
