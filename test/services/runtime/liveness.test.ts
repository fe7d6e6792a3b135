import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { setImmediate } from 'node:timers/promises'
import { freePorts } from '@nexus/runtime/http/ports'
import { createServer, listen } from '@nexus/runtime/http/server'
import { keepService, PINGS_PER_LIMIT } from '@nexus/runtime/node/service'
import { systemClock } from '@nexus/runtime/service/clock'
import { silentLog } from '@nexus/runtime/service/log'
import { startLoop } from '@nexus/runtime/service/loop'
import { createMetrics } from '@nexus/runtime/service/metrics'
import { createWatchdog, MAX_IDLE_MINUTES, watchdog } from '@nexus/runtime/service/watchdog'
import { expect } from 'chai'
import { mergeAlarms } from '../../../services/runtime/src/node/merge-alarms.ts'
import { eventually } from '../../support/process.ts'

describe('the watchdog', () => {
  /** Lets minutes pass beside steps that are idle, or active in each of them. @returns the loops that hang then */
  async function hungAfter(minutes: number, steps: Record<string, 'idle' | 'active'>): Promise<string[]> {
    const { watch, tick, hung } = createWatchdog()
    const end = Promise.withResolvers<void>()
    let isOver = false
    const work = async () => {
      while (!isOver) await setImmediate()
    }
    const all = Object.entries(steps).map(([name, kind]) => watch(name, kind === 'idle' ? () => end.promise : work))
    for (let minute = 0; minute < minutes; minute++) {
      await setImmediate()
      tick()
    }
    const found = hung()
    isOver = true
    end.resolve()
    await Promise.all(all)
    tick()
    expect(hung()).to.deep.equal([])
    return found
  }

  it('names a step that has done nothing for half an hour', async () => {
    expect(await hungAfter(29, { send: 'idle' })).to.deep.equal([])
    expect(await hungAfter(30, { send: 'idle' })).to.deep.equal(['send'])
  })

  it('lets an active step take hours, and others wait for it', async () => {
    expect(await hungAfter(600, { download: 'active' })).to.deep.equal([])
    expect(await hungAfter(600, { download: 'active', send: 'idle' })).to.deep.equal([])
  })
})

describe('the liveness probe of a service', () => {
  const serve = () =>
    createServer(silentLog, createMetrics('nexus_test'), {
      mostBodyBytes: 1_000,
      requestTimeoutMs: 10_000,
      mostConnections: 8,
      readiness: () => ({ ready: false }),
    })

  it('fails for a loop that hangs, not for a service that is not ready', async () => {
    const server = serve()
    const end = Promise.withResolvers<undefined>()
    const deps = { clock: systemClock, random: Math.random, log: silentLog }
    const loop = startLoop(deps, { name: 'send', idleMs: 60_000, step: () => end.promise })
    try {
      expect((await server.inject('/health')).statusCode).to.equal(200)
      for (let minute = 0; minute < MAX_IDLE_MINUTES; minute++) watchdog.tick()
      const hung = await server.inject('/health')
      expect([hung.statusCode, hung.json()]).to.deep.equal([503, { ok: false, hung: ['send'] }])
    } finally {
      end.resolve(undefined)
      await loop.stop()
      watchdog.tick()
      await server.close()
    }
  })

  it('is answered at the host and on the extra port that the environment names', async () => {
    const [port] = await freePorts(1)
    const server = serve()
    server.get('/private', async () => ({}))
    Object.assign(process.env, { NEXUS_LISTEN_HOST: '127.0.0.1', NEXUS_PROBES_PORT: `${port}` })
    const statusOf = (route: string) =>
      fetch(`http://127.0.0.1:${port}${route}`).then(
        ({ status }) => status,
        () => 'closed',
      )
    try {
      expect(await listen(server, { host: 'localhost', port: 0 })).to.match(/^http:\/\/127\.0\.0\.1:/)
      expect(await Promise.all(['/health', '/ready', '/private'].map(statusOf))).to.deep.equal([200, 503, 404])
    } finally {
      delete process.env['NEXUS_LISTEN_HOST']
      delete process.env['NEXUS_PROBES_PORT']
      await server.close()
    }
    expect(await statusOf('/health')).to.equal('closed')
  })
})

describe('a service of a node, which is pinged (long)', () => {
  const folder = mkdtempSync(path.join(tmpdir(), 'nexus-hung-'))
  let service: ReturnType<typeof keepService>
  const answered = () => eventually('an answer', async () => service.process.missedPings === 0 || undefined)
  const pingsUntilKilled = () => {
    let pings = 0
    while (!service.ping()) pings++
    return pings
  }

  /** Starts a service that has no port, and waits until it is alive. */
  async function start(code: string): Promise<number> {
    const entry = path.join(folder, 'service.mjs')
    writeFileSync(entry, `setInterval(() => {}, 1_000)\n${code}`)
    const transport = { request: () => Promise.reject(new Error('no answer')) }
    service = keepService({ name: 'ahero', args: [entry], cwd: folder }, transport)
    service.process.start()
    service.ping()
    await answered()
    return service.process.pid ?? Number.NaN
  }
  afterEach(() => service.process.stop())
  after(() => rmSync(folder, { recursive: true }))

  it('lives on if it answers late, is started again if it never does, and then gets more time', async () => {
    const pid = await start('')
    for (let round = 0; round < 3; round++) {
      process.kill(pid, 'SIGSTOP')
      for (let ping = 0; ping < PINGS_PER_LIMIT; ping++) expect(service.ping()).to.equal(false)
      process.kill(pid, 'SIGCONT')
      await answered()
    }
    process.kill(pid, 'SIGSTOP')
    expect(pingsUntilKilled()).to.equal(PINGS_PER_LIMIT)
    await eventually('another process', async () => ![pid, undefined].includes(service.process.pid) || undefined)
    expect(() => process.kill(pid, 0)).to.throw('ESRCH')
    expect(pingsUntilKilled()).to.equal(2 * PINGS_PER_LIMIT)
  })

  it('is an alarm that names the error with which it ended, without secrets', async () => {
    const pid = await start(`
      process.on('SIGHUP', async () => {
        const { inputError } = await import('${import.meta.resolve('@nexus/kit/errors')}')
        const { reportError } = await import('${import.meta.resolve('../../../services/cli/src/shared/output.ts')}')
        process.exit(reportError(inputError('restore-incomplete', 'Supply:\\n  http://127.0.0.1/key')))
      })
      process.getBuiltinModule('fs').writeFileSync('listening', '')`)
    await eventually('its handler', async () => existsSync(path.join(folder, 'listening')) || undefined)
    process.kill(pid, 'SIGHUP')
    await eventually('the reason', async () => service.process.endCause?.includes('Supply') || undefined)
    expect(mergeAlarms([await service.look()]).map(({ message }) => message)).to.deep.equal([
      'ahero has ended once by itself: Supply: http://127.0.0.1 (restore-incomplete)',
    ])
  })

  const hungLoop = `
    const { watchdog } = await import('${import.meta.resolve('@nexus/runtime/service/watchdog')}')
    watchdog.watch('send', () => new Promise(() => {}))
    for (let minute = 0; minute < ${MAX_IDLE_MINUTES}; minute++) watchdog.tick()`
  for (const [fault, code] of [
    ['its event loop is blocked', 'Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0)'],
    ['one of its loops hangs', hungLoop],
  ])
    it(`is killed if ${fault}`, async () => {
      await start(`process.stdin.once('data', () => setImmediate(async () => { ${code} }))`)
      await eventually('the kill', async () => {
        return service.ping() || undefined
      })
    })
})
