import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { languageOf, smsLanguages } from '@nexus/kit/sms-languages'
import { outboxMigrations, sendAll, writeAll } from '@nexus/payments/store/outbox'
import { serveSmsGateway } from '@nexus/practice/sandbox/sms-gateway'
import { openStore, type Store } from '@nexus/runtime/database/sqlite'
import { type Delivery, httpGateway, readGateway, type Sms } from '@nexus/runtime/notify/sms'
import { readReply } from '@nexus/runtime/notify/sms-replies'
import { expect } from 'chai'
import { type SmsEvent, smsText } from '../../../../services/payments/src/formats/sms/text.ts'

const LINK = 'https://pay.example.org/#/r/1GN5S8K2M1XYT'
const events: SmsEvent[] = ['sent', 'late', 'paid', 'returned']
const amountIn = (language: string) => (['fr', 'es', 'pt'].includes(language) ? '64 500,50 KES' : '64,500.50 KES')

describe('a text message about a payment', () => {
  let folder: string
  let store: Store
  let gateway: Awaited<ReturnType<typeof serveSmsGateway>>
  before(async () => {
    folder = mkdtempSync(path.join(tmpdir(), 'nexus-sms-'))
    gateway = await serveSmsGateway(folder, 0)
  })
  beforeEach(() => {
    rmSync(path.join(folder, 'phones.jsonl'), { force: true })
    store = openStore(':memory:', outboxMigrations)
  })
  afterEach(() => store.close())
  after(async () => {
    await gateway.close()
    rmSync(folder, { recursive: true })
  })

  const settings = (over: object = {}) => {
    const file = path.join(folder, 'gateway.json')
    const form = { to: '{phone}', text: '{text}', from: 'RELIEF' }
    writeFileSync(file, JSON.stringify({ title: 'practice', url: gateway.url, form, accepted: 'accepted', ...over }))
    return readGateway(file)
  }
  const to = (ending: string): Sms => ({
    id: `order-${ending}:paid`,
    phone: `+2547123456${ending}`,
    text: '€ & {phone}',
  })
  const arrived = () =>
    readFileSync(path.join(folder, 'phones.jsonl'), 'utf8')
      .trim()
      .split('\n')
      .map(line => JSON.parse(line) as { to: string; text: string })

  it('fits into one SMS in each language, and only Arabic and Amharic need other letters than those of GSM', () => {
    // GSM 03.38 without the letters that count twice, as the standard's table has it, column by column
    const gsm =
      /^[@Δ 0¡P¿p£_!1AQaq$Φ"2BRbr¥Γ#3CScsèΛ¤4DTdtéΩ%5EUeuùΠ&6FVfvìΨ'7GWgwòΣ(8HXhxÇΘ)9IYiy\nΞ*:JZjzØ+;KÄkäøÆ,<LÖlö\ræ\-=MÑmñÅß.>NÜnüåÉ/?O§oà]+$/
    const hasOtherLetters = (language: string) => ['ar', 'am'].includes(language)
    for (const language of smsLanguages)
      for (const event of events) {
        const text = smsText(language, event, '64,500.50 KES', LINK)
        expect(text).to.contain(amountIn(language)).and.to.contain(LINK)
        expect(gsm.test(text), text).to.equal(!hasOtherLetters(language))
        expect(text.length).to.be.at.most(hasOtherLetters(language) ? 70 : 160)
      }
    expect(() => smsText('ar', 'paid', '64,500.50 KES', `${LINK}${'0'.repeat(20)}`)).to.throw('shorter address')
    const sender = { payer: 'Example Relief', ask: '0800 720 600' }
    for (const language of smsLanguages)
      for (const event of events) {
        const text = smsText(language, event, '64,500.50 KES', LINK, sender)
        for (const part of [amountIn(language), ...Object.values(sender)]) expect(text).to.contain(part)
        expect(gsm.test(text), text).to.equal(!hasOtherLetters(language))
        expect(text.length).to.be.at.most(hasOtherLetters(language) ? 70 : 160)
      }
    expect(['Anglais', 'arabe'].map(languageOf)).to.deep.equal(['en', 'ar'])
    expect(['Kiswahili', 'fr-SN', 'العربية', 'Dholuo'].map(languageOf)).to.deep.equal(['sw', 'fr', 'ar', undefined])
  })

  it('is sent once, whatever the gateway answers', async () => {
    const all = ['10', '01', '02', '03', '11'].map(to)
    const deliver = httpGateway(settings(), {})
    expect(await sendAll(store, all, deliver, false)).to.deep.equal({ sent: 2, refused: 2, unknown: 1, left: 0 })
    expect(await sendAll(store, all, deliver, false)).to.deep.equal({ sent: 0, refused: 0, unknown: 0, left: 0 })
    expect(arrived().map(({ to: phone }) => phone.slice(-2))).to.deep.equal(['10', '03', '11'])
    expect(arrived()[0]?.text).to.equal('€ & {phone}')
  })

  it('waits while the gateway is busy or cannot be reached', async () => {
    const all = ['04', '10'].map(to)
    const deliver = httpGateway(settings({ form: undefined, json: { to: '{digits}', text: '{text}' } }), {})
    expect(await sendAll(store, all, deliver, false)).to.deep.equal({ sent: 0, refused: 0, unknown: 0, left: 2 })
    expect((await sendAll(store, all, deliver, false)).sent).to.equal(2)
    const closed = await serveSmsGateway(folder, 0)
    await closed.close()
    const unreachable = httpGateway(settings({ url: closed.url }), {})
    expect((await sendAll(store, [to('12')], unreachable, false)).left).to.equal(1)
  })

  const dialects = [
    ['a gateway that answers in words', '/messages', { to: '{phone}', text: '{text}' }, 'accepted'],
    ["Africa's Talking", '/version1/messaging', { to: '{phone}', message: '{text}' }, 'Sent to'],
    ['Vonage', '/sms/json', { to: '{phone}', text: '{text}' }, undefined],
    ['Twilio', '/2010-04-01/Accounts/AC0/Messages.json', { To: '{phone}', Body: '{text}' }, undefined],
  ] as const
  for (const [n, [name, route, form, accepted]] of dialects.entries())
    it(`outlasts no credit, throttling and a missing route at ${name}`, async () => {
      const problems: string[] = []
      const url = new URL(route, gateway.url).href
      const deliver = httpGateway(settings({ url, form, accepted }), {}, problem => problems.push(problem))
      const all = ['20', '10', '01', '02', '04'].map(ending => to(`${n}${ending}`))
      const pass = () => sendAll(store, all, deliver, false)
      gateway.account.hasCredit = false
      const withoutCredit = await pass()
      gateway.account.hasCredit = true
      expect(withoutCredit).to.deep.equal({ sent: 0, refused: 0, unknown: 0, left: 5 })
      expect(problems[0]).to.contain('credit')
      gateway.account.unroutable.add(to(`${n}20`).phone)
      expect(await pass()).to.deep.equal({ sent: 1, refused: 2, unknown: 0, left: 2 })
      gateway.account.unroutable.clear()
      expect(await pass()).to.deep.equal({ sent: 2, refused: 0, unknown: 0, left: 0 })
      expect(arrived().map(({ to: phone }) => phone.slice(-2))).to.deep.equal(['10', '20', '04'])
    })

  it('is given up only if the reply is about the number', () => {
    const texts = { accepted: 'OK', later: ['ERR 106'], refused: ['ERR 103'] }
    const xml = '<SMSMessageData><Recipients><Recipient><statusCode>405</statusCode></Recipient></Recipients>'
    const cases: [number, string, Delivery][] = [
      [201, xml, 'unsent'],
      [201, '{"SMSMessageData":{"Recipients":[{"statusCode":409,"number":"+2348030000000"}]}}', 'deferred'],
      [201, '{"SMSMessageData":{"Recipients":[{"statusCode":409,"number":"+254711234000"}]}}', 'refused'],
      [201, '{"SMSMessageData":{"Message":"InvalidSenderId","Recipients":[]}}', 'unsent'],
      [200, '{"messages": [{"status": "0"}, {"status": "9"}], "message-count": "2"}', 'unsent'],
      [200, 'error_credit', 'unsent'],
      [200, 'ERR 106', 'unsent'],
      [200, 'ERR 103', 'refused'],
      [200, 'ERR 999', 'unknown'],
      [200, 'OK, low balance', 'sent'],
      [302, '', 'unsent'],
      [401, '', 'unsent'],
      [402, '', 'unsent'],
      [403, 'IP blacklisted', 'unsent'],
      [400, 'invalid number of the sender', 'deferred'],
      [422, '', 'deferred'],
      [502, 'try again', 'unknown'],
    ]
    for (const [status, body, expected] of cases)
      expect(readReply(status, body, texts).delivery, `${status} ${body}`).to.equal(expected)
  })

  it("is final for Twilio's landlines and short codes, and waits for a sender of the account", () => {
    const replyTo = (code: number, message: string) =>
      readReply(
        400,
        JSON.stringify({ code, message, more_info: `https://www.twilio.com/docs/errors/${code}`, status: 400 }),
        {},
      )
    expect(replyTo(21_635, "'To' number cannot be a landline")).to.deep.equal({ delivery: 'refused' })
    expect(replyTo(21_265, "'To' number cannot be a Short Code")).to.deep.equal({ delivery: 'refused' })
    expect(replyTo(21_659, "'From' is not a Twilio phone number or Short Code country mismatch")).to.deep.equal({
      delivery: 'unsent',
      problem: 'the gateway does not accept the sender ID',
    })
  })

  it('is not sent if the gateway names no recipient', () => {
    const body = '{"SMSMessageData":{"Message":"Sent to 0/1 Total Cost: 0","Recipients":[]}}'
    expect(readReply(201, body, {}).delivery).to.equal('deferred')
  })

  it('is sent once by two senders with one database', async () => {
    const deliver = httpGateway(settings(), {})
    const all = ['10', '11', '12'].map(to)
    await Promise.all([sendAll(store, all, deliver, false), sendAll(store, all, deliver, false)])
    expect(arrived()).to.have.length(3)
  })

  it('is in one table, also if the program was stopped before the table was written', async () => {
    const file = path.join(folder, 'messages.csv')
    const stopped = writeAll(store, [to('10')], file, () => Promise.reject(new Error('stopped')))
    expect(await stopped.catch((error: Error) => error.message)).to.equal('stopped')
    const written: string[] = []
    const write = async (messages: readonly Sms[]) => void written.push(...messages.map(({ id }) => id))
    await writeAll(store, [to('10'), to('11')], file, write)
    await writeAll(store, [to('10'), to('11')], `${file}.2`, write)
    expect(written).to.deep.equal([to('10').id, to('11').id])
  })

  it('goes only to gateways that keep numbers secret, and with their key', () => {
    expect(() => settings({ url: 'http://sms.example.org' })).to.throw('https://')
    expect(() => httpGateway(settings({ headers: { key: '{SMS_KEY}' } }), {})).to.throw('SMS_KEY')
  })
})
