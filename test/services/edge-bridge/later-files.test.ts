import { mkdtempSync, rmSync, utimesSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { type FolderConfig, folderSchema } from '@nexus/edge-bridge/files/config'
import { importFolder } from '@nexus/edge-bridge/files/import'
import { proposeMapping } from '@nexus/edge-bridge/files/mapping'
import { unitStepMigration } from '@nexus/edge-bridge/files/states'
import { schema } from '@nexus/edge-bridge/schema'
import { fallsMigration, openTotals } from '@nexus/edge-bridge/totals'
import { clearAlarm, listAlarms } from '@nexus/runtime/alarms/alarms'
import { openStore, type Store } from '@nexus/runtime/database/sqlite'
import { expect } from 'chai'
import {
  amountAt,
  csv,
  FIRST,
  hobo,
  hours,
  mis,
  NOW,
  semicolons,
  solinst,
  timeAt,
  toa5,
  todayAt,
  totalAt,
} from './logger-tables.ts'

describe('A gateway that follows a folder', () => {
  let folder: string
  let store: Store
  let written = 0
  const signed = new Map<number, (string | null)[]>()
  const refusals: string[] = []
  const database = () => path.join(folder, 'readings.sqlite')
  beforeEach(() => {
    folder = mkdtempSync(path.join(tmpdir(), 'nexus-later-'))
    store = openStore(':memory:', schema)
    signed.clear()
    refusals.length = 0
  })
  const forgetAlarms = () => {
    for (const { code, subject } of listAlarms()) clearAlarm(code, subject)
  }
  afterEach(() => {
    store.close()
    forgetAlarms()
    rmSync(folder, { recursive: true, force: true })
  })

  function write(name: string, text: string): void {
    writeFileSync(path.join(folder, name), text)
    utimesSync(path.join(folder, name), 0, FIRST + ++written)
  }
  const look = (config: FolderConfig, now = NOW, crashAt = Infinity) =>
    importFolder(
      {
        takeMeasured: (_, values, at) =>
          void signed.set(
            Number(at),
            values.map(({ value }) => value),
          ),
        has: (_, at) => signed.has(at),
        totals: openTotals(store),
        store,
        commit: async work => (signed.size < crashAt ? work() : Promise.reject(new Error('power cut'))),
        onStored: () => {},
        refuse: (_, reason) => void refusals.push(reason),
        clock: { nowMs: () => now * 1_000 },
      },
      config,
    )
  const alarm = () =>
    listAlarms()
      .map(({ message }) => message)
      .join()
  const sum = () => [...signed.values()].reduce((all, [value]) => all + Number(value), 0)
  const confirmed = async () =>
    (await proposeMapping({ folder, device: 'ahero', stamp: 'end', columns: {}, units: {} }, NOW)).config
  const stored = (...values: object[]) => folderSchema.parse({ folder, device: 'ahero', values })

  const LATER = hours(73, 144)
  const UNFIT: Record<string, [text: string, message: string]> = {
    'another unit': [toa5('Rain', 'in', amountAt, LATER), 'no column "Rain mm Smp"'],
    'a renamed column': [toa5('Rain2', 'mm', amountAt, LATER), 'no column "Rain mm Smp"'],
    'totals under the old name': [toa5('Rain', 'mm', todayAt, LATER), 'looks like a running total'],
    'another station': [toa5('Rain', 'mm', amountAt, LATER, 'Kibos'), 'of the station "Kibos"'],
    'times as a spreadsheet counts them': ['Time,Rain mm Smp\n46190.5,0\n46190.6,4\n', 'no dates that can be read'],
  }
  for (const [title, [text, message]] of Object.entries(UNFIT))
    it(`sets aside a later file with ${title}, with an alarm until it is mended`, async () => {
      write('a.dat', toa5('Rain', 'mm', amountAt))
      const config = await confirmed()
      await look(config)
      write('b.dat', text)
      expect(await look(config)).to.equal(0)
      forgetAlarms() // as a restart does
      await look(config)
      expect(alarm()).to.include('b.dat: the file is set aside').and.include(message)
      write('b.dat', toa5('Rain', 'mm', amountAt, LATER))
      await look(config)
      expect([sum(), alarm()]).to.deep.equal([120, ''])
    })

  describe('whose files name no unit', () => {
    const save = (name: string, value: (hour: number) => number, from: number, to: number) =>
      write(name, csv('Value', value, hours(from, to)))
    async function follow(metric: string, unit: string) {
      const [columns, units] = [{ [metric]: 'Value' }, { any: unit }]
      const { config } = await proposeMapping({ folder, device: 'ahero', stamp: 'end', columns, units }, NOW)
      await look(config)
      return config
    }

    for (const [metric, unit, before, other, after] of [
      ['level', 'm', 2, 'ft', 6.6],
      ['level', 'mm', 2000, 'm', 2],
      ['temperature', 'Cel', 5, '°F', 41],
      ['energy', 'kWh', 97, 'Wh', 98_000],
    ] as const)
      it(`sets aside a change from ${unit} to ${other}, until it is imported so`, async () => {
        save('a.csv', () => before, 0, 24)
        const config = await follow(metric, unit)
        rmSync(path.join(folder, 'a.csv'))
        save('b.csv', () => after, 25, 48)
        expect(await look(config)).to.equal(0)
        expect(alarm()).to.include(`only if it is in ${other}.`)
        await follow(metric, other)
        expect([signed.size, alarm()]).to.deep.equal([49, ''])
      })

    it('holds later files until an export in another unit is mended', async () => {
      save('a.csv', () => 2, 0, 24)
      const config = await follow('level', 'm')
      save('a.csv', () => 6.56, 0, 48)
      expect(await look(config)).to.equal(0)
      save('b.csv', () => 3, 49, 72)
      expect(await look(config)).to.equal(0)
      save('a.csv', () => 2, 0, 48)
      expect([await look(config, NOW + 600), alarm()]).to.deep.equal([48, ''])
    })

    it('signs a flood in a file that grows, and one that keeps rising in a new file', async () => {
      save('a.csv', () => 1, 0, 24)
      const config = await follow('level', 'm')
      save('a.csv', hour => (hour === 25 ? 3.3 : 1), 0, 25)
      await look(config)
      save('b.csv', hour => hour - 15, 26, 30)
      await look(config)
      expect([signed.size, alarm()]).to.deep.equal([31, ''])
    })
  })

  const EARLIER: Record<string, [text: string, value: object, signed: number]> = {
    'a level without a unit': [semicolons('Level', () => '1.500', [0]), { metric: 'level', column: 'Level' }, 1.5],
    'a scale for feet': [solinst('ft', () => 10, [0]), { metric: 'level', column: 'LEVEL', scale: 0.3048 }, 3.048],
    'the place of the only sensor': [mis('0050', () => 4, [0]), { metric: 'rain', column: '3' }, 4],
  }
  for (const [title, [text, value, expected]] of Object.entries(EARLIER))
    it(`goes on with a mapping of an earlier release that has ${title}`, async () => {
      write('a.dat', text)
      await look(stored(value))
      expect([sum(), alarm()]).to.deep.equal([expected, ''])
    })

  for (const value of [
    { metric: 'energy', unit: 'kWh' },
    { metric: 'level', scale: 0.001 },
  ])
    it(`does not guess whether 18.200 has decimals, with a mapping of ${value.metric} that does not say`, async () => {
      write(
        'a.dat',
        semicolons('Value', () => '18.200', [0]),
      )
      await look(stored({ ...value, column: 'Value' }))
      expect(sum()).to.equal(0)
      expect(alarm()).to.contain('can be 18200 or 18.2')
    })

  it('goes on after a row from the future, and does not sign it when its time has come', async () => {
    const config = stored({ metric: 'rain', column: 'Rain' })
    const withGlitch = (to: number) =>
      csv('Rain', amountAt, hours(0, to)).replace(`${timeAt(10)},0`, `${timeAt(100.5)},7`)
    write('a.csv', withGlitch(24))
    expect(await look(config, FIRST + 24 * 3_600)).to.equal(24)
    expect(alarm()).to.include('line 12: 2026-06-18T04:30:00Z is in the future')
    write('a.csv', withGlitch(48))
    await look(config, FIRST + 48 * 3_600)
    await look(config, NOW)
    expect([signed.size, sum()]).to.deep.equal([48, 40])
  })

  it('signs rows that waited because its own clock was behind', async () => {
    const config = stored({ metric: 'rain', column: 'Rain' })
    write('a.csv', csv('Rain', amountAt))
    expect(await look(config, 0)).to.equal(0)
    await look(config)
    expect([sum(), alarm()]).to.deep.equal([60, ''])
  })

  for (const change of [{ zone: '-05:00' }, { stamp: 'begin' }] as const)
    it(`signs no row twice after a correction to ${JSON.stringify(change)}`, async () => {
      write('a.csv', csv('Rain', amountAt, hours(0, 16)))
      const config = await confirmed()
      await look(config)
      write('a.csv', csv('Rain', amountAt, hours(0, 48)))
      await look({ ...config, ...change })
      expect([signed.size, sum()]).to.deep.equal([49, 40])
      expect(refusals.join()).to.include('a.csv: signed rows have other times')
    })

  it('reports a signed row that has changed, but no file that grows or drops old rows', async () => {
    const config = stored({ metric: 'rain', column: 'Rain' })
    for (const when of [hours(0, 24), hours(0, 30), hours(10, 36)]) {
      write('a.csv', csv('Rain', amountAt, when))
      await look(config)
    }
    expect(refusals).to.deep.equal([])
    write(
      'a.csv',
      csv('Rain', hour => (hour === 20 ? 5 : amountAt(hour)), hours(10, 48)),
    )
    await look(config)
    expect([sum(), refusals.length]).to.deep.equal([40, 1])
  })

  for (const count of [72, 26_100])
    it(`heeds the flags of ${count} rows, of which the first has a line break`, async () => {
      const status = (hour: number) => (hour === 0 ? '"checked, ""fine""\r\nby Ann"' : hour === 0.5 ? 'INVALID' : 'OK')
      write(
        'a.csv',
        csv('Status,Rain', hour => `${status(hour)},0`, hours(0, count / 120, 1 / 120)),
      )
      await look(await confirmed())
      expect([signed.get(FIRST), signed.get(FIRST + 1_800), alarm()]).to.deep.equal([['0'], [null], ''])
    })

  it('takes a register that shows 0 at night, once it is told so', async () => {
    write(
      'a.csv',
      csv('Energy (kWh)', hour => (hour % 24 < 6 ? 0 : 500 + hour), hours(0, 200)),
    )
    const { config } = await proposeMapping(
      { folder, device: 'ahero', stamp: 'end', columns: {}, units: {}, missing: [0] },
      NOW,
    )
    await look(config)
    expect([29, 30].map(hour => signed.get(FIRST + hour * 3_600))).to.deep.equal([[null], ['530']])
  })

  it('goes on after an interruption, also if the first readings are forwarded and deleted', async () => {
    write('a.csv', csv('Rain', amountAt, hours(1, 240)))
    const config = await confirmed()
    expect(await look(config, NOW, 100).catch(String)).to.include('power cut')
    signed.clear()
    expect([await look(config), sum(), refusals]).to.deep.equal([140, 120, []])
  })

  it('keeps an alarm for a folder that is gone', async () => {
    await look({ ...stored({ metric: 'rain', column: 'Rain' }), folder: path.join(folder, 'card') })
    expect(alarm()).to.include('cannot be read')
  })

  it('takes no difference between the totals of two mappings', async () => {
    write('a.csv', csv('Rain', totalAt, hours(0, 24)))
    await look(stored({ metric: 'rain', column: 'Rain', isTotal: true }))
    write('a.csv', csv('Rain', totalAt, hours(0, 26)))
    await look(stored({ metric: 'rain', column: 'Rain', isTotal: true, scale: 2 }))
    expect(signed.get(FIRST + 25 * 3_600)).to.deep.equal([null])
  })

  describe('with what an earlier release stored', () => {
    it('goes on with its counter, where it was in the file', async () => {
      store.close()
      store = openStore(database(), schema.slice(0, schema.indexOf(fallsMigration)))
      const until = FIRST + 24 * 3_600
      store.run('INSERT INTO files VALUES (?, 1, ?)', path.join(folder, 'a.csv'), until)
      store.run("INSERT INTO totals VALUES ('ahero', 'rain', '998', ?, 3600, '0', NULL, NULL)", until)
      store.close()
      store = openStore(database(), schema)
      write(
        'a.csv',
        csv('Rain (gauge 1)', hour => 978 + totalAt(hour)),
      )
      await look(stored({ metric: 'rain', column: 'Rain', isTotal: true }))
      expect([signed.size, sum(), alarm()]).to.deep.equal([48, 40, ''])
    })

    it('lets later files wait for one whose unit it doubted', async () => {
      const config = stored({ metric: 'level', column: 'Level', unit: 'm', watchUnit: true })
      async function add(name: string, level: number, from: number): Promise<void> {
        write(
          name,
          csv('Level', () => level, hours(from, from + 11)),
        )
        await look(config)
      }
      await add('a.csv', 2, 0)
      await add('b.csv', 200, 12)
      store.run('ALTER TABLE files DROP COLUMN hasUnitStep')
      for (const statement of unitStepMigration.split(';')) store.run(statement)
      await add('c.csv', 2, 24)
      expect(alarm()).to.include('c.csv: the file waits until the unit of b.csv is settled')
      expect(signed.size).to.equal(12)
    })

    it('does not convert again what a scale has converted', async () => {
      write(
        'a.dat',
        toa5('Level', 'cm', () => 46, [0]),
      )
      await look(stored({ metric: 'level', column: 'Level', scale: 0.01 }))
      expect([...signed.values()]).to.deep.equal([['0.46']])
    })

    it('signs amounts whose name sounds like a total', async () => {
      write('a.csv', csv('Rain accumulation', amountAt))
      await look(stored({ metric: 'rain', column: 'Rain accumulation' }))
      expect([sum(), alarm()]).to.deep.equal([60, ''])
    })

    it('counts tips', async () => {
      write('a.csv', hobo())
      await look(
        stored({ metric: 'rain', column: 'Event, units (LGR S/N: 7, SEN S/N: 7)', isTotal: true, scale: '0.2' }),
      )
      expect(sum()).to.be.closeTo(60, 1e-9)
    })

    it('signs the rain beside a battery in per cent, and says what it leaves out', async () => {
      write(
        'a.csv',
        csv('Rain,Battery (%)', hour => `${amountAt(hour)},80`),
      )
      await look(stored({ metric: 'rain', column: 'Rain' }, { metric: 'battery', column: 'Battery (%)' }))
      expect(signed.get(FIRST + 12 * 3_600)).to.deep.equal(['4'])
      expect(alarm()).to.include('battery is left out')
    })
  })
})
