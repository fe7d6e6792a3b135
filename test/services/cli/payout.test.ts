import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { parseTerms } from '@nexus/cover/terms/terms'
import { formulaId } from '@nexus/kit/formula'
import { expect } from 'chai'
import { nexus } from '../../support/nexus.ts'
import { document } from '../cover/terms/fixture.ts'

describe('nexus payout quote', () => {
  let folder: string
  let file: string
  const terms = document({
    formula: {
      rounding: 'down',
      knots: [
        { x: '550', below: '0', at: '0', above: '0' },
        { x: '700', below: '500000000000000000', at: '1000000000000000000', above: '1000000000000000000' },
      ],
    },
  })
  before(async () => {
    folder = await mkdtemp(path.join(tmpdir(), 'nexus-payout-'))
    file = path.join(folder, 'terms.json')
    await writeFile(file, JSON.stringify(terms))
  })
  after(() => rm(folder, { recursive: true, force: true }))

  const quote = (value: string, ...more: string[]) =>
    nexus(['payout', 'quote', '--terms', file, '--value', value, ...more])

  it('says what is paid and which knots decided, as one JSON document', async () => {
    const { status, stdout } = await quote('6.4', '--json')
    expect(status).to.equal(0)
    // 90 of 150 hundredths up a line from 0 to a half: 0.3 of 50,000,000,000
    expect(JSON.parse(stdout)).to.deep.equal({
      value: '6.4',
      x: '640',
      formulaId: formulaId(parseTerms(terms).formula),
      segment: 'between',
      knots: [0, 1],
      payoutWad: '300000000000000000',
      paidAssets: '15000000000',
      unit: 'magnitude',
      trigger:
        'nothing at 5.50 magnitude or less; from nothing up to 50 % between 5.50 magnitude and 7.00 magnitude; full payout at 7.00 magnitude or more',
    })
  })

  it('draws the payout against the index for people', async () => {
    const { stdout } = await quote('7')
    expect(stdout).to.match(/100 % │.*●/)
    expect(stdout).to.include('exactly at point 1 of the payout curve, 7.00')
  })

  it('says in which units it pays', async () => {
    const { stdout } = await quote('6.4')
    expect(stdout).to.include('30 % of the cover: 15000000000 of 50000000000 base units')
  })

  const quoteOf = async (content: string | Uint8Array, value: string) => {
    const written = path.join(folder, 'written.json')
    await writeFile(written, content)
    const { stdout, stderr } = await nexus(['payout', 'quote', '--terms', written, '--value', value, '--json'])
    return JSON.parse(stdout || stderr)
  }
  const gauge = {
    model: 'dry-spell',
    modelVersion: '1.0.0',
    params: { days: 90 },
    source: { adapter: 'csv', dataset: 'garden-gauge', options: {} },
    datasetVersion: '2024',
    decimals: 1,
    uncertainty: null,
  }
  const drought = (knots: unknown[]) =>
    JSON.stringify(document({ feed: gauge, xDecimals: 1, formula: { rounding: 'down', knots } }))

  it('reads units, percentages and feeds without hashes, in any encoding that editors write', async () => {
    const text = drought([
      { x: '20 mm', below: '100 %', at: '100 %', above: '100 %' },
      { x: '60 mm', below: '0 %', at: '0 %', above: '0 %' },
    ])
    for (const content of [text, `\uFEFF${text}`, Buffer.from(`\uFEFF${text}`, 'utf16le')])
      expect(await quoteOf(content, '30')).to.include({ payoutWad: '750000000000000000', unit: 'mm' })
  })

  it('says what plain integers mean in the unit of the feed, so that 60 for 6.0 mm is seen', async () => {
    const pays = { below: '1000000000000000000', at: '1000000000000000000', above: '0' }
    expect(await quoteOf(drought([{ x: '60', ...pays }]), '30')).to.include({
      trigger: 'full payout at 6.0 mm or less; nothing at 6.1 mm or more',
      paidAssets: '0',
    })
  })

  it('shows what each phase of a trigger table pays, and that they are no single cover', async () => {
    const table =
      'Phase,From,To,Trigger (mm),Exit (mm),Payout per mm,Maximum payout\nTillering,10-Jun,31-Jul,70,20,30,1500\n'
    const { phases, note } = await quoteOf(table, '45')
    expect(phases).to.have.length(1)
    expect(phases[0]).to.include({ name: 'Tillering', payout: '750', maxPayout: '1500' })
    expect(note).to.include('cannot be insured with one policy')
    expect((await quoteOf('Phase,From\nTillering,10-Jun\n', '45')).message).to.include(
      'expected a terms document (JSON), or a table (CSV)',
    )
  })

  it('names the file or the field that is wrong, and what to do', async () => {
    const messageOf = async (terms: string) =>
      JSON.parse((await nexus(['payout', 'quote', '--terms', terms, '--value', '1'])).stderr).message
    expect(await messageOf(folder)).to.equal(`${folder} is a folder: give the path of a file`)
    const absent = path.join(folder, 'absent.json')
    expect(await messageOf(absent)).to.equal(`${absent} does not exist: check its name and folder`)
    const { message } = await quoteOf(drought([{ x: '60 mm', below: '1', at: '1', above: '0' }]), '30')
    expect(message).to.include('formula.knots.0.below is "1"').and.to.include('All of the cover is "100 %"')
  })

  it('has one text for too many decimals, zeros or not', async () => {
    const messages = ['6.405', '6.400'].map(async value => JSON.parse((await quote(value)).stderr).message)
    expect(await Promise.all(messages)).to.deep.equal([
      '6.405 has more than 2 decimals',
      '6.400 has more than 2 decimals',
    ])
  })

  it('refuses values that the feed cannot print: too fine, even by zeros, too large, or no decimal numbers', async () => {
    const refusals = {
      '6.405': 'too-many-decimals',
      '6.400': 'too-many-decimals',
      '92233720368547758.08': 'index-out-of-range',
      '1e3': 'bad-decimal',
      NaN: 'bad-decimal',
      '6,4': 'bad-decimal',
      '': 'bad-decimal',
    }
    for (const [value, code] of Object.entries(refusals)) {
      const { status, stdout, stderr } = await quote(value, '--json')
      expect([status, JSON.parse(stderr).code, stdout], value).to.deep.equal([2, code, ''])
    }
    expect((await quote('-92233720368547758.08', '--json')).status).to.equal(0)
  })
})
