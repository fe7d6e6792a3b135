/** The engine's world, with a river and a siren. */
import { openRelayModule } from '@nexus/practice/sandbox/station/relay-module'
import { freePorts } from '@nexus/runtime/http/ports'
import type { Address, Hex } from 'viem'
import { openWorld } from '../engine/world.ts'
import { openRiver } from './river.ts'
import type { Gauge, Schedule } from './schedule.ts'

export const RAILS = ['city', 'region'] as const
export type Rail = (typeof RAILS)[number]

/** Of what `nexus rail apply` prints. */
export interface RailPlan {
  treasury: Address
  register: Address
  round: Address
  pools: { flood: Hex }
  waits: string[]
  warnings: string[]
}

const LISTEN_MS = 50

export async function openCity(schedule: Schedule, env: NodeJS.ProcessEnv) {
  const world = await openWorld(schedule, env)
  const relay = await openRelayModule('127.0.0.1')
  const siren = { port: relay.port, isOn: false, soundedMs: [] as number[] }
  const listener = setInterval(() => {
    if (relay.isOn() && !siren.isOn) siren.soundedMs.push(world.calendar.nowMs())
    siren.isOn = relay.isOn()
  }, LISTEN_MS)
  world.servers.push({ close: relay.stop }, { close: () => clearInterval(listener) })
  return Object.assign(world, {
    siren,
    river: await openRiver(world),
    station: `http://127.0.0.1:${(await freePorts(1))[0]}`,
    sites: {} as Partial<Record<Gauge, Hex>>,
    clerks: { city: 'clerk', region: 'governor' },
    plans: new Map<Rail, RailPlan>(),
    council: {
      /** They answer no letter. */
      absent: new Set<string>(),
      hostile: '',
      /** The proposals that honest members vote against. */
      opposed: new Set<string>(),
    },
  })
}
export type City = Awaited<ReturnType<typeof openCity>>
