import { generateKeyPairSync } from 'node:crypto'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { schema } from '@nexus/edge-bridge/schema'
import { type Answer, dueSendings, reports, type Warning } from '@nexus/edge-bridge/warnings/book'
import { type WarningConfig, warningSchema } from '@nexus/edge-bridge/warnings/config'
import { checkSigners, type GaugeLevel, highGauges, isEnough, requireGauges } from '@nexus/edge-bridge/warnings/gauges'
import { createSmsSender } from '@nexus/edge-bridge/warnings/send-sms'
import { createWarner, evidenceOf } from '@nexus/edge-bridge/warnings/warner'
import type { Hex } from '@nexus/kit/canonical'
import { serveSmsGateway } from '@nexus/practice/sandbox/sms-gateway'
import { listAlarms } from '@nexus/runtime/alarms/alarms'
import { openStore } from '@nexus/runtime/database/sqlite'
import { expect } from 'chai'

const keyOf = (byte: string): Hex => `0x${byte.repeat(64)}`
const NOW = 1_800_000_000
const config: WarningConfig = warningSchema.parse({
  ...{ name: 'nyando', gauges: { ahero: '3.00', sondu: '4.00', kibos: '3.50' }, url: 'https://example.org' },
  ...{ smsGateway: 'sms.json', validSeconds: 7_200, answerSeconds: 600 },
  ask: ['chief', 'nurse', 'teacher'].map((name, i) => ({ name, phone: `+25471234561${i}` })),
  sender: { id: 'floods@example.org', name: 'Committee' },
  area: { description: 'Ahero', geocode: { 'ISO 3166-2': 'KE-17' } },
  messages: Object.fromEntries(
    ['danger', 'approved', 'over'].map(event => [event, { en: { headline: event, text: event } }]),
  ),
})
const devices = Object.keys(config.gauges).map((name, i) => ({
  ...{ name, id: keyOf(`0${i}`).slice(0, 66) as Hex, key: keyOf(`a${i}`), signedBy: 'device' as const },
}))
const ownKey = keyOf('ff')

describe('Gauges that start a warning', () => {
  /** The last readings, with their age in seconds. */
  const high = (last: Record<string, [value: string | null, age: number]>) => {
    const spool = {
      readingsOf(device: Hex, _: string, { from, to }: { from: number; to: number }) {
        const [value, age] = last[devices.find(({ id }) => id === device)?.name ?? ''] ?? []
        if (value === undefined || age === undefined || NOW - age < from || NOW - age >= to) return []
        const reading = { sequence: 1, at: NOW - age, metric: 'level' as const, value, unit: 'm', aheadSeconds: null }
        return [reading]
      },
    }
    return highGauges({ spool, devices, ownKey }, config, NOW)
  }

  it('are at least two that are fresh and high: one that lies, sticks or is old does nothing', () => {
    const cases: [Parameters<typeof high>[0], boolean][] = [
      [{ ahero: ['99', 0] }, false],
      [{ ahero: ['99', 0], sondu: ['3.99', 0], kibos: [null, 0] }, false],
      [{ ahero: ['99', 1_801], sondu: ['4.00', 0] }, false],
      [{ ahero: ['3', 1_800], sondu: ['4.00', 0] }, true],
      [{ ahero: ['3.0', 0], sondu: ['1.00', 0], kibos: ['3.51', 60] }, true],
    ]
    for (const [last, expected] of cases) expect(isEnough(high(last), config), JSON.stringify(last)).to.equal(expected)
  })

  it('can be thermometers, whose heat is no flood', () => {
    const hot = { sequence: 1, at: NOW, metric: 'temperature' as const, value: '41.5', unit: 'Cel', aheadSeconds: null }
    const deps = {
      devices,
      ownKey,
      spool: { readingsOf: (_: Hex, metric: string) => (metric === hot.metric ? [hot] : []) },
    }
    const heat = warningSchema.parse({
      ...config,
      metric: 'temperature',
      gauges: { ahero: '40', sondu: '41.5', kibos: '42' },
    })
    const levels = highGauges(deps, heat, NOW)
    expect([levels.length, isEnough(levels, heat), highGauges(deps, config, NOW)]).to.deep.equal([2, true, []])
    expect(`${evidenceOf({ kind: 'gauges', levels })}`).to.match(/41.5 °C at .* from 40 °C on/)
  })

  it('go on, and are reported, if one key signs for several that make half', () => {
    const reported = (keys: string, trustsOneSigner = false) => {
      const signed = [...keys].map((key, n) => ({
        name: `g${n}`,
        id: keyOf('00'),
        key: keyOf(`0${key}`),
        signedBy: 'gateway' as const,
      }))
      const own = { ...config, gauges: Object.fromEntries(signed.map(({ name }) => [name, '3'])), trustsOneSigner }
      requireGauges({ devices: signed, ownKey }, own)
      return checkSigners({ devices: signed, ownKey }, own)
        .map(({ found }) => found)
        .join()
    }
    expect(reported('aab')).to.include('signs for 2 of 3 gauges')
    expect(reported('baAc')).to.include('signs for 2 of 4 gauges')
    for (const keys of ['ab', 'abc', 'aabcd']) expect(reported(keys), keys).to.equal('')
    expect(reported('aab', true)).to.equal('')
  })

  it('have several signers, unless their owner trusts one', () => {
    const shared = devices.map(({ key: _, ...device }) => device)
    expect(() => requireGauges({ devices: shared, ownKey }, config)).to.throw('1 signs for all')
    requireGauges({ devices: shared, ownKey }, { ...config, trustsOneSigner: true })
    const files = devices.map(device => ({ ...device, signedBy: 'importer' as const }))
    expect(() => requireGauges({ devices: files, ownKey }, config)).to.throw('can be edited')
    const both = high({ ahero: ['9', 0], sondu: ['9', 0] }).map(level => ({ ...level, signer: ownKey }))
    expect(isEnough(both, config)).to.equal(false)
    expect(isEnough(both, { ...config, trustsOneSigner: true })).to.equal(true)
  })
})

describe('People who decide on a warning', () => {
  const levels = devices
    .slice(0, 2)
    .map(({ name, key }): GaugeLevel => ({ gauge: name, level: '9.00', limit: '3.00', at: NOW, signer: key }))
  const someone = { phone: '+254712345699', language: '' }
  const open = () => {
    const store = openStore(':memory:', schema)
    const time = { now: NOW }
    const { privateKey: key } = generateKeyPairSync('ec', { namedCurve: 'P-256' })
    const warner = createWarner({ store, now: () => time.now, key, people: () => [someone] }, config)
    const answer = (person: string, said: Answer) => {
      const row = store.get<Warning>('SELECT * FROM warnings')
      if (!row) throw new Error('there is no warning')
      warner.answer(row, person, said, 'link')
    }
    return { store, time, warner, answer, all: () => reports(store) }
  }

  it('are asked one after the other, and again, until one of them answers', () => {
    const { time, warner, all, answer } = open()
    for (; time.now < NOW + 2_400; time.now += 60) warner.look(levels)
    const [warning] = all()
    expect(warning?.questions).to.deep.equal(
      ['chief', 'nurse', 'teacher', 'chief'].map((person, i) => ({ person, askedAt: NOW + 600 * i })),
    )
    expect(warning?.state).to.equal('asking')
    answer('nurse', 'no')
    for (; time.now < NOW + 9_000; time.now += 60) warner.look(levels)
    expect(all()[0]?.questions).to.have.length(4)
    answer('chief', 'yes')
    expect(all()[0]?.state).to.equal('approved')
  })

  it('are not waited for if their phone cannot be reached', () => {
    const { warner, all, store } = open()
    for (let i = 0; i < 5; i++) {
      warner.look(levels)
      store.run("UPDATE warning_sendings SET state = 'refused' WHERE event = 'ask'")
    }
    expect(all()[0]?.questions.map(({ person }) => person)).to.deep.equal(['chief', 'nurse', 'teacher'])
  })

  it('are told once the gateway has credit again, and the alarm stays until everybody is', async () => {
    const { time, warner, store } = open()
    const folder = mkdtempSync(path.join(tmpdir(), 'nexus-warning-sms-'))
    const gateway = await serveSmsGateway(folder, 0)
    const smsGateway = path.join(folder, 'sms.json')
    const url = new URL('/version1/messaging', gateway.url)
    const form = { to: '{phone}', message: '{text}' }
    writeFileSync(smsGateway, JSON.stringify({ title: 'practice', url, form, accepted: 'Success' }))
    const send = createSmsSender({ store, now: () => time.now, onStep() {} }, { ...config, smsGateway })
    const pass = async () => {
      time.now += 60
      await send()
      return {
        states: store.all<{ state: string }>('SELECT state FROM warning_sendings ORDER BY event').map(one => one.state),
        alarm: listAlarms().find(({ subject }) => subject === 'nyando sms')?.message,
      }
    }
    try {
      warner.look(levels)
      gateway.account.hasCredit = false
      for (let i = 0; i < 4; i++) {
        const { states, alarm } = await pass()
        expect(states).to.deep.equal(['waiting', 'waiting'])
        expect(alarm).to.contain('no credit')
      }
      gateway.account.hasCredit = true
      gateway.account.unroutable.add(someone.phone)
      const partly = await pass()
      expect(partly.states).to.deep.equal(['sent', 'waiting'])
      expect(partly.alarm).to.contain("Africa's Talking 407")
      gateway.account.unroutable.clear()
      expect(await pass()).to.deep.equal({ states: ['sent', 'sent'], alarm: undefined })
    } finally {
      await gateway.close()
      rmSync(folder, { recursive: true })
    }
  })

  it('replace what was not sent yet, and leave time to say that the danger is over', () => {
    const { time, warner, all, answer, store } = open()
    const waiting = () =>
      store.all<{ event: string }>("SELECT event FROM warning_sendings WHERE state = 'waiting' AND event <> 'ask'")
    warner.look(levels)
    expect(waiting()).to.deep.equal([{ event: 'danger' }])
    answer('chief', 'yes')
    expect(waiting()).to.deep.equal([{ event: 'approved' }])
    store.run("UPDATE warning_sendings SET state = 'waiting' WHERE event = 'danger'") // it was under way, and came back
    expect(dueSendings(store, { name: 'nyando', kind: 'sms' }, time.now, 9).map(({ event }) => event)).to.deep.equal([
      'approved',
    ])
    store.run("UPDATE warning_sendings SET state = 'sent' WHERE event = 'approved'")
    time.now = NOW + 7_199
    answer('nurse', 'over')
    expect(waiting()).to.deep.equal([{ event: 'over' }])
    expect(all()[0]?.endsAt).to.equal(time.now + 3_600)
    expect(() => answer('teacher', 'yes')).to.throw('has ended')
  })

  it('end it for as long as the water stays high, and an hour longer', () => {
    const { time, warner, all, answer } = open()
    warner.look(levels)
    answer('chief', 'over')
    for (; time.now < NOW + 20_000; time.now += 60) warner.look(levels)
    for (; time.now < NOW + 23_000; time.now += 60) warner.look([])
    warner.look(levels)
    expect(all()).to.have.length(1)
    for (; time.now < NOW + 27_000; time.now += 60) warner.look([])
    warner.look(levels)
    expect(all().map(({ state }) => state)).to.deep.equal(['asking', 'cancelled'])
  })
})
