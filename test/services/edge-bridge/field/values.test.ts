import { once } from 'node:events'
import { mkdirSync, writeFileSync } from 'node:fs'
import { type AddressInfo, createServer } from 'node:net'
import path from 'node:path'
import { folderSchema } from '@nexus/edge-bridge/files/config'
import { type MappingHints, proposeMapping } from '@nexus/edge-bridge/files/mapping'
import { previewFolder } from '@nexus/edge-bridge/files/preview'
import { Aedes } from 'aedes'
import { expect } from 'chai'
import { connectAsync } from 'mqtt'
import { eventually } from '../../../support/process.ts'
import { alarmText, type Converter, HOST, MIDNIGHT, openConverter, openSite, post, type Site } from './site.ts'
import { iso } from './uplinks.ts'

describe('What a gateway signs', () => {
  let site: Site
  let converter: Converter
  beforeEach(async () => {
    site = await openSite()
    converter = await openConverter()
  })
  afterEach(async () => {
    await site.close()
    converter.close()
  })
  const values = async () => (await site.readings()).map(({ value }) => value)
  const some = (count: number) =>
    eventually('readings', async () => (await site.device())?.sequence === count || undefined)

  describe('of a Modbus register', () => {
    const poll = (settings: object, ...words: number[]) => {
      converter.words = words
      const registers = [{ device: 'ahero', metric: 'level', register: 0, ...settings }]
      site.configure({ modbus: [{ ...converter.address, registers }] })
    }

    it('is shown by the doctor first, which hints at the other word order', async () => {
      poll({ type: 'float32' }, 0x4020, 0)
      expect(await site.examine('modbus')).to.deep.equal(['good: ahero: level (holding register 0) is 2.5 m'])
      for (const words of [
        [0x4020, 0],
        [0x4020, 0xa3d7],
        [0x4020, 0x70a4],
      ]) {
        poll({ type: 'float32', firstWord: 'low' }, ...words)
        expect((await site.examine('modbus')).join()).to.match(/^bad: .*"firstWord": "high", its number would be 2\.5/)
      }
      poll({ type: 'float32', firstWord: 'low' }, 0x4020, 0)
      await site.start()
      await some(1)
      expect(await values()).to.deep.equal([null])
      const { polls } = converter
      expect((await site.examine('modbus')).join()).to.include('"firstWord": "high"')
      expect(converter.polls, 'the doctor leaves the line to the running gateway').to.equal(polls)
    })

    it('is missing if its bits are those of a code, whatever its type', async () => {
      for (const [n, settings] of [
        { missing: [65_535] },
        { missing: [-1], type: 'uint16' },
        { missing: [70_000, -99.9] },
      ].entries()) {
        await site.stop('gateway')
        site.time.now += 600
        poll({ scale: 0.001, ...settings }, 0xffff)
        await site.start()
        await some(n + 1)
      }
      expect(await values()).to.deep.equal([null, null, '-0.001'])
      expect((await site.examine('modbus')).at(-1)).to.match(/^warning: .* can never hold 70000 or -99.9/)
    })
  })

  it('has no retained message as a new one', async () => {
    const broker = await Aedes.createBroker()
    const server = createServer(broker.handle).listen(0, HOST)
    await once(server, 'listening')
    const url = `mqtt://${HOST}:${(server.address() as AddressInfo).port}`
    const logger = await connectAsync(url)
    try {
      site.configure({ mqtt: { broker: url } }, { message: { values: [{ metric: 'level', field: 'm' }] } })
      for (const level of [1, 2, 3]) {
        site.time.now += 600
        const subscribed = once(broker, 'subscribe')
        await site.start()
        await subscribed
        await logger.publishAsync('readings/ahero', JSON.stringify({ m: level }), { qos: 1, retain: true })
        await some(level)
      }
      expect(await values()).to.deep.equal(['1', '2', '3'])
    } finally {
      await site.stop('gateway')
      await logger.endAsync(true)
      await new Promise<void>(resolve => broker.close(() => server.close(() => resolve())))
    }
  })

  it('has an alarm for an error code that lasts', async () => {
    site.configure({})
    await site.start()
    const alarms: boolean[] = []
    for (const value of [2.5, 65.535, 65.535, 65.535, 2.5]) {
      site.time.now += 600
      await post(`${site.url}/readings/ahero`, { at: site.time.now, metric: 'level', value, unit: 'm' })
      alarms.push(alarmText('impossible')?.includes('keeps giving 65.535') ?? false)
    }
    expect(alarms).to.deep.equal([false, false, false, true, false])
  })

  describe("of a logger's file", () => {
    const folder = () => path.join(site.root, 'logger')
    const write = (header: string, ...times: string[]) => {
      mkdirSync(folder(), { recursive: true })
      writeFileSync(
        path.join(folder(), 'level.csv'),
        `#,${header},Water Level (m)\n${times.map((time, n) => `${n + 1},${time},1.${n + 1}\n`).join('')}`,
      )
    }
    const NOW = MIDNIGHT + 30 * 86_400
    const firstTime = async (hints: Partial<MappingHints> = {}) => {
      try {
        const all = { folder: folder(), device: 'ahero', stamp: 'end' as const, columns: {}, units: {}, ...hints }
        const { first, count } = await previewFolder((await proposeMapping(all, NOW)).config, NOW)
        return `${count} from ${iso(first?.at ?? 0)}`
      } catch (error) {
        return (error as Error).message
      }
    }
    const TIMES = ['12/13/2026 23:00:00', '12/14/2026 00:00:00', '12/14/2026 01:00:00']

    it('is dated in the zone that the file names, or that is asked for', async () => {
      for (const header of ['Date-Time (EAT)', 'Date Time EAT', 'timestamp_eat']) {
        write(header, ...TIMES)
        expect(await firstTime()).to.equal('3 from 2026-12-13T20:00:00.000Z')
      }
      write('Date-Time (CST/CDT)', ...TIMES)
      expect(await firstTime()).to.include('its times are in CST/CDT: import it with --zone')
      expect(await firstTime({ zone: 'America/Chicago' })).to.equal('3 from 2026-12-14T05:00:00.000Z')
    })

    it('goes on in UTC, with a note, by a mapping that was confirmed before zones were read', async () => {
      write('Date-Time (EAT)', ...TIMES)
      const mapping = { folder: folder(), device: 'ahero', values: [{ metric: 'level', column: 'Water Level' }] }
      const earlier = await previewFolder(folderSchema.parse({ ...mapping, confirmed: {} }), NOW)
      expect([iso(earlier.first?.at ?? 0), ...earlier.problems].join()).to.match(/T23:00.*--zone \+03:00/)
      expect((await previewFolder(folderSchema.parse(mapping), NOW)).count).to.equal(0)
    })

    it('can have the year first, and p. m.', async () => {
      write('"Date Time, GMT+03:00"', '26/12/13 23:00:00', '26/12/14 00:00:00', '26/12/15 01:00:00')
      expect(await firstTime()).to.include('add --dates ymd')
      expect(await firstTime({ dates: 'ymd' })).to.equal('3 from 2026-12-13T20:00:00.000Z')
      for (const space of [' ', '\u00a0']) {
        write('Fecha', ...[1, 2, 3].map(hour => `13/12/2026 ${hour}:00:00 p.${space}m.`))
        expect(await firstTime()).to.equal('3 from 2026-12-13T13:00:00.000Z')
      }
    })
  })
})
