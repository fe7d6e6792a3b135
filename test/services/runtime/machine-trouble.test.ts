import { once } from 'node:events'
import { existsSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { text } from 'node:stream/consumers'
import { raiseAlarm } from '@nexus/runtime/alarms/alarms'
import { startAlarmTeller } from '@nexus/runtime/alerts/alarms'
import { alertsMigration } from '@nexus/runtime/alerts/journal'
import { openStore } from '@nexus/runtime/database/sqlite'
import { PATIENT, paced } from '@nexus/runtime/rpc/rate-limit'
import { callsMigration, openCalls } from '@nexus/runtime/sender/calls'
import { restartOnClockReset } from '@nexus/runtime/service/clock-reset'
import { createLog, silentLog } from '@nexus/runtime/service/log'
import { expect } from 'chai'
import { eventually } from '../../support/process.ts'
import { manualClock } from './support.ts'

describe('a service on a full disk', () => {
  it('goes on when its log takes nothing more', function () {
    if (!existsSync('/dev/full')) {
      console.log('skipped: it needs /dev/full')
      return this.skip()
    }
    const log = createLog('keeper', 'info', '/dev/full')
    for (let n = 0; n < 6; n++) expect(() => log.warn({}, 'x'.repeat(1e6))).not.to.throw()
  })

  it('tells people of an alarm that it cannot record, once', async () => {
    const told: string[] = []
    const receiver = createServer(async (request, response) => {
      told.push(await text(request))
      response.end()
    })
    await once(receiver.listen(0, '127.0.0.1'), 'listening')
    const url = `http://127.0.0.1:${(receiver.address() as AddressInfo).port}`
    const [store, time] = [openStore(':memory:', [alertsMigration]), manualClock()]
    store.run('PRAGMA query_only = ON')
    raiseAlarm({ code: 'not-ready', subject: 'keeper', message: 'the disk has 0 MB left' })
    const config = { webhook: { url }, pauseSeconds: 0 }
    const stop = await startAlarmTeller({
      store,
      config,
      about: 'Node',
      sender: 'node',
      clock: time.clock,
      random: () => 0,
      log: silentLog,
    })
    for (let look = 0; look < 3; look++) {
      await eventually('the look to end', async () => time.sleeping() || undefined)
      time.pass(60_000)
    }
    await stop()
    receiver.close()
    expect(told).to.have.length(1)
    expect(told[0]).to.include('0 MB left')
  })
})

describe('a service whose clock is set', () => {
  it('starts again only when it goes back by more than a minute', async () => {
    const time = manualClock()
    let wrongMs = 0
    const events: string[] = []
    async function start() {
      events.push('start')
      return { stop: async () => void events.push('stop') }
    }
    const clock = { ...time.clock, nowMs: () => time.clock.nowMs() + wrongMs }
    const service = await restartOnClockReset(start, { clock, uptimeMs: time.clock.nowMs, log: silentLog })
    for (const seconds of [86_400, -60, -61, 0]) {
      wrongMs += 1_000 * seconds
      events.push(`${seconds}`)
      time.pass(10_000)
      await eventually('the check to end', async () => time.sleeping() || undefined)
    }
    await service.stop()
    expect(events.join(' ')).to.equal('start 86400 -60 -61 stop start 0 stop')
  })

  it('does not hold its requests until the wrong time has come', async () => {
    let nowMs = Date.parse('2027-03-01T03:00Z')
    const slept: number[] = []
    const ask = paced(async () => {}, { nowMs: () => nowMs, sleep: async ms => void slept.push(ms) }, PATIENT)
    await ask()
    nowMs = Date.parse('2027-03-01T00:00Z')
    await ask()
    expect(slept).to.deep.equal([])
  })

  it('dates the transactions of the future to the present, in their order', () => {
    const calls = openCalls(openStore(':memory:', [callsMigration]))
    calls.submit({ key: 'pay', to: '0x01', data: '0x' })
    for (const storedAtMs of [10, 5_000, 6_000])
      calls.recordAttempt({
        hash: `0x${storedAtMs}`,
        key: 'pay',
        nonce: 0,
        raw: '0x',
        feePerGas: 1n,
        tipPerGas: 1n,
        storedAtMs,
        sentAtMs: null,
      })
    calls.correctTimes?.(100)
    expect(calls.attemptsOf('pay').map(one => `${one.hash} ${one.storedAtMs}`)).to.deep.equal([
      '0x10 10',
      '0x5000 98',
      '0x6000 99',
    ])
  })
})
