import { createServer as createHttpServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { json } from 'node:stream/consumers'
import { tryAgainError } from '@nexus/kit/errors'
import { clearAlarm, listAlarms, raiseAlarm } from '@nexus/runtime/alarms/alarms'
import { startAlarmTeller } from '@nexus/runtime/alerts/alarms'
import { alertsMigration } from '@nexus/runtime/alerts/journal'
import type { Chain } from '@nexus/runtime/chain/chain'
import { chainProblems, watchChain, watchReadiness } from '@nexus/runtime/chain/problems'
import { openStore } from '@nexus/runtime/database/sqlite'
import { requireRoom, watchDisk } from '@nexus/runtime/files/disk'
import { certificatesOf, lookAtCertificates } from '@nexus/runtime/http/certificates'
import { createServer, type FastifyInstance } from '@nexus/runtime/http/server'
import type { EndpointStatus, Endpoints } from '@nexus/runtime/rpc/endpoints'
import type { CallRecord, CallState } from '@nexus/runtime/sender/calls'
import { watchLateCalls } from '@nexus/runtime/sender/late-calls'
import { chainSchema } from '@nexus/runtime/service/config'
import { silentLog } from '@nexus/runtime/service/log'
import { createMetrics } from '@nexus/runtime/service/metrics'
import { expect } from 'chai'
import { manualClock } from './support.ts'

describe('what a service tells of what it lacks', () => {
  let server: FastifyInstance
  beforeEach(() => {
    const readiness = () => ({ ready: true })
    const limits = { mostBodyBytes: 1_000, requestTimeoutMs: 1_000, mostConnections: 10 }
    server = createServer(silentLog, createMetrics('test'), { ...limits, readiness })
  })
  afterEach(() => server.close())
  const get = (url: string) => server.inject({ method: 'GET', url })

  it('is not ready while its disk is full, and says how much room there is', async () => {
    const unwatch = watchDisk(tmpdir(), Number.MAX_SAFE_INTEGER)
    try {
      const full = await get('/ready')
      expect(full.statusCode).to.equal(503)
      expect(full.json().problems[0]).to.match(/^the disk has \d+ MB left/)
      expect(full.json().disk.freeBytes).to.be.greaterThan(0).and.lessThan(Number.MAX_SAFE_INTEGER)
      expect((await get('/metrics')).body).to.match(/^test_disk_free_bytes \d+/m)
      expect(() => requireRoom(tmpdir(), Number.MAX_SAFE_INTEGER))
        .to.throw('free some space')
        .with.property('exitCode', 75)
    } finally {
      unwatch()
    }
    expect((await get('/ready')).statusCode).to.equal(200)
  })

  it('stays ready with an alarm, and shows it until it is over', async () => {
    const alarm = { code: 'no-ether', subject: '0x01', message: '0x01 has 0 ether' }
    raiseAlarm(alarm)
    try {
      const ready = await get('/ready')
      expect(ready.statusCode).to.equal(200)
      const [{ remedy, ...shown }, ...others] = ready.json().alarms
      expect([shown, others]).to.deep.equal([alarm, []])
      expect(remedy).to.include("Send the chain's currency")
      expect((await get('/metrics')).body).to.contain('test_alarms{code="no-ether"} 1')
    } finally {
      clearAlarm('no-ether', '0x01')
    }
    expect((await get('/ready')).json()).not.to.have.property('alarms')
    expect((await get('/metrics')).body).not.to.contain('no-ether')
  })

  it('names what is wrong with its view of the chain', () => {
    const good: EndpointStatus = { host: 'b.example', state: 'good', block: 7, stillMs: 0, problem: null }
    const left: EndpointStatus = { ...good, host: 'a.example', state: 'resting', problem: 'it hung up' }
    const NOW = 1_000_000
    const named = (status: EndpointStatus[], { chainId = 1, agoMs = 0, failure = '', missing = [] as string[] } = {}) =>
      chainProblems(
        {
          endpoints: { status: () => status } as Endpoints, // no more is looked at
          config: chainSchema.parse({ chainId, rpcUrls: ['https://a.example'] }),
        },
        { failure: () => failure || undefined, lastAtMs: () => NOW - agoMs },
        missing,
        NOW,
      )
    expect(named([good, left]), 'an endpoint that is not needed').to.deep.equal([])
    expect(named([left, good])).to.deep.equal(['the endpoint a.example is not used: it hung up'])
    expect(named([left], { failure: 'no answer' })).to.deep.equal(['the chain cannot be read: no answer'])
    const still = [{ ...good, stillMs: 60_000 }]
    expect(named(still)).to.deep.equal(['the chain has made no block for 60 s, since block 7'])
    expect(named(still, { agoMs: 59_000 }), 'it has not looked since').to.deep.equal([])
    expect(named(still, { chainId: 31_337 }), 'a local chain').to.deep.equal([])
    expect(named([good], { missing: ['anchor 1', 'anchor 2'] })).to.deep.equal([
      'the endpoint has not given these events: anchor 1, and 1 more',
    ])
  })

  it('asks for the newest block every 15 s between its looks, but only while somebody asks for its problems', async () => {
    const time = manualClock()
    let [asked, isDown, lookedAtMs] = [0, false, time.clock.nowMs()]
    async function getBlockNumber() {
      asked++
      if (isDown) throw tryAgainError('chain-unavailable', 'no answer')
    }
    const config = chainSchema.parse({ chainId: 1, rpcUrls: ['https://a.example'] })
    const chain = { config, client: { getBlockNumber } } as unknown as Chain // no more is looked at
    const problems = watchChain(chain, { failure: () => undefined, lastAtMs: () => lookedAtMs }, time.clock)
    const later = async (ms: number) => {
      time.pass(ms)
      problems()
      await new Promise(resolve => setImmediate(resolve))
      return [asked, ...problems()]
    }
    expect(await later(14_000)).to.deep.equal([0])
    expect(await later(1_000)).to.deep.equal([1])
    isDown = true
    expect(await later(600_000)).to.deep.equal([2, 'the chain cannot be read: no answer'])
    lookedAtMs = time.clock.nowMs() + 1_000
    expect(await later(1_000), 'a later look has succeeded').to.deep.equal([2])
  })

  it('leaves the probing to another service, if its setting says so', () => {
    const time = manualClock()
    let asked = 0
    const config = chainSchema.parse({ chainId: 1, rpcUrls: ['https://a.example'], probeMs: 300_000 })
    const chain = { config, client: { getBlockNumber: async () => asked++ } } as unknown as Chain // no more is looked at
    const problems = watchChain(chain, { failure: () => undefined, lastAtMs: () => 0 }, time.clock)
    const counts = [299_000, 1_000].map(ms => {
      time.pass(ms)
      problems()
      return asked
    })
    expect(counts).to.deep.equal([0, 1])
  })

  it('raises an alarm when it has not been ready for five minutes, and says why', () => {
    let now = 0
    const look = watchReadiness(() => now)
    const told = () => listAlarms().find(({ code }) => code === 'not-ready')?.message
    const later = (ms: number, ready: boolean) => {
      now += ms
      look({ ready, problems: ['the chain cannot be read'] })
      return told()
    }
    expect([later(299_000, false), later(1_000, true), later(299_000, false)]).to.deep.equal(Array(3).fill(undefined))
    expect(later(1_000, false)).to.equal('not ready for 5 minutes: the chain cannot be read')
    expect(later(1_000, true)).to.equal(undefined)
    expect(later(3_600_000, false), 'the first look after a pause').to.equal(undefined)
  })

  it('says when transactions have waited for an hour, and why', () => {
    const time = manualClock()
    let waiting: string[] = ['anchor:0x01', 'anchor:0x02']
    const inState = (state: CallState) => (state === 'sent' ? waiting.map(key => ({ key }) as CallRecord) : [])
    const look = watchLateCalls('0xaa', { inState }, time.clock)
    const told = () => listAlarms().find(({ code }) => code === 'calls-not-sent')?.message
    look()
    time.pass(3_599_000)
    look(new Error('the chain did not answer'))
    expect(told()).to.equal(undefined)
    time.pass(3_601_000)
    look(new Error('the chain did not answer'))
    expect(told()).to.equal(
      '2 transactions wait to be mined, the first (anchor:0x01) for 2 h: the chain did not answer',
    )
    waiting = ['anchor:0x03']
    look()
    expect(told()).to.equal(undefined)
  })

  it('says a month before that a certificate expires', () => {
    const file = (name: string) => path.join(import.meta.dirname, 'tls', name)
    const certificates = certificatesOf({ certFile: file('one.pem'), keyFile: '', caFile: file('ca.pem') })
    expect(certificates).to.have.length(2)
    const first = certificates[0]?.validToDate.getTime() ?? 0
    const told = () => listAlarms().filter(({ code }) => code === 'certificate-expires')
    lookAtCertificates(certificates, first - 31 * 86_400_000)
    expect(told()).to.deep.equal([])
    lookAtCertificates(certificates, first - 29 * 86_400_000)
    expect(told()[0]?.message).to.include('expires in 29 days')
    lookAtCertificates(certificates, 0)
    expect(told()).to.deep.equal([])
  })

  it('tells people when an alarm begins, once, and when it is over', async () => {
    const messages: { alerts: { kind: string; state: string; message: string; remedy?: string }[] }[] = []
    let arrived = () => {}
    const receiver = createHttpServer(async (request, response) => {
      messages.push((await json(request)) as (typeof messages)[number])
      response.end()
      arrived()
    })
    await new Promise<void>(resolve => receiver.listen(0, '127.0.0.1', resolve))
    const next = () =>
      new Promise<void>(resolve => {
        arrived = resolve
      })
    const url = `http://127.0.0.1:${(receiver.address() as AddressInfo).port}` // it listens on a port
    const store = openStore(':memory:', [alertsMigration])
    const time = manualClock()
    const asleep = async () => {
      while (time.sleeping() === 0) await new Promise(resolve => setImmediate(resolve))
    }
    raiseAlarm({ code: 'no-ether', subject: '0x01', message: '0x01 has 0 ether' })
    const first = next()
    const stop = await startAlarmTeller({
      ...{ store, config: { webhook: { url }, pauseSeconds: 0 }, about: 'Relayer', sender: 'relayer' },
      ...{ clock: time.clock, random: () => 0.5, log: silentLog },
    })
    try {
      await first
      await asleep()
      time.pass(60_000)
      await asleep()
      clearAlarm('no-ether', '0x01')
      const second = next()
      time.pass(3_600_000)
      await second
      await asleep()
    } finally {
      clearAlarm('no-ether', '0x01')
      await stop()
      store.close()
      receiver.close()
    }
    expect(messages[0]?.alerts[0]?.remedy).to.include("Send the chain's currency")
    expect(messages[1]?.alerts[0]).not.to.have.property('remedy')
    const told = messages.flatMap(({ alerts }) => alerts.map(({ kind, state, message }) => [kind, state, message]))
    expect(told).to.deep.equal([
      ['no-ether', 'began', '0x01 has 0 ether'],
      ['no-ether', 'ended', '0x01 has 0 ether'],
    ])
  })
})
