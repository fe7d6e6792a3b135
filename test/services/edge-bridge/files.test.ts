import { appendFileSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { type RunningBridge, startBridge } from '@nexus/edge-bridge/bridge'
import { readBridgeConfig } from '@nexus/edge-bridge/config'
import { addFolder, bridgeFiles, readDevices, writeBridge } from '@nexus/edge-bridge/setup'
import { instrumentTable, instrumentText } from '@nexus/evidence/stations/instrument'
import { columnsOf, readingsIn, tipsIn } from '@nexus/evidence/stations/instrument-readings'
import type { Batch } from '@nexus/evidence/stations/signed/batch'
import { clearAlarm, listAlarms } from '@nexus/runtime/alarms/alarms'
import { silentLog } from '@nexus/runtime/service/log'
import { expect } from 'chai'
import { eventually, getJson } from '../../support/process.ts'

/** The same three records, as instruments write them: 0.2 mm, none and 0.4 mm on 15 December 2026. */
const FORMS: Record<string, string> = {
  'Campbell TOA5':
    '"TOA5","Ahero","CR300","1","Std.1","CPU:r.CR3","2","Ten"\n"TIMESTAMP","RECORD","Rain_mm_Tot"\n"TS","RN","mm"\n"","","Tot"\n"2026-12-15 13:30:00",0,0.2\n"2026-12-15 13:40:00",1,0\n"2026-12-15 13:50:00",2,0.4\n',
  'Onset HOBO':
    '\uFEFF"Plot Title: ahero"\n"#","Date Time, GMT+03:00","Rain, mm (LGR S/N: 1)","End Of File (LGR S/N: 1)"\n1,12/15/26 04:30:00 PM,0.2,\n2,12/15/26 04:40:00 PM,0.0,\n3,12/15/26 04:50:00 PM,0.4,\n4,12/15/26 04:51:00 PM,,Logged\n',
  'Davis WeatherLink':
    '\t\tTemp\t\tRain\nDate\tTime\tOut\tRain\tRate\n15/12/26\t13:30\t23.1\t0.20\t0.0\n15/12/26\t13:40\t23.1\t0.00\t0.0\n15/12/26\t13:50\t23.1\t0.40\t0.0\n',
  'Davis in inches':
    '"Ahero farm"\n\n"Date & Time","Temp - °F","Rain - in"\n"12/15/26 13:30","73","0.01"\n"12/15/26 13:40","73","0.00"\n"12/15/26 13:50","73","0.02"\n',
  'Kisters ZRXP':
    '#SANR42|*|SNAMEAhero|*|CNAMEPrecip|*|CUNITmm|*|\n#RINVAL-777|*|TZUTC+3|*|\n#LAYOUT(timestamp,value,status)|*|\n20261215163000 0.2 40\n20261215164000 0 40\n20261215165000 0.4 40\n20261215170000 -777 40\n',
  Vaisala:
    '(S:MAWS;D:261215;T:133000;TAAVG1M:23.1;PR1M:0.2)\n(S:MAWS;D:261215;T:134000;TAAVG1M:23.1;PR1M:0)\n(S:MAWS;D:261215;T:135000;TAAVG1M:23.1;PR1M:0.4)\n',
  'OTT without names':
    '<STATION>42</STATION><SENSOR>7</SENSOR>\n20261215;13:30:00;0.2\n20261215;13:40:00;0\n20261215;13:50:00;0.4\n',
}

describe('Files of loggers', () => {
  let folder: string
  const running: RunningBridge[] = []
  beforeEach(() => {
    folder = mkdtempSync(path.join(tmpdir(), 'nexus-files-'))
  })
  afterEach(async () => {
    for (const bridge of running.splice(0)) await bridge.stop()
    for (const { code, subject } of listAlarms()) clearAlarm(code, subject)
    rmSync(folder, { recursive: true, force: true })
  })

  for (const [form, text] of Object.entries(FORMS))
    it(`of ${form} are read`, () => {
      const table = instrumentTable(text)
      if (!table) throw new Error('no table')
      const values = form.startsWith('OTT') ? [{ metric: 'rain' as const, column: '3' }] : columnsOf(table)
      const rain = readingsIn(table, { values }).readings.filter(({ metric }) => metric === 'rain')
      const amounts = form.includes('inches') ? [0.254, 0, 0.508] : [0.2, 0, 0.4]
      expect(
        rain.slice(0, 3).map(({ at, value }) => [new Date(at * 1_000).toISOString().slice(11, 16), Number(value)]),
      ).to.deep.equal([
        ...[
          ['13:30', amounts[0]],
          ['13:40', amounts[1]],
          ['13:50', amounts[2]],
        ],
      ])
      expect(rain.slice(3).map(({ value }) => value)).to.deep.equal(rain.slice(3).map(() => null))
    })

  it('of gauges that write only tips have no rain in the other rows, not nothing', () => {
    const table = instrumentTable(
      '"Plot Title: kibos"\n"#","Date Time, GMT+03:00","Temp, °C","Event, units (LGR S/N: 1)"\n1,12/15/26 12:00:00 AM,23,\n1,12/15/26 12:00:37 AM,,1\n2,12/15/26 12:10:00 AM,23,\n2,12/15/26 12:10:05 AM,,2\n',
    )
    if (!table) throw new Error('no table')
    const column = tipsIn(table) ?? ''
    const { readings } = readingsIn(table, { values: [{ metric: 'rain', column, isTotal: true }] })
    expect(readings.map(({ value }) => value)).to.deep.equal(['0', '1', '1', '2'])
  })

  it('can have zeros where the power of a logger failed', () => {
    const text = `${FORMS['Campbell TOA5']}\0\0\0\0`
    expect(instrumentText(new TextEncoder().encode(text))).to.equal(FORMS['Campbell TOA5'])
  })

  it('ask which column counts if there are several', () => {
    const table = instrumentTable('date;Rain 1;Rain 2\n2026-12-15 10:00;1;2\n')
    expect(() => columnsOf(table ?? { columns: [], rows: [], station: null, zone: null, missing: [] })).to.throw(
      'which column is the rain? Add --rain and one of: Rain 1 | Rain 2',
    )
  })

  it('become signed readings, each once, also what is written later', async () => {
    const [gateway, data] = [path.join(folder, 'gateway'), path.join(folder, 'data')]
    for (const name of [gateway, data]) mkdirSync(name)
    writeBridge(gateway, { devices: [], listen: { host: '127.0.0.1', port: 0 } })
    const file = path.join(data, 'ahero.csv')
    writeFileSync(file, 'time,rain mm\n2026-06-01 10:00,0.2\n2026-06-01 10:10,0.4\n2026-06-01 10:20,0.')
    writeFileSync(path.join(data, 'copy.csv'), 'time,rain mm\n2026-06-01 10:00,0.2\n2026-06-01 10:10,0.4\n')
    await addFolder(gateway, { folder: data, device: 'ahero', values: [{ metric: 'rain', column: 'rain mm' }] })
    expect(readDevices(path.join(gateway, bridgeFiles.devices))[0]).to.include({ name: 'ahero', signedBy: 'importer' })
    const config = readBridgeConfig(path.join(gateway, bridgeFiles.config))
    const now = Date.parse('2026-06-02T00:00Z')
    const clock = { nowMs: () => now, sleep: () => new Promise<void>(resolve => setTimeout(resolve, 20)) }
    const bridge = await startBridge({ ...config, sendMs: 50 }, { log: silentLog, clock })
    running.push(bridge)
    const stored = async (count: number) =>
      eventually(`${count} readings`, async () => {
        const batch = await getJson<Batch>(`${bridge.url}/batches/${config.devices[0]?.id}`).catch(() => undefined)
        return batch?.readings.length === count ? batch.readings.map(({ value }) => value) : undefined
      })
    expect(await stored(2)).to.deep.equal(['0.2', '0.4'])
    appendFileSync(file, '6\n')
    expect(await stored(3)).to.deep.equal(['0.2', '0.4', '0.6'])
  })

  it('of real instruments have the right rain', function () {
    const real = process.env['NEXUS_TEST_DATA']
    if (real === undefined) {
      console.log('      skipped: NEXUS_TEST_DATA does not name a folder with files of loggers')
      return this.skip()
    }
    const read = (name: string, map: Parameters<typeof readingsIn>[1]) => {
      const table = instrumentTable(instrumentText(readFileSync(path.join(real, 'loggers', name))))
      return table ? readingsIn(table, map).readings : []
    }
    const [from, to] = [Date.parse('2018-12-01T00:00Z') / 1_000, Date.parse('2018-12-02T00:00Z') / 1_000]
    for (const name of ['campbell-toa5-five-minutes.dat', 'campbell-toa5-hourly.dat', 'campbell-toa5-daily.dat']) {
      const rain = read(name, { values: [{ metric: 'rain', column: 'Rain_mm_Tot' }] })
      const ofDay = rain.filter(({ at }) => at > from && at <= to)
      expect(
        ofDay.reduce((sum, { value }) => sum + Number(value), 0),
        name,
      ).to.be.closeTo(6.858, 1e-9)
    }
    const first = (name: string, column: string, metric: 'rain' | 'temperature', more = {}, day = '') => {
      const readings = read(name, { values: [{ metric, column }], ...more })
      const found = readings.find(({ at }) => new Date(at * 1_000).toISOString().startsWith(day))
      return `${new Date((found?.at ?? 0) * 1_000).toISOString().slice(0, 16)} ${found?.value}`
    }
    expect([
      first('hobo-water-temperature.csv', 'Temp', 'temperature'),
      first('davis-daily-bulletins.csv', 'Day Rain', 'rain', {}, '2020-07-24'),
      first('kisters-zrxp-forecasts.zrx', 'value', 'rain', { time: ['forecast'] }),
      first('wis2box-balaka.csv', 'AirTempK', 'temperature', { zone: '+02:00' }),
      first('hellmann-daily.csv', 'hellmann', 'rain', { stamp: 'begin' }, '2018-08-18'),
      first('in-situ-aquatroll600.csv', 'Temperature', 'temperature', {}, '2016-05-23T16:41'),
    ]).to.deep.equal([
      ...['2021-06-16T21:35 32.587', '2020-07-24T23:00 9.652', '2019-04-30T00:00 0.35', '2021-11-18T09:55 36.35'],
      ...['2018-08-18T07:00 15.5', '2016-05-23T16:41 22.238'],
    ])
  })
})
