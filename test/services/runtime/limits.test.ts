import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, rmSync, truncateSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { writeBridge } from '@nexus/edge-bridge/setup'
import { findJsonExcess, maxMessageEntries } from '@nexus/kit/json-limits'
import { readLimited } from '@nexus/kit/read-file'
import { createServer, listen } from '@nexus/runtime/http/server'
import { readConfig } from '@nexus/runtime/service/config'
import { silentLog } from '@nexus/runtime/service/log'
import { createMetrics } from '@nexus/runtime/service/metrics'
import { expect } from 'chai'
import { z } from 'zod'
import { serverRoutesOf } from '../../releases/surface/servers.ts'
import { sourcesOf } from '../../releases/surface/sources.ts'

const nested = (depth: number) => '['.repeat(depth) + ']'.repeat(depth)
const listed = (count: number, entry = {}) => JSON.stringify({ readings: Array(count).fill(entry) })

describe('limits of input', () => {
  let folder: string
  const stops: (() => unknown)[] = []
  beforeEach(() => {
    folder = mkdtempSync(path.join(tmpdir(), 'nexus-limits-'))
  })
  afterEach(async () => {
    for (const stop of stops.splice(0)) await stop()
    rmSync(folder, { recursive: true, force: true })
  })

  it('count levels and entries, and nothing inside a text', () => {
    expect(findJsonExcess(nested(128))).to.equal(undefined)
    expect(findJsonExcess(nested(129))).to.contain('128 levels')
    const five = JSON.stringify({ a: [1, { b: 1, c: [] }, [`"${nested(200)},,\\`, 2]], d: 1 })
    expect([findJsonExcess(five, 5), findJsonExcess(five, 4)]).to.deep.equal([
      undefined,
      'its lists have more than 4 entries',
    ])
  })

  it('let a message be full of the shortest readings', () => {
    const text = listed(33_000, { sequence: 1, at: 1, metric: 'level', value: '0', unit: 'm' })
    expect(findJsonExcess(text, maxMessageEntries(text.length))).to.equal(undefined)
  })

  it('refuse a configuration by its size, depth or entries', () => {
    const file = path.join(folder, 'config.json')
    const read = () => readConfig(file, z.unknown())
    writeFileSync(file, nested(100_000))
    expect(read).to.throw('levels deep')
    writeFileSync(file, listed(250_001))
    expect(read).to.throw('250000 entries')
    truncateSync(file, 1_200_000_000)
    expect(read).to.throw('is too large: 1200000000 bytes')
    expect(() => readLimited('/dev/zero', 200_000), 'a file without a size').to.throw('is too large')
  })

  /** The process dies beyond 128 MB of heap or 60 processor-seconds. @returns its URL */
  async function startCapped(...args: string[]): Promise<string> {
    const node = [
      process.execPath,
      '--max-old-space-size=128',
      path.resolve('services/cli/src/main.ts'),
      ...args,
      '--json',
    ]
    const child = spawn('sh', ['-c', 'ulimit -t 60; exec "$@"', 'sh', ...node], {
      cwd: folder,
      env: { ...process.env, HOME: folder },
      stdio: ['ignore', 'pipe', 'ignore'],
    })
    const ended = once(child, 'exit')
    stops.push(() => child.kill() && ended)
    const [output] = await Promise.race([once(child.stdout, 'data'), ended])
    return /http:\/\/[\d.:]+/.exec(`${output}`)?.[0] ?? expect.fail(`${args.join(' ')} did not start`)
  }

  it('hold on every route that takes a body (long)', async () => {
    const local = { host: '127.0.0.1', port: 0 }
    writeBridge(folder, { devices: [{ name: 'a' }], listen: local })
    const urls: Record<string, string> = {
      nexus_edge_bridge: await startCapped('station', 'run', '--dir', folder),
      nexus_pay: await startCapped('pay', 'serve', '--ledger', path.join(folder, 'ledger'), '--listen', '127.0.0.1:0'),
    }
    // Other services need a chain. Their paths go to the server that they share, with a handler that accepts anything.
    const shared = createServer(silentLog, createMetrics('test'), {
      mostBodyBytes: 2_000_000,
      requestTimeoutMs: 60_000,
      mostConnections: 64,
      readiness: () => ({ ready: true }),
    })
    shared.route({ method: ['POST', 'PUT', 'PATCH'], url: '/*', handler: async () => ({}) })
    const sharedUrl = await listen(shared, local)
    stops.push(() => shared.close())

    const routes = Object.keys(serverRoutesOf(process.cwd())).filter(route => / (POST|PUT|PATCH) /.test(route))
    expect(routes).to.include.members(['nexus_edge_bridge POST /batches', 'nexus_pay POST /cash/reports'])
    const bodies = [nested(400), nested(100_000), listed(120_000), `"${'a'.repeat(2_100_000)}"`]
    for (const route of routes) {
      const [service = '', method = '', place = ''] = route.split(' ')
      for (const body of bodies)
        for (const type of ['application/json', 'text/plain']) {
          const url = `${urls[service] ?? sharedUrl}${place.replaceAll('…', 'a')}`
          const answer = await fetch(url, { method, body, headers: { 'content-type': type } })
          const refusals = service === 'nexus_pay' && place !== '/cash/reports' ? [401, 413] : [413] // an upload needs a login first
          expect(answer.status, `${route}, ${body.length} bytes of ${type}: ${await answer.text()}`).to.be.oneOf(
            refusals,
          )
        }
    }
    const unlimited = sourcesOf(process.cwd()).filter(
      ({ text }) => /\bfastify\(/.test(text) && !text.includes('limitJsonBodies('),
    )
    expect(unlimited.map(({ file }) => file)).to.deep.equal([])
  })
})
