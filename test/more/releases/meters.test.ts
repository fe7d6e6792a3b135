import { mkdirSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { startBridge } from '@nexus/edge-bridge/bridge'
import { readBridgeConfig } from '@nexus/edge-bridge/config'
import { acceptDevices, bridgeFiles, writeBridge } from '@nexus/edge-bridge/setup'
import type { Batch } from '@nexus/evidence/stations/signed/batch'
import { clearAlarm, listAlarms } from '@nexus/runtime/alarms/alarms'
import { freePorts } from '@nexus/runtime/http/ports'
import { silentLog } from '@nexus/runtime/service/log'
import { expect } from 'chai'
import { commits, layRelease, skipWithout } from '../../releases/checkout.ts'
import { eventually, getJson, serviceProcess } from '../../support/process.ts'

const AT = 1_766_278_800

describe('meters, and a receiver of the third release', () => {
  let root: string
  const stops: (() => unknown)[] = []
  before(function () {
    skipWithout(this, commits.v3)
    root = mkdtempSync(path.join(tmpdir(), 'nexus-old-receiver-'))
    layRelease(commits.v3, path.join(root, 'release'))
  })
  after(async () => {
    for (const stop of stops) await stop()
    for (const { code, subject } of listAlarms()) clearAlarm(code, subject)
    if (root) rmSync(root, { recursive: true, force: true })
  })

  it('gets the other devices at once, and the rest after its update; the gateway says what waits', async () => {
    const [port = 0] = await freePorts(1)
    const url = `http://127.0.0.1:${port}`
    const [receiverDir, gatewayDir] = [path.join(root, 'receiver'), path.join(root, 'gateway')]
    for (const folder of [receiverDir, gatewayDir]) mkdirSync(folder)
    const configIn = (folder: string) => readBridgeConfig(path.join(folder, bridgeFiles.config))
    const key = writeBridge(receiverDir, { devices: [], listen: { host: '127.0.0.1', port } })
    const devices = [{ name: 'pump' }, { name: 'gauge' }]
    writeBridge(gatewayDir, { devices, listen: { host: '127.0.0.1', port: 0 }, receiver: { url, key } })
    const [pump, gauge] = await acceptDevices(receiverDir, path.join(gatewayDir, bridgeFiles.devices))
    const args = ['station', 'run', '--dir', receiverDir]
    const old = serviceProcess({ name: 'receiver', url, logFile: path.join(root, 'receiver.log'), args, crashing: [] })
    stops.push(() => old.stop())
    await old.start({ entry: [path.join(root, 'release/services/cli/src/main.ts'), ...args] })
    const gateway = await startBridge({ ...configIn(gatewayDir), sendMs: 200, collectMs: 0 }, { log: silentLog })
    stops.push(() => gateway.stop())

    const sent = [
      ['pump', 'battery', '12.6', 'V'],
      ['pump', 'energy', '18.5', 'kWh'],
      ['pump', 'battery', '12.5', 'V'],
      ['gauge', 'rain', '0.2', 'mm'],
    ]
    for (const [i, [name, metric, value, unit]] of sent.entries()) {
      const body = JSON.stringify({ at: AT + i, metric, value, unit })
      await fetch(`${gateway.url}/readings/${name}`, {
        method: 'POST',
        headers: { 'content-type': 'application/json' },
        body,
      })
    }
    const arrived = (id: string | undefined, count: number) =>
      eventually('the readings', async () => {
        const batch = await getJson<Batch>(`${url}/batches/${id}`).catch(() => undefined) // empty at first
        return batch?.readings.length === count ? batch.readings.map(({ value }) => value) : undefined
      })
    expect(await arrived(gauge?.id, 1)).to.deep.equal(['0.2'])
    const alarm = await eventually('the alarm', async () => listAlarms().find(({ code }) => code === 'not-taken'))
    expect(alarm.subject).to.equal(pump?.id)
    expect(alarm.message).to.contain('metric')

    await old.stop()
    const updated = await startBridge(configIn(receiverDir), { log: silentLog })
    stops.push(() => updated.stop())
    expect(await arrived(pump?.id, 3)).to.deep.equal(['12.6', '18.5', '12.5'])
  })
})
