import { readLog } from '@nexus/payments/desk/access-log'
import { inviteFirstAdministrator, inviteFromTerminal } from '@nexus/payments/desk/team'
import { hasLogins, type Role } from '@nexus/payments/store/approvers'
import { openLedger } from '@nexus/payments/store/ledger'
import { shareLedger } from '@nexus/payments/store/shared-ledger'
import type { Store } from '@nexus/runtime/database/sqlite'
import { expect } from 'chai'
import { openDesk, PASSWORD, type TestBrowser, type TestDesk } from './desk-world.ts'
import { programme } from './programme-world.ts'

const MINUTE_MS = 60_000

/** Who may use each route. A new route fails the test until it is here. */
const ALLOWED: Readonly<Record<string, string>> = {
  'officer approver auditor administrator': 'GET /, GET /team, POST /team/:id/confirm, GET /rules',
  'officer approver auditor': `GET /imports/:id, GET /imports/:id/approve, GET /people/:id, GET /imports/:id/send, GET /imports/:id/follow,
    POST /imports/:id/follow, GET /payments/:id, GET /payees/:id, GET /decisions, GET /imports/:id/report, GET /imports/:id/report-file,
    GET /payouts, GET /payouts/:id, GET /payouts/:id/left-out, GET /failed-payouts, GET /register, POST /register,
    GET /policies, GET /farmers, POST /farmers, GET /farmers/:id, GET /complaints, GET /complaints/:id,
    GET /months, GET /months/:id, GET /months/:id/file, GET /schedules/:id`,
  'approver auditor administrator': 'GET /log, GET /log.csv',
  'officer approver':
    'POST /imports/:id/screen, POST /imports/:id/withdraw, GET /payouts/:id/requests, GET /payee-changes, POST /payee-changes/:id/decline, GET /decisions/:id/requests, POST /decisions/:id/sign, POST /decisions/:id/drop',
  approver:
    'GET /payee-changes/:id/requests, POST /payee-changes/:id/sign, POST /approve/:id, POST /reject/:id, POST /refuse/:id, POST /imports/:id/sanctions, POST /payments/:id/answer, POST /payouts/:id/approve, POST /payouts/:id/open, POST /imports/:id/cash/release',
  administrator: 'POST /team/invite, POST /team/end, POST /rules',
}
const OFFICERS =
  /^\w+ \/(sell|policies|complaints|months|lists|payees|payouts|register|sealing|rates|payments\/:id\/propose|imports\/:id\/(cash|send|files?|refresh|reply|refused|texts|rate|fees))\b/
const OPEN = /^\/(join\/:secret|sign-in|sign-out|style\.css)$/

describe('access to the desk (long)', () => {
  let ledger: Store
  let desk: TestDesk
  beforeEach(() => {
    ledger = openLedger(null)
    desk = openDesk(ledger)
  })
  afterEach(async () => {
    await desk.server.close()
    ledger.close()
  })
  const logged = (kind: string) => readLog(ledger, { who: '', kind }, 1_000).map(({ who, what }) => `${who} ${what}`)
  const linkFor = async (administrator: TestBrowser, name: string, role: Role) =>
    /\/join\/[\w-]+/.exec((await administrator.post('/team/invite', { name, role })).body)?.[0] ?? expect.fail(name)
  const loginNumber = (name: string) =>
    ledger.get<{ number: number }>('SELECT number FROM approvers WHERE name = ? AND until IS NULL', name)?.number

  it('opens each route only to its roles, and takes only its own forms (INV-PAY-31)', async () => {
    programme(ledger).add(['1,0712345021,10'])
    const roles = ['officer', 'approver', 'auditor', 'administrator'] as const
    const browsers = await Promise.all(roles.map(role => desk.logIn(`The ${role}`, role)))
    const routes = desk.routes.filter(({ method, url }) => method !== 'HEAD' && !OPEN.test(url))
    expect(routes).to.have.length.above(40)
    for (const { method, url } of routes) {
      const route = `${method} ${url}`
      const listed = Object.keys(ALLOWED).find(who => ALLOWED[who]?.split(/,\s+/).includes(route))
      const allowed = (listed ?? (OFFICERS.test(route) ? 'officer' : expect.fail(route))).split(' ')
      const ask = (browser: TestBrowser, fields = {}) =>
        method === 'GET' ? browser.get(url.replace(':id', '1')) : browser.post(url.replace(':id', '1'), fields)
      expect((await ask(desk.newBrowser())).statusCode, route).to.equal(401)
      for (const [n, browser] of browsers.entries()) {
        if (method === 'POST') expect((await ask(browser, { proof: 'other' })).statusCode, route).to.equal(401)
        const { statusCode } = await ask(browser)
        expect(statusCode, `${route} as ${roles[n]}`).to.be.oneOf(
          allowed.includes(`${roles[n]}`) ? [200, 404, 409] : [403],
        )
      }
    }
    expect(logged('denied')).to.include('The auditor tried POST /approve/1')
  })

  it('has one link for the first administrator, until there is one', async () => {
    const [stale, secret] = [inviteFirstAdministrator(ledger, desk.now()), inviteFirstAdministrator(ledger, desk.now())]
    const browser = desk.newBrowser()
    expect((await browser.get(`/join/${stale}`)).statusCode).to.equal(410)
    await desk.logIn('Peter', 'approver')
    const join = (fields: Record<string, string>, headers = {}) => browser.post(`/join/${secret}`, fields, headers)
    expect((await join({ name: 'Ada' })).body).to.contain('Choose a password.')
    expect((await join({ name: 'Ada', password: 'short' })).body).to.contain('at least 12 characters')
    expect((await join({ name: 'peter', password: PASSWORD })).body).to.contain('has a login already')
    expect((await join({ name: 'Ada', password: PASSWORD }, { 'sec-fetch-site': 'cross-site' })).statusCode).to.equal(
      401,
    )
    expect((await join({ name: 'Ada', password: PASSWORD })).body).to.contain('Invite someone')
    expect(inviteFirstAdministrator(ledger, desk.now())).to.equal(null)
  })

  it('keeps an administrator from using a second login alone (INV-PAY-30)', async () => {
    const ada = await desk.logIn('Ada', 'administrator')
    const [olive, puppet] = [desk.newBrowser(), desk.newBrowser()]
    const password = { password: PASSWORD }
    const [first, second] = [await linkFor(ada, 'Olive', 'officer'), await linkFor(ada, 'Peter', 'approver')]
    expect((await ada.post(second, password)).body).to.contain('has the login of Ada')
    expect((await olive.post(first, password)).statusCode).to.equal(200)
    expect((await puppet.post(second, password)).body).to.contain('A colleague must confirm you')
    programme(ledger).add(['1,0712345021,10'])
    const confirm = `/team/${loginNumber('Peter')}/confirm`
    for (const [browser, url, status] of [
      [puppet, '/approve/1', 403],
      [puppet, confirm, 403],
      [ada, confirm, 409],
    ] as const)
      expect((await browser.post(url)).statusCode, url).to.equal(status)
    for (const name of ['ada', 'Ad\u200ba', 'Terminal'])
      expect((await ada.post('/team/invite', { name, role: 'approver' })).statusCode, name).to.equal(409)
    expect((await olive.get('/')).body)
      .to.contain('Is this really <bdi>Peter')
      .and.contain('tried to use the link of Peter')
    await olive.post(confirm)
    expect((await puppet.get('/')).statusCode).to.equal(200)

    // Ending everybody's access does not bring back the start, when nobody could confirm.
    for (const person of ['Olive', 'Peter']) await ada.post('/team/end', { person })
    expect((await olive.get('/')).statusCode).to.equal(401)
    expect((await olive.post(await linkFor(ada, 'Paula', 'approver'), password)).statusCode).to.equal(403)
    expect(logged('team')[0]).to.equal('Paula joined as approver, in the browser that Olive had used')
    expect((await ada.post('/team/end', { person: 'Ada' })).statusCode).to.equal(409)
  })

  it("keeps a person's role when the terminal makes a new link", async () => {
    await desk.logIn('Olive', 'officer')
    const browser = desk.newBrowser()
    const { body } = await browser.post(`/join/${inviteFromTerminal(ledger, 'olive', undefined, desk.now())}`)
    expect([body.includes('Upload a list'), hasLogins(ledger)]).to.deep.equal([true, true])
    expect(logged('team')).to.include('terminal invited olive as officer')
  })

  it('ends sessions, and pauses after five wrong passwords', async () => {
    const olive = await desk.logIn('Olive', 'officer', { password: PASSWORD })
    const statusAfter = async (minutes: number) => {
      desk.clock.ms += minutes * MINUTE_MS
      return (await olive.get('/team')).statusCode
    }
    const signIn = async (password: string) => (await olive.post('/sign-in', { password })).statusCode
    expect([await statusAfter(29), await statusAfter(29), await statusAfter(31)]).to.deep.equal([200, 200, 401])
    const guesses = await Promise.all(['1', '2', '3', '4', '5', '6'].map(signIn))
    expect([...guesses.sort(), await signIn(PASSWORD)]).to.deep.equal([401, 401, 401, 401, 401, 429, 429])
    desk.clock.ms += 14 * MINUTE_MS
    expect(await signIn(PASSWORD), 'after 14 minutes').to.equal(429)
    desk.clock.ms += MINUTE_MS
    expect(await signIn(PASSWORD)).to.equal(200)
    for (let n = 0; n < 24; n++) expect(await statusAfter(29.9)).to.equal(200)
    expect(await statusAfter(5), 'after twelve hours').to.equal(401)
    await signIn(PASSWORD)
    expect((await olive.post('/sign-out')).statusCode).to.equal(401)
    expect(logged('denied')).to.include('Olive entered too many wrong passwords')
  })

  it('holds the ledger only while work is under way', async () => {
    const events: string[] = []
    const withLedger = shareLedger(() => {
      events.push('open')
      return { ...ledger, close: () => void events.push('close') }
    })
    const { promise, resolve } = Promise.withResolvers<void>()
    const slow = withLedger(() => promise)
    expect(() => withLedger(() => expect.fail('quick'))).to.throw('quick')
    expect(events).to.deep.equal(['open'])
    resolve()
    await slow
    withLedger(() => {})
    expect(events).to.deep.equal(['open', 'close', 'open', 'close'])
  })
})
