import { readFileSync } from 'node:fs'
import path from 'node:path'
import { expect } from 'chai'
import { run } from '../../../oracles/models/plan/v2/index.ts'
import { merge, parse } from '../../../oracles/sources/plan/v2/parse.ts'
import type { Params } from '../../../oracles/types.ts'
import { utf8, windowOf } from '../support/data.ts'

const window = windowOf('2027-08-02T00:00:00Z', '2027-08-03T00:00:00Z')
const OPTIONS: Params = {
  'river.kind': 'forecast',
  'river.value': 'm{1..2}',
  'gauge.kind': 'gauge',
  'gauge.value': 'level',
  'gauge.step': 'irregular',
  'alerts.kind': 'warning',
  'alerts.rows': 'alert',
  'alerts.time': 'sent',
  'alerts.where': 'event=Flood',
}
const highest = (name: string, source: string, is: string): Params => ({
  [`${name}.source`]: source,
  [`${name}.operation`]: 'most',
  [`${name}.by`]: 'value',
  [`${name}.is`]: is,
})
const PARAMS: Params = {
  ...highest('likely', 'river', '>= 50'),
  'likely.members': '> 2500',
  'likely.days': '1..3',
  ...highest('high', 'gauge', '>= 10.8'),
  'warned.source': 'alerts',
}
const HALF_HOURS = { everyMinutes: 30 }

interface Changes {
  params?: Params
  options?: Params
  of?: typeof window
}
function judge(rule: string, documents: Record<string, string>, { params, options, of = window }: Changes = {}) {
  const inputs = Object.entries(documents).map(([name, text]) =>
    parse(utf8(text), { ...OPTIONS, ...options }, `${name}.txt`),
  )
  return run(merge(inputs), { ...PARAMS, ...params, rule }, of)
}

const forecast = (flow: number) => `date,m1,m2\n${[3, 4, 5, 6].map(day => `2027-08-0${day},${flow},9\n`).join('')}`
/** A level every six hours, from the start of the window on. */
const gauge = (...levels: number[]) =>
  `time,level\n${levels.map((level, n) => `${new Date((window.from + n * 21_600) * 1000).toISOString()},${level}\n`).join('')}`

/** After OASIS, Common Alerting Protocol 1.2, section 3.2. */
function alert(
  id: string,
  sent: string,
  { status = 'Actual', type = 'Alert', refers = '', info = FLOOD } = {},
): string {
  const references =
    refers === '' ? '' : `<references>office@example.org,${refers},2027-08-01T00:00:00+00:00</references>`
  return `<alert xmlns="urn:oasis:names:tc:emergency:cap:1.2"><identifier>${id}</identifier><sender>office@example.org</sender><sent>2027-08-${sent}:00+00:00</sent><status>${status}</status><msgType>${type}</msgType>${references}${info}</alert>`
}
const info = (event: string, expires: string, more = '') =>
  `<info><event>${event}</event><expires>2027-08-${expires}:00+00:00</expires>${more}</info>`
const FLOOD = info('Flood', '05T00:00')
const list = (...alerts: string[]) => `<alerts>${alerts.join('')}</alerts>`
const warned = (alerts: string, changes?: Changes) => judge('warned', { alerts }, changes).index.value

describe('warnings of a plan', () => {
  it('count if they are actual and in force', () => {
    expect(warned(alert('a', '02T09:00'))).to.equal('1')
    expect(warned(alert('a', '01T09:00')), 'sent before, and still in force').to.equal('1')
    expect(warned(alert('a', '01T09:00', { info: info('Flood', '01T23:00') })), 'expired').to.equal('0')
    expect(warned(alert('a', '03T00:10')), 'sent later').to.equal('0')
    for (const status of ['Test', 'Exercise', 'System', 'Draft'])
      expect(warned(alert('a', '02T09:00', { status })), status).to.equal('0')
    for (const type of ['Cancel', 'Ack', 'Error']) expect(warned(alert('a', '02T09:00', { type })), type).to.equal('0')
    for (const over of [
      '<responseType>AllClear</responseType>',
      '<eventCode><valueName>SAME</valueName><value>RWT</value></eventCode>',
    ])
      expect(warned(alert('a', '02T09:00', { info: info('Flood', '05T00:00', over) })), over).to.equal('0')
    const test = alert('a', '02T09:00', { status: 'Test' })
    const ofInfo = { options: { 'alerts.rows': 'info', 'alerts.time': 'effective' } }
    expect([warned(test, ofInfo), warned(alert('a', '02T09:00'), ofInfo)]).to.deep.equal(['0', '1'])
    expect(warned(alert('a', '02T09:00', { status: 'Real' }))).to.equal(null)
  })

  it('end when an actual message cancels or replaces them', () => {
    const followed = (sent: string, form: Parameters<typeof alert>[2], id = 'b') =>
      warned(list(alert(id, sent, { refers: 'a', ...form }), alert('a', '02T09:00')))
    expect(followed('02T10:00', { type: 'Cancel', info: '' })).to.equal('0')
    expect(followed('02T10:00', { type: 'Cancel', refers: '' }, 'a'), 'by the same identifier').to.equal('0')
    expect(followed('02T10:00', { type: 'Update', info: info('Rain', '05T00:00') })).to.equal('0')
    expect(followed('02T10:00', { type: 'Update' })).to.equal('1')
    expect(followed('02T10:00', { type: 'Update' }, 'a'), 'it does not replace itself').to.equal('1')
    expect(followed('02T10:00', { type: 'Cancel', status: 'Test' })).to.equal('1')
    expect(followed('02T10:00', { type: 'Cancel', refers: 'other' })).to.equal('1')
    expect(followed('03T00:10', { type: 'Cancel' }), 'a later cancel changes no earlier answer').to.equal('1')
    const withoutSenders = list(alert('b', '02T10:00', { type: 'Cancel', refers: 'a' }), alert('a', '02T09:00'))
    expect(warned(withoutSenders.replaceAll('<sender>office@example.org</sender>', ''))).to.equal('0')
    const pages = {
      'alerts.page-001': list(alert('b', '02T10:00', { type: 'Cancel', refers: 'a' })),
      'alerts.page-002': list(alert('a', '02T09:00')),
    }
    expect(judge('warned', pages).index.value).to.equal('0')
  })

  it('are read block by block, with every area, and from GeoJSON', () => {
    const areas = '<area><areaDesc>North</areaDesc></area><area><areaDesc><![CDATA[South]]></areaDesc></area>'
    const south = { options: { 'alerts.where': 'event=Flood; areaDesc=South' } }
    const blocks = (event: string) =>
      info('Flood', '05T00:00', '<areaDesc>West</areaDesc>') + info(event, '05T00:00', areas)
    expect(warned(alert('a', '02T09:00', { info: blocks('Flood') }), south)).to.equal('1')
    expect(warned(alert('a', '02T09:00', { info: blocks('Rain') }), south)).to.equal('0')

    const options = {
      'alerts.rows': 'features',
      'alerts.time': 'properties.sent',
      'alerts.where': 'properties.event=Flood',
    }
    const first = { id: 'a', sender: 's', sent: '2027-08-01T09:00:00Z', expires: '2027-08-05T00:00:00Z' }
    const actual = { ...first, status: 'Actual', messageType: 'Alert', event: 'Flood', references: [] }
    const cancel = { ...actual, id: 'b', messageType: 'Cancel', references: [{ identifier: 'a', sender: 's' }] }
    const of = (...all: object[]) =>
      warned(JSON.stringify({ features: all.map(properties => ({ properties })) }), { options })
    expect([of(actual), of({ ...actual, status: 'Test' }), of(actual, cancel), of()]).to.deep.equal([
      '1',
      '0',
      '0',
      '0',
    ])
  })

  it('are unknown, not absent, if their list or a field has another name', () => {
    const options = { 'alerts.rows': 'entry', 'alerts.time': 'updated', 'alerts.where': 'severity=Severe' }
    const stopped = (alerts: string, more: Params = {}) =>
      judge('high and not warned', { gauge: gauge(11, 11, 11, 11, 11), alerts }, { options: { ...options, ...more } })
        .index.value
    const at = '<updated>2027-08-02T09:00:00Z</updated>'
    for (const empty of ['<feed/>', `<?xml version="1.0"?><feed><title>x</title>${at}</feed>`, '{"entry":[]}'])
      expect(stopped(empty), empty).to.equal('1')
    for (const changed of [
      `<feed><item>${at}<severity>Severe</severity></item></feed>`,
      `<feed><entry>${at}<level>Severe</level></entry></feed>`,
      '<feed><entry><sent>2027-08-02</sent><severity>Severe</severity></entry></feed>',
      `<feed><entry>${at}<severity>Minor</severity></entry>`,
      '<status>down for maintenance</status>',
      `<feed><entry>${at}<severity/></entry></feed>`,
      '<error/>',
      '{"items":[]}',
      '{"entry":null}',
      '{"entry":[],"has_more":true}',
      '',
    ])
      expect(stopped(changed), changed).to.equal(null)
    const own = '<warnings><office>Met</office></warnings>'
    expect([stopped(own), stopped(own, { 'alerts.expects': 'office=Met' })]).to.deep.equal([null, '1'])
    const expects = { 'alerts.expects': 'office=Met' }
    expect([stopped('{"office":"Met","entry":[]}', expects), stopped('{"entry":[]}', expects)]).to.deep.equal([
      '1',
      null,
    ])
    const oneBad = `<feed><entry><severity>Severe</severity></entry><entry>${at}<severity>Severe</severity></entry></feed>`
    expect(stopped(oneBad), 'one entry that cannot be read hides no other').to.equal('0')
  })

  it('are read as agencies send them', function () {
    const data = process.env['NEXUS_TEST_DATA']
    if (data === undefined) {
      console.log('skipped: set NEXUS_TEST_DATA to the folder with files of public services')
      return this.skip()
    }
    const on = (day: string, ...files: string[]) => {
      const to = Date.parse(day) / 1000
      const alerts = list(...files.map(file => readFileSync(path.join(data, 'alerts', `${file}.xml`), 'utf8')))
      return warned(alerts, { options: { 'alerts.where': '' }, of: { from: to - 86_400, to } })
    }
    expect([on('2020-02-17', 'uk-flood-alert'), on('2020-02-25', 'uk-flood-alert')]).to.deep.equal(['1', '1'])
    expect(on('2020-02-17', 'uk-flood-alert', 'uk-flood-cancel')).to.equal('0')
    expect(on('2013-01-06', 'noaa-tsunami-update')).to.equal('0')
    expect(on('2026-08-28', 'alabama-test-cancel')).to.equal('0')
  })
})

describe('a plan that is evaluated every half hour', () => {
  const high = (levels: string, params: Params = {}) =>
    judge('high', { gauge: levels }, { params: { ...HALF_HOURS, ...params } })

  it('holds at the first moment after a gauge has passed its threshold, and stays so', () => {
    const now = high(gauge(9, 9, 9, 9, 9, 11))
    expect(now.index).to.include({ value: '1', time: '2027-08-03T06:30:00.000Z' })
    const later = high(gauge(9, 9, 9, 9, 9, 11, 12, 2, 2))
    expect([later.index, later.used]).to.deep.equal([now.index, now.used])
  })

  it('fails only when the data reach its last moment', () => {
    const morning = high(gauge(9, 9, 9, 9, 9, 9))
    expect([morning.index.value, morning.quietUntil]).to.deep.equal([null, window.to + 6.5 * 3_600])
    expect(high(gauge(9, 9, 9, 9, 9, 9, 9, 9, 9)).index).to.include({ value: '0', time: '2027-08-03T23:30:00.000Z' })
  })

  it('waits for all readings where a later one could undo the answer, or the source revises', () => {
    const rising = gauge(9, 9, 9, 9, 9, 30)
    expect(high(rising, { 'high.operation': 'mean' }).index.value).to.equal(null)
    const options = { 'gauge.finalAfterDays': '1' }
    expect(judge('high', { gauge: rising }, { params: HALF_HOURS, options }).index.value).to.equal(null)
  })

  it('takes daily values when their day ends, and keeps the digits of a threshold', () => {
    const daily = (level: number, is = '>= 10.8') =>
      high(`date,level\n2027-08-01,1\n2027-08-02,${level}\n`, { 'high.is': is }).index.value
    expect([daily(11), daily(9), daily(10.84, '>= 10.84'), daily(10.83, '>= 10.84')]).to.deep.equal([
      '1',
      '0',
      '1',
      '0',
    ])
  })

  it('waits for the moment at which a stop rule ends', () => {
    const alerts = list(alert('a', '02T09:00'), alert('b', '03T04:10', { type: 'Cancel', refers: 'a' }))
    const { index } = judge('high and not warned', { gauge: gauge(9, 9, 9, 11, 11), alerts }, { params: HALF_HOURS })
    expect(index).to.include({ value: '1', time: '2027-08-03T04:30:00.000Z' })
  })

  it('has the value of plain logic, or none, whichever sources are left out', () => {
    const rules: Record<string, (likely: boolean, isHigh: boolean, isWarned: boolean) => boolean> = {
      'likely or high': (a, b) => a || b,
      '(likely or high) and not warned': (a, b, c) => (a || b) && !c,
      'not (likely and high) or warned': (a, b, c) => !(a && b) || c,
    }
    const bits = (n: number) => [(n & 1) > 0, (n & 2) > 0, (n & 4) > 0] as const
    for (const [rule, truth] of Object.entries(rules))
      for (let world = 0; world < 8; world++)
        for (let down = 0; down < 8; down++) {
          const [a, b, c] = bits(world)
          const texts = [
            forecast(a ? 3_000 : 9),
            gauge(...Array(9).fill(b ? 11 : 9)),
            c ? alert('a', '01T09:00') : list(),
          ]
          const [river = '', levels = '', alerts = ''] = texts.map((text, n) => (bits(down)[n] ? '' : text))
          // all that the sources which are down might have said
          const possible = new Set(
            [0, 1, 2, 3, 4, 5, 6, 7].map(guess => truth(...bits((world & ~down) | (guess & down)))),
          )
          const { index } = judge(rule, { river, gauge: levels, alerts }, { params: { everyMinutes: 360 } })
          expect(index.value, `${rule} ${world} ${down}`).to.equal(
            possible.size > 1 ? null : truth(a, b, c) ? '1' : '0',
          )
        }
  })
})
