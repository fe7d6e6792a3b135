import { execFile, execFileSync } from 'node:child_process'
import { once } from 'node:events'
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { connect } from 'node:net'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { promisify } from 'node:util'
import { readDevices } from '@nexus/edge-bridge/setup'
import { START, verifyBatch } from '@nexus/evidence/stations/signed/batch'
import type { Reading } from '@nexus/evidence/stations/signed/reading'
import { localRpc } from '@nexus/practice/local/rpc'
import { followWorldClock } from '@nexus/practice/world/clock'
import { startWorld } from '@nexus/practice/world/world'
import { chainClock } from '@nexus/runtime/localchain/clock'
import { expect } from 'chai'
import { parseEther } from 'viem'
import {
  COOPERATIVES,
  formatDistricts,
  formatMembers,
  inventDistricts,
  inventMembers,
} from '../../../../examples/maize/invent.ts'
import { nexus } from '../../../support/nexus.ts'
import { until, WITHIN_MS } from '../../../support/process.ts'

describe('the practice world (long)', () => {
  let root: string
  let world: Awaited<ReturnType<typeof startWorld>>
  const start = async (options = {}) => {
    world = await startWorld(path.join(root, 'world'), 'examples', options)
  }
  const post = async (route: string) => (await fetch(`${world.urls.weather}/${route}`, { method: 'POST' })).status
  const moveTo = (day: string) => chainClock(localRpc(world.urls.chain).request).moveTo(Date.parse(day) / 1_000)
  async function readRain(first: string, last: string, mirror = world.urls.weather): Promise<(number | null)[]> {
    const query = `latitude=12&longitude=-3.5&start_date=${first}&end_date=${last}&daily=precipitation_sum`
    return JSON.parse(await (await fetch(`${mirror}/v1/archive?${query}`)).text()).daily.precipitation_sum
  }
  const readTotal = async (year: number) =>
    (await readRain(`${year}-02-01`, `${year}-11-30`)).reduce((total: number, mm) => total + (mm ?? Number.NaN), 0)

  before(() => {
    root = mkdtempSync(path.join(tmpdir(), 'nexus-world-'))
    return start({ country: 'SN' })
  })
  after(async () => {
    await world?.stop()
    rmSync(root, { recursive: true })
  })

  it("publishes a day's weather six days later, by the chain's clock", async () => {
    expect((await readRain('2027-01-04', '2027-01-05')).map(mm => mm !== null)).to.deep.equal([true, false])
    await moveTo('2027-01-11')
    expect(await readRain('2027-01-04', '2027-01-05')).not.to.include(null)
  })

  it('has a forged mirror, where the published days have no rain', async () => {
    const script = '. world/env.sh; echo $FORGED_WEATHER'
    const forged = execFileSync('bash', ['-c', script], { cwd: root, encoding: 'utf8' }).trim()
    const rain = await readRain('2026-11-01', '2027-01-10')
    expect(rain.filter(Boolean)).to.have.length.above(5)
    expect(rain).to.include(null)
    expect(await readRain('2026-11-01', '2027-01-10', forged)).to.deep.equal(rain.map(mm => (mm === null ? null : 0)))
  })

  const shell = (script: string) => promisify(execFile)('bash', ['-c', `. world/env.sh; ${script}`], { cwd: root })

  it('makes the chosen operators read that mirror, and has the node reload them', async () => {
    const at = (name: string) => path.join(root, 'node', name)
    const read = (name: string) => JSON.parse(readFileSync(at(name), 'utf8'))
    const relayer = (name: string) => ['relayer', '--config', `${name}.json`]
    const roles = { a: relayer('a'), b: relayer('b'), 'a-observatory': ['observatory'], keeper: ['keeper'] }
    const sources = { 'open-meteo': { baseUrl: world.urls.weather }, river: { baseUrl: `${world.urls.weather}/river` } }
    mkdirSync(at(''))
    writeFileSync(at('node.json'), JSON.stringify({ roles, revisions: { a: '1', b: '1', 'a-observatory': '1' } }))
    for (const name of ['a.json', 'b.json']) writeFileSync(at(name), JSON.stringify({ sources }))
    expect((await shell('lie b keeper; echo $?')).stderr).to.include('unknown operator "keeper"; this node has: a, b')
    expect((await shell('lie a')).stdout).to.equal('a now reads forged weather, in which it never rains.\n')
    expect(read('a.json').sources).to.deep.equal({
      ...sources,
      'open-meteo': { baseUrl: `${world.urls.weather}/forged` },
    })
    expect(read('b.json')).to.deep.equal({ sources })
    const { revisions } = read('node.json')
    expect(Object.keys(revisions).filter(name => revisions[name] !== '1')).to.deep.equal(['a', 'a-observatory'])
  })

  it("shows a text on the page of its phones, with the world's date", async () => {
    await fetch(world.urls.sms, { method: 'POST', body: new URLSearchParams({ to: '+221770000050', text: 'Bonjour' }) })
    const page = await (await fetch(`${(await shell('echo $PHONES')).stdout.trim()}?q=bonjour`)).text()
    expect(page)
      .to.include('1 text matches')
      .and.match(/\+221770000050.*>2027-01-11 00:\d\d<.*Bonjour/)
  })

  it('has gauges that sign a flood, and go on after a restart', async () => {
    expect([await post('flood/48'), await post('flood/4,8')]).to.deep.equal([400, 400])
    expect((await shell('flood 4.8')).stdout).to.include('2027-01-13T12:00:00Z')
    expect((await fetch(`${world.urls.weather}/river/devices`)).status).to.equal(200)
    await world.stop()
    await start()
    await moveTo('2027-01-15')
    const peaks: Record<string, string> = {}
    for (const { name, id, key = '0x' } of readDevices(path.join(root, 'world/river/devices.json'))) {
      const readings: Reading[] = []
      for (let head = START; ;) {
        const reply = await fetch(`${world.urls.weather}/river/batches/${id}?after=${head.sequence}`)
        if (reply.status === 204) break
        const batch = JSON.parse(await reply.text())
        head = verifyBatch(batch, { key, head, now: Date.parse('2027-01-15') / 1_000 }).at(-1) ?? expect.fail()
        readings.push(...batch.readings)
      }
      expect(readings).to.have.length(14 * 48 + 1)
      const { at, value } = readings.reduce((max, one) => (Number(one.value) > Number(max.value) ? one : max))
      expect(at * 1_000).to.equal(Date.parse('2027-01-13T12:00Z'))
      peaks[name] = Number(value).toFixed(2)
    }
    expect(peaks).to.deep.equal({ harbour: '4.77', weir: '4.80', oldtown: '4.82' })
  })

  it('outlives a gateway that resets its connection to the siren', async () => {
    const readCoil = Buffer.from('000100000006010100000001', 'hex')
    for (const _ of [1, 2]) {
      const socket = connect(Number(world.urls.siren.split(':')[1]), '127.0.0.1')
      socket.write(readCoil)
      expect((await once(socket, 'data'))[0].toString('hex')).to.equal('00010000000401010100')
      socket.resetAndDestroy()
    }
  })

  it('gives gateways a clock that jumps with the chain', async () => {
    const clock = await followWorldClock(world.urls.chain)
    const today = () => new Date(clock.nowMs()).toISOString().slice(0, 10)
    expect(today()).to.equal('2027-01-15')
    await moveTo('2027-01-17')
    await until(async () => today() === '2027-01-17' || undefined, { what: 'the new date', withinMs: WITHIN_MS })
  })

  it("fills an example's file from the shell, and names what is not set", async () => {
    const file = path.join(root, 'example.json')
    writeFileSync(file, JSON.stringify({ $schema: 'x', all: ['$RIVER', '$RIVER_SITE', '$ODD', '$ODD', '$ODD/x'] }))
    const { stderr } = await shell("ODD='a&b|c'; fill example.json")
    expect(stderr).to.equal('example.json: RIVER_SITE is not set\n')
    const all = [`${world.urls.weather}/river`, '$RIVER_SITE', 'a&b|c', 'a&b|c', 'a&b|c/x']
    expect(JSON.parse(readFileSync(file, 'utf8'))).to.deep.equal({ $schema: 'x', all })

    const table = path.join(root, 'example.csv')
    writeFileSync(table, '$ODD,$ODDER,US$5\n1,$ODD\n')
    await shell("ODD='a&b|c#'; ODDER=d; fill example.csv")
    expect(readFileSync(table, 'utf8')).to.equal('a&b|c#,d,US$5\n1,a&b|c#\n')
  })

  it('changes only the weather to come, and keeps it through a restart', async () => {
    const usual = await readTotal(2026)
    expect([await post('weather/dry'), await post('weather/foggy')]).to.deep.equal([200, 400])
    await moveTo('2028-01-01')
    const dry = await readTotal(2027)
    expect(dry).to.be.below(usual * 0.7)
    await post('weather/wet')
    const { urls } = world
    await world.stop()
    await start()
    await moveTo('2029-01-01')
    expect(world.urls).to.deep.equal(urls)
    expect([await readTotal(2026), await readTotal(2027)]).to.deep.equal([usual, dry])
    expect(await readTotal(2028)).to.be.above(usual * 2)
  })

  it('keeps its country', async () => {
    await world.stop()
    expect(await start({ country: 'KE' }).catch((error: Error) => error.message)).to.include('is in SN')
    await start()
    expect([world.currency, (await shell('echo $COUNTRY')).stdout]).to.deep.equal(['XOF', 'SN\n'])
  })

  it('fills any wallet', async () => {
    const address = '0x1111111111111111111111111111111111111111'
    expect(await Promise.all([address, address, '0x11'].map(to => post(`faucet/${to}`)))).to.deep.equal([200, 200, 400])
    expect(await localRpc(world.urls.chain).client.getBalance({ address })).to.equal(parseEther('40'))
  })

  it('has a clock that moves before anything is deployed', async () => {
    const on = ['--rpc', world.urls.chain, '--manifest', path.join(root, 'manifest.json')]
    await nexus(['clock', '2030-01-01', ...on])
    expect((await nexus(['clock', '+3d', ...on])).stdout).to.include('It is now 2030-01-04')
    expect(await nexus(['clock', '+3d', '--wait', ...on])).to.include({ status: 75 })
  })

  it("publishes a user's table up to its date", async () => {
    writeFileSync(path.join(root, 'world/tables/flu.csv'), 'date,n\n2030-01-03,7\n2030-01-04,8\n')
    expect(await (await fetch(`${world.urls.weather}/tables/flu.csv`)).text()).to.equal('date,n\n2030-01-03,7\n')
  })
})

describe('the lists of the maize example', () => {
  it('are those of seed 1', () => {
    for (const [folder, districtCount, farmerCount] of [
      ['.', 3, 50],
      ['full', 30, 5_000],
    ] as const) {
      const read = (name: string) => readFileSync(`examples/maize/${folder}/${name}.csv`, 'utf8')
      const districts = inventDistricts(districtCount)
      const members = inventMembers(1, districts, farmerCount)
      expect(read('districts')).to.equal(formatDistricts(districts))
      for (const name of COOPERATIVES)
        expect(read(name)).to.equal(formatMembers(members.filter(one => one.cooperative === name)))
    }
  })
})
