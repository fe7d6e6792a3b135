import { generateKeyPairSync } from 'node:crypto'
import { once } from 'node:events'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { type AddressInfo, createServer } from 'node:net'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { deviceSchema } from '@nexus/edge-bridge/config'
import { folderSchema } from '@nexus/edge-bridge/files/config'
import { importFolder } from '@nexus/edge-bridge/files/import'
import { type MappingHints, proposeMapping } from '@nexus/edge-bridge/files/mapping'
import { previewFolder } from '@nexus/edge-bridge/files/preview'
import { openHeld } from '@nexus/edge-bridge/held'
import { openFrames } from '@nexus/edge-bridge/lorawan/frames'
import { takeUplink } from '@nexus/edge-bridge/lorawan/take'
import { modbusSchema } from '@nexus/edge-bridge/modbus/config'
import { createPoll } from '@nexus/edge-bridge/modbus/poll'
import { createTake } from '@nexus/edge-bridge/mqtt'
import { opcuaSchema } from '@nexus/edge-bridge/opcua/config'
import { createOpcuaPoll } from '@nexus/edge-bridge/opcua/poll'
import type { Session } from '@nexus/edge-bridge/opcua/session'
import { createReceiver } from '@nexus/edge-bridge/receive'
import { schema } from '@nexus/edge-bridge/schema'
import { openSpool } from '@nexus/edge-bridge/spool'
import { openTail } from '@nexus/edge-bridge/tail'
import { badTotalsMigration, openTotals } from '@nexus/edge-bridge/totals'
import { clearAlarm, listAlarms } from '@nexus/runtime/alarms/alarms'
import { createGroupCommit } from '@nexus/runtime/database/group-commit'
import { openStore } from '@nexus/runtime/database/sqlite'
import { systemClock } from '@nexus/runtime/service/clock'
import { silentLog } from '@nexus/runtime/service/log'
import { expect } from 'chai'

const START = Date.UTC(2025, 10, 1) / 1_000
const timeAt = (n: number) => START + 600 * n
const iso = (at: number) => new Date(at * 1_000).toISOString()
const { privateKey: key } = generateKeyPairSync('ec', { namedCurve: 'P-256' })
const FLAGGED = 8

/** What the device gives; what is signed (undefined: nothing); and its flag, if not 0. */
type Rows = readonly (readonly [raw: number, signed: number | null | undefined, flag?: number])[]
const TABLE: readonly { mapping: { metric: string; [setting: string]: unknown }; rows: Rows }[] = [
  {
    mapping: { metric: 'level', unit: 'ft', missing: [-1] },
    rows: [
      [Number.NaN, null],
      [10, 3.048],
      [0.1 + 0.2, 0.09144],
      [Math.fround(12.3), 3.74904],
      [-1, null],
      [9_999, null],
      [5, null, FLAGGED],
      [30_000, null],
      [Infinity, null],
      [0, 0],
    ],
  },
  {
    mapping: { metric: 'temperature', unit: '°F', scale: 0.1 },
    rows: [
      [700, 21.11],
      [32_767, null],
      [-400, -40],
      [-9_999, null],
      [320, 0],
    ],
  },
  {
    mapping: { metric: 'level', unit: 'm' },
    rows: [
      [2.5, 2.5],
      [65.535, null],
      [32.767, null],
      [-9.999, null],
      [9.999, null],
      [0.999, 0.999],
      [8, 8],
      [9, 9],
      [9.999, 9.999],
    ],
  },
  {
    mapping: { metric: 'level', unit: 'cm' },
    rows: [
      [250, 2.5],
      [-999, null],
    ],
  },
  {
    mapping: { metric: 'temperature', unit: '°C', scale: 0.1 },
    rows: [
      [-95, -9.5],
      [-999, null],
      [-99, -9.9],
    ],
  },
  {
    mapping: { metric: 'energy', unit: 'Wh' },
    rows: [
      [9_990, 9.99],
      [9_999, 9.999],
      [65_535, null],
      [-5, null],
      [5_000_000_123, 5_000_000.123],
    ],
  },
  {
    mapping: { metric: 'rain', unit: 'mm' },
    rows: [
      [3 * 0.2, 0.6],
      [-0.2, null],
      [0, null, FLAGGED],
      [500, null],
      [7_999, null],
      [Math.fround(0.2), 0.2],
    ],
  },
  {
    mapping: { metric: 'rain', unit: 'in', isTotal: true },
    rows: [
      [Number.NaN, null],
      [0.1, null],
      [0.1 + 0.2, 5.08],
      [-9_999, undefined],
      [0.9, undefined, FLAGGED],
      [0.4, 2.54],
    ],
  },
]

describe('the inputs of a gateway', () => {
  let folder: string
  const stops: (() => unknown)[] = []
  beforeEach(() => {
    folder = mkdtempSync(path.join(tmpdir(), 'nexus-inputs-'))
  })
  afterEach(() => {
    for (const stop of stops.splice(0)) stop()
    for (const { code, subject } of listAlarms()) clearAlarm(code, subject)
    rmSync(folder, { recursive: true, force: true })
  })

  function gateway(settings: object = {}, file = ':memory:') {
    const device = deviceSchema.parse({ name: 'a', id: `0x${'a1'.repeat(32)}`, ...settings })
    const store = openStore(file, schema)
    stops.push(store.close)
    const [spool, totals, reasons, now] = [openSpool(store), openTotals(store), [] as string[], { row: 0 }]
    const refuse = (_: string, reason: string) => void reasons.push(reason)
    const shared = { store, spool, totals, refuse, devices: [device], clock: systemClock, onStored() {} }
    const own = { tail: openTail(store, spool, key), totals, atomically: store.atomically }
    const take = createReceiver({ ...shared, key, own, requireRoom() {} })
    const time = { read: () => ({ at: timeAt(now.row), clock: null }), isKnown: () => true }
    const signed = () =>
      spool.readingsSince(device.id, 0).map(({ at, value }) => [at, value === null ? null : Number(value)])
    return { ...shared, ...take, take, time, now, reasons, signed, commit: createGroupCommit(store) }
  }

  /** A Modbus converter that takes one connection at a time. @param answer gives the registers, or an exception code */
  async function converter(answer: (register: number, unit: number) => Buffer | number) {
    let open: object | undefined
    const server = createServer(socket => {
      socket.on('error', () => {})
      socket.on('end', () => {
        if (open === socket) open = undefined
      })
      socket.on('data', (asked: Buffer) => {
        open ??= socket
        if (open !== socket) return void socket.destroy()
        const [unit, code] = [asked.readUInt8(6), asked.readUInt8(7)]
        const found = answer(asked.readUInt16BE(8), unit)
        const body = typeof found === 'number' ? [code + 0x80, found] : [code, found.length, ...found]
        socket.write(Buffer.from([...asked.subarray(0, 5), body.length + 1, unit, ...body]))
      })
    })
    await once(server.listen(0, '127.0.0.1'), 'listening')
    stops.push(() => server.close())
    return { host: '127.0.0.1', port: (server.address() as AddressInfo).port }
  }

  const inJson = (mapping: object) => [{ ...mapping, field: 'data.v', quality: { field: 'q', good: [0] } }]
  const asJson = ([raw, , q = 0]: Rows[number]) => ({ data: { v: Number.isFinite(raw) ? raw : `${raw}` }, q })
  const inputs: Record<string, (mapping: object, rows: Rows) => Promise<ReturnType<typeof gateway>>> = {
    async files(mapping, rows) {
      const deps = gateway()
      const lines = rows.map(([raw, , flag = 0], n) => `${iso(timeAt(n))},${raw},${flag}\n`)
      writeFileSync(path.join(folder, 'a.csv'), `time,value,q\n${lines.join('')}`)
      const values = [{ ...mapping, column: 'value', quality: { column: 'q', good: [0] } }]
      await importFolder({ ...deps, has: () => false }, folderSchema.parse({ folder, device: 'a', values }))
      return deps
    },
    async MQTT(mapping, rows) {
      const deps = gateway({ message: { time: 't', zone: 'Africa/Nairobi', values: inJson(mapping) } })
      const takeMessage = (name: string, json: unknown) => void deps.takePlain(name, json)
      const take = createTake(
        { ...deps, takeMessage, held: openHeld(deps.store), log: silentLog },
        new AbortController().signal,
      )
      for (const [n, row] of rows.entries())
        await take(
          'readings/a',
          Buffer.from(JSON.stringify({ t: iso(timeAt(n) + 10_800).slice(0, 19), ...asJson(row) })),
        )
      return deps
    },
    async LoRaWAN(mapping, rows) {
      const devEui = 'a84041000181c061'
      const deps = gateway({ lorawan: { devEui, values: inJson(mapping) } })
      for (const [fCnt, row] of rows.entries())
        takeUplink(
          { ...deps, frames: openFrames(deps.store) },
          { deviceInfo: { devEui }, time: iso(timeAt(fCnt)), fCnt, object: asJson(row) },
        )
      return deps
    },
    async Modbus(mapping, rows) {
      const deps = gateway()
      const address = await converter(register => {
        const [raw = 0, , flag = 0] = rows[deps.now.row] ?? []
        const bytes = Buffer.alloc(8)
        bytes.writeDoubleBE(raw)
        return register === 0 ? bytes : Buffer.of(0, flag)
      })
      const registers = [{ ...mapping, device: 'a', register: 0, type: 'float64', quality: { register: 4, good: [0] } }]
      const poll = createPoll(deps, modbusSchema.parse({ ...address, registers }))
      for (; deps.now.row < rows.length; deps.now.row++) await poll(timeAt(deps.now.row) * 1_000)
      return deps
    },
    async 'OPC UA'(mapping, rows) {
      const deps = gateway()
      const session: Session = {
        namespaces: ['urn:plant'],
        times: async () => ({ now: timeAt(deps.now.row), startedAt: 0 }),
        async read() {
          const [value, , flag] = rows[deps.now.row] ?? []
          return [{ status: flag ? 'BadSensorFailure' : 'Good', dataType: 11, value }]
        },
        unitsOf: async () => [],
        reachesBack: async () => true,
        history: async () => undefined,
      }
      const config = {
        endpoint: 'opc.tcp://127.0.0.1',
        nodes: [{ ...mapping, device: 'a', node: 'nsu=urn:plant;i=1' }],
      }
      const poll = createOpcuaPoll({ ...deps, connect: work => work(session) }, opcuaSchema.parse(config))
      for (; deps.now.row < rows.length; deps.now.row++) await poll(timeAt(deps.now.row) * 1_000)
      return deps
    },
  }

  for (const [name, feed] of Object.entries(inputs))
    it(`give the same readings for one table of awkward values: ${name}`, async () => {
      for (const { mapping, rows } of TABLE) {
        if (name === 'OPC UA' && mapping.metric === 'rain') continue // it reads no rain
        const { signed, reasons } = await feed(mapping, rows)
        const expected = rows.flatMap(([, value], n) => (value === undefined ? [] : [[timeAt(n), value]]))
        expect(signed(), JSON.stringify(mapping)).to.deep.equal(expected)
        const bad = rows.filter(([, value]) => typeof value !== 'number').length
        expect(reasons, 'each has a reason, but the first good total').to.have.length(
          bad - (mapping['isTotal'] ? 1 : 0),
        )
      }
    })

  it('go on after a total that an earlier release stored as NAN', () => {
    const file = path.join(folder, 'readings.sqlite')
    const earlier = openStore(file, schema.slice(0, schema.indexOf(badTotalsMigration)))
    earlier.run("INSERT INTO totals (device, metric, total) VALUES ('a', 'rain', 'NAN'), ('b', 'rain', '12.4')")
    earlier.close()
    const { takePlain, signed, totals } = gateway({}, file)
    for (const n of [0, 1]) takePlain('a', { at: timeAt(n), metric: 'rain', value: 5 + n, unit: 'mm', isTotal: true })
    expect([signed().at(-1)?.[1], totals.last('b', 'rain')]).to.deep.equal([1, '12.4'])
  })

  it("guess neither the zone nor the fields of a logger's message", () => {
    const { takePlain, signed } = gateway({ message: { time: 't', values: [{ metric: 'rain', field: 'r' }] } })
    expect(() => takePlain('a', { t: '2025-11-01 00:00', r: 1 })).to.throw('Set "zone"')
    expect(() => takePlain('a', { t: '01/11/2025 00:00Z', r: 1 })).to.throw('"dates"')
    expect(() => takePlain('a', { t: START, rain: 1 })).to.throw('none of the fields "r"')
    for (const t of [START, START * 1_000, iso(START)]) takePlain('a', { t, r: 1 })
    expect(signed()).to.deep.equal([[START, 1]])
  })

  it('read meters behind one converter in turn, and say which one does not answer', async () => {
    const address = await converter((_, unit) => (unit === 2 ? 0x0b : Buffer.of(0, unit)))
    const registers = [{ device: 'a', metric: 'energy', register: 0, unit: 'kWh' }]
    const values = [1, 2, 3].map(async unit => {
      const deps = gateway()
      await createPoll(deps, modbusSchema.parse({ ...address, unit, registers }))(0)
      return deps.signed()[0]?.[1]
    })
    expect(await Promise.all(values)).to.deep.equal([1, null, 3])
    expect(
      listAlarms()
        .map(({ message }) => message)
        .join(),
    ).to.match(/\/2 gives no values: it does not answer the converter/)
  })

  async function preview(text: string, hints: Partial<MappingHints> = {}) {
    writeFileSync(path.join(folder, 'a.txt'), `${text}\n`)
    const { config, notes } = await proposeMapping(
      { folder, device: 'a', stamp: 'end', columns: {}, units: {}, ...hints },
      timeAt(9_000),
    )
    return { notes: notes.join('\n'), readings: (await previewFolder(config, timeAt(9_000))).readings }
  }
  const table = (header: string, rows: readonly unknown[]) =>
    [`time,${header}`, ...rows.map((row, n) => `${iso(timeAt(n))},${row}`)].join('\n')

  it('take no row that its logger marked as bad for a dry one', async () => {
    const second = async (column: string, good: string, other: string, hints = {}) => {
      const { readings, notes } = await preview(table(`Rain (mm),${column}`, [`0,${good}`, `0,${other}`]), hints)
      expect(readings[0]?.value).to.equal('0')
      return `${readings[1]?.value} ${notes}`
    }
    expect(await second('Status', 'VALID', 'Invalid')).to.contain('null values are missing where "Status" is Invalid')
    expect(await second('Rain status', 'ok', 'error')).to.match(/^null/)
    expect(await second('isValid', '1', '0')).to.match(/^null/)
    expect(await second('ISS Recept', '97.5', '0.0')).to.match(/^null/)
    expect(await second('Modem status', 'ok', 'error')).to.match(/^0/)
    expect(await second('QC', '200', '255')).to.match(/^0 .*--quality/s)
    expect(await second('QC', '200', '255', { quality: { column: 'QC', good: ['200'] } })).to.match(/^null/)
  })

  it('follow a named zone through the end of summer time, and ask about an abbreviation', async () => {
    const file = (zone: string) =>
      [`#CNAMERain|*|CUNITmm|*|TZ${zone}|*|`, ...['01', '02', '02', '03'].map(hour => `20251026${hour}3000 0.0`)].join(
        '\n',
      )
    const { readings } = await preview(file('Europe/Berlin'))
    expect(readings.map(({ at }) => iso(at).slice(11, 16))).to.deep.equal(['23:30', '00:30', '01:30', '02:30'])
    expect(await preview(file('CST')).catch((error: Error) => error.message)).to.contain('"CST": give --zone')
  })

  it('read a long table in pieces, and lose or repeat no row (long)', async () => {
    const rows = Array.from(
      { length: 280 * 144 + 1 },
      (_, n) => `${iso(timeAt(n - 280 * 144))},${n % 2 === 0 ? '0.2' : '0'}\r\n`,
    )
    writeFileSync(path.join(folder, 'a.csv'), `time,Rain (mm)\r\n${rows.join('')}`)
    writeFileSync(path.join(folder, 'copy.csv'), `time,Rain (mm)\r\n${rows.slice(-15_000).join('')}`)
    const config = folderSchema.parse({ folder, device: 'a', values: [{ metric: 'rain', column: 'Rain' }] })
    const { count, days, problems } = await previewFolder(config, START)
    expect([count, problems]).to.deep.equal([rows.length, []])
    expect(days.map(({ value }) => value)).to.deep.equal(Array(280).fill('14.4'))
  })

  it('point out a change of unit within a file, but no storm and no flood', async () => {
    const notes = async (header: string, values: number[]) => (await preview(table(header, values))).notes
    const tips = (size: number, more = 0) =>
      [1, 3, 2, 1, 4, 1, 2].flatMap(n => [Number(((n + more) * size).toFixed(3)), 0])
    expect(await notes('Rain (mm)', [...tips(0.254), ...tips(0.01)])).to.contain('steps of 0.254 to steps of 0.01 mm')
    expect(await notes('Rain (in)', [...tips(0.01), ...tips(0.2)])).to.contain('steps of 0.254 to steps of 5.08 mm')
    expect(await notes('Level (m)', [2, 2, 6.56, 6.56, 6.6, 6.6])).to.contain('steps from 2 to 6.56 m')
    expect(await notes('Rain (mm)', [...tips(0.2), ...tips(0.2, 30)])).to.equal('')
    expect(await notes('Level (m)', [2, 2, 6.56, 8, 9, 9.5])).to.equal('')
  })
})
