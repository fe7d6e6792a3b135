import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { type LoggerRecord, readLoggerFile } from '@nexus/evidence/stations/logger-file'
import { expect } from 'chai'
import { toa5 } from './logger-text.ts'

describe('a file of a logger', () => {
  let folder: string
  before(async () => {
    folder = await mkdtemp(path.join(tmpdir(), 'nexus-logger-'))
  })
  after(() => rm(folder, { recursive: true, force: true }))

  async function read(content: string | Uint8Array, { offset = 0, sensor = null as string | null } = {}) {
    const file = path.join(folder, 'file.dat')
    await writeFile(file, content)
    const readings: LoggerRecord[] = []
    const settings = { offset, dates: null, stationOf: () => 'unnamed', sensorOf: () => sensor }
    const summary = await readLoggerFile(file, settings, reading => readings.push(reading))
    return { ...summary, readings }
  }
  /** Time, rain and battery of each record. */
  const values = async (content: string | Uint8Array, settings = {}) =>
    (await read(content, settings)).readings.map(({ at, rain, battery }) => [
      new Date(at * 1_000).toISOString().slice(0, 16),
      rain,
      battery,
    ])
  const refusal = (content: string | Uint8Array) =>
    read(content).then(
      () => expect.fail('it was read'),
      error => error as Error,
    )

  const expected = [
    ['2025-12-13T00:00', 0.2, 12.5],
    ['2025-12-13T00:10', Number.NaN, 12.5],
    ['2025-12-13T00:20', 0, 11.9],
  ]

  it('in TOA5 names its station and table, and NAN is missing, not 0', async () => {
    const { readings } = await read(
      toa5('Ahero', [
        { time: '2025-12-13 00:00:00', rain: 0.2, battery: 12.5 },
        { time: '2025-12-13 00:10:00', rain: '"NAN"' },
      ]),
    )
    const at = Date.UTC(2025, 11, 13) / 1_000
    expect(readings).to.deep.equal([
      { station: 'Ahero', table: 'Table1', at, rain: 0.2, battery: 12.5 },
      { station: 'Ahero', table: 'Table1', at: at + 600, rain: Number.NaN, battery: 12.6 },
    ])
  })

  for (const [form, text] of Object.entries({
    'plain CSV':
      'timestamp,rain_mm,battery\n2025-12-13 00:00,0.2,12.5\n2025-12-13 00:10,,12.5\n2025-12-13T00:20:00Z,0,11.9',
    'CSV of a spreadsheet with decimal commas':
      'Gauge of Ahero\r\n\r\nDate;Time;Rain (mm);Battery\r\n13/12/2025;00:00;0,2;12,5\r\n13/12/2025;00:10;NA;12,5\r\n13/12/2025;00:20;0;11,9\r\n',
    'a table with hours of am and pm':
      'timestamp\train\tbattery V\n12/13/2025 12:00 AM\t0.2 mm\t12.5 V\n12/13/2025 12:10 AM\t-9999\t12.5\n12/13/2025 12:20 am\t0\t11.9\n',
  })) {
    it(`can be ${form}`, async () => expect(await values(text)).to.deep.equal(expected))
    it(`can be ${form} in UTF-16`, async () =>
      expect(await values(Buffer.from(`\ufeff${text}`, 'utf16le'))).to.deep.equal(expected))
  }

  it('has times of the zone that was stated', async () => {
    const [first] = await values('timestamp,rain\n2025-12-13 03:00,1\n', { offset: 3 * 3_600 })
    expect(first?.[0]).to.equal('2025-12-13T00:00')
    const own = await read('timestamp,rain\n2025-12-13 03:00+02:00,1\n2025-12-13 03:00+99:00,1\n', {
      offset: 3 * 3_600,
    })
    expect(own.readings.map(({ at }) => at)).to.deep.equal([Date.UTC(2025, 11, 13, 1) / 1_000])
    expect(own.badLines).to.equal(1)
  })

  it('in inches gives mm', async () => {
    const [first] = await values('timestamp,rain (in)\n2025-12-13 03:00,0.5\n')
    expect(first?.[1]).to.be.closeTo(12.7, 1e-9)
  })

  it('with several columns of rain is read by the one that was named', async () => {
    const text = 'timestamp,rain_a,rain_b\n2025-12-13 03:00,1,2\n'
    expect((await values(text, { sensor: 'rain_b' }))[0]?.[1]).to.equal(2)
    expect((await refusal(text)).message)
      .to.contain('rain_a')
      .and.to.contain('rain_b')
  })

  it('keeps its good lines where others are damaged, and says which', async () => {
    const rows = toa5('Ahero', [{ time: '2025-12-13 00:00:00', rain: 0.2 }])
    const { readings, badLines, firstBadLine } = await read(
      `${rows}"2025-12-1\0\0\0\0\r\n${'\0'.repeat(500)}"2025-12-13 00:20:00",3,12.6,0.4\r\n"2025-12-13 00:30:00",4,12.6,0.x4\r\n`,
    )
    expect(readings.map(({ rain }) => rain)).to.deep.equal([0.2, 0.4])
    expect({ badLines, firstBadLine }).to.deep.equal({ badLines: 2, firstBadLine: 6 })
  })

  it('is refused with the cause if it is no table of rain in mm', async () => {
    expect((await refusal(`timestamp,rain\n2025-12-13,${'1'.repeat(70_000)}`)).message).to.match(/65536 characters/)
    expect((await refusal('timestamp,rain\n01/02/2025 00:00,1\n')).message).to.match(/--dates dmy/)
    expect((await refusal(toa5('A', []).replace('"mm"', '"tips"'))).message).to.match(/"tips": expected mm/)
    expect((await refusal('"TOB1","Ahero","CR1000"\r\n"TIMESTAMP","Rain"\r\n')).message).to.match(/convert it to TOA5/)
    expect((await refusal(new Uint8Array([1, 0, 0, 2, 0, 0, 3]))).message).to.match(/not a text file/)
    expect((await read('"TOA5","Ahero"\r\n"TIMESTAMP","Watchdog"\r\n')).hasRain).to.equal(false)
  })
})
