/** What goes wrong while an officer sells on the desk. The guide's test has the whole season, in a browser. */
import { tryAgainError } from '@nexus/kit/errors'
import { expect } from 'chai'
import { zeroHash } from 'viem'
import { readLog } from '../../../../services/payments/src/desk/access-log.ts'
import { createJobs } from '../../../../services/payments/src/desk/jobs.ts'
import type { Settings } from '../../../../services/payments/src/desk/settings.ts'
import { readTemplate } from '../../../../services/payments/src/formats/template.ts'
import { eraseFromRegister } from '../../../../services/payments/src/people/register/erase.ts'
import { openVault } from '../../../../services/payments/src/people/vault/vault.ts'
import { saveOffer } from '../../../../services/payments/src/policies/offers/records.ts'
import { policiesOf } from '../../../../services/payments/src/policies/policies.ts'
import { openDesk, type TestBrowser, type TestDesk } from '../desk-world.ts'
import { offerRecord } from './offer-record.ts'
import { EAST, type Office, openOffice, WEST } from './office.ts'

const HEADER = 'id,name,phone,district,amount'
const [AMINA, BEN] = ['0712000150', '0712000250']
const ROWS = [HEADER, `1,Amina <b>K</b>,${AMINA},East,2000`, `2,Ben Mulwa,${BEN},East,4000`]

const readField = ({ body }: { body: string }, name: string) =>
  new RegExp(`name="${name}" value="([^"]*)"`).exec(body)?.[1] ?? expect.fail(body)

describe('selling on the desk', () => {
  let office: Office
  let desk: TestDesk
  let olive: TestBrowser

  beforeEach(async () => {
    office = await openOffice()
    const { vault, tokenFile } = office
    const readProgramme = () => ({
      bridge: { vault, listen: { port: Number(new URL(office.url).port) } },
      premiums: { ...office.deps.config, tokenFile, sms: { seller: 'Mutual', ask: '0800', language: 'en' } },
      template: readTemplate('pawapay'),
    })
    const settings = { providers: [], readProgramme, payouts: { openVault: () => office.deps.buyers } }
    desk = openDesk(office.store, settings as unknown as Settings) // selling needs no chain
    olive = await desk.logIn('Olive', 'officer')
  })
  afterEach(async () => {
    await desk.server.close()
    await office.close()
  })

  /** A slow machine gets the page with the progress first. */
  async function finish(request: ReturnType<TestBrowser['get']>): ReturnType<TestBrowser['get']> {
    const page = await request
    const [, next] = /content="1; url=([^"]+)"/.exec(page.body) ?? []
    return next ? finish(olive.get(next)) : page
  }
  const post = (path: string, fields = {}) => finish(olive.post(path, fields))
  const upload = (rows: readonly string[], payer = 'members') =>
    finish(olive.upload('/sell', 'hill.csv', rows.join('\n'), { cooperative: 'Hill', consent: 'forms', payer }))
  const sell = (preview: { body: string }, more = {}) =>
    post('/sell/1/sell', { seen: readField(preview, 'seen'), ...more })
  const policyPath = (id: number) => `/policies/${policiesOf(office.store, `hill::${id}`).at(-1)?.number}`

  it('offers a whole pool as a choice, once another is on sale too', async () => {
    const saleEndsAt = 4_000_000_000
    for (const cover of [EAST, WEST]) saveOffer(office.store, offerRecord({ cover, pool: zeroHash, saleEndsAt }), 0)
    expect((await olive.get('/sell')).body).not.to.include(zeroHash)
    saveOffer(office.store, offerRecord({ saleEndsAt }), 0)
    expect((await olive.get('/sell')).body).to.include(`<option value="${zeroHash}"`)
    const fields = { cooperative: 'Hill', consent: 'forms', payer: 'members', cover: zeroHash }
    await sell(await finish(olive.upload('/sell', 'hill.csv', ROWS.join('\n').replace('East', 'West'), fields)))
    await office.settle()
    expect([office.pools.covers(), office.pools.covers(WEST)]).to.deep.equal([[4000], [2000]])
  })

  it('sells nothing but what the officer saw, and once after a double click', async () => {
    const first = await upload(ROWS)
    expect(first.body).to.include('300 KES').and.include('600 KES if the token falls 10 %').and.not.include('<b>K')
    const second = await sell(first, { 'cell.2.amount': '3000' })
    expect(second.body).to.include('Nothing is sold yet').and.include('350 KES')
    expect((await sell(first)).body).to.include('changed on another page')
    await office.settle()
    expect(office.pawapay.wallet.entries).to.deep.equal([])
    await Promise.all([sell(second), sell(second)])
    await office.settle()
    await sell(second)
    await office.settle()
    expect([AMINA, BEN].map(office.moves)).to.deep.equal([[150], [200]])
    expect(office.pools.covers()).to.deep.equal([3000, 4000])
  })

  it('keeps a list open if the bridge fails during its sale', async () => {
    const preview = await upload(ROWS, 'cooperative')
    const { onCheck } = office.pools.state
    office.pools.state.onCheck = () => Promise.reject(tryAgainError('chain-unavailable', 'the chain is down'))
    expect((await sell(preview)).body).to.include('chain is down')
    expect((await olive.get('/')).body).to.include('Sell or discard 1 uploaded list')
    office.pools.state.onCheck = onCheck
    await sell(preview)
    await office.settle()
    expect(office.pools.covers()).to.deep.equal([2000, 4000])
    expect(office.moves(AMINA)).to.deep.equal([])
    expect((await olive.get('/')).body).not.to.include('uploaded list')
  })

  it('asks for a column that it does not know, and names one that it does not read', async () => {
    const asked = await upload(['id,name,phone,Where,Wanted', ...ROWS.slice(1)])
    expect(asked.body).to.include('Which column is which?')
    const read = await post('/sell/1/answers', { 'column.amount': 'Wanted' })
    expect(read.body)
      .to.match(/Where\S* is not read/)
      .and.not.include('--column')
    expect((await post('/sell/1/answers', { 'column.place': 'Where' })).body).to.include('Sell to 2 people')
  })

  it('moves or cancels a paid sale with a refund, and only raises a bought one', async () => {
    await sell(await upload(ROWS))
    await office.collect()
    expect((await post(`${policyPath(2)}/cancel`)).body).to.include('200 KES go back')
    await post(`${policyPath(1)}/change`, { place: 'West', sum: '1,000' })
    await office.settle()
    expect((await post(`${policyPath(1)}/check`, { sum: '9000' })).body).to.include('400 KES, to insure 8,000 KES')
    for (const sum of ['500', '0', 'much', ''])
      expect((await post(`${policyPath(1)}/change`, { sum })).statusCode).to.equal(409)
    expect((await post(`${policyPath(1)}/cancel`)).body).to.include('cannot be cancelled')
    await office.settle()
    expect([office.pools.covers(), office.pools.covers(WEST)]).to.deep.equal([[], [1000]])
    expect(office.moves(AMINA)).to.have.members([100, -100, 50])
    expect(office.moves(BEN)).to.deep.equal([200, -200])
  })

  it('asks a corrected number after the first had no money', async () => {
    await sell(await upload([HEADER, '2,Ben Mulwa,0723456049,East,4000']))
    await office.settle()
    expect((await olive.get('/policies')).body).to.include('Not insured (1)')
    expect((await post(`${policyPath(2)}/check`, { phone: BEN })).body).to.include('asked for 200 KES')
    await post(`${policyPath(2)}/change`, { phone: BEN })
    await office.settle()
    expect([office.moves(BEN), office.pools.covers()]).to.deep.equal([[200], [4000]])
  })

  it('lets only officers act, shows auditors and the log no number, and erases the upload with a member', async () => {
    const held = await sell(await upload([...ROWS, `3,Cora Mulwa,${BEN},East,1000`]))
    expect(held.body).to.include('Held (2)')
    const auditor = await desk.logIn('Aud', 'auditor')
    expect((await auditor.get('/policies?show=held')).body)
      .to.include('Cora')
      .and.not.include(BEN.slice(1))
    for (const browser of [auditor, await desk.logIn('Mark', 'approver')])
      for (const { method, url } of desk.routes.filter(({ url }) => /^\/(sell|policies\/)/.test(url))) {
        const answer = await browser[method === 'POST' ? 'post' : 'get'](url.replace(':id', '1'))
        expect(answer.statusCode, url).to.equal(403)
      }
    const log = readLog(office.store, { who: '', kind: '' }, 100).map(({ what }) => what)
    expect(log.join())
      .to.include('sold list 1')
      .and.not.match(/Amina|Mulwa|712000/)
    const vault = openVault(office.vault.folder, office.vault.keyFile)
    eraseFromRegister(office.store, vault, { person: 'hill::1', isTrial: false, scrub() {} })
    expect((await olive.get('/sell/1')).statusCode).to.equal(404)
  })
})

describe("a desk's job", () => {
  it('goes on after its page has stopped waiting, and is not started twice', async () => {
    const jobs = createJobs<string>(60_000)
    const { promise, resolve } = Promise.withResolvers<string>()
    const job = jobs.start(1, 'a', () => promise)
    expect(await jobs.wait(job, 0)).to.equal(undefined)
    expect(jobs.start(1, 'a', () => expect.fail())).to.equal(job)
    resolve('sold')
    expect(await jobs.wait(job, 60_000)).to.equal('sold')
  })
})
