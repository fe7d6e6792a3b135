import { generateKeyPairSync } from 'node:crypto'
import { once } from 'node:events'
import { type Acts, actBytes, openActs } from '@nexus/edge-bridge/outputs/acts'
import { outputSchema } from '@nexus/edge-bridge/outputs/config'
import { type Order, orderId, signOrder, signRelease } from '@nexus/edge-bridge/outputs/order'
import { createOutput, type Output } from '@nexus/edge-bridge/outputs/output'
import { schema } from '@nexus/edge-bridge/schema'
import { isSigned, publicKeyOf } from '@nexus/evidence/stations/signed/signature'
import { sha256Hex } from '@nexus/kit/canonical'
import { clearAlarm, listAlarms } from '@nexus/runtime/alarms/alarms'
import { openStore, type Store } from '@nexus/runtime/database/sqlite'
import { freePorts } from '@nexus/runtime/http/ports'
import { systemClock } from '@nexus/runtime/service/clock'
import { expect } from 'chai'
import { ServerTCP } from 'modbus-serial'

const newKey = () => generateKeyPairSync('ec', { namedCurve: 'P-256' }).privateKey
const [gatewayKey, ordersKey] = [newKey(), newKey()]
const gateway = publicKeyOf(gatewayKey)

describe('An output on site', () => {
  let now = Date.parse('2026-03-01T00:00:00Z') / 1_000
  let elapsed = 0
  /** A relay module of another maker: a siren at coil 2, and a button at input 1 that opens its contact when pressed. */
  let device: { siren: boolean; button: boolean; stop: () => Promise<void> }
  let port = 0
  let store: Store
  let acts: Acts
  let output: Output

  const plug = async () => {
    const state = { siren: false, button: true }
    const vector = {
      getDiscreteInput: async (address: number) => (address === 1 ? state.button : false),
      setCoil: async (address: number, value: boolean) => {
        if (address === 2) state.siren = value
      },
    }
    const server = new ServerTCP(vector, { host: '127.0.0.1', port, unitID: 1 })
    await once(server, 'initialized')
    device = Object.assign(state, { stop: () => new Promise<void>(resolve => server.close(() => resolve())) })
  }
  const start = () => {
    const config = outputSchema.parse({
      ...{ name: 'siren', modbus: { host: '127.0.0.1', port }, coil: 2, stop: { input: 1 } },
      ...{ keys: [publicKeyOf(ordersKey)], maxSeconds: 60, maxTimesADay: 2, until: '2026-06-01T00:00:00Z' },
    })
    const clock = { ...systemClock, nowMs: () => now * 1_000 }
    output = createOutput({ acts, clock, elapsedMs: () => elapsed * 1_000, gateway }, config)
  }
  beforeEach(async () => {
    now = Date.parse('2026-03-01T00:00:00Z') / 1_000
    ;[port = 0] = await freePorts(1)
    store = openStore(':memory:', schema)
    acts = openActs(store, gatewayKey)
    await plug()
    start()
  })
  afterEach(async () => {
    await device.stop()
    store.close()
    for (const { code, subject } of listAlarms()) clearAlarm(code, subject)
  })

  const order = (sequence: number, change: Partial<Order> = {}, key = ordersKey): Order => {
    const chain = { chainId: 1, registry: `0x${'1e'.repeat(20)}`, feedId: `0x${'fe'.repeat(32)}` } as const
    const reason = { kind: 'reading', ...chain, sequence, value: '412' } as const
    return signOrder({ ...{ gateway, output: 'siren', seconds: 30, expiresAt: now + 600, reason }, ...change }, key)
  }
  const refusal = (wanted: Order) => {
    try {
      output.take(wanted)
    } catch (error) {
      return (error as { code: string }).code
    }
    return 'accepted'
  }
  const history = () => acts.after(0).map(({ act }) => act)

  it('is on for as long as a signed order says, and each reason counts once', async () => {
    output.take(order(1))
    await output.step()
    expect(device.siren).to.equal(true)
    now -= 86_400 // setting the clock back does not make it longer
    elapsed += 29
    await output.step()
    expect(device.siren).to.equal(true)
    elapsed += 1
    await output.step()
    expect(device.siren).to.equal(false)
    now += 86_400
    expect(refusal(order(1, { seconds: 60 }))).to.equal('accepted')
    await output.step()
    expect(device.siren).to.equal(false)
    expect(history()).to.deep.equal(['accepted', 'on', 'off'])
  })

  it('refuses what is outside its own limits, whoever signs', () => {
    const cases = {
      forged: order(1, {}, newKey()),
      'other-gateway': order(1, { gateway: publicKeyOf(ordersKey) }),
      expired: order(1, { expiresAt: now }),
      'too-early': order(1, { expiresAt: now + 90_000 }),
      'too-long': order(1, { seconds: 61 }),
    }
    for (const [code, wanted] of Object.entries(cases)) expect(refusal(wanted)).to.equal(code)
    const changed = { ...order(1), seconds: 60 }
    for (let i = 0; i < 5; i++) expect(refusal(changed)).to.equal('forged')
    expect(refusal(order(1))).to.equal('accepted')
    expect(refusal(order(2))).to.equal('busy')
    now = Date.parse('2026-06-01T00:00:00Z') / 1_000
    expect(refusal(order(3))).to.equal('over')
    expect(history().filter(act => act === 'refused')).to.have.length(8)
  })

  it('counts the orders of a day', async () => {
    for (const sequence of [1, 2]) {
      output.take(order(sequence))
      await output.step()
      elapsed += 30
      await output.step()
    }
    expect(refusal(order(3))).to.equal('too-often')
    now += 86_401
    expect(refusal(order(3))).to.equal('accepted')
  })

  it('stays off after the stop button, also over a restart, until it is released at the gateway', async () => {
    output.take(order(1))
    await output.step()
    device.button = false
    await output.step()
    expect(device.siren).to.equal(false)
    device.button = true
    start()
    await output.step()
    expect(refusal(order(2))).to.equal('stopped')
    const stop = acts.last('siren', 'stopped')?.hash ?? '0x'
    expect(() => output.release(signRelease({ output: 'siren', stop }, ordersKey))).to.throw('not signed with the key')
    const release = signRelease({ output: 'siren', stop }, gatewayKey)
    output.release(release)
    expect(refusal(order(2))).to.equal('accepted')
    device.button = false
    await output.step()
    expect(() => output.release(release)).to.throw('was stopped again')
    expect(device.siren).to.equal(false)
  })

  it('is off after any error, and stays off when the error has passed', async () => {
    output.take(order(1))
    await output.step()
    await device.stop()
    await output.step()
    expect(listAlarms().map(({ code }) => code)).to.deep.equal(['output'])
    await plug()
    device.siren = true // it has kept its state meanwhile
    await output.step()
    expect(device.siren).to.equal(false)
    expect(listAlarms()).to.deep.equal([])
    expect(history()).to.deep.equal(['accepted', 'on', 'failed', 'off'])
  })

  it("keeps its orders while a receiver repeats a warning's, and its relay is away", async () => {
    const warning = (attempt: number) =>
      order(0, { reason: { kind: 'warning', id: `0x${'ab'.repeat(32)}`, event: 'approved', attempt } })
    await device.stop()
    await output.step()
    for (const attempt of [1, 2, 3]) {
      expect(refusal(warning(attempt))).to.equal('modbus-unreachable')
      await output.step()
    }
    await plug()
    await output.step()
    expect(refusal(warning(1))).to.equal('accepted')
    await output.step()
    expect(device.siren).to.equal(true)
  })

  it('is switched off by a gateway that was killed while it was on', async () => {
    output.take(order(1))
    await output.step()
    start()
    await output.step()
    expect(device.siren).to.equal(false)
    expect(acts.after(0).at(-1)).to.include({ act: 'off', reason: 'the gateway has restarted or failed' })
  })

  it('has a signed record of every act, each with the hash of the one before', async () => {
    output.take(order(1))
    await output.step()
    refusal(order(2))
    let before: string = `0x${'00'.repeat(32)}`
    for (const { previous, hash, signature, ...act } of acts.after(0)) {
      expect(previous).to.equal(before)
      expect(sha256Hex(actBytes(act, previous))).to.equal(hash)
      expect(isSigned(actBytes(act, previous), signature, gateway)).to.equal(true)
      expect(isSigned(actBytes({ ...act, at: act.at + 1 }, previous), signature, gateway)).to.equal(false)
      before = hash
    }
    expect(acts.after(0)[0]?.orderId).to.equal(orderId(order(1)))
  })
})
