import { readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { fileURLToPath } from 'node:url'
import { expect } from 'chai'
import { getJson, serviceProcess } from '../../../support/process.ts'
import { expected, type Field, openField, plainAt, range } from './field.ts'

const SEEDS = Number(process.env['UPLINK_SEEDS'] ?? 2)
const EVENTS = 120
const FAULTS = ['none', 'cut', 'cut', 'cut', 'mute', 'portal', 'liar'] as const

/** Park and Miller's generator. */
function pickerOf(seed: number) {
  let state = seed * 7_919
  return <T>(list: readonly T[]): T => {
    state = (state * 48_271) % 2_147_483_647
    return list[state % list.length] as T // no list is empty
  }
}

describe('INV-DEV-6, INV-DEV-7: all paths together count each reading once', () => {
  let field: Field
  beforeEach(() => {
    field = openField()
  })
  afterEach(() => field.close())

  for (const seed of range(1, SEEDS))
    it(`in any order of events, seed ${seed} (long)`, async () => {
      const pick = pickerOf(seed)
      const receivers = [await field.receiver('county'), await field.receiver('insurer')]
      const lines = await Promise.all(receivers.flatMap(({ url }) => [field.line(url, 'cut'), field.line(url, 'cut')]))
      const settings = receivers.map(({ name, key }, i) => ({
        name,
        key,
        paths: [...lines.slice(2 * i, 2 * i + 2).map(({ url }) => ({ url })), { stick: field.mount }],
      }))
      const gateway = await field.gateway('ahero', settings, receivers)
      const { device } = gateway
      const sticks = ['red', 'blue', 'green'].map(field.stick)
      let hand = gateway.byHand()
      let count = 0
      const measure = () => {
        const numbers = range(count + 1, count + pick([1, 2, 25]))
        hand.measure(numbers)
        count += numbers.length
      }
      const visit = () => pick(sticks).visit(hand)
      const deliver = () => pick(receivers).deliver(pick(sticks).dir)
      const copies: [string, Buffer][] = []
      const events = [
        measure,
        measure,
        visit,
        visit,
        visit,
        deliver,
        deliver,
        deliver,
        () => hand.send(),
        () => {
          pick(lines).fault = pick(FAULTS)
          hand.state.elapsedMs += 3_600_000
        },
        function restart() {
          hand.close()
          hand = gateway.byHand()
        },
        function damage() {
          const file = pick([...pick(sticks).files(), ''])
          if (!file) return
          const text = readFileSync(file, 'utf8')
          writeFileSync(file, pick([text.slice(0, 200), text.replace(/(?<="(?:sequence|after|at)":)\d/g, '9')]))
        },
        function replay() {
          copies.push(...sticks.flatMap(one => one.files()).map((file): [string, Buffer] => [file, readFileSync(file)]))
          if (copies.length > 0) writeFileSync(...pick(copies))
        },
      ]
      for (const step of range(1, EVENTS)) {
        await pick(events)()
        const stored = await Promise.all(
          receivers.map(
            async ({ url }) => (await getJson<{ sequence?: number }[]>(`${url}/devices`))?.[0]?.sequence ?? 0,
          ),
        )
        hand.waiting().forEach((waiting, i) => {
          expect(count - waiting, `acknowledged at step ${step}`).to.be.at.most(stored[i] ?? 0)
        })
        const needed = Math.min(...stored) + 1
        if (needed <= count)
          expect(hand.spool.readingOf(device, needed)?.at, `kept at step ${step}`).to.equal(plainAt(needed).at)
      }
      // one trip of a stick with any past is enough
      for (const line of lines) line.fault = 'cut'
      const last = pick(sticks)
      await last.visit(hand)
      for (const one of receivers) await one.deliver(last.dir)
      await last.visit(hand)
      expect(hand.waiting()).to.deep.equal([0, 0])
      for (const one of receivers) expect(await one.readings(device)).to.deep.equal(expected(range(1, count)))
    })

  it('although the gateway is killed after each step (long)', async () => {
    const county = await field.receiver('county')
    const line = await field.line(county.url, 'cut')
    const paths = [{ url: line.url }, { stick: field.mount }]
    const gateway = await field.gateway('ahero', [{ name: 'county', key: county.key, paths }], [county])
    const script = fileURLToPath(new URL('../crashing.ts', import.meta.url))
    const service = serviceProcess({
      name: 'gateway',
      url: gateway.url,
      logFile: path.join(field.root, 'log'),
      args: [],
      crashing: [script, 'bridge', path.join(gateway.dir, 'bridge.json')],
    })
    const stick = field.stick('red')
    const killedAfterOneStep = async (numbers: number[]) => {
      const hand = gateway.byHand()
      hand.measure(numbers)
      hand.close()
      stick.plug()
      await service.start({ crashAfter: '1' })
      await service.died()
      stick.pull()
    }
    await killedAfterOneStep(range(1, 1_005)) // the first of two files is written
    expect((await county.deliver(stick.dir)).devices[0]).to.include({ added: 1_000 })
    await killedAfterOneStep([]) // the acknowledgement is stored, and still on the stick
    expect(stick.receipts()).to.have.length(1)
    await killedAfterOneStep([]) // the rest is written
    line.fault = 'none'
    await killedAfterOneStep([1_006]) // the network has brought the same, and its answer is not stored
    expect((await county.deliver(stick.dir)).devices[0]).to.include({ added: 0, sequence: 1_006 })
    line.fault = 'cut'
    const hand = gateway.byHand()
    await stick.visit(hand)
    expect([hand.waiting(), stick.files()]).to.deep.equal([[0], []])
    expect(await county.readings(gateway.device)).to.deep.equal(expected(range(1, 1_006)))
  })
})
