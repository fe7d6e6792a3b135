import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { type CataloguePlatform, createCatalogue } from '@nexus/evidence/packs/create-catalogue'
import { withVersions } from '@nexus/evidence/packs/versions'
import { expect } from 'chai'
import { ACCOUNT, designs, userFiles } from '../../releases/kept/inputs.ts'
import { nexus } from '../../support/nexus.ts'

describe('the versions of sealed code in a design', () => {
  let cwd: string
  const read = (name: string) => readFileSync(path.join(cwd, name), 'utf8')
  const write = (name: string, content: string | Uint8Array) => writeFileSync(path.join(cwd, name), content)
  const cover = (line: string) => nexus(['cover', ...line.split(' ')], { cwd })
  const name = (design: string, versions: object) =>
    write('named.json', JSON.stringify({ ...designs[design], versions }))

  beforeEach(() => {
    cwd = mkdtempSync(path.join(tmpdir(), 'nexus-versions-'))
    for (const [file, content] of Object.entries(userFiles())) write(file, content)
  })
  afterEach(() => rmSync(cwd, { recursive: true }))

  it('stay those of the fourth release when newer code comes, unless it is named', () => {
    const pack =
      loadCatalogue()
        .packs()
        .find(({ id }) => id === 'drought') ?? expect.fail()
    const csv = pack.sources.find(({ adapter }) => adapter === 'csv') ?? expect.fail()
    const code = () => ({ files: () => [], load: expect.fail, loadRequest: expect.fail })
    const platform: CataloguePlatform = { model: code, source: code, normalise: expect.fail, packFile: expect.fail }
    const later = createCatalogue(
      [{ ...pack, sources: [...pack.sources, { ...csv, version: '99.0.0', codeHash: '0x99' }] }],
      platform,
    )
    const chosen = [later, withVersions(later), withVersions(later, { sources: { csv: '99.0.0' } })]
    expect(chosen.map(one => one.source('csv').version)).to.deep.equal(['99.0.0', '5.0.0', '99.0.0'])
  })

  it('are never replaced once named, and are refused if unknown', async () => {
    name('weekdays', { models: { series: '2.0.0' } })
    expect((await cover('backtest named.json')).stdout)
      .to.contain('No year has a result')
      .and.contain('minValues')
    name('drought', { sources: { csv: '9.0.0' } })
    expect((await cover('backtest named.json')).stderr).to.contain('unknown source adapter csv 9.0.0')
  })

  it('are sold as they were priced, with a warning for earlier code', async () => {
    const sale = `--year 2040 --asset nxUSD --manager ${ACCOUNT} --starts-at 2040-01-02T00:00:00Z --out pool.json`
    const { stdout, stderr } = await cover(`pool weekdays.json ${sale}`)
    expect(stdout + stderr).to.contain('Computed with series 1.1.0')
    const { feed } = JSON.parse(read('pool.json')).offers[0].terms
    expect([feed.modelVersion, loadCatalogue().source('series', feed.source.codeHash).version]).to.deep.equal([
      '1.1.0',
      '1.1.0',
    ])
  })

  it('let index run add up weekdays, unless one of them is absent', async () => {
    const line =
      'index run series --input port.csv value=calls operation=sum by=month each=sum --from 2003-04-01 --to 2003-05-01 --json'
    const index = async () => JSON.parse((await nexus(line.split(' '), { cwd })).stdout).index.value
    const april = read('port.csv').match(/(?<=2003-04-..,)\d+/g) ?? []
    expect(await index()).to.equal(`${april.map(Number).reduce((sum, calls) => sum + calls)}.0`)
    write('port.csv', read('port.csv').replace(/2003-04-02,.*\n/, ''))
    expect(await index()).to.equal(null)
  })

  it('do not go back to code that takes -9999 for a measurement', async () => {
    write('port.csv', read('port.csv').replace(/2003-04-01,\d+/, '2003-04-01,-9999'))
    for (const design of ['weekdays', 'ports'])
      expect((await cover(`backtest ${design}.json`)).stderr).to.contain('looks like a code')
  })

  it('repeat a certificate, name their known mistakes, and notice other code or rain', async () => {
    name('drought', { sources: { csv: '3.0.0' } })
    await cover('backtest named.json --out .')
    const check = () => cover('verify named-certificate.json')
    expect((await check()).stdout)
      .to.contain('is right')
      .and.contain('csv 3.0.0 has a known mistake')
    const certificate = read('named-certificate.json')
    write('named-certificate.json', certificate.replace('"csv": "3.0.0"', '"csv": "5.0.0"'))
    expect((await check()).status).to.equal(3)
    write('named-certificate.json', certificate)
    write('rain.csv', read('rain.csv').replace(/2003-04-01,\d+/, '2003-04-01,99'))
    expect((await check()).status).to.equal(3)
  })
})
