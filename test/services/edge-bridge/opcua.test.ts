/** The rules that need no server. test/deep/opcua.test.ts has a real one. */
import { generateKeyPairSync } from 'node:crypto'
import { bridgeSchema } from '@nexus/edge-bridge/config'
import { opcuaSchema } from '@nexus/edge-bridge/opcua/config'
import { createOpcuaPoll } from '@nexus/edge-bridge/opcua/poll'
import type { Session } from '@nexus/edge-bridge/opcua/session'
import { contradictionIn, readingOf } from '@nexus/edge-bridge/opcua/value'
import { createReceiver } from '@nexus/edge-bridge/receive'
import { schema } from '@nexus/edge-bridge/schema'
import { openSpool } from '@nexus/edge-bridge/spool'
import { clearAlarm, listAlarms } from '@nexus/runtime/alarms/alarms'
import { openStore } from '@nexus/runtime/database/sqlite'
import { systemClock } from '@nexus/runtime/service/clock'
import { parseConfig } from '@nexus/runtime/service/config'
import { expect } from 'chai'

const T0 = 1_767_571_200
const HOUR = 3_600
const endpoint = 'opc.tcp://127.0.0.1:4840'
const device = { name: 'pump', id: `0x${'d1'.repeat(32)}`, signedBy: 'device' } as const
const ENERGY = { device: 'pump', metric: 'energy', node: 'nsu=urn:plant;s=Energy', unit: 'kWh', everySeconds: HOUR }
const serverWith = (node: object) => parseConfig({ endpoint, nodes: [{ ...ENERGY, ...node }] }, opcuaSchema)
const nodeWith = (node: object) => serverWith(node).nodes[0] ?? expect.fail()

describe('OPC UA: values and units', () => {
  const [BOOLEAN, INT64, UINT64, FLOAT, DOUBLE, STRING] = [1, 8, 9, 10, 11, 12]
  const read = (dataType: number, value: unknown, node = {}, status = 'Good') =>
    readingOf({ status, dataType, value }, nodeWith(node)).value

  it('reads floats without noise, and integers of 64 bits with their sign', () => {
    expect(read(FLOAT, Math.fround(3.2))).to.equal('3.2')
    expect(read(DOUBLE, 123_456_789.1)).to.equal('123456789.1')
    expect(read(UINT64, [1, 2 ** 32 - 1], { unit: 'Wh' })).to.equal('8589934.591')
    expect(read(INT64, [2 ** 32 - 1, 2 ** 32 - 2], { metric: 'power', unit: 'W' })).to.equal('-0.002')
  })

  it('takes nothing else for a number', () => {
    const values = [
      read(DOUBLE, 5, {}, 'UncertainLastUsableValue'),
      read(DOUBLE, 5, {}, 'GoodClamped'),
      read(DOUBLE, Number.NaN),
      read(DOUBLE, 9_999, { missing: [9_999] }),
      read(UINT64, [2 ** 32 - 1, 2 ** 32 - 1]),
      read(BOOLEAN, true),
      read(STRING, '5'),
      read(0, null),
    ]
    expect(values).to.deep.equal(Array(8).fill(null))
  })

  it("refuses a server's unit that is another, or unknown", () => {
    const against = (code: string, name: string, node = {}) => contradictionIn({ code, name }, nodeWith(node))
    expect([against('KWH', 'Kilowattstunde'), against('', 'kW·h')]).to.deep.equal([undefined, undefined])
    expect(against('WHR', '')).to.contain('in Wh, and the configuration says kWh')
    expect(against('KWH', 'MWh')).to.contain('in MWh')
    expect(against('', 'kW', { serverUnit: 'kW' })).to.contain('in kW,')
    expect(against('KWH', 'kWh', { scale: 1_000 })).to.contain('has a scale')
    expect(against('', 'Einheiten')).to.contain('add "serverUnit": "Einheiten"')
    expect(against('', 'Einheiten', { serverUnit: 'Einheiten' })).to.equal(undefined)
  })

  it('refuses a configuration that could be misread', () => {
    expect(() => serverWith({ node: 'ns=2;s=Energy' })).to.throw('its index can change')
    expect(() => serverWith({ unit: undefined })).to.throw('needs the unit')
    const files = { databaseFile: 'a', keyFile: 'b', listen: { host: '127.0.0.1', port: 0 }, devices: [device] }
    expect(() => parseConfig({ ...files, opcua: [{ endpoint, nodes: [ENERGY, ENERGY] }] }, bridgeSchema)).to.throw(
      'has another source of energy',
    )
  })
})

describe('OPC UA: outages', () => {
  afterEach(() => {
    for (const { code, subject } of listAlarms()) clearAlarm(code, subject)
  })
  const alarms = () =>
    listAlarms()
      .map(({ message }) => message)
      .join()

  /** A gateway, and a server whose value is the number of the hour unless `stored` says otherwise. */
  function world(node: object = {}, stored = Array.from({ length: 1_300 }, (_, hour) => [hour, hour])) {
    const state = { hour: 0, ownAhead: 0, isKnown: true, isUp: true, startedAt: 0, failsFrom: Infinity }
    const serverNow = () => T0 + state.hour * HOUR
    const ownNow = () => serverNow() + state.ownAhead
    const sample = ([hour = 0, value]: number[]) => ({
      status: 'Good',
      dataType: 11,
      value,
      atMs: (T0 + hour * HOUR) * 1_000,
    })
    const session: Session = {
      namespaces: ['urn:plant'],
      times: async () => ({ now: serverNow(), startedAt: state.startedAt }),
      read: async () => [sample(stored.findLast(([hour = 0]) => hour <= state.hour) ?? [])],
      unitsOf: async () => [],
      reachesBack: async () => true,
      async history(_, from, to, take) {
        if (from >= state.failsFrom) throw new Error('the line broke')
        for (const one of stored.map(sample)) if (one.atMs >= from * 1_000 && one.atMs <= to * 1_000) take(one)
        return undefined
      },
    }
    const store = openStore(':memory:', schema)
    const spool = openSpool(store)
    const { privateKey: key } = generateKeyPairSync('ec', { namedCurve: 'P-256' })
    const { takeMeasured } = createReceiver({ spool, clock: systemClock, key, devices: [device], requireRoom() {} })
    const deps = {
      takeMeasured,
      time: { read: () => ({ at: ownNow(), clock: null }), isKnown: () => state.isKnown },
      store,
      spool,
      devices: [device],
      connect: (work: (session: Session) => Promise<void>) =>
        state.isUp ? work(session) : Promise.reject(new Error('no answer')),
      onStored() {},
    }
    let poll = createOpcuaPoll(deps, serverWith(node))
    return {
      restart() {
        poll = createOpcuaPoll(deps, serverWith(node))
      },
      poll: (change: Partial<typeof state> = {}) => {
        Object.assign(state, change)
        return poll(ownNow() * 1_000)
      },
      signed: () => spool.readingsSince(device.id, 0).map(({ at, value }) => `${(at - T0) / HOUR}=${value}`),
    }
  }
  const hoursTo = (last: number) => Array.from({ length: last + 1 }, (_, hour) => `${hour}=${hour}`)

  it('signs nothing while the server is away, and then all that it has stored', async () => {
    const { poll, signed } = world()
    expect(await poll()).to.equal(HOUR * 1_000)
    expect(await poll({ hour: 1, isUp: false })).to.equal(60_000)
    expect(alarms()).to.contain('gives no values: no answer')
    await poll({ hour: 3, isUp: true })
    expect(signed()).to.deep.equal(hoursTo(3))
    expect(alarms()).to.equal('')
  })

  it('counts each reading once if the line breaks within the history, and the gateway starts again', async () => {
    const { poll, signed, restart } = world()
    await poll()
    await poll({ hour: 510, failsFrom: T0 + HOUR })
    expect(signed()).to.deep.equal(hoursTo(499))
    for (const _ of [1, 2]) {
      restart()
      await poll({ failsFrom: Infinity })
      expect(signed()).to.deep.equal(hoursTo(510))
    }
  })

  it('signs a stale value as missing, though its status is Good', async () => {
    const { poll, signed } = world({}, [[0, 7]])
    for (const hour of [0, 1, 2, 3]) await poll({ hour })
    expect(signed()).to.deep.equal(['0=7', '1=7', '2=7', '3=null'])
    expect(alarms()).to.contain('its value is 10800 s old')
    const stampsChanges = world({ maxAgeSeconds: null }, [[0, 7]])
    await stampsChanges.poll({ hour: 3 })
    expect(stampsChanges.signed()).to.deep.equal(['3=7'])
  })

  it('goes on with live readings if the history always fails', async () => {
    const { poll, signed } = world()
    await poll()
    for (let n = 0; n < 10; n++) await poll({ hour: 3, failsFrom: 0 })
    expect(signed()).to.deep.equal(['0=0'])
    await poll()
    expect(signed()).to.deep.equal(['0=0', '3=3'])
    expect(alarms()).to.contain('are missing: the history failed 10 times')
  })

  it('waits for the right time after a power cut, before it closes the gap', async () => {
    const { poll, signed } = world()
    await poll()
    await poll({ hour: 4, ownAhead: -3 * HOUR, isKnown: false })
    expect(alarms()).to.contain('waits up to an hour')
    await poll({ ownAhead: 0, isKnown: true })
    expect(signed()).to.deep.equal(hoursTo(4))
  })

  it('takes no history from a server whose clock is wrong', async () => {
    const { poll, signed } = world()
    await poll()
    await poll({ hour: 7, ownAhead: -3 * HOUR })
    expect(signed()).to.deep.equal(['0=0', '4=7'])
    expect(alarms()).to.contain("are missing: the server's clock is 10800 s ahead")
  })

  it('holds no state across a time in which the server may have been off', async () => {
    const changes = [
      [0, 1],
      [1.5, 1],
      [4.5, 1],
      [6, 0],
    ]
    const { poll, signed } = world({ metric: 'running', unit: '1', history: 'changes' }, changes)
    await poll()
    await poll({ hour: 8, startedAt: T0 + 4.5 * HOUR })
    expect(signed()).to.deep.equal(['0=1', '5=1', '6=0', '7=0', '8=0'])
    expect(alarms()).to.contain('no good value for 4 of 7')
  })
})
