import { once } from 'node:events'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { openGrids } from '@nexus/cover/grid/for-operators'
import { readObservatoryConfig } from '@nexus/evidence/observatory/config'
import { startObservatory } from '@nexus/evidence/observatory/observatory'
import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { feedSpecFor } from '@nexus/evidence/packs/feed-spec'
import { bindSource, namedSource } from '@nexus/evidence/packs/named-sources'
import { freePorts } from '@nexus/runtime/http/ports'
import { silentLog } from '@nexus/runtime/service/log'
import { expect } from 'chai'
import { readsDailyPublishers } from '../../../../services/evidence/src/observatory/daily-publisher.ts'
import { examineObservatory } from '../../../../services/evidence/src/observatory/doctor.ts'
import { sourcesCheck } from '../../../../services/evidence/src/observatory/source-check.ts'
import { withGrids } from '../../../../services/evidence/src/packs/grid-inputs.ts'
import { limitFor } from '../../../../services/evidence/src/packs/host-limit.ts'

describe("a node's use of publishers", () => {
  const catalogue = loadCatalogue()
  function feedOn(name: string) {
    const source = namedSource(catalogue, name)
    const { dataset, options } = bindSource(source, { latitude: '1', longitude: '38' })
    const { adapter, datasetVersion, uncertainty } = source
    return feedSpecFor({
      catalogue,
      model: 'series',
      params: {},
      adapter,
      dataset,
      datasetVersion,
      options,
      uncertainty,
    })
  }
  const mirrorAt = (baseUrl: string) => ({ 'open-meteo': { kind: 'http', baseUrl, licence: 'CC-BY-4.0' } as const })
  const chain = { chainId: 100, rpcUrls: ['http://127.0.0.1:8545'] }
  const listWanted = async () => [1, 2].map(() => ({ feed: async () => feedOn('open-meteo') }))

  it('tests a source four times a day, and calls it failing after three refusals', async () => {
    let [status, requests, nowMs] = [200, 0, Date.now()]
    const server = createServer((_, response) => {
      requests++
      response.writeHead(status).end('{}')
    })
    await once(server.listen(0, '127.0.0.1'), 'listening')
    const sources = mirrorAt(`http://127.0.0.1:${(server.address() as AddressInfo).port}`)
    const check = sourcesCheck({ catalogue, sources, chain, listWanted, clock: { nowMs: () => nowMs } })
    const look = async () => {
      nowMs += 600_000
      return (await check.run()).map(({ cause }) => cause?.code).join()
    }
    try {
      for (let n = 0; n <= 144; n++) expect(await look()).to.equal('')
      expect(requests).to.equal(4)
      status = 401
      expect([await look(), await look(), await look(), await look()]).to.deep.equal([
        '',
        '',
        'source-failing',
        'source-failing',
      ])
      status = 400 // about that day, not about the source
      expect(await look()).to.equal('')
    } finally {
      server.close().closeAllConnections()
    }
  })

  for (const [publisher, product, expected] of [
    [
      'chirps-v3',
      'CHIRPS version=3.0 step=pentad',
      /^GET .*\/pentads\/global\/tifs\/chirps-v3.0.2027.02.1.tif bytes=0-/,
    ],
    ['era5', 'ERA5 step=day', /^POST .*\/profiles\/v1\/account\/verification\/pat a-personal-token$/],
  ] as const)
    it(`tests the grid of ${publisher} with one small request for all its covers`, async () => {
      let [isOpen, nowMs] = [true, Date.parse('2027-06-15')]
      const asked: string[] = []
      const server = createServer(({ method, url, headers }, response) => {
        asked.push(`${method} ${url} ${headers.range ?? headers['private-token']}`)
        if (isOpen && headers.range) response.writeHead(206, { 'content-range': 'bytes 0-1/2' }).end('II')
        else response.writeHead(isOpen ? 200 : 403).end('{}')
      })
      await once(server.listen(0, '127.0.0.1'), 'listening')
      const folder = mkdtempSync(path.join(tmpdir(), 'nexus-probe-'))
      const loginFile = publisher === 'era5' ? path.join(folder, 'login') : undefined
      if (loginFile) writeFileSync(loginFile, 'a-personal-token', { mode: 0o600 })
      const baseUrl = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
      const plain = feedOn('open-meteo')
      const feedOf = async (dataset: string) => ({
        ...plain,
        source: { ...plain.source, dataset, options: {} },
        datasetVersion: `2027; product=${product} variable=rain place=Niamey cells=13.525,2.075`,
      })
      const check = sourcesCheck({
        catalogue: withGrids(catalogue, openGrids, folder),
        sources: { [publisher]: { kind: 'grid', baseUrl, loginFile, licence: 'CC-BY-4.0', requestsPerSecond: 1_000 } },
        chain,
        listWanted: async () => ['millet', 'maize'].map(name => ({ feed: () => feedOf(name) })),
        clock: { nowMs: () => nowMs },
      })
      const look = async () => {
        nowMs += 6 * 3_600_000
        return (await check.run()).map(({ cause }) => cause?.code).join()
      }
      try {
        expect([await look(), await look(), asked.length]).to.deep.equal(['', '', 1])
        expect(asked[0]).to.match(expected)
        isOpen = false
        expect([await look(), await look(), await look()]).to.deep.equal(['', '', 'source-failing'])
        isOpen = true
        expect(await look()).to.equal('')
      } finally {
        server.close().closeAllConnections()
        rmSync(folder, { recursive: true })
      }
    })

  it('has a running observatory ask a grid for the doctor, once a minute', async () => {
    let requests = 0
    const server = createServer(({ url }, response) => {
      if (url?.endsWith('.tif')) requests++
      response.writeHead(403).end('{}')
    })
    await once(server.listen(0, '127.0.0.1'), 'listening')
    const baseUrl = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
    const folder = mkdtempSync(path.join(tmpdir(), 'nexus-probe-'))
    const plain = feedOn('open-meteo')
    const feed = {
      ...plain,
      source: { ...plain.source, dataset: 'millet', options: {} },
      datasetVersion: '2027; product=CHIRPS version=3.0 step=pentad variable=rain place=Niamey cells=13.525,2.075',
    }
    const file = path.join(folder, 'observatory.json')
    writeFileSync(
      file,
      JSON.stringify({
        chain: { chainId: 31_337, rpcUrls: [baseUrl], registry: `0x${'11'.repeat(20)}` },
        listen: { port: (await freePorts(1))[0] },
        relayers: [baseUrl],
        jobs: [{ name: 'millet', feed, window: { from: '2099-01-01T00:00:00Z', to: '2099-02-01T00:00:00Z' } }],
        sources: { 'chirps-v3': { kind: 'grid', baseUrl, licence: 'CC-BY-4.0' } },
        storeDir: 'store',
        databaseFile: 'observatory.db',
      }),
    )
    const config = readObservatoryConfig(file)
    const observatory = await startObservatory(config, { log: silentLog, openGrids })
    try {
      for (let run = 0; run < 2; run++) {
        const findings = (await examineObservatory(config)).filter(({ check }) => check === 'source')
        expect(findings.map(({ state, found }) => `${state} ${found}`).join()).to.match(/^bad a cover needs chirps-v3/)
      }
      expect(requests).to.equal(1)
    } finally {
      await observatory.stop()
      server.close().closeAllConnections()
      rmSync(folder, { recursive: true })
    }
  })

  it('tests no outside host for a chain on this machine', async () => {
    const real = globalThis.fetch
    const asked: unknown[] = []
    globalThis.fetch = async url => Response.json(asked.push(url))
    try {
      const check = sourcesCheck({ catalogue, sources: {}, chain, listWanted })
      for (const _ of [1, 2]) await check.run()
      expect(asked).to.deep.equal([])
    } finally {
      globalThis.fetch = real
    }
  })

  it('spares daily publishers, but not a mirror on this machine', () => {
    const isSpared = (name: string, sources = {}) => readsDailyPublishers(catalogue, sources, feedOn(name))
    expect([
      isSpared('nasa-power'),
      isSpared('open-meteo'),
      isSpared('open-meteo', mirrorAt('http://127.0.0.1:1')),
    ]).to.deep.equal([true, true, false])
  })

  it('gives six readers one rate limit, and one pause', async () => {
    const HOUR_MS = 3_600_000
    const folder = mkdtempSync(path.join(tmpdir(), 'nexus-limit-'))
    process.env['NEXUS_NODE_FOLDER'] = folder
    /** With a timer of its own, a reader shares no memory with the others. */
    function openReader() {
      let waitedMs = 0
      const timer = {
        nowMs: () => waitedMs,
        sleep: async (ms: number) => {
          waitedMs += ms
        },
      }
      const limit = limitFor(new URL('https://rain.example'), 1 / 3_600, { fetch, timer })
      return {
        limit,
        waitHours: async () => {
          await limit?.takeTurn({ maxQueueMs: 0, maxPauseMs: 0 })
          return Math.round(waitedMs / HOUR_MS)
        },
      }
    }
    try {
      expect(await Promise.all(Array.from({ length: 6 }, () => openReader().waitHours()))).to.deep.equal([
        0, 1, 2, 3, 4, 5,
      ])
      openReader().limit?.pause(HOUR_MS)
      expect(
        await openReader()
          .waitHours()
          .catch(error => error.message),
      ).to.include('has asked for a pause')
    } finally {
      delete process.env['NEXUS_NODE_FOLDER']
      rmSync(folder, { recursive: true })
    }
  })
})
