import { mkdtempSync, rmSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { startBridge } from '@nexus/edge-bridge/bridge'
import { bridgeSchema, readBridgeConfig } from '@nexus/edge-bridge/config'
import { probeSchema } from '@nexus/edge-bridge/probes/config'
import { createProbe } from '@nexus/edge-bridge/probes/probe'
import { bridgeFiles, writeBridge } from '@nexus/edge-bridge/setup'
import { parseConfig } from '@nexus/runtime/service/config'
import { silentLog } from '@nexus/runtime/service/log'
import { expect } from 'chai'
import { eventually } from '../../support/process.ts'

const TEN = Date.parse('2026-03-01T10:00:00Z')
const MINUTE = 60_000

describe('A gateway that probes a service', () => {
  const asked: string[] = []
  /** The answers of the service and the reference: a status, or none at all. */
  let status: Record<string, number | undefined> = {}
  const server = createServer((request, response) => {
    const { url = '' } = request
    asked.push(url)
    const answer = status[url]
    if (answer === undefined) response.destroy()
    else response.writeHead(answer, { location: '/elsewhere' }).end('x')
  })
  let base = ''
  before(async () => {
    await new Promise<void>(resolve => server.listen(0, '127.0.0.1', resolve))
    base = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
  })
  after(() => server.close())
  beforeEach(() => {
    asked.length = 0
    status = { '/pay': 200, '/other': 200 }
  })

  /** Asks each minute from ten o'clock on. @returns what is stored */
  async function watch(minutes: number, change: (minute: number) => void, startsAt = TEN) {
    const stored: (string | null | undefined)[] = []
    const config = { device: 'pay', url: `${base}/pay`, reference: `${base}/other` }
    const probe = createProbe(
      {
        takeMeasured: (_, [measured]) => stored.push(measured?.value),
        time: { read: () => ({ at: 0, clock: null }) },
        onStored: () => {},
      },
      probeSchema.parse(config),
    )
    for (let minute = 0; minute <= minutes; minute++) {
      change(minute)
      expect(await probe(startsAt + minute * MINUTE)).to.equal(MINUTE)
    }
    return stored
  }

  it('stores for how many minutes it was down, every ten minutes', async () => {
    const stored = await watch(40, minute => {
      status['/pay'] = minute >= 17 && minute < 30 ? (minute % 2 ? 503 : undefined) : 302
    })
    expect(stored).to.deep.equal(['0.00', '3.00', '10.00', '0.00'])
    expect(new Set(asked), 'it follows no redirects').to.deep.equal(new Set(['/pay', '/other']))
  })

  it('stores no value if its own line was cut, or if it did not watch from the start', async () => {
    const stored = await watch(
      25,
      minute => {
        status = minute === 8 ? {} : { '/pay': 200, '/other': 200 }
      },
      TEN + 5 * MINUTE,
    )
    expect(stored).to.deep.equal([null, null, '0.00'])
  })

  it('asks the addresses that its owner has listed, and by default none', async () => {
    const folder = mkdtempSync(path.join(tmpdir(), 'nexus-probe-'))
    try {
      writeBridge(folder, { devices: [{ name: 'pay' }], listen: { host: '127.0.0.1', port: 0 } })
      const config = readBridgeConfig(path.join(folder, bridgeFiles.config))
      expect(config.probes).to.deep.equal([])
      const withProbes = (...probes: object[]) => parseConfig({ ...config, probes }, bridgeSchema)
      const pay = { device: 'pay', url: `${base}/pay` }
      expect(() => withProbes({ ...pay, device: 'other' })).to.throw('not among the devices without a key')
      expect(() => withProbes({ ...pay, url: 'https://me:secret@pay.example' })).to.throw('without a user name')
      expect(() => withProbes(pay, pay)).to.throw('has another probe')
      const bridge = await startBridge(withProbes(pay), { log: silentLog })
      await eventually('a question', async () => (asked.length > 0 ? true : undefined))
      await bridge.stop()
      expect(asked).to.deep.equal(['/pay'])
    } finally {
      rmSync(folder, { recursive: true, force: true })
    }
  })
})
