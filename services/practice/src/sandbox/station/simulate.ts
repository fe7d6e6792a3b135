import type { Clock } from '@nexus/runtime/service/clock'
import { openLogger } from './logger.ts'
import { openRegisters } from './registers.ts'
import { type Fault, isSent, type Sample, STEP_SECONDS, sampleAt } from './site.ts'

export interface Simulation {
  faults: ReadonlySet<Fault>
  /** So many days of the past come first. */
  days: number
  /** MQTT broker to which a rain gauge and a river gauge publish. */
  mqtt?: string
  modbus?: { host: string; port: number }
  /** Folder of a logger. */
  folder?: string
}

const METRICS = {
  'rain-gauge': { rain: 'mm', temperature: 'Cel', battery: 'V' },
  'river-gauge': { level: 'm' },
} as const

/** Plays a site: first its past, then each ten minutes, until it is aborted. `onPast` learns when the past is told. */
export async function simulate(
  { faults, days, mqtt, modbus, folder }: Simulation,
  clock: Clock,
  signal: AbortSignal,
  onPast: (samples: number) => void,
): Promise<void> {
  const log = folder === undefined ? undefined : openLogger(folder)
  const registers = modbus && (await openRegisters(modbus.host, modbus.port))
  const gauges = mqtt === undefined ? undefined : await openGauges(mqtt, faults)
  const stepAt = (ms: number) => Math.floor(ms / 1_000 / STEP_SECONDS) * STEP_SECONDS
  let at = stepAt(clock.nowMs()) - days * 86_400
  let samples = 0
  let isPast = true
  try {
    while (!signal.aborted) {
      const now = clock.nowMs()
      for (; at <= stepAt(now) && !signal.aborted; at += STEP_SECONDS) {
        if (!isSent(at, now / 1_000, faults)) continue
        const sample = sampleAt(at, faults)
        log?.(sample)
        registers?.show(sample)
        await gauges?.publish(sample)
        samples++
      }
      if (isPast) onPast(samples)
      isPast = false
      await clock.sleep(at * 1_000 - now, signal)
    }
  } finally {
    registers?.stop()
    await gauges?.stop()
  }
}

async function openGauges(broker: string, faults: ReadonlySet<Fault>) {
  const { connectAsync } = await import('mqtt')
  const client = await connectAsync(broker)
  let count = 0
  return {
    async publish(sample: Sample): Promise<void> {
      for (const [name, metrics] of Object.entries(METRICS))
        for (const [metric, unit] of Object.entries(metrics)) {
          const value = sample[metric as keyof Sample] // the table above names fields of a sample
          const text = JSON.stringify({ at: sample.at, metric, value, unit })
          const message = faults.has('broken') && ++count % 10 === 0 ? text.slice(0, 20) : text
          for (let times = faults.has('repeated') ? 2 : 1; times > 0; times--)
            await client.publishAsync(`readings/${name}`, message, { qos: 1 })
        }
    },
    stop: () => client.endAsync(),
  }
}
