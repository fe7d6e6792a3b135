import { readFileSync } from 'node:fs'
import { readCode } from '@nexus/payments/formats/cash/codes'
import { sealForPhone } from '@nexus/payments/transfers/cash/issue'
import type { LocalPlan } from '@nexus/payments/transfers/cash/local-rules'
import { addList, readGaugeFile, releaseLocally, scan, unsealList } from '@nexus/payments/transfers/cash/phone'
import { simulateGauge } from '@nexus/practice/local/cut-off/gauge'
import { expect } from 'chai'
import { NOW, type Office, openOffice, phones } from './world.ts'

const HOUR = 3_600_000

describe("INV-CASH-2: a cell's phone", () => {
  let office: Office
  beforeEach(() => {
    office = openOffice()
  })
  afterEach(() => office.store.close())

  it('pays its own vouchers once, after its release, within its days and its cash', () => {
    office.issue({ limits: new Map([['north', '200']]) })
    const [north, south] = [office.cashier(), office.cashier('South').release()]
    expect(north.pay(south.book.log.find(entry => entry.kind === 'release')?.code)).to.equal('unknown-code')
    expect(north.pay(0)).to.equal('not-released')
    north.release()
    expect(north.pay(0, 0)).to.equal('too-early')
    expect(north.pay(0, Date.parse('2027-02-01'))).to.equal('expired')
    expect([north.pay(0), north.pay(0), south.pay(north.vouchers[0])]).to.deep.equal([
      'pay',
      'paid-before',
      'unknown-code',
    ])
    addList(north.phone, north.book.list)
    expect(scan(north.phone, `${north.vouchers[0]}`, NOW + HOUR)).to.include({ kind: 'paid-before', paidAt: NOW })
    expect([north.pay(1, Date.parse('2027-02-01') - 1), north.pay(2)]).to.deep.equal(['pay', 'over-limit'])
    south.end(100)
    expect(south.pay(0)).to.equal('ended')
  })

  it('opens only its own list from its own office, which has no name and no code', async () => {
    office.issue()
    const { phone, vouchers } = office.cashier()
    const sealed = await sealForPhone(office.issued('North'))
    expect(await unsealList(phones.South, sealed).catch(({ code }) => code)).to.equal('other-phone')
    expect(JSON.stringify(await unsealList(phone, sealed))).not.to.match(
      new RegExp(['Wanjiru', 'HH-', ...vouchers.map(readCode)].join('|')),
    )
    const stranger = openOffice()
    stranger.issue()
    expect(() => addList(phone, stranger.issued('North').list)).to.throw('another office')
    const [code = ''] = vouchers
    const typed = code.toLowerCase().replaceAll('-', ' ').replaceAll('0', 'o').replaceAll('1', 'l')
    for (const text of [typed, `Relief #1 100 KES\n${code}\nCash at North`])
      expect(readCode(text)).to.equal(code.replaceAll('-', ''))
    expect(readCode(code.slice(0, -1) + (code.endsWith('A') ? 'B' : 'A'))).to.equal(null)
  })

  function allowLocal(plan: Pick<LocalPlan, 'gauges' | 'metric' | 'atLeast' | 'hours'>) {
    const rules = {
      ...plan,
      funder: 'Fund',
      agreedBy: 'director',
      limit: '100',
      people: ['chief', 'nurse'],
      minGauges: plan.gauges.length,
    }
    office.issue({ local: new Map([['North', rules]]) })
    const north = office.cashier()
    const release = (files: string[], cards = north.cards) =>
      releaseLocally(north.book, cards, files.map(readGaugeFile), NOW)
    return { north, release }
  }

  it('releases by itself only on signed, recent, high readings and two cards, and the funder bears that', () => {
    const [one, two] = [simulateGauge(), simulateGauge()]
    const { north, release } = allowLocal({
      gauges: [one.device, two.device],
      metric: 'level',
      atLeast: '4',
      hours: 24,
    })
    const high = one.measure(['1.00', '4.00', null], NOW)
    const useless = {
      'the same gauge': high,
      low: two.measure(['3.99', '3.99'], NOW),
      changed: two.measure(['3.99'], NOW).replace('3.99', '4.99'),
      'before the first day': two.measure(['5'], NOW - 10 * HOUR),
      'still to come': two.measure(['5'], NOW + HOUR),
      foreign: simulateGauge().measure(['5'], NOW),
    }
    for (const [what, file] of Object.entries(useless)) expect(release([high, file]), what).to.equal('gauges-low')
    const both = [high, `{"format":"nexus-readings/1","batch":${two.measure(['4.2'], NOW)}}`]
    expect(release(both, [`${north.cards[0]}`, `${north.cards[0]}`])).to.equal('needs-two-people')
    expect([release(both), north.pay(0), north.pay(1)]).to.deep.equal([null, 'pay', 'over-local-limit'])
    office.read(north.report())
    expect(office.states()).to.equal('paid sent sent sent')
    expect(office.status().local).to.deep.include({ borneByFunder: '100.00', releasedBy: ['chief', 'nurse'] })
    expect(north.release().pay(1)).to.equal('pay')
    expect(office.status().local).to.include({ borneByFunder: '0.00' })
  })

  it('adds up the rain of its hours, each reading once', () => {
    const gauge = simulateGauge('rain')
    const { release } = allowLocal({ gauges: [gauge.device], metric: 'rain', atLeast: '50', hours: 2 })
    const short = gauge.measure(['90', '20', '29.9'], NOW)
    expect([release([short, short]), release([gauge.measure(['0', '20', '30'], NOW)])]).to.deep.equal([
      'gauges-low',
      null,
    ])
  })

  it('has each text, with its placeholders, in five languages', () => {
    const shape = (language: string) =>
      Object.entries<string>(JSON.parse(readFileSync(`dapp/cell/words/${language}.json`, 'utf8'))).map(
        ([key, text]) => `${key} ${text.match(/\{.*?\}/g)?.sort()}`,
      )
    for (const language of ['fr', 'es', 'sw', 'ar']) expect(shape(language)).to.deep.equal(shape('en'))
  })
})
