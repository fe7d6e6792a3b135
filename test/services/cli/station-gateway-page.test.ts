import { readFileSync } from 'node:fs'
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { bridgeSchema, readBridgeConfig } from '@nexus/edge-bridge/config'
import { freePorts } from '@nexus/runtime/http/ports'
import { parseConfig } from '@nexus/runtime/service/config'
import { expect } from 'chai'
import { nexus } from '../../support/nexus.ts'
import { readSection } from '../../support/page-section.ts'
import { eventually, getJson, type Service, serviceProcess } from '../../support/process.ts'

const page = readSection('docs/how-to/stations.md', 'Run a gateway')
const commands = [...page.matchAll(/^ *```sh\n([\s\S]*?)^ *```$/gm)].flatMap(([, text = '']) =>
  text.trim().split(/\n */),
)

describe('the page about gateways of stations (long)', () => {
  let folder: string
  const services: Service[] = []
  before(async () => {
    folder = await mkdtemp(path.join(tmpdir(), 'nexus-gateway-page-'))
  })
  after(async () => {
    for (const service of services) await service.stop()
    await rm(folder, { recursive: true, force: true })
  })

  it('has commands that bring a reading from a logger to the receiver', async () => {
    const [gatewayPort = 0, receiverPort = 0] = await freePorts(2)
    const gateway = `http://127.0.0.1:${gatewayPort}`
    const receiver = `http://127.0.0.1:${receiverPort}`
    let key = ''
    for (const line of commands) {
      const text = line
        .replace('0.0.0.0', '127.0.0.1')
        .replace(/743[01]/g, port => `${port === '7430' ? gatewayPort : receiverPort}`)
        .replace('$RECEIVER_KEY', key)
      const [program, ...args] = text.split(' ')
      if (program === 'curl') {
        const [, url = '', body = ''] = /^curl (\S+) --json '(.*)'$/.exec(text) ?? []
        const headers = { 'content-type': 'application/json' }
        expect((await fetch(url, { method: 'POST', headers, body })).status).to.equal(200)
      } else if (args[1] === 'run') {
        const dir = args.at(-1) ?? ''
        const url = dir === 'gateway' ? gateway : receiver
        const logFile = path.join(folder, `${dir}.log`)
        const inFolder = [...args.slice(0, -1), path.join(folder, dir)]
        const service = serviceProcess({ name: dir, url, logFile, args: inFolder, crashing: [] })
        services.push(service)
        await service.start()
      } else {
        // the page relies on the default address of a gateway
        const own = args.includes('--device') ? ['--listen', `127.0.0.1:${gatewayPort}`] : []
        if (args[1] === 'doctor') await arrived(receiver)
        const { status, stdout, stderr } = await nexus([...args, ...own], { cwd: folder })
        expect(status, `${text}: ${stdout}${stderr}`).to.equal(0)
        key ||= /0x[0-9a-f]{128}/.exec(stdout)?.[0] ?? ''
      }
    }
  })

  const arrived = (receiver: string) =>
    eventually('the reading at the receiver', async () => {
      const [device] = (await getJson<{ id: string; name: string; sequence?: number }[]>(`${receiver}/devices`)) ?? []
      if (device?.sequence !== 1) return undefined
      const batch = await getJson<{ readings: object[] }>(`${receiver}/batches/${device.id}?after=0`)
      expect(batch?.readings).to.deep.equal([
        { sequence: 1, at: Date.parse('2025-12-20T10:30:00Z') / 1_000, metric: 'rain', value: '0.2', unit: 'mm' },
      ])
      return device
    })

  it('has examples of settings that the gateway takes', async () => {
    const config = readBridgeConfig(path.join(folder, 'gateway', 'bridge.json'))
    const siren = readSection('docs/how-to/warnings.md', 'Switch a siren on site')
    const pages = page + siren + readFileSync('docs/reference/devices.md', 'utf8')
    const examples = [...pages.matchAll(/```json\n(\{[\s\S]*?)```/g)].map(
      ([, text = '']) => JSON.parse(text) as { devices?: object[]; probes?: { device: string }[] },
    )
    expect(examples).not.to.have.length(0)
    for (const example of examples) {
      const devices = config.devices.map((device, i) => ({ ...device, ...example.devices?.[i] }))
      // the page says to add a device for each service
      const probed = (example.probes ?? []).map(({ device: name }) => ({ name, id: `0x${'11'.repeat(32)}` }))
      parseConfig({ ...config, ...example, devices: [...devices, ...probed] }, bridgeSchema)
    }
  })

  it('adds another logger, also one that signs itself', async () => {
    const inFolder = { cwd: folder }
    const signer = JSON.parse(readFileSync('standards/vectors/readings.json', 'utf8')).publicKey
    for (const name of ['kibos', 'kibos', `board=${signer}`])
      expect((await nexus(['station', 'add', name, '--dir', 'gateway'], inFolder)).status).to.equal(0)
    const args = ['station', 'accept', 'gateway/devices.json', '--dir', 'receiver', '--json']
    const { added } = JSON.parse((await nexus(args, inFolder)).stdout)
    const { devices } = readBridgeConfig(path.join(folder, 'gateway', 'bridge.json'))
    expect(added.map((one: { name: string }) => one.name)).to.deep.equal(['kibos', 'board'])
    expect(devices.map(({ id }) => id).slice(1)).to.deep.equal(added.map((one: { id: string }) => one.id))
    expect([devices[1]?.key, devices[2]?.key]).to.deep.equal([undefined, signer])
  })

  it('is refused with what to do', async () => {
    const refusal = async (...args: string[]) => {
      const { status, stderr } = await nexus(['station', 'init', '--dir', 'other', ...args], { cwd: folder })
      expect(status).to.equal(2)
      return (JSON.parse(stderr) as { message: string }).message
    }
    expect(await refusal('--receiver', 'http://127.0.0.1:7431')).to.contain('--receiver-key')
    expect(await refusal('--listen', '7430')).to.contain('invalid --listen')
    expect(await refusal('--mqtt', 'localhost')).to.contain('invalid --mqtt')
    expect(await refusal('--mqtt', 'http://localhost')).to.contain('an mqtt(s) or ws(s) URL')
    expect(await refusal('--device', 'ahero=0x12')).to.contain('P-256 public key')
    expect(await refusal('--device', 'a b')).to.contain('letters, digits')
  })
})
