import { readTemplate } from '@nexus/payments/formats/template'
import { readPeople } from '@nexus/payments/people/lists/people'
import { agentName, refuseDraft, refusedDrafts } from '@nexus/payments/store/agent-drafts'
import { endAccess, hasLogins, invite } from '@nexus/payments/store/approvers'
import { importOf, openLedger } from '@nexus/payments/store/ledger'
import { importPeople } from '@nexus/payments/transfers/import'
import { approve, send } from '@nexus/payments/transfers/send'
import type { Store } from '@nexus/runtime/database/sqlite'
import { createServer, type FastifyInstance } from '@nexus/runtime/http/server'
import { silentLog } from '@nexus/runtime/service/log'
import { createMetrics } from '@nexus/runtime/service/metrics'
import { expect } from 'chai'
import { addDesk } from '../../../services/payments/src/desk/desk.ts'

const DAY_MS = 86_400_000

describe('the page on which people approve payments', () => {
  let ledger: Store
  let server: FastifyInstance
  let now = Date.parse('2026-05-04T08:00:00Z')
  const time = () => new Date(now).toISOString()
  const template = readTemplate('mobile-money')
  const add = (purpose: string, rows: readonly string[], agent?: string) => {
    const read = readPeople(Buffer.from(['id,name,phone,amount', ...rows].join('\n')), template)
    const who = agent === undefined ? { by: 'officer' } : { by: agentName(agent), isAgent: true }
    const about = { template, purpose, isPurposeGiven: true, file: 'list.csv', at: time(), retry: false, ...who }
    return importPeople(ledger, { ...read, ...about }).number ?? expect.fail()
  }
  beforeEach(() => {
    ledger = openLedger(null)
    server = createServer(silentLog, createMetrics('test'), {
      ...{ mostBodyBytes: 10_000, requestTimeoutMs: 60_000, mostConnections: 9, readiness: () => ({ ready: true }) },
    })
    addDesk(server, { withLedger: work => work(ledger), now: time })
  })
  afterEach(async () => {
    await server.close()
    ledger.close()
  })

  const get = (url: string, cookie = '') => server.inject({ url, headers: { cookie } })
  const post = (url: string, cookie = '', payload = '') =>
    server.inject({
      ...{ method: 'POST', url, payload },
      headers: { cookie, 'content-type': 'application/x-www-form-urlencoded' },
    })
  const logIn = async (name: string): Promise<string> => {
    const joined = await post(`/join/${invite(ledger, name, time())}`)
    expect([joined.statusCode, joined.headers.location]).to.deep.equal([303, '/'])
    const cookie = `${joined.headers['set-cookie']}`
    expect(cookie).to.contain('HttpOnly').and.contain('SameSite=Lax')
    return cookie.split(';')[0] ?? ''
  }
  const proofIn = (page: string) => `proof=${/name="proof" value="(\w+)"/.exec(page)?.[1]}`

  it('shows the second person whom they pay, and approves in their name (INV-PAY-8)', async () => {
    approve(ledger, add('March', ['1,Ann,0712345001,10', '2,Ben,0712345002,10']), 'manager', time())
    const number = add('April', ['1,<b>Ann</b>,0712345001,10', '2,Ben,0712345099,10.50'])
    const cookie = await logIn('manager')
    const { body, headers } = await get('/', cookie)
    expect(headers['content-security-policy']).to.contain("default-src 'none'")
    expect(body).to.contain('April: 2 people, 20.50 KES').and.contain('+254712345099').and.contain('&lt;b&gt;Ann')
    expect(body).to.contain('another number than +254712345002 in import 1')
    expect(body, 'a number that has not changed').to.contain('+254712345001')
    expect((await get(`/people/${number}`, cookie)).body).to.match(/^3,Ben,.*254712345099,10.50,another number/m)

    expect((await post(`/approve/${number}`, cookie)).statusCode, 'a form of another page').to.equal(401)
    expect((await post(`/approve/${number}`, cookie, 'proof=undefined')).statusCode).to.equal(401)
    expect(importOf(ledger, number).approvedAt).to.equal(null)
    // Ann gets the amount of March again, so only the page with the whole list has the button.
    expect(body).to.contain('This may pay people twice').and.not.contain('name="proof"')
    const proof = proofIn((await get(`/imports/${number}/approve`, cookie)).body)
    expect((await post(`/approve/${number}`, cookie, proof)).statusCode).to.equal(303)
    expect(importOf(ledger, number).approvedBy).to.equal('manager')
    expect((await post(`/approve/${number}`, cookie, proof)).body).to.contain('is approved already')
  })

  it('refuses the person who imported the list', async () => {
    const number = add('April', ['1,Ann,0712345001,10'])
    const cookie = await logIn('Officer')
    const answer = await post(`/approve/${number}`, cookie, proofIn((await get('/', cookie)).body))
    expect([answer.statusCode, importOf(ledger, number).approvedAt]).to.deep.equal([409, null])
    expect(answer.body).to.contain('somebody else')
  })

  it('lets two people approve what an AI agent prepared, or one refuse it (INV-PAY-9)', async () => {
    const [first, second] = [await logIn('manager'), await logIn('treasurer')]
    const press = async (answer: string, number: number, cookie: string) =>
      (await post(`/${answer}/${number}`, cookie, proofIn((await get('/', cookie)).body))).statusCode
    const number = add('April', ['1,Ann,0712345001,10'], 'Helper')
    expect((await get('/', first)).body).to.contain('AI agent Helper prepared this. Two people')
    expect(() => approve(ledger, number, 'AI agent  helper', time())).to.throw('somebody else')
    expect(await press('approve', number, first)).to.equal(303)
    expect(importOf(ledger, number)).to.include({ importedBy: 'manager', approvedAt: null })
    expect(() => send(ledger, number, time())).to.throw('needs a second person')
    expect(await press('approve', number, first), 'the same person again').to.equal(409)
    // After a person has looked at it, the agent cannot put another list in its place.
    expect(() => add('April', ['1,Ann,0712345666,10'], 'Helper')).to.throw('in the hands of people')
    expect(await press('approve', number, second)).to.equal(303)
    expect(importOf(ledger, number)).to.include({ importedBy: 'manager', approvedBy: 'treasurer' })

    const changed = add('May', ['1,Ann,0712345001,10'], 'Helper')
    const { body } = await get('/', first)
    const other = add('May', ['1,Ann,0712345001,9999'], 'Helper')
    expect((await post(`/approve/${changed}`, first, proofIn(body))).body).to.contain('was replaced')
    expect(await press('refuse', other, first)).to.equal(303)
    expect(importOf(ledger, other)).to.include({ approvedAt: null, refusedBy: 'manager' })
    expect(refusedDrafts(ledger, agentName('Helper'), time())).to.equal(1)
    const own = add('June', ['1,Ann,0712345001,10'])
    expect(() => add('June', ['1,Ann,0712345666,10'], 'Helper')).to.throw('in the hands of people')
    expect(() => refuseDraft(ledger, own, 'manager', time())).to.throw('no draft')
  })

  it('gives a link to one browser only, which whoever made the link cannot use any more', async () => {
    const secret = invite(ledger, 'manager', time())
    for (let look = 0; look < 2; look++) expect((await get(`/join/${secret}`)).body).to.contain('I am manager')
    expect(hasLogins(ledger)).to.equal(false)
    expect((await post(`/join/${secret}`)).statusCode).to.equal(303)
    expect(hasLogins(ledger)).to.equal(true)
    expect((await post(`/join/${secret}`)).statusCode).to.equal(410)
    expect((await get(`/join/${secret}`)).body).to.contain('say so at once')
    expect((await get('/', `nexus-pay=${secret}`)).statusCode).to.equal(401)

    const late = invite(ledger, 'treasurer', time())
    now += 8 * DAY_MS
    expect((await post(`/join/${late}`)).statusCode).to.equal(410)
  })

  it('shows nothing to others, also to those whose access ended', async () => {
    const number = add('April', ['1,Ann,0712345001,10'])
    const first = await logIn('manager')
    const second = await logIn('manager') // on a new phone
    expect((await get('/', first)).statusCode).to.equal(401)
    expect((await get('/', second)).statusCode).to.equal(200)
    expect(endAccess(ledger, 'Manager ', time())).to.equal(1)
    for (const cookie of ['', 'nexus-pay=', 'nexus-pay=x', second])
      for (const url of ['/', `/people/${number}`]) {
        const { statusCode, body } = await get(url, cookie)
        expect([statusCode, body.includes('Ann')], `${url} ${cookie}`).to.deep.equal([401, false])
      }
  })
})
