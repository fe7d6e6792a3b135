import { createHash } from 'node:crypto'
import { once } from 'node:events'
import { mkdtemp, rm, symlink, writeFile } from 'node:fs/promises'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { openPack } from '@nexus/cover/marketplace/archive'
import { downloadZip, loadPack } from '@nexus/cover/marketplace/download'
import { readLocalZip } from '@nexus/cover/marketplace/folder'
import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { expect } from 'chai'
import { unzipSync, zipSync } from 'fflate'
import { type Edit, lakeFiles, toZip } from './fixture.ts'

const catalogue = loadCatalogue()
const open = (zip: Uint8Array) => () => openPack(zip, catalogue)
const failure = (work: Promise<unknown>) =>
  work.then(
    () => 'accepted',
    error => `${error.code}: ${error.message}`,
  )
const set =
  (place: string, value: unknown): Edit =>
  manifest => {
    const keys = place.split('.')
    keys.slice(0, -1).reduce((node, key) => node[key], manifest)[`${keys.at(-1)}`] = value
  }

describe('a marketplace pack', () => {
  it('is a zip that another library reads', () => {
    expect(Object.keys(unzipSync(toZip(lakeFiles())))).to.deep.equal(['PLAYBOOK.md', 'pack.json'])
    expect(open(toZip(lakeFiles(set('authorPercent', 1.15))))()).to.include({ id: 'lakes', authorBps: 115 })
  })

  it('can be saved by any editor', () => {
    const text = `\ufeff${lakeFiles(set('author', 'Zoë'))['pack.json']?.replaceAll('\n', '\r\n')}`
    for (const bytes of [Buffer.from(text), Buffer.from(text, 'utf16le'), Buffer.from(text.slice(1), 'latin1')])
      expect(open(toZip({ ...lakeFiles(), 'pack.json': bytes }))().author).to.equal('Zoë')
  })

  it('takes a setting from a file, digit for digit, if it fits into a transaction', () => {
    const files = lakeFiles(set('templates.low-lake.settings.where', { file: 'a.json' }))
    const { templates } = open(toZip({ ...files, 'a.json': '{ "a \\" b": [1.10,\n 0.12345678901234567890] }' }))()
    expect(templates['low-lake']?.settings['where']).to.equal('{"a \\" b":[1.10,0.12345678901234567890]}')
    expect(open(toZip({ ...files, 'a.json': `"${'\\n'.repeat(900_000)}"` }))).to.throw('too many for a transaction')
  })

  const source = 'datasets.0'
  const pattern = `${source}.service.choices.gauge.pattern`
  const wrong: [place: string, value: unknown, cause: string][] = [
    ['models', [{ entry: 'evil.ts' }], 'holds no code'],
    ['playbook', '../../outside.md', 'has no file "../../outside.md"'],
    ['title', 'Lakes\u001b[2J', 'without control characters'],
    ['author', 'a\u202eb', 'without control characters'],
    ['authorPercent', 21, 'at most 20'],
    ['authorPercent', 0.001, 'two decimals'],
    [`${source}.id`, 'nasa-power', 'another source has this name'],
    [`${source}.adapter`, 'stations', 'must be series'],
    [`${source}.access`, { kind: 'pinned', path: 'keystore.json' }, 'kind must be http'],
    [`${source}.access.baseUrl`, 'http://lakes.test', 'an https URL'],
    [`${source}.access.baseUrl`, 'https://a$(b).test', 'a host in lower case'],
    [`${source}.licencePage`, 'javascript:alert(1)', 'an https URL'],
    [`${source}.options.address`, 'https://lakes.test.other.test/a', 'within access.baseUrl'],
    [`${source}.options.address`, 'https://lakes.test/{gauge}{gauge}-{gauge}', 'between its choices'],
    [`${source}.options.address`, 'https://lakes.test/{lake}', 'nothing fills in {lake}'],
    [`${source}.service.variables.level.options`, { address: 'https://other.test/' }, 'within access.baseUrl'],
    [`${source}.service.redirectsTo`, ['https://*.test'], 'a host in lower case'],
    [`${source}.service.choices.server`, { description: 'a', example: 'b' }, 'no reserved name'],
    [`${source}.service.rateLimit`, { requests: 1, seconds: 86_400, note: 'a' }, 'one request a minute'],
    [pattern, '(a+)+b', 'no groups'],
    [pattern, '\\w{0,99}'.repeat(3), 'small counts'],
    [pattern, '[z-a]', 'small counts'],
    [pattern, '[A-Z]{2}\\d{1,6}', 'invalid gauge "north"'],
    ['vocabulary', [{ term: 'precipitation', definition: 'Rain.', unit: 'kg' }], 'contradicts the term'],
    ['clauses', [{ id: 'a', title: 'A', text: 'B.', enforcedBy: 'trust' }], 'a parameter or function'],
    ['templates.low-lake.settings.address', 'https://{first}.test/a', 'a host in lower case'],
    [
      'templates.b',
      { title: 'b', index: 'learned', side: 'less', settings: { unit: 't', coefficients: '{}' } },
      'features',
    ],
    ['templates.low-lake.index', 'mine', 'unknown model "mine"'],
    ['templates.low-lake.settings.operation', 'eval', 'operation must be one of'],
    ['templates.low-lake.settings.colour', 'red', 'unknown setting "colour"'],
    ['templates.low-lake.settings.unit', 'ft', 'level of lake-gauges is in m'],
    ['templates.low-lake.source', 'nowhere', 'unknown source "nowhere"'],
  ]
  for (const [place, value, cause] of wrong)
    it(`is refused with ${place} ${encodeURI(JSON.stringify(value)).replaceAll('%22', '')}`, () => {
      expect(open(toZip(lakeFiles(set(place, value)))))
        .to.throw(cause)
        .with.property('code', 'bad-pack')
    })

  it('is refused if a field comes twice, since a reviewer could read the other one', () => {
    const twice = `${lakeFiles()['pack.json']}`.replace('{', '{"authorPercent": 0,')
    expect(open(toZip({ ...lakeFiles(), 'pack.json': twice }))).to.throw('"authorPercent" comes twice')
  })

  it('is refused with code, a path that leaves it, or compressed data', () => {
    for (const name of ['model.ts', 'a/run.mjs', 'a.wasm', 'index.html'])
      expect(open(toZip({ ...lakeFiles(), [name]: '' }))).to.throw(`${name} is not data`)
    expect(open(zipSync({ '../pack.json': new Uint8Array() }))).to.throw('leads out of the folder')
    expect(open(zipSync({ '/pack.json': new Uint8Array() }))).to.throw('is absolute')
    expect(open(zipSync({ 'pack.json': new Uint8Array(3_000_000) }))).to.throw('is compressed')
    expect(open(new Uint8Array(2_000_001))).to.throw('too large')
  })

  it("leaves out a folder's hidden files, and follows no link", async () => {
    const folder = await mkdtemp(path.join(tmpdir(), 'nexus-pack-'))
    try {
      for (const [name, text] of Object.entries({ ...lakeFiles(), '.env': 'private' }))
        await writeFile(path.join(folder, name), text)
      expect(await readLocalZip(folder)).to.deep.equal(toZip(lakeFiles()))
      await symlink('.env', path.join(folder, 'notes.txt'))
      expect(await failure(readLocalZip(folder))).to.include('notes.txt is a link')
    } finally {
      await rm(folder, { recursive: true })
    }
  })
})

describe('the download of a pack', () => {
  const zip = toZip(lakeFiles())
  const contentHash = `0x${createHash('sha256').update(zip).digest('hex')}` as const
  let url: string
  const server = createServer(({ url: asked = '' }, response) => {
    const location = { '/moved': '/pack', '/loop': '/loop', '/away': `${url.replace('127.0.0.1', 'localhost')}/pack` }[
      asked
    ]
    if (location) response.writeHead(302, { location }).end()
    else if (asked === '/endless') response.write(new Uint8Array(2_100_000))
    else response.writeHead(asked === '/gone' ? 404 : 200).end(asked === '/pack' ? zip : 'other')
  })
  before(async () => {
    await once(server.listen(0, '127.0.0.1'), 'listening')
    url = `http://127.0.0.1:${(server.address() as AddressInfo).port}` // it listens on a port
  })
  after(() => void server.close().closeAllConnections())
  const load = (where: string, name = 'lakes') =>
    failure(loadPack({ name, version: '1.0.0', contentHash, uri: `${url}/${where}` }, catalogue))

  it('accepts only the bytes and the name that the registry has', async () => {
    expect(await load('moved')).to.equal('accepted')
    expect(await load('swapped')).to.match(/^pack-differs/)
    expect(await load('pack', 'rivers')).to.include('calls itself lakes@1.0.0')
    expect(await load('gone')).to.match(/^pack-unavailable.*404/)
  })

  it('ends at the limit, and is not led away from TLS', async () => {
    expect(await load('endless')).to.include('too large')
    expect(await load('loop')).to.include('more than 5 times')
    expect(await load('away')).to.include('not https')
    expect(await failure(downloadZip('data:,pack'))).to.match(/^bad-uri/)
  })
})
