import { createHash } from 'node:crypto'
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { decodeIfParquet } from '@nexus/cover/backtest/history/parquet'
import { openStudy } from '@nexus/cover/backtest/open-study'
import { loadCatalogue } from '@nexus/evidence/packs/catalogue'
import { backtestCover } from '@nexus/lib/actions/backtest-cover'
import { expect } from 'chai'
import { nexus } from '../../../support/nexus.ts'
import { failure } from '../../lib/pool-fixtures.ts'
import { duckdb, findSchemas } from './peers.ts'

const design = { name: 'Rains', season: '03-01..03-10', pays: '60 mm: 0 %, 20 mm: 100 %', limit: '200 USD' }
/** Each day of 2001 has 1.1 mm, of 2002 2.2 mm, and of 2003 3.3 mm. */
const rain = (station = 'ኮምቦልቻ') =>
  `SELECT '${station}' AS station, range AS date, (1.1 * (year(range) - 2000))::FLOAT AS rain_mm
   FROM range(TIMESTAMP '2001-01-01', TIMESTAMP '2004-01-01', INTERVAL 1 DAY)`

describe('Parquet as a history', () => {
  let folder: string
  before(() => {
    folder = mkdtempSync(path.join(tmpdir(), 'nexus-parquet-'))
  })
  after(() => rmSync(folder, { recursive: true }))

  async function write(query: string, codec = 'snappy', name = 'table.parquet') {
    await duckdb(`COPY (${query}) TO '${folder}/${name}' (COMPRESSION ${codec})`)
    return readFileSync(path.join(folder, name))
  }
  const lines = async (bytes: Uint8Array) =>
    new TextDecoder()
      .decode(await decodeIfParquet('file', bytes))
      .trimEnd()
      .split('\n')

  it('keeps every digit and letter that DuckDB wrote, in each compression', async () => {
    const query = `SELECT '-1000000000000000000000000.01'::DECIMAL(38,2) a, 0.3::DECIMAL(4,1) b, 9007199254740993 c, 1.1::FLOAT d, [1] list,
      1.5e-7::DOUBLE e, NULL::DOUBLE f, 'NaN'::DOUBLE g, DATE '1969-12-31' h, TIMESTAMP '2020-01-01 06:00' i, '雨,"x"' 名`
    for (const codec of ['uncompressed', 'snappy', 'gzip', 'zstd', 'brotli'])
      expect(await lines(await write(query, codec)), codec).to.deep.equal([
        'a,b,c,d,e,f,g,h,i,名',
        '-1000000000000000000000000.01,0.3,9007199254740993,1.1,0.00000015,,,1969-12-31,2020-01-01T06:00:00,"雨,""x"""',
      ])
  })

  it("reads Apache's test files as DuckDB does", async () => {
    const files = findSchemas('parquet')
    if (!files) return
    for (const name of ['alltypes_plain', 'alltypes_plain.snappy', 'int64_decimal']) {
      const file = `${files}/${name}.parquet`
      const rows = await duckdb(`SELECT COLUMNS(*)::VARCHAR FROM '${file}'`)
      const expected = rows.map(row =>
        row
          .join()
          .replaceAll('.0,', ',')
          .replace(/ (\S+)$/, 'T$1Z'),
      )
      expect((await lines(readFileSync(file))).slice(1), name).to.deep.equal(expected)
    }
    expect(await failure(lines(readFileSync(`${files}/nulls.snappy.parquet`))), 'nested').to.equal('bad-parquet')
  })

  it('refuses a cut file, an unknown compression and too many values', async () => {
    expect(await failure(lines((await write(rain())).subarray(0, -9)))).to.equal('bad-parquet')
    expect(await failure(lines(await write(rain(), 'lz4')))).to.equal('bad-parquet')
    expect(await failure(lines(await write('SELECT NULL::BOOL FROM range(8000001)')))).to.equal('input-too-large')
    expect(await lines(Buffer.from('PAR1,date\n1,2'))).to.deep.equal(['PAR1,date', '1,2'])
  })

  it('refuses local midnights whose UTC date is the day before', async () => {
    const read = async (times: string[], type = 'TIMESTAMPTZ') =>
      lines(await write(`SELECT unnest(['${times.join("','")}'])::${type} AS date`))
    const refused = {
      Nairobi: ['1969-03-01 00:00:00+03', '2020-03-02 00:00:00+03'],
      Kathmandu: ['2020-03-01 00:00:00+05:45', '2020-03-02 00:00:00+05:45'],
      London: ['2020-03-29 00:00:00+00', '2020-03-30 00:00:00+01'],
    }
    for (const [place, times] of Object.entries(refused))
      expect(await failure(read(times)), place).to.equal('bad-parquet')
    const accepted = {
      UTC: ['2020-03-01 00:00:00+00', '2020-03-02 00:00:00+00'],
      Lima: ['2020-03-01 00:00:00-05', '2020-03-02 00:00:00-05'],
      hours: ['2020-03-01 21:00:00+00', '2020-03-01 22:00:00+00'],
      earthquakes: ['2020-03-01 21:03:11+00', '2020-03-02 21:40:02+00'],
    }
    for (const [kind, times] of Object.entries(accepted)) expect((await read(times))[1], kind).to.include('2020-03-01')
    expect(await read(['2020-03-01 21:00', '2020-03-02 21:00'], 'TIMESTAMP')).to.include('2020-03-01T21:00:00')
  })

  it('is back-tested under the hash of its file', async () => {
    const history = await write(rain())
    const result = await backtestCover({ design, history })
    expect(result.years.map(({ phases }) => phases[0]?.index)).to.deep.equal(['11.0', '22.0', '33.0'])
    expect((await openStudy(loadCatalogue(), { design, history })).historyHash).to.equal(
      createHash('sha256').update(history).digest('hex'),
    )
  })

  it('can be several files of a command (long)', async () => {
    await write(rain(), 'zstd', 'a.parquet')
    await write(rain('نيالا'), 'snappy', 'b.parquet')
    const cover = ['--season', design.season, '--pays', design.pays, '--limit', design.limit, '--json']
    const { stdout, stderr, status } = await nexus(['cover', 'backtest', 'a.parquet', 'b.parquet', ...cover], {
      cwd: folder,
    })
    expect(status, stderr).to.equal(0)
    expect(JSON.parse(stdout)).to.have.nested.property('places[1].years[2].phases[0].index', '33.0')
    expect(stdout).to.include('نيالا').and.include('ኮምቦልቻ')
  })
})
