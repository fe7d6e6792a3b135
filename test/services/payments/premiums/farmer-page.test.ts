import { WAD } from '@nexus/kit/bigint'
import { expect } from 'chai'
import { readLog } from '../../../../services/payments/src/desk/access-log.ts'
import { eraseFromRegister } from '../../../../services/payments/src/people/register/erase.ts'
import { readFarmer } from '../../../../services/payments/src/policies/farmer/farmer.ts'
import { searchFarmers } from '../../../../services/payments/src/policies/farmer/search.ts'
import type { TestBrowser } from '../desk-world.ts'
import { filesIn } from '../privacy/search.ts'
import { type Farmers, openFarmers, phoneOf } from './farmer-world.ts'

const NAME = "Wanjikũ Ng'ang'a"
const plain = ({ body }: { body: string }) => body.replace(/<[^>]*>/g, ' ').replace(/\s+/g, ' ')

describe("a farmer's page", () => {
  let world: Farmers
  let officer: TestBrowser
  let policy: string
  let reference: string
  const names = (typed: string) => searchFarmers(world, typed, 'KE').farmers.map(({ name }) => name)

  before(async () => {
    world = openFarmers()
    world.publishRate()
    world.enrol(1, 'Annette Wanjala', { person: 'valley::6' }).buy(1_000)
    world.enrol(2, 'Ann <b>Otieno', { person: 'HH-2' })
    world.refuse(
      3,
      'Chebet Koech',
      'no-offer',
      'no offer is for this place. If another column has it, add --column place=HEADER',
    )
    const farmer = world.enrol(6, NAME, { nationalId: '23456789', language: 'sw' }).buy(5_000)
    policy = farmer.policy
    world.moveTo('2027-04-20', { payoutWad: (WAD * 4n) / 10n, outcome: 'payout' })
    farmer.pay(2_000, { failure: 'RECIPIENT_NOT_FOUND' })
    reference = /C\d{7}/.exec(await world.dial(6, '4', 'Sijalipwa, piga 0733111222'))?.[0] ?? ''
    await world.texts()
    officer = await world.desk.logIn('Olive', 'officer')
  })
  after(() => world.close())

  it('is found by whatever she can say', () => {
    const phones = ['0712 000 006', '+254712000006', '712-000-006', '٠٧١٢٠٠٠٠٠٦']
    const ids = ['hill 6', 'hill::6', '23 456 789', policy, policy.slice(1).replace(/\d{3}/g, '$& ')]
    for (const typed of [...phones, ...ids, 'NGANGA wanjiku', 'jiku', 'wanj ng’an'])
      expect(names(typed), typed).to.deep.equal([NAME])
    for (const typed of ['006', 'wanj']) expect(names(typed), typed).to.have.members(['Annette Wanjala', NAME])
    expect(names('ann'), 'whole words first').to.deep.equal(['Ann <b>Otieno', 'Annette Wanjala'])
    expect([...names('hh2'), ...names('koech'), ...names(phoneOf(3))]).to.deep.equal([
      'Ann <b>Otieno',
      'Chebet Koech',
      'Chebet Koech',
    ])
    for (const typed of ['', '%', "' OR 1=1", 'wanjiku otieno']) expect(names(typed), typed).to.deep.equal([])
  })

  it('reads no whole table', () => {
    const { store } = world
    const { all, get } = store
    const scans = new Set<string>()
    function watch(sql: string, values: Parameters<typeof all>[1][]): void {
      for (const { detail } of all<{ detail: string }>(`EXPLAIN QUERY PLAN ${sql}`, ...values))
        if (detail.startsWith('SCAN') && sql.includes('WHERE')) scans.add(`${detail}: ${sql}`)
    }
    const watched =
      (read: typeof all | typeof get) =>
      (sql: string, ...values: string[]) => {
        watch(sql, values)
        return read(sql, ...values)
      }
    Object.assign(store, { all: watched(all), get: watched(get) })
    for (const typed of ['wanj', phoneOf(6), reference]) names(typed)
    readFarmer(world, policy)
    Object.assign(store, { all, get })
    expect([...scans]).to.deep.equal([])
  })

  it('answers "why was I not paid?"', async () => {
    const page = await officer.post('/farmers', { q: '0712000006' })
    for (const part of [
      'Read out 2,000 KES did not reach you and is still yours: this number has no mobile money wallet.',
      '2,000 KES hazikufika na bado ni zako',
      'Paid 0 KES Still owed 2,000 KES',
      'RECIPIENT_NOT_FOUND',
      'Final 60 mm',
      'SB12PREM 250 KES',
      'umelipa 250 KES',
      'Sijalipwa',
    ])
      expect(plain(page)).to.include(part)
    expect(page.body).to.include(`/schedules/${policy}`).and.include('<title>Farmer')
    expect(plain(await officer.post('/farmers', { q: 'chebet' })))
      .to.include('You are NOT insured: no cover is on sale')
      .and.include('If another column has it, add --column place=HEADER') // as an earlier release stored it
    expect((await officer.post('/farmers', { q: 'ann' })).body)
      .to.include('Otieno')
      .and.not.include('<b>')
  })

  it('takes a complaint and its answer, and texts each once', async () => {
    expect(plain(await officer.post('/farmers', { q: reference.toLowerCase() }))).to.include(`Complaint ${reference}`)
    const complaint = { words: 'No SMS came', phone: '0712 000 003' }
    for (const _ of ['first', 'reloaded']) {
      await officer.post(`/complaints/${reference}`, { answer: 'Tutakupigia' })
      await officer.post('/complaints', complaint)
    }
    const [receipt, ...answers] = await world.texts()
    expect(receipt).to.include('We have your complaint')
    expect(answers).to.deep.equal([`Shamba: Lalamiko ${reference}: Tutakupigia (Bima namba ${policy})`])
    expect(plain(await officer.get('/complaints'))).to.match(/1 open complaint .*No SMS came/)
    expect(plain(await officer.get(`/farmers/${policy}`))).to.include('Olive , 20 Apr 2027 Sent Tutakupigia')
    for (const wrong of [{ phone: '07' }, { policy: 'P1' }])
      expect((await officer.post('/complaints', { ...complaint, ...wrong })).statusCode).to.equal(409)
  })

  it('keeps her numbers from the auditor, and all of her from links, the log and the disk', async () => {
    const auditor = await world.desk.logIn('Amos', 'auditor')
    const urls = [`/farmers/${policy}`, '/complaints?answered=yes', `/complaints/${reference}`]
    const pages = await Promise.all([...urls.map(auditor.get), auditor.post('/farmers', { q: 'wanj' })])
    for (const { body } of pages)
      expect(body)
        .to.include('…0006')
        .and.not.match(/712000006|23456789|0733111222/)
    const log = readLog(world.store, { who: '', kind: '' }, 99).map(({ who, what }) => `${who} ${what}`)
    expect(log).to.include.members([`Amos saw the page of policy ${policy}`, `Olive answered complaint ${reference}`])
    const links = (await officer.get(`/farmers/${policy}`)).body.match(/(href|action)="[^"]*"/g) ?? []
    const files = [...filesIn(world.folder).values()].map(bytes => bytes.toString('latin1'))
    expect([...log, ...links, ...files].join().match(/wanjik|nganga|712000006|23456789|Sijalipwa|umelipa/gi)).to.equal(
      null,
    )
  })

  it('forgets her when she is erased, and texts nobody again', async () => {
    const { store, vault } = world
    eraseFromRegister(store, vault, { person: 'hill::6', isTrial: false, scrub() {} })
    const rows = ['farmer_texts', 'search_terms', 'search_words'].map(table => store.all(`SELECT * FROM ${table}`))
    const page = plain(await officer.get(`/farmers/${policy}`))
    expect(JSON.stringify(rows) + page).not.to.match(/wanjik|nganga|712000006|23456789|Sijalipwa|umelipa/i)
    expect(page).to.include('Erased person').and.include('Still owed 2,000 KES')
    expect((await officer.get(`/complaints/${reference}`)).statusCode).to.equal(404)
    expect([names('wanj'), await world.texts()]).to.deep.equal([['Annette Wanjala'], []])
  })
})
