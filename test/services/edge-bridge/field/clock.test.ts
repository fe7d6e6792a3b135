import { generateKeyPairSync } from 'node:crypto'
import { deviceSchema } from '@nexus/edge-bridge/config'
import { signOrder } from '@nexus/edge-bridge/outputs/order'
import { createReceiver } from '@nexus/edge-bridge/receive'
import { schema } from '@nexus/edge-bridge/schema'
import { openSpool } from '@nexus/edge-bridge/spool'
import { openTail } from '@nexus/edge-bridge/tail'
import { openTotals } from '@nexus/edge-bridge/totals'
import { publicKeyOf } from '@nexus/evidence/stations/signed/signature'
import { openStore } from '@nexus/runtime/database/sqlite'
import { systemClock } from '@nexus/runtime/service/clock'
import { expect } from 'chai'
import { listDropped } from '../../../../services/edge-bridge/src/clock/dropped.ts'
import { eventually, getJson } from '../../../support/process.ts'
import { type Converter, DEV_EUI, MIDNIGHT, openConverter, openSite, post, type Site, TOKEN } from './site.ts'
import { NETWORKS } from './uplinks.ts'

describe('A gateway that starts with a wrong clock', () => {
  let site: Site
  let converter: Converter
  beforeEach(async () => {
    site = await openSite({ hasReceiver: true })
    converter = await openConverter()
  })
  afterEach(async () => {
    await site.close()
    converter.close()
  })
  const stored = (count: number) =>
    eventually('a poll', async () => (await site.device())?.sequence === count || undefined)
  const received = (count: number) =>
    eventually('readings at the receiver', async () => {
      const all = await site.readings()
      return all.length >= count ? all.map(({ at, value }) => `${at - MIDNIGHT} ${value}`) : undefined
    })
  const confirmed = () =>
    eventually('the true time', async () => {
      const state = (await (await fetch(`${site.url}/ready`)).json()) as { now: number }
      return state.now === site.time.now * 1_000 || undefined
    })

  /** Polls a level once while all is well, and stops both machines. */
  async function begin(): Promise<void> {
    const registers = [{ device: 'ahero', metric: 'level', register: 0, everySeconds: 60 }]
    site.configure({ modbus: [{ ...converter.address, registers }] })
    await site.startReceiver()
    await site.start()
    await received(1)
    await site.stop('gateway')
    await site.stop('receiver')
  }
  async function pollAt(minute: number, isReboot = false): Promise<void> {
    if (isReboot) await site.stop('gateway')
    converter.words[0] = minute
    site.time.now = MIDNIGHT + 60 * minute
    if (isReboot) await site.start({ isReboot })
    await stored(minute + 1)
  }

  for (const [title, ahead] of Object.entries({
    'in 1970': -MIDNIGHT,
    '5 minutes behind': -300,
    'a day ahead': 86_400,
  }))
    it(`gives its polls their true times: ${title}`, async () => {
      await begin()
      site.time.ahead = ahead
      for (const minute of [1, 2, 3]) await pollAt(minute, minute === 1)
      await site.startReceiver()
      await received(4)
      site.time.now += 60
      const all = await eventually('the next poll', async () => {
        const found = await received(4)
        return found.at(-1)?.startsWith('240') ? found : undefined
      })
      expect([...new Set(all)]).to.deep.equal(['0 0', '60 1', '120 2', '180 3', '240 3'])
      expect((await site.device())?.lost).to.deep.equal([])
    })

  it('lists what it cannot date as lost', async () => {
    await begin()
    site.time.ahead = -MIDNIGHT
    for (const minute of [1, 2, 3]) await pollAt(minute, minute !== 2)
    await site.startReceiver()
    expect((await received(2)).slice(0, 2)).to.deep.equal(['0 0', '180 3'])
    expect((await site.device())?.lost[0]).to.include({ dropped: 2, from: 60, to: 120 })
  })

  it('takes messages and orders by the time of its receiver, and holds messages until it knows that', async () => {
    const { privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' })
    const limits = { maxSeconds: 60, maxTimesADay: 6, until: '2100-01-01T00:00:00Z' }
    const siren = {
      name: 'siren',
      modbus: converter.address,
      coil: 0,
      stop: { input: 0 },
      keys: [publicKeyOf(privateKey)],
    }
    site.configure(
      { outputs: [{ ...siren, ...limits }], lorawan: { network: 'chirpstack', token: TOKEN } },
      { lorawan: { devEui: DEV_EUI, values: [{ metric: 'level', field: 'm' }] } },
    )
    site.time.ahead = -MIDNIGHT
    await site.start()
    const send = async (n: number) => {
      const at = MIDNIGHT + 60 * n
      site.time.now = at + 30
      const frame = { devEui: DEV_EUI, join: 1, counter: n, radioAt: at, serverAt: at, values: { m: n } }
      const order = {
        gateway: site.key,
        output: 'siren',
        seconds: 1,
        expiresAt: at + 600,
        reason: { kind: 'drill', at } as const,
      }
      return [
        await post(`${site.url}/uplinks`, NETWORKS.chirpstack(frame)),
        await post(`${site.url}/readings/ahero`, { at: at + 30, metric: 'level', value: n, unit: 'm' }),
        await post(`${site.url}/orders`, signOrder(order, privateKey)),
      ].map(({ status, json }) => json['code'] ?? status)
    }
    expect(await send(1)).to.deep.equal([200, 200, 'too-early'])
    await site.startReceiver()
    await confirmed()
    expect(await send(2)).to.deep.equal([200, 200, 200])
    expect(await received(4)).to.deep.equal(['60 1', '90 1', '120 2', '150 2'])
    expect((await getJson<{ at: number }[]>(`${site.url}/acts`))?.at(-1)?.at).to.equal(site.time.now)
  })
})

describe('A gateway with a new disk', () => {
  it("lists as lost what its own clock has dated before the receiver's last reading", () => {
    const id = `0x${'a1'.repeat(32)}` as const
    const { privateKey: key } = generateKeyPairSync('ec', { namedCurve: 'P-256' })
    const store = openStore(':memory:', schema)
    const spool = openSpool(store)
    const tail = openTail(store, spool, key)
    const own = { tail, totals: openTotals(store), atomically: store.atomically }
    const devices = [deviceSchema.parse({ name: 'ahero', id })]
    const take = createReceiver({ spool, clock: systemClock, key, devices, own, requireRoom() {} })
    for (const seconds of [-120, -60, 60])
      take.takeMeasured('ahero', [{ metric: 'level', value: '1' }], { at: MIDNIGHT + seconds, clock: 1 })
    tail.rebase(id, { sequence: 7, hash: `0x${'b2'.repeat(32)}`, at: MIDNIGHT })
    expect(spool.headOf(id)).to.include({ sequence: 8, at: MIDNIGHT + 60 })
    const lost = listDropped(store, id)
    expect(lost).to.have.length(1)
    expect(lost[0]).to.include({ dropped: 2, last: 7, from: MIDNIGHT - 120, to: MIDNIGHT - 60 })
    store.close()
  })
})
