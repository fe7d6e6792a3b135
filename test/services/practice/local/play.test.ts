/** The guards of the demo's controls, and its weather. test/e2e/main-job and test/deep/play play whole seasons. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { request } from 'node:http'
import { tmpdir } from 'node:os'
import path from 'node:path'
import type { Manifest } from '@nexus/chain/manifest'
import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { demoScenario } from '@nexus/practice/local/demo-scenario'
import { runLayout } from '@nexus/practice/local/layout'
import type { PlayView } from '@nexus/practice/local/play/protocol'
import { playControls } from '@nexus/practice/local/play/routes'
import { rainFile, rainUntil } from '@nexus/practice/local/play/weather'
import { localRpc } from '@nexus/practice/local/rpc'
import { seconds } from '@nexus/practice/local/scenario'
import { serveWebApplication, type WebExtension } from '@nexus/practice/local/web-application'
import { createLog } from '@nexus/runtime/service/log'
import { expect } from 'chai'

const sum = (values: readonly number[]) => values.reduce((total, value) => total + value, 0)
const rainOf = (file: string, from: string, to: string) =>
  readFileSync(file, 'utf8')
    .split('\n')
    .filter(row => row >= from && row < to)
    .map(row => Number(row.split(',')[1]))

describe('the playable demo', () => {
  const played: string[] = []
  let folder: string
  let demo: Awaited<ReturnType<typeof serveWebApplication>>
  let site: typeof demo

  const serve = (extension?: WebExtension) =>
    serveWebApplication({
      log: createLog('web pages', 'silent'),
      folder,
      config: { rpcUrls: [], relayers: [], manifest: { chainId: 31_337 } as Manifest }, // only passed on
      listen: { host: '127.0.0.1', port: 0 },
      extension,
    })
  /** Always connects to `url`, whatever the headers say. */
  const statusOf = (url: string, headers: Record<string, string>, body?: object) =>
    new Promise((resolve, reject) =>
      request(url, { method: body ? 'POST' : 'GET', headers: { 'content-type': 'application/json', ...headers } })
        .on('response', response => resolve(response.resume().statusCode))
        .on('error', reject)
        .end(JSON.stringify(body)),
    )

  before(async () => {
    folder = mkdtempSync(path.join(tmpdir(), 'nexus-play-'))
    writeFileSync(path.join(folder, 'index.html'), '<title>Nexus</title>')
    const note = async (what: string) => void played.push(what)
    const game = { view: async () => ({}) as PlayView, fund: note, start: note } // no test here reads the view
    site = await serve()
    demo = await serve(playControls({ game, rpc: localRpc(site.url), folder, samples: {} }))
  })
  beforeEach(() => played.splice(0))
  after(async () => {
    await Promise.all([demo.stop(), site.stop()])
    rmSync(folder, { recursive: true })
  })

  it('takes known moves from its own page', async () => {
    const own = { origin: demo.url }
    expect(await statusOf(`${demo.url}/play/move`, own, { move: 'dry' })).to.equal(200)
    expect(await statusOf(`${demo.url}/play/move`, own, { move: 'pay' })).to.equal(422)
    expect(await statusOf(`${demo.url}/play/wallet`, own, { role: 'deployer', method: 'eth_accounts' })).to.equal(422)
    expect(played).to.deep.equal(['dry'])
  })

  it('refuses other origins, a missing one, and names that were rebound to this machine', async () => {
    const rebound = ['other.example', 'localhost.example'].map(host => ({ host, origin: `http://${host}` }))
    const body = { move: 'dry', role: 'farmer', method: 'eth_accounts' }
    for (const headers of [
      {},
      { origin: 'null' },
      { origin: site.url },
      { origin: 'https://other.example' },
      ...rebound,
    ])
      for (const route of ['play/move', 'play/role', 'play/wallet', '%70lay/move'])
        expect(await statusOf(`${demo.url}/${route}`, headers, body), JSON.stringify([route, headers])).to.equal(403)
    expect(await statusOf(`${demo.url}/play/season`, { host: 'other.example' })).to.equal(403)
    expect(played).to.deep.equal([])
  })

  it('is absent from another server of the same pages and chain ID', async () => {
    expect(await (await fetch(demo.url)).text()).to.include('play/play.js')
    expect(await (await fetch(site.url)).text()).to.equal('<title>Nexus</title>')
    expect(await statusOf(`${site.url}/play/move`, { origin: site.url }, { move: 'dry' })).to.equal(404)
  })

  it('lets it rain only on days that have ended, and never changes them', async () => {
    const layout = runLayout(folder)
    const season = (year: number) => sum(rainOf(rainFile(layout), `${year}-03-01`, `${year}-06-01`))
    await rainUntil(layout, seconds('2018-08-15') + 3_600)
    const history = readFileSync(rainFile(layout), 'utf8')
    expect(history).to.match(/\n2018-08-14,[\d.]+\n$/)
    const droughts = Array.from({ length: 40 }, (_, n) => season(1979 + n)).filter(mm => mm < 400)
    expect(droughts).to.have.length.within(5, 10)
    await rainUntil(layout, seconds('2019-06-01'), 'dry')
    await rainUntil(layout, seconds('2020-06-01'), 'good')
    expect(season(2019)).to.be.closeTo(290, 1)
    expect(season(2020)).to.be.closeTo(540, 1)
    expect(readFileSync(rainFile(layout), 'utf8').startsWith(history)).to.equal(true)
  })

  it('sells a Seattle drought cover that pays in one of four years, above its mean payout', () => {
    const { from, to, premiumAssets, expectedPaid } = demoScenario(loadCatalogue()).covers.dry
    const paying = [2012, 2013, 2014, 2015].filter(year => {
      const days = rainOf(
        'node_modules/vega-datasets/data/seattle-weather.csv',
        year + from.slice(4),
        year + to.slice(4),
      )
      return days.slice(89).some((_, first) => sum(days.slice(first, first + 90)) < 60)
    })
    expect(paying).to.deep.equal([2012])
    expect(Number(premiumAssets)).to.be.above(Number(expectedPaid) / 4)
  })
})
