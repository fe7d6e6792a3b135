import { once } from 'node:events'
import { mkdtempSync, rmSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { feedSpecFor } from '@nexus/evidence/packs/feed-spec'
import { bindSource, namedSource } from '@nexus/evidence/packs/named-sources'
import { expect } from 'chai'
import { readsDailyPublishers } from '../../../services/evidence/src/observatory/daily-publisher.ts'
import { sourcesCheck } from '../../../services/evidence/src/observatory/source-check.ts'
import { limitFor } from '../../../services/evidence/src/packs/host-limit.ts'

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
