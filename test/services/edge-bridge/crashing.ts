/**
 * A process of the test that kills itself after as many durable steps as its environment says.
 * `bridge CONFIG` is the real bridge. `gauges CONFIG` are rain gauges: one signs its readings, others send plain JSON.
 */
import { createPrivateKey } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { schema } from '@nexus/edge-bridge/schema'
import { trySending } from '@nexus/edge-bridge/send'
import { openSpool } from '@nexus/edge-bridge/spool'
import { signBatch, verifyBatch } from '@nexus/evidence/stations/signed/batch'
import { publicKeyOf } from '@nexus/evidence/stations/signed/signature'
import { writeFileDurably } from '@nexus/kit/durable'
import { openStore } from '@nexus/runtime/database/sqlite'
import { httpTransport } from '@nexus/runtime/http/transport'
import { systemClock } from '@nexus/runtime/service/clock'
import { silentLog } from '@nexus/runtime/service/log'
import { type GaugesConfig, type LoggerConfig, rainAt } from './gauges.ts'

const [role, file = ''] = process.argv.slice(2)
let left = Number(process.env['CRASH_AFTER'])
const onStep = () => {
  if (--left === 0) process.kill(process.pid, 'SIGKILL')
}

if (role === 'bridge') {
  const { runBridge } = await import('@nexus/edge-bridge/main') // gauges start faster without it
  await runBridge(file, () => {}, { onStep })
} else {
  const config = JSON.parse(readFileSync(file, 'utf8')) as GaugesConfig
  const transport = httpTransport()
  const untilDone = async (work: () => Promise<boolean>) => {
    while (!(await work().catch(() => false))) await systemClock.sleep(50)
  }
  await Promise.all([signing(config, untilDone), ...config.loggers.map(one => log(one, config, untilDone))])
  transport.close()

  async function signing({ signed, receiver, count }: GaugesConfig, until: typeof untilDone) {
    const key = createPrivateKey(readFileSync(signed.keyFile))
    const store = openStore(signed.databaseFile, schema)
    const spool = openSpool(store)
    const deps = { spool, transport, clock: systemClock, log: silentLog, receiver, onStep }
    for (let head = spool.headOf(signed.id); head.sequence < count; head = spool.headOf(signed.id)) {
      const length = Math.min(count - head.sequence, 1 + (head.sequence % 97))
      const readings = Array.from({ length }, (_, i) => rainAt(head.sequence + i + 1))
      const batch = signBatch({ device: signed.id, head, readings }, key)
      const heads = verifyBatch(batch, { key: publicKeyOf(key), head, now: Date.now() / 1_000 })
      spool.add(batch, heads, { at: 0, aheadSeconds: null })
      onStep()
      await trySending(deps, { isOver: () => false }).catch(() => {}) // the readings wait
    }
    await until(async () => {
      await trySending(deps, { isOver: () => false })
      return spool.waiting().length === 0
    })
    store.close()
  }

  /** Repeats the reading after the last one that was answered. */
  async function log(logger: LoggerConfig, { receiver }: GaugesConfig, until: typeof untilDone) {
    const answered = () => {
      try {
        return Number(readFileSync(logger.stateFile, 'utf8'))
      } catch {
        return 0
      }
    }
    const { send, stop } = logger.mqttUrl ? await publisher(logger.mqttUrl) : poster(receiver.url)
    for (let n = answered() + 1; n <= logger.count; n++) {
      const { sequence: _, ...reading } = rainAt(n)
      await until(() => send(logger.name, JSON.stringify(reading)))
      onStep()
      await writeFileDurably(logger.stateFile, Buffer.from(`${n}`))
    }
    await stop()
  }

  function poster(url: string) {
    const send = async (name: string, text: string) => {
      const request = { method: 'POST', url: `${url}/readings/${name}`, body: Buffer.from(text) } as const
      return (await transport.request({ ...request, timeoutMs: 5_000, mostBytes: 10_000 })).status === 200
    }
    return { send, stop: async () => {} }
  }

  /** The client itself repeats what was not acknowledged. */
  async function publisher(url: string) {
    const { connect } = await import('mqtt')
    const client = connect(url, { reconnectPeriod: 50 })
    client.on('error', () => {})
    const send = async (name: string, text: string) => {
      await client.publishAsync(`readings/${name}`, text, { qos: 1 })
      return true
    }
    return { send, stop: () => client.endAsync() }
  }
}
