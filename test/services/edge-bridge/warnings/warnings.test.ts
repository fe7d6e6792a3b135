import { generateKeyPairSync } from 'node:crypto'
import { once } from 'node:events'
import { readFileSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import path from 'node:path'
import { text as readText } from 'node:stream/consumers'
import { readBridgeConfig } from '@nexus/edge-bridge/config'
import { examine } from '@nexus/edge-bridge/doctor'
import { type Reason, signOrder } from '@nexus/edge-bridge/outputs/order'
import { readWarning } from '@nexus/edge-bridge/warnings/config'
import { partnerToken } from '@nexus/edge-bridge/warnings/routes'
import { signAnswer } from '@nexus/edge-bridge/warnings/warner'
import { publicKeyOf } from '@nexus/evidence/stations/signed/signature'
import { clearAlarm, listAlarms } from '@nexus/runtime/alarms/alarms'
import { freePorts } from '@nexus/runtime/http/ports'
import { expect } from 'chai'
import { eventually } from '../../../support/process.ts'
import { CHIEF, NURSE, openRiver, type River } from './river.ts'

const [CHIEF_PHONE, NURSE_PHONE] = ['+254712345620', '+254712345621']
const [ENGLISH, SWAHILI] = ['+254712345610', '+254712345611']

describe('A warning before a flood', () => {
  let river: River
  afterEach(async () => {
    await river.close()
    for (const { code, subject } of listAlarms()) clearAlarm(code, subject)
  })

  const open = async (change?: Parameters<typeof openRiver>[0]) => {
    river = await openRiver(change)
    await river.startReceiver()
  }
  /** All messages but those to the people who are asked, sorted. */
  const told = () =>
    river
      .phones()
      .filter(({ to }) => to !== CHIEF_PHONE && to !== NURSE_PHONE)
      .map(({ to, text }) => `${to} ${text}`)
      .sort()
  const waitFor = (what: string, isTrue: () => boolean | Promise<boolean>) =>
    eventually(what, async () => (await isTrue()) || undefined)
  /** A second passes each time, since what failed is tried again later. */
  const waitForSendings = (state: string, count: number) =>
    waitFor(`${count} sendings that are ${state}`, async () => {
      river.pass(1)
      const [warning] = await river.warnings()
      const found = warning?.sendings.filter(one => one.state === state) ?? []
      return found.reduce((sum, one) => sum + one.count, 0) === count
    })
  const feed = async (token = '') => (await fetch(`${river.url}/alerts${token}/feed.xml`)).text()

  it("tells a practice world's clock when all is sent, and who must answer", async () => {
    await open()
    await Promise.all([river.startVillage(), river.startSms()])
    await river.measure('ahero', '3.00')
    await river.measure('sondu', '4.20')
    const agenda = await eventually('an idle gateway', async () => {
      river.pass(1)
      const answer = JSON.parse(await (await fetch(`${river.url}/agenda`, { method: 'POST' })).text())
      return answer.pending.length === 0 ? answer : undefined
    })
    expect([told().length, (await river.sounded()).length, agenda.seenAt]).to.deep.equal([2, 1, river.now()])
    expect(agenda.notes).to.deep.equal(['"nyando" waits for a yes or no from The chief, by the link in a text'])
    expect((await fetch(`${river.villageUrl}/agenda`, { method: 'POST' })).status, 'a real gateway').to.equal(404)
  })

  it('sounds the siren and tells everybody at once, and sends the alert when a person says so', async () => {
    await open()
    await Promise.all([river.startVillage(), river.startSms()])
    await river.measure('ahero', '3.00')
    await river.measure('sondu', '4.20')
    await waitForSendings('sent', 4) // two people, the siren, and the chief who is asked
    expect(told()).to.deep.equal([`${ENGLISH} en: be ready`, `${SWAHILI} sw: be ready`])
    expect(await river.sounded()).to.have.length(1)
    expect(listAlarms().map(({ message }) => message)).to.include(
      'the warning "nyando" has begun: the page of the gauges shows who was asked, and what they said',
    )
    const partner = `/${partnerToken(river.key())}`
    expect(await feed(partner)).not.to.contain('<entry>')

    // the chief does not answer, so the nurse is asked
    river.pass(600)
    await waitFor('a question to the nurse', () => river.linkOf(NURSE_PHONE) !== undefined)
    const link = river.linkOf(NURSE_PHONE) ?? ''
    const page = await (await fetch(`${river.url}${link}`)).text()
    expect(page).to.contain('4.20 m').and.to.contain('The chief was asked').and.to.contain('action="yes"')
    expect(page, 'text stays text').to.contain('Flood &lt;b&gt;committee').and.not.to.contain('<b>')
    expect(await (await fetch(`${river.url}${link}/draft.xml`)).text()).to.contain('<status>Draft</status>')
    expect((await river.warnings())[0]?.state, 'opening the link decides nothing').to.equal('asking')
    expect((await river.post(`${link}/yes`)).status).to.equal(303)
    expect((await river.post(`${link}/yes`)).status).to.equal(303)
    await waitForSendings('sent', 8)
    expect(await river.sounded()).to.have.length(2)
    expect(told().filter(text => text.endsWith('go to the school'))).to.have.length(2)
    const alerts = await feed(partner)
    const [alertUrl = ''] = /http\S+\.1\.xml/.exec(alerts) ?? []
    const alert = await (await fetch(alertUrl)).text()
    expect(alert).to.contain('<scope>Restricted</scope>').and.to.contain('<status>Actual</status>')
    expect(await feed(), 'for the public').not.to.contain('<entry>')
    for (const other of ['', `/${'A'.repeat(partner.length - 1)}`])
      expect((await fetch(alertUrl.replace(partner, other))).status).to.equal(404)

    // it is prolonged while the water is high
    river.pass(3_600)
    await river.measure('ahero', '3.10')
    await river.measure('kibos', '3.60')
    await waitFor('an update', async () => (await feed(partner)).includes('.2.xml'))
    expect(await feed(partner)).not.to.contain('.1.xml')

    // the chief ends it with a signature
    const [warning] = await river.warnings()
    const signed = signAnswer({ warning: warning?.id ?? '0x', person: CHIEF, answer: 'over' }, river.chiefKey)
    expect((await river.post('/answers', { ...signed, person: NURSE })).status).to.equal(422)
    expect((await river.post('/answers', signed)).status).to.equal(200)
    await waitForSendings('sent', 10)
    expect(told().filter(text => text.endsWith('it is over'))).to.have.length(2)
    const [cancelUrl = ''] = /http\S+\.3\.xml/.exec(await feed(partner)) ?? []
    const cancel = await (await fetch(cancelUrl)).text()
    expect(cancel)
      .to.contain('<msgType>Cancel</msgType>')
      .and.to.match(/<references>\S+\.1,\S+ \S+\.2,\S+</)
    await river.post(`${river.linkOf(CHIEF_PHONE)}/yes`)
    expect((await river.warnings())[0]?.state).to.equal('cancelled')
    expect(await (await fetch(`${river.url}${link}`)).text()).to.contain('This warning has ended')
    const overview = await (await fetch(`${river.url}/`)).text()
    expect(overview).to.contain('The nurse said yes').and.to.contain('The chief ended the warning')
    expect(overview).not.to.contain('2547')
  })

  it('keeps what cannot be sent, once each, and ends it when the warning ends', async () => {
    await open()
    await river.measure('ahero', '3.00')
    await river.measure('sondu', '4.20')
    await waitForSendings('waiting', 4)
    river.pass(120)
    await Promise.all([river.startVillage(), river.startSms()])
    await waitForSendings('sent', 4)
    await river.stopReceiver()
    expect(told()).to.have.length(2)
    expect(await river.sounded()).to.have.length(1)
    await river.close()

    await open()
    await river.measure('ahero', '3.00')
    await river.measure('sondu', '4.20')
    await waitForSendings('waiting', 4)
    river.pass(7_200)
    await waitFor('the end of what waits', async () => {
      const [warning] = await river.warnings()
      return warning?.sendings.every(({ state }) => state === 'dropped') === true
    })
    await Promise.all([river.startVillage(), river.startSms()])
    await river.stopReceiver()
    expect(river.phones()).to.deep.equal([])
    expect(await river.sounded()).to.deep.equal([])
  })

  it('sounds the siren again if its power failed meanwhile', async () => {
    await open()
    await Promise.all([river.startVillage(), river.startSms()])
    await river.measure('ahero', '3.00')
    await river.measure('sondu', '4.20')
    await waitFor('the siren', async () => (await river.sounded()).length === 1)
    await river.stopVillage()
    await river.startVillage()
    await waitForSendings('sent', 4)
    expect(new Set(await river.sounded()).size).to.equal(2)
  })

  it('counts gauges that other owners collect', async () => {
    river = await openRiver()
    const other = await river.startOther()
    river.change({ receivers: [other] })
    await river.startReceiver()
    await river.measure('ahero', '3.00')
    await river.measure('kibos', '3.50', river.now(), other)
    await waitFor('a warning', async () => (await river.warnings()).length === 1)
  })

  it('calls only those gauges silent after its own outage that are', async () => {
    await open()
    const other = await river.startOther()
    await river.measure('ahero', '1.00')
    await river.measure('kibos', '1.00', river.now(), other)
    await river.stopReceiver()
    river.change({ receivers: [other] })
    await river.startReceiver()
    const readSources = async () => JSON.parse(await (await fetch(`${river.url}/sources`)).text())
    await waitFor('the reading of kibos', async () => (await readSources()).devices[2].lastReadingAt !== null)
    await river.stopReceiver()
    river.pass(86_400)
    await river.measure('kibos', '1.10', river.now(), other)

    const [port] = await freePorts(1)
    const inbox = createServer().listen(port, '127.0.0.1')
    const file = path.join(river.receiver, 'bridge.json')
    const alerts = { webhook: { url: `http://127.0.0.1:${port}` } }
    writeFileSync(file, JSON.stringify({ ...JSON.parse(readFileSync(file, 'utf8')), alerts }))
    const [[request, response]] = await Promise.all([once(inbox, 'request'), river.startReceiver()])
    const message = await readText(request)
    response.end()
    inbox.close()
    expect(message).to.include('ahero: no readings for 24 h').and.not.include('kibos')
  })

  it('sends a message a second time if the gateway gave no answer, and not a third time', async () => {
    river = await openRiver()
    writeFileSync(path.join(river.receiver, 'people.csv'), 'phone\n+254712345603\n+254712345601\nnone\n')
    const settings = path.join(river.receiver, 'sms.json')
    const written = JSON.parse(readFileSync(settings, 'utf8')) as object
    const plain = { json: { to: '{phone}', text: '{text}' }, knowsCopies: false }
    writeFileSync(settings, JSON.stringify({ ...written, ...plain }))
    await Promise.all([river.startReceiver(), river.startSms()])
    await river.measure('ahero', '3.00')
    await river.measure('sondu', '4.00')
    await waitForSendings('unknown', 1)
    expect(told()).to.deep.equal(['+254712345603 en: be ready', '+254712345603 en: be ready'])
    const [warning] = await river.warnings()
    expect(warning?.sendings).to.deep.include({ kind: 'sms', event: 'danger', state: 'refused', count: 1 })
    expect(listAlarms().map(({ message }) => message)).to.include(
      'nyando: 1 people cannot be warned: correct the phone in rows 4',
    )
  })

  it('that a forecast started tells nobody before a person does, and does not hide high water', async () => {
    await open()
    await Promise.all([river.startVillage(), river.startSms()])
    const feed = { registry: `0x${'1e'.repeat(20)}`, feedId: `0x${'fe'.repeat(32)}` } as const
    const reason = { kind: 'reading', chainId: 1, ...feed, sequence: 7, value: '1' } as const
    const order = { gateway: river.receiverKey, output: 'nyando', seconds: 1, expiresAt: river.now() + 60, reason }
    expect((await river.post('/orders', signOrder(order, river.key()))).status).to.equal(200)
    await waitForSendings('sent', 1)
    expect(told()).to.deep.equal([])
    const page = await fetch(`${river.url}${river.linkOf(CHIEF_PHONE)}`, { headers: { 'accept-language': 'sw-KE,en' } })
    expect(await page.text())
      .to.contain('Ndiyo, waonye wote')
      .and.to.contain('number 7')
    await river.measure('ahero', '3.00')
    await river.measure('sondu', '4.00')
    await waitFor('another warning', async () => (await river.warnings()).length === 2)
    await waitForSendings('sent', 4)
    expect(told()).to.have.length(2)
  })

  it('that an AI agent drafted tells nobody before a person does, and hides no forecast (INV-DEV-13)', async () => {
    const { privateKey: agent } = generateKeyPairSync('ec', { namedCurve: 'P-256' })
    await open({ agents: [publicKeyOf(agent)] })
    await Promise.all([river.startVillage(), river.startSms()])
    const order = { gateway: river.receiverKey, output: 'nyando', seconds: 1, expiresAt: river.now() + 60 }
    const draft = { kind: 'draft', at: river.now() } as const
    const send = async (reason: Reason) => (await river.post('/orders', signOrder({ ...order, reason }, agent))).status
    expect(await send({ kind: 'drill', at: river.now() })).to.equal(422)
    const feed = { registry: `0x${'1e'.repeat(20)}`, feedId: `0x${'fe'.repeat(32)}` } as const
    const reading = { kind: 'reading', chainId: 1, ...feed, sequence: 7, value: '1' } as const
    expect(await send(reading)).to.equal(422)
    expect(await send(draft)).to.equal(200)
    await waitForSendings('sent', 1)
    expect(told()).to.deep.equal([])
    expect(await (await fetch(`${river.url}${river.linkOf(CHIEF_PHONE)}`)).text()).to.contain('an AI agent; no gauge')
    await river.post(`${river.linkOf(CHIEF_PHONE)}/no`)
    expect(await send({ ...draft, at: river.now() + 1 })).to.equal(200)
    expect(await river.warnings(), 'after a no, nobody is asked again').to.have.length(1)
    await river.post('/orders', signOrder({ ...order, reason: reading }, river.key()))
    expect((await river.warnings()).map(({ state }) => state)).to.have.members(['asking', 'declined'])
    expect(await river.sounded()).to.deep.equal([])
  })

  it('has drills, which say that they are drills', async () => {
    await open({ sender: { id: 'floods@example.org', name: 'County', publicAuthority: 'Disaster Act' } })
    await Promise.all([river.startVillage(), river.startSms()])
    const order = {
      ...{ gateway: river.receiverKey, output: 'nyando', seconds: 1, expiresAt: river.now() + 60 },
      reason: { kind: 'drill', at: river.now() } as const,
    }
    expect((await river.post('/orders', signOrder(order, river.chiefKey))).status).to.equal(422)
    for (let i = 0; i < 2; i++)
      expect((await river.post('/orders', signOrder(order, river.key()))).status).to.equal(200)
    await waitForSendings('sent', 4)
    expect(told()).to.deep.equal([`${ENGLISH} DRILL: en: be ready`, `${SWAHILI} DRILL: sw: be ready`])
    await river.post(`${river.linkOf(CHIEF_PHONE)}/yes`)
    const [url = ''] = /http\S+\.1\.xml/.exec(await feed()) ?? []
    const alert = await (await fetch(url)).text()
    expect(alert).to.contain('<status>Exercise</status>').and.to.contain('<scope>Public</scope>')
  })

  it('is examined: people and sirens', async () => {
    river = await openRiver()
    const examined = async () => {
      const findings = await examine(readBridgeConfig(path.join(river.receiver, 'bridge.json')))
      return findings.filter(({ check }) => check === 'warning' || check === 'siren').map(({ state }) => state)
    }
    expect(await examined()).to.deep.equal(['good', 'unknown'])
    await river.startVillage()
    expect(await examined()).to.deep.equal(['good', 'good'])
    writeFileSync(path.join(river.receiver, 'people.csv'), 'name\nAchieng\n')
    river.change({ sirens: [{ gateway: river.villageUrl, key: river.receiverKey, output: 'siren' }] })
    expect(await examined()).to.deep.equal(['bad', 'bad'])
  })

  it('can have the messages of a plan for early action', async () => {
    river = await openRiver()
    const file = path.join(river.receiver, 'warning.json')
    const written = JSON.parse(readFileSync(file, 'utf8')) as { messages: object }
    const near = { ne: { headline: 'बाढी', text: 'विद्यालय जानुहोस्' } }
    const phases = [{ name: 'activation', when: 'flood', budget: '1 USD', payees: 'people.csv' }]
    const plan = { ...{ version: 1, name: 'Karnali', place: 'Chisapani', season: '06-01..09-30' }, phases }
    writeFileSync(
      path.join(river.receiver, 'plan.json'),
      JSON.stringify({ ...plan, sources: {}, conditions: {}, messages: { near } }),
    )
    const write = (name: string) =>
      writeFileSync(
        file,
        JSON.stringify({ ...written, plan: 'plan.json', messages: { ...written.messages, approved: name } }),
      )
    write('near')
    expect(readWarning(file).messages.approved).to.deep.equal(near)
    write('far')
    expect(() => readWarning(file)).to.throw('"far" is not among the messages')
  })

  it('is set up as the page about warnings shows', async () => {
    river = await openRiver()
    const [, example = ''] = /```json\n([\s\S]*?)```/.exec(readFileSync('docs/how-to/warnings.md', 'utf8')) ?? []
    const file = path.join(river.receiver, 'warning.json')
    writeFileSync(file, example)
    expect(readWarning(file)).to.include({ name: 'nyando', needed: 2, freshSeconds: 1_800, validSeconds: 43_200 })
  })
})
