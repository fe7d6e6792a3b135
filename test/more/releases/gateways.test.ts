import { execFileSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { freePorts } from '@nexus/runtime/http/ports'
import { expect } from 'chai'
import { commits, layRelease, skipWithout } from '../../releases/checkout.ts'
import { eventually, getJson, type Service, serviceProcess } from '../../support/process.ts'

/** The release before this one, of which gateways, boards and receivers are in the field. */
const RELEASE = commits.v2
const cli = 'services/cli/src/main.ts'
type Version = 'old' | 'new'

interface Reading {
  sequence: number
  at: number
  metric: string
  value: string | null
  unit: string
}
interface Vectors {
  publicKey: string
  device: string
  batches: { previous: string; readings: Reading[]; signature: string }[]
}

describe('gateways, boards and receivers of the second release and of this one', () => {
  let root: string
  const services: Service[] = []
  const checkouts: Record<Version, string> = { old: '', new: process.cwd() }
  before(function () {
    skipWithout(this, RELEASE)
    root = mkdtempSync(path.join(tmpdir(), 'nexus-gateways-'))
    checkouts.old = path.join(root, 'release')
    layRelease(RELEASE, checkouts.old)
  })
  after(async () => {
    for (const service of services) await service.stop()
    if (root) rmSync(root, { recursive: true, force: true })
  })

  const nexus = (version: Version, ...args: string[]) =>
    execFileSync(
      process.execPath,
      ['--disable-warning=ExperimentalWarning', path.join(checkouts[version], cli), ...args],
      {
        encoding: 'utf8',
      },
    )
  const startIn = async (version: Version, name: string, url: string): Promise<Service> => {
    const args = ['station', 'run', '--dir', path.join(root, name)]
    const service = serviceProcess({ name, url, logFile: path.join(root, `${name}.log`), args, crashing: [] })
    services.push(service)
    await service.start({ entry: [path.join(checkouts[version], cli), ...args] })
    return service
  }
  const post = async (url: string, value: unknown) => {
    const headers = { 'content-type': 'application/json' }
    const answer = await fetch(url, { method: 'POST', headers, body: JSON.stringify(value) })
    expect(answer.status, `${url}: ${await answer.text()}`).to.equal(200)
  }

  it('bring all readings to each other, also after one side was updated', async () => {
    const ports = await freePorts(3)
    const [receiver = '', ...gateways] = ports.map(port => `http://127.0.0.1:${port}`)
    const listen = (place: number) => ['--listen', `127.0.0.1:${ports[place]}`]
    const dir = (name: string) => path.join(root, name)
    const [key] = /0x[0-9a-f]{128}/.exec(nexus('old', 'station', 'init', '--dir', dir('receiver'), ...listen(0))) ?? []
    const sides = [
      { version: 'old', url: gateways[0] ?? '' },
      { version: 'new', url: gateways[1] ?? '' },
    ] as const
    // A board signs itself, and both gateways pass its readings on.
    const { device, publicKey, batches } = JSON.parse(
      readFileSync(path.join(checkouts.old, 'standards/vectors/readings.json'), 'utf8'),
    ) as Vectors
    sides.forEach(({ version }, n) => {
      const to = ['--receiver', receiver, '--receiver-key', `${key}`]
      nexus(version, 'station', 'init', '--dir', dir(version), '--device', `gauge-${version}`, ...to, ...listen(n + 1))
      nexus('old', 'station', 'accept', path.join(dir(version), 'devices.json'), '--dir', dir('receiver'))
    })
    for (const name of ['receiver', 'old', 'new']) {
      const file = path.join(dir(name), 'bridge.json')
      const config = JSON.parse(readFileSync(file, 'utf8'))
      config.devices.push({ name: 'board', id: device, key: publicKey, signedBy: 'device' })
      writeFileSync(file, JSON.stringify(config))
    }
    const sent = new Map<string, (string | null)[]>([['board', []]])
    const arrived = async (name: string) => {
      const known = await getJson<{ name: string; id: string }[]>(`${receiver}/devices`)
      const id = known?.find(one => one.name === name)?.id
      const batch = await getJson<{ readings: Reading[] }>(`${receiver}/batches/${id}?after=0`).catch(() => null)
      const values = batch?.readings.map(({ value }) => value) ?? []
      return values.length === sent.get(name)?.length ? values : undefined
    }
    let now = Math.floor(Date.now() / 1_000) - 100_000
    const work = async (batch: Vectors['batches'][number] | undefined) => {
      const { previous, signature, readings = [] } = batch ?? {}
      const signed = readings.map(({ sequence, at, metric, value, unit }) => ({ sequence, at, metric, value, unit }))
      sent.get('board')?.push(...signed.map(({ value }) => value))
      for (const { version, url } of sides) {
        await post(`${url}/batches`, { device, previous, readings: signed, signature })
        const name = `gauge-${version}`
        const values = sent.get(name) ?? []
        for (const value of ['0.2', '1.4']) {
          now += 600
          await post(`${url}/readings/${name}`, { at: now, metric: 'rain', unit: 'mm', value })
          values.push(value)
        }
        sent.set(name, values)
      }
      for (const [name, values] of sent)
        expect(await eventually(`the readings of ${name}`, () => arrived(name)), name).to.deep.equal(values)
    }

    const first = await startIn('old', 'receiver', receiver)
    for (const { version, url } of sides) await startIn(version, version, url)
    await work(batches[0])
    await first.stop()
    await startIn('new', 'receiver', receiver)
    await work(batches[1])
  })
})
