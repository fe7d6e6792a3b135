import type { KeyObject } from 'node:crypto'
import { publicKeyOf } from '@nexus/evidence/stations/signed/signature'
import type { Store } from '@nexus/runtime/database/sqlite'
import type { FastifyInstance } from '@nexus/runtime/http/server'
import type { Clock } from '@nexus/runtime/service/clock'
import type { Lifecycle } from '@nexus/runtime/service/lifecycle'
import type { Loop } from '@nexus/runtime/service/loop'
import { openActs } from './acts.ts'
import type { OutputConfig } from './config.ts'
import { createOutput } from './output.ts'
import { addOutputRoutes, type Ordered } from './routes.ts'

interface OutputsDeps {
  server: FastifyInstance
  store: Store
  key: KeyObject
  clock: Clock
  /** Milliseconds of a clock that nobody can set. */
  elapsedMs?: () => number
  life: Lifecycle
  repeat: (name: string, idleMs: number, step: () => Promise<number>) => Loop
}

/** All are switched off when the bridge starts and when it stops. @param others what else takes orders */
export function startOutputs(
  { server, store, key, clock, elapsedMs = () => performance.now(), life, repeat }: OutputsDeps,
  configs: readonly OutputConfig[],
  others: ReadonlyMap<string, Ordered> = new Map(),
) {
  if (configs.length + others.size === 0) return
  const acts = openActs(store, key)
  const deps = { acts, clock, elapsedMs, gateway: publicKeyOf(key) }
  const outputs = new Map(configs.map(config => [config.name, createOutput(deps, config)]))
  const loops = new Map<string, Loop>()
  for (const [name, output] of outputs) {
    life.add(`output ${name} off`, () => output.stop())
    loops.set(name, repeat(`output ${name}`, 250, output.step))
  }
  addOutputRoutes(server, { acts, outputs: new Map([...others, ...outputs]), wake: name => loops.get(name)?.wake() })
}
