import { once } from 'node:events'
import { createServer } from 'node:http'
import { compileWarning } from '@nexus/cover/playbooks/compile'
import { playbooksSchema } from '@nexus/cover/playbooks/schema'
import { DAY } from '@nexus/kit/time'
import { clearAlarm, listAlarms } from '@nexus/runtime/alarms/alarms'
import { freePorts } from '@nexus/runtime/http/ports'
import { expect } from 'chai'
import { createTableWatch } from '../../../../services/edge-bridge/src/warnings/table.ts'
import { eventually } from '../../../support/process.ts'
import { openRiver, type River } from './river.ts'

const NOW = Date.parse('2027-05-01T06:00:00Z') / 1_000
const CASES = { variable: 'cases', column: 'n', unit: 'cases', calendar: 'week', min: '0', max: '9000' }
const WEEKS = ['04-05', '04-12', '04-19', '04-26', '05-03', '05-10', '05-17']
const weekly = (...counts: (number | string)[]) =>
  `date,n\n${counts.map((count, n) => `2027-${WEEKS[n]},${count}\n`).join('')}`

describe('A published table', () => {
  let published: string | undefined
  let url: string
  let river: River | undefined
  const server = createServer((_, reply) => reply.writeHead(published === undefined ? 404 : 200).end(published))
  before(async () => {
    const [port] = await freePorts(1)
    await once(server.listen(port, '127.0.0.1'), 'listening')
    url = `http://127.0.0.1:${port}/flu.csv`
  })
  after(() => server.close())
  afterEach(async () => {
    await river?.close()
    river = undefined
    for (const { code, subject } of listAlarms()) clearAlarm(code, subject)
  })

  function compile(fields: object = {}, signal: object = CASES) {
    const message = { en: { headline: 'Flu', text: 'Flu' } }
    const messages = { danger: message, approved: message, over: message }
    const book = playbooksSchema.parse({
      packs: [],
      signals: { flu: { history: 'flu.csv', url, publisher: 'The ministry', ...signal } },
      playbooks: { alert: { kind: 'warning', signal: 'flu', levels: '800', messages, ...fields } },
    })
    return compileWarning(book, 'alert').table ?? expect.fail('it watches no table')
  }
  async function judge(text: string | undefined, table = compile(), now = NOW) {
    published = text
    const { reason, problem } = await createTableWatch(table)(now)
    return reason?.value ?? problem ?? 'calm'
  }
  async function start(fields: object = {}): Promise<River> {
    published = weekly(10, 20, 900)
    river = await openRiver({ gauges: {}, table: compile(fields) })
    await Promise.all([river.startSms(), river.startVillage()])
    await river.startReceiver()
    return river
  }
  const awaitWarnings = (town: River, count: number) =>
    eventually(`${count} warnings`, async () => {
      const all = await town.warnings()
      return all.length >= count ? all : undefined
    })

  it('is judged by its newest value, in the unit of its signal', async () => {
    expect(await judge(weekly(10, 900, 799))).to.equal('calm')
    expect(await judge(weekly(10, 20, 800, ''))).to.equal('800')
    expect(await judge(weekly(10, 20, 800), compile({ levels: '> 800' }))).to.equal('calm')
    expect(await judge(weekly(10, 20, 30, 40, 900)), 'a row of the future').to.equal('calm')
    const low = compile({ levels: '<= 12' }, { variable: 'level' })
    expect(await judge('Date;Level (cm)\n2027-04-29;1300\n2027-04-30;1150\n', low)).to.equal('11.5')
    expect(await judge('date,level (m)\n2027-04-29,13\n2027-04-30,7000\n', low)).to.include('the table')
  })

  it('is never calm when it is stale, impossible, gone or unreadable', async () => {
    expect(await judge(weekly(10, 20, 900), compile(), NOW + 8 * DAY)).to.equal('900')
    expect(await judge(weekly(10, 20, 900), compile(), NOW + 9 * DAY)).to.include('is stale')
    expect(await judge(weekly(10, 20, 9_001))).to.include('beyond the bounds')
    expect(await judge('')).to.include('has no value')
    for (const text of [undefined, '<html>Maintenance</html>', 'date,a,b\n2027-04-19,1,2\n'])
      expect(await judge(text)).to.include('cannot be read')
  })

  it('tells nobody before a person confirms, and raises an alarm once it is stale (INV-DEV-13)', async () => {
    const town = await start()
    const link = await eventually('the question', async () => town.linkOf('+254712345620'))
    expect(await (await fetch(`${town.url}${link}`)).text())
      .to.include('The ministry')
      .and.include('900 cases')
    expect((await town.warnings()).flatMap(({ sendings }) => sendings.map(({ event }) => event))).to.deep.equal(['ask'])
    await town.post(`${link}/yes`)
    await eventually('the text', async () => town.phones().find(({ text }) => text === 'en: go to the school'))
    await eventually('the siren', async () => (await town.sounded())[0])
    town.pass(DAY)
    await town.stopReceiver()
    await town.startReceiver()
    town.pass(30 * DAY)
    await eventually('the alarm', async () => listAlarms().find(({ message }) => message.includes('is stale')))
    expect(await town.warnings()).to.have.length(1)
  })

  it('that is trusted tells people once for each wave, and asks again at each report', async () => {
    const town = await start({ trustsPublisher: true })
    await eventually('the text', async () => town.phones().find(({ text }) => text === 'en: be ready'))
    published = weekly(10, 20, 900, 950)
    town.pass(7 * DAY)
    await awaitWarnings(town, 2)
    published = weekly(10, 20, 900, 950, 100, 820)
    town.pass(14 * DAY)
    const all = await awaitWarnings(town, 3)
    expect(all.map(({ state, sendings }) => [state, sendings.some(({ event }) => event === 'danger')])).to.deep.equal([
      ['asking', true],
      ['asking', false],
      ['asking', true],
    ])
  })
})
