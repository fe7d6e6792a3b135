import { freePorts } from '@nexus/runtime/http/ports'
import { createLifecycle } from '@nexus/runtime/service/lifecycle'
import { silentLog } from '@nexus/runtime/service/log'
import type { RunLayout } from '../layout.ts'
import { type Gauge, openGauge } from './gauge.ts'
import { GAUGES, type Station } from './scenario.ts'
import { openVillage } from './village.ts'

/** The gauges with their receivers, and the village downstream. */
export async function openRiver(layout: RunLayout, stations: readonly Station[]) {
  const life = createLifecycle(silentLog)
  try {
    const ports = await freePorts(stations.length)
    const gauges: Gauge[] = []
    for (const [index, station] of stations.entries()) {
      const gauge = await openGauge(layout.gauge(index), ports[index] ?? 0, station)
      life.add(station.name, () => gauge.stop())
      gauges.push(gauge)
    }
    const [washed, cutOff, lying] = gauges
    if (!washed || !cutOff || !lying) throw new Error('the river needs three gauges')
    const receivers = gauges.map(({ url }) => url)
    return {
      gauges: { washed, cutOff, lying },
      village: openVillage(layout, gauges),
      /** Of the observatory and each operator. */
      sources: { [GAUGES]: { kind: 'stations', receivers, licence: 'CC-BY-4.0' } },
      stop: () => life.stop(),
    }
  } catch (error) {
    await life.stop()
    throw error
  }
}
export type River = Awaited<ReturnType<typeof openRiver>>
