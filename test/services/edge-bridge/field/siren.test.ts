import { createPrivateKey } from 'node:crypto'
import { readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import type { startBridge } from '@nexus/edge-bridge/bridge'
import { readBridgeConfig } from '@nexus/edge-bridge/config'
import { examine } from '@nexus/edge-bridge/doctor'
import type { SignedAct } from '@nexus/edge-bridge/outputs/acts'
import { signOrder, signRelease } from '@nexus/edge-bridge/outputs/order'
import { listAlarms } from '@nexus/runtime/alarms/alarms'
import type { Finding } from '@nexus/runtime/doctor/finding'
import { httpTransport } from '@nexus/runtime/http/transport'
import { expect } from 'chai'
import { followActs } from '../../../../services/edge-bridge/src/warnings/siren-gateway.ts'
import { eventually, getJson } from '../../../support/process.ts'
import { clockIn } from '../warnings/receiver.ts'
import { openRiver, type River } from '../warnings/river.ts'
import { useSeventhRelease } from './seventh.ts'
import { type Converter, openConverter, openSite, post, type Site } from './site.ts'

const [WARNING, GATEWAY] = [...readFileSync('docs/how-to/warnings.md', 'utf8').matchAll(/```json\n(.*?)```/gs)].map(
  ([, text = '']) => JSON.parse(text),
)

describe("The siren of the manual's example", () => {
  let [river, site, converter] = [] as unknown as [River, Site, Converter]
  afterEach(async () => {
    await river.close()
    await site.close()
    converter.close()
  })

  /** Only addresses and keys differ from the page. */
  async function setUp(
    output: object = {},
    more: () => object = () => ({}),
    start?: typeof startBridge,
  ): Promise<void> {
    river = await openRiver()
    site = await openSite()
    converter = await openConverter()
    site.time.now = river.now()
    const siren = { ...GATEWAY.outputs[0], modbus: converter.address, keys: [river.receiverKey], ...output }
    site.configure({ outputs: [siren], ...more() })
    const sirens = [{ ...WARNING.sirens[0], gateway: site.url, key: site.key }]
    writeFileSync(path.join(river.receiver, 'gateway.json'), readFileSync(path.join(river.receiver, 'sms.json')))
    writeFileSync(path.join(river.receiver, 'warning.json'), JSON.stringify({ ...WARNING, sirens }))
    await site.start(start && { start })
    await Promise.all([river.startSms(), river.startReceiver()])
  }
  const pass = (seconds: number) => {
    river.pass(seconds)
    site.time.now += seconds
  }
  const acts = async () => (await getJson<SignedAct[]>(`${site.url}/acts`)) ?? []
  const sounded = async () => (await acts()).filter(({ act }) => act === 'on').map(({ reason }) => reason)
  const relayIs = (isOn: boolean) =>
    eventually(`the relay ${isOn ? 'on' : 'off'}`, async () => converter.isOn === isOn || undefined)
  const hasSounded = (count: number) =>
    eventually('the siren', async () => (await sounded()).length === count || undefined)
  const text = ({ state, found }: Finding) => `${state}: ${found}`
  const doctor = async () => {
    const config = readBridgeConfig(path.join(river.receiver, 'bridge.json'))
    const findings = await examine(config, undefined, clockIn(river.clockFile))
    return findings.filter(({ check, found }) => check === 'siren' || found.includes('stop input')).map(text)
  }
  const order = (gateway: `0x${string}`, output: string, seconds: number) =>
    signOrder(
      { gateway, output, seconds, expiresAt: river.now() + 60, reason: { kind: 'drill', at: river.now() } },
      river.key(),
    )
  const drill = async () =>
    ((await post(`${river.url}/orders`, order(river.receiverKey, 'nyando', 30))).json['checks'] as Finding[]).map(text)

  /** @returns for how long the siren was ordered each time */
  async function flood(): Promise<string[]> {
    await river.measure('ahero', '3.30')
    await river.measure('sondu', '4.60')
    await hasSounded(1)
    pass(30)
    await relayIs(false)
    const link = await eventually('the question', async () => river.linkOf(WARNING.ask[0].phone))
    await river.post(`${link}/yes`)
    await hasSounded(2)
    expect(converter.isOn).to.equal(true)
    pass(180)
    await relayIs(false)
    return sounded()
  }

  it('sounds for the flood and for the evacuation', async () => {
    await setUp()
    expect(await doctor()).to.deep.equal(['good: "siren" sounds for up to 180 s, and has 6 of 6 orders left today'])
    expect(await flood()).to.deep.equal(['for 30 s', 'for 180 s'])
    expect((await site.examine('siren')).join()).to.include('has 4 of 6 orders left today')
  })

  it('sounds for as long as it may, which the doctor says before. Other orders are refused', async () => {
    await setUp({ maxSeconds: 60 })
    expect(await doctor()).to.include('warning: "siren" will sound for 60 s, not 180 s, for the evacuation')
    expect((await post(`${site.url}/orders`, order(site.key, 'siren', 61))).json['code']).to.equal('too-long')
    expect(await flood()).to.deep.equal(['for 30 s', 'for 60 s'])
  })

  it('sounds again at once when a restart of its gateway has cut it short', async () => {
    await setUp()
    await river.measure('ahero', '3.30')
    await river.measure('sondu', '4.60')
    await hasSounded(1)
    await site.start()
    await eventually('the siren again', async () => {
      pass(1)
      return (await sounded()).length >= 2 || undefined
    })
    const transport = httpTransport()
    const siren = { ...WARNING.sirens[0], gateway: site.url, key: site.key }
    const { byOrder } = await followActs(transport, siren)().finally(() => transport.close())
    // without `failed`, the receiver would wait until the order's time is over
    expect([...byOrder.values()][0]).to.deep.equal(['accepted', 'on', 'failed'])
  })

  it("has a drill that checks the evacuation's order, and sounds only the danger", async () => {
    await setUp({ maxSeconds: 60, maxTimesADay: 2 })
    expect(await drill()).to.deep.equal([
      'bad: "siren" sounds for up to 60 s, and has 2 of 2 orders left today, but needs 3',
      'warning: "siren" will sound for 60 s, not 180 s, for the evacuation',
    ])
    await hasSounded(1)
    expect((await acts()).map(({ act }) => act)).to.deep.equal(['accepted', 'on'])
  })

  it('is found silent if it does not obey the receiver, or no longer', async () => {
    await setUp({ keys: GATEWAY.outputs[0].keys, until: '2027-01-01T00:00:00Z' })
    expect((await doctor()).filter(line => line.startsWith('bad'))).to.deep.equal([
      'bad: "siren" obeys no order after 2027-01-01T00:00:00Z',
      'bad: "siren" does not obey this receiver',
    ])
  })

  async function lockAndRelease(): Promise<void> {
    const isAlarmed = (wanted: boolean) =>
      eventually('the alarm of the receiver', async () => {
        const found = listAlarms().some(
          ({ code, subject }) => code === 'output-stopped' && subject === `${site.url} siren`,
        )
        return found === wanted || undefined
      })
    converter.isPressed = true
    await isAlarmed(true)
    converter.isPressed = false
    expect((await doctor()).join()).to.include('bad: "siren" is locked by its stop input')
    const stop = (await acts()).findLast(({ act }) => act === 'stopped')?.hash ?? '0x'
    const key = createPrivateKey(readFileSync(path.join(site.folder, 'key.pem')))
    await post(`${site.url}/releases`, signRelease({ output: 'siren', stop }, key))
    await isAlarmed(false)
  }

  it('is an alarm at the receiver while its stop input has locked it', async () => {
    await setUp()
    await lockAndRelease()
  })

  describe('behind a converter that takes one connection', () => {
    const sensor = () => {
      const registers = [{ device: 'ahero', metric: 'level', register: 0, everySeconds: 3 }]
      return { modbus: [{ ...converter.address, unit: 2, timeoutMs: 60_000, registers }] }
    }
    const levels = async () => (await site.readings()).map(({ value }) => value)

    for (const end of ['its end', 'the stop button'])
      it(`goes before a sensor that never answers, until ${end}`, async () => {
        await setUp({}, sensor)
        await eventually('a level', async () => (await levels()).length === 1 || undefined)
        converter.isMute = true
        pass(3)
        await eventually('a poll that hangs', async () => converter.polls === 2 || undefined)
        await post(`${site.url}/orders`, order(site.key, 'siren', 20))
        await hasSounded(1)
        pass(10)
        if (end === 'its end') pass(10)
        else converter.isPressed = true
        converter.isMute = false
        await relayIs(false)
        await eventually('the next level', async () => (await levels()).length === 2 || undefined)
        expect(await levels()).to.deep.equal(['0', '0'])
        expect([converter.refused, converter.pollsWhileOn]).to.deep.equal([0, 0])
        expect((await acts()).map(({ act }) => act)).not.to.include('failed')
      })
  })

  describe('at a gateway of the seventh release (long)', () => {
    const seventh = useSeventhRelease()
    for (const [maxSeconds, expected] of [
      [20, ['for 20 s', 'for 20 s']],
      [300, ['for 30 s', 'for 180 s']],
    ] as const)
      it(`sounds with a limit of ${maxSeconds} s, and is an alarm when it is locked`, async () => {
        await setUp({ maxSeconds }, undefined, seventh.startBridge)
        expect(await flood()).to.deep.equal(expected)
        await lockAndRelease()
      })
  })
})
