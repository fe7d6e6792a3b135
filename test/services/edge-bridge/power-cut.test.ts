import { type ChildProcess, spawn } from 'node:child_process'
import { generateKeyPairSync } from 'node:crypto'
import { once } from 'node:events'
import { writeFileSync } from 'node:fs'
import path from 'node:path'
import { DatabaseSync } from 'node:sqlite'
import { fileURLToPath } from 'node:url'
import { publicKeyOf } from '@nexus/evidence/stations/signed/signature'
import { freePorts } from '@nexus/runtime/http/ports'
import type { Random } from '@nexus/runtime/service/clock'
import { expect } from 'chai'
import { createDisks, type Disk, whyNoPowerCuts } from '../../support/power-cut/disk.ts'
import { seededRandom } from '../../support/power-cut/random.ts'
import { eventually, getJson, quickly } from '../../support/process.ts'
import { plainBody } from '../evidence/stations/signed/reference.ts'
import { type GaugesConfig, rainAt } from './gauges.ts'

const isDeep = process.env['NEXUS_DEEP'] === '1'
const COUNT = isDeep ? 100_000 : 3_000
const LOGGER_COUNT = isDeep ? 1_000 : 100
const KILLS = isDeep ? 25 : 2
/** A process is killed after at most so many: before or after a sync, or after a step, such as an answer. */
const MOMENTS = isDeep ? { syncs: 300, steps: 40 } : { syncs: 50, steps: 8 }
const SIGNED_ID = `0x${'51'.repeat(32)}` as const
const loggers = [
  { name: 'posting', id: `0x${'b1'.repeat(32)}` },
  { name: 'publishing', id: `0x${'b2'.repeat(32)}` },
] as const
const script = fileURLToPath(new URL('crashing.ts', import.meta.url))

describe('The edge bridge', () => {
  let disks: ReturnType<typeof createDisks>
  const running = new Set<ChildProcess>()
  let isOver = false
  before(function () {
    const reason = whyNoPowerCuts()
    if (reason) {
      console.log(`      skipped: ${reason}`)
      this.skip()
    }
    disks = createDisks()
  })
  after(() => {
    isOver = true
    for (const child of running) child.kill('SIGKILL')
    disks?.remove()
  })

  const writeKey = (file: string) => {
    const { privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' })
    writeFileSync(file, privateKey.export({ type: 'pkcs8', format: 'pem' }), { mode: 0o600 })
    return publicKeyOf(privateKey)
  }

  /**
   * Runs it again each time it has killed itself, with what is left on its disk, and the last time to its end.
   * @returns how often it was killed
   */
  async function survive(role: 'bridge' | 'gauges', disk: Disk, config: object, random: Random): Promise<number> {
    const file = path.join(disk.folder, 'config.json')
    writeFileSync(file, JSON.stringify(config))
    disk.syncAll()
    for (let kills = 0; ; kills++) {
      const isAtSync = random() < 0.7
      const at = kills < KILLS ? 1 + Math.floor(random() * (isAtSync ? MOMENTS.syncs : MOMENTS.steps)) : 0
      const child = spawn(process.execPath, [...quickly, script, role, file], {
        env: { ...disk.env(isAtSync ? at : 0), CRASH_AFTER: `${isAtSync ? 0 : at}` },
        stdio: ['ignore', 'ignore', 'inherit'],
      })
      running.add(child)
      const [status, signal] = await once(child, 'exit')
      running.delete(child)
      if (signal !== 'SIGKILL' || isOver) {
        expect(isOver || status === 0, role).to.equal(true)
        return kills
      }
      disk.cut(random)
    }
  }

  it('loses no reading, counts none twice and invents none if gauges, gateway and receiver lose power (long)', async () => {
    const [gatewayPort = 0, receiverPort = 0, mqttPort = 0] = await freePorts(3)
    const [gaugeDisk, gatewayDisk, receiverDisk] = [
      disks.create('gauges'),
      disks.create('gateway'),
      disks.create('receiver'),
    ]
    const keyIn = ({ folder }: Disk) => path.join(folder, 'key.pem')
    const gaugeKey = writeKey(keyIn(gaugeDisk))
    const gatewayKey = writeKey(keyIn(gatewayDisk))
    const receiverKey = writeKey(keyIn(receiverDisk))
    const at = (port: number) => ({ host: '127.0.0.1', port })
    const gauges: GaugesConfig = {
      receiver: { url: `http://127.0.0.1:${gatewayPort}`, key: gatewayKey },
      count: COUNT,
      signed: {
        id: SIGNED_ID,
        keyFile: keyIn(gaugeDisk),
        databaseFile: path.join(gaugeDisk.folder, 'new', 'gauge.sqlite'),
      },
      loggers: loggers.map(({ name }) => ({
        name,
        count: LOGGER_COUNT,
        stateFile: path.join(gaugeDisk.folder, name),
        ...(name === 'publishing' ? { mqttUrl: `mqtt://127.0.0.1:${mqttPort}` } : {}),
      })),
    }
    const common = { sendMs: 100, logLevel: 'silent', databaseFile: 'new/readings.sqlite', keyFile: 'key.pem' }
    const gateway = {
      ...{ ...common, listen: at(gatewayPort), mqtt: { listen: at(mqttPort) } },
      devices: [{ name: 'signed', id: SIGNED_ID, key: gaugeKey }, ...loggers],
      receiver: { url: `http://127.0.0.1:${receiverPort}`, key: receiverKey },
    }
    const receiver = {
      ...{ ...common, listen: at(receiverPort) },
      devices: [
        { name: 'signed', id: SIGNED_ID, key: gaugeKey },
        ...loggers.map(logger => ({ ...logger, key: gatewayKey, signedBy: 'gateway' })),
      ],
    }

    const measureAndSend = async () => {
      const kills = await survive('gauges', gaugeDisk, gauges, seededRandom(9))
      await eventually('an empty gateway', async () => {
        const url = `http://127.0.0.1:${gatewayPort}/ready`
        const state = await getJson<{ waiting: number }>(url).catch(() => undefined)
        return state?.waiting === 0 || undefined
      })
      isOver = true
      for (const child of running) child.kill('SIGTERM')
      return kills
    }
    const allKills = await Promise.all([
      measureAndSend(),
      survive('bridge', gatewayDisk, gateway, seededRandom(7)),
      survive('bridge', receiverDisk, receiver, seededRandom(8)),
    ])
    for (const kills of allKills) expect(kills).to.be.greaterThan(0)
    receiverDisk.cut()

    const stored = new DatabaseSync(path.join(receiverDisk.folder, common.databaseFile)).prepare(
      'SELECT body FROM readings WHERE device = ? ORDER BY sequence',
    )
    for (const { id, count } of [
      { id: SIGNED_ID, count: COUNT },
      ...loggers.map(({ id }) => ({ id, count: LOGGER_COUNT })),
    ]) {
      const found = stored.all(id).map(({ body }) => Buffer.from(body as Uint8Array).toString('hex'))
      expect(found).to.deep.equal(Array.from({ length: count }, (_, i) => plainBody(rainAt(i + 1))))
    }
  })
})
