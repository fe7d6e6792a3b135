import type { KeyObject } from 'node:crypto'
import path from 'node:path'
import { openOwnClock } from '@nexus/edge-bridge/own-clock'
import { createReceiver } from '@nexus/edge-bridge/receive'
import { schema } from '@nexus/edge-bridge/schema'
import { trySending } from '@nexus/edge-bridge/send'
import { openSpool } from '@nexus/edge-bridge/spool'
import { openTail } from '@nexus/edge-bridge/tail'
import { countersOf, openTotals } from '@nexus/edge-bridge/totals'
import { publicKeyOf } from '@nexus/evidence/stations/signed/signature'
import type { Hex } from '@nexus/kit/canonical'
import { NexusError } from '@nexus/kit/errors'
import { openStore } from '@nexus/runtime/database/sqlite'
import type { Transport } from '@nexus/runtime/http/transport'
import { silentLog } from '@nexus/runtime/service/log'

/** One machine of a simulated network: a gateway, or its receiver. Its database can be lost and restored. */
export interface World {
  folder: string
  /** The true time, in unix seconds. */
  now: number
  devices: readonly { name: string; id: Hex }[]
}

interface Machine {
  world: World
  key: KeyObject
  name: string
  /** Of whoever signs. */
  signer: Hex
  /** By which its wall clock is ahead, in seconds. */
  aheadSeconds: number
  hasReceiver: boolean
}

let boots = 0

export function startMachine({ world, key, name, signer, aheadSeconds, hasReceiver }: Machine) {
  const file = path.join(world.folder, `${name}.sqlite`)
  const store = openStore(file, schema)
  store.run('PRAGMA synchronous=OFF') // the disk itself has its own test
  const begun = world.now
  const boot = `${++boots}`
  const state = { aheadSeconds }
  const clock = { nowMs: () => (world.now + state.aheadSeconds) * 1_000, sleep: async () => {} }
  const monotonic = { boot, nowMs: () => (world.now - begun) * 1_000 }
  const spool = openSpool(store)
  const totals = openTotals(store)
  const tail = openTail(store, spool, key, countersOf(totals, world.devices))
  const time = openOwnClock({ store, tail, clock, monotonic, hasReceiver })
  const isOwn = signer === publicKeyOf(key)
  const take = createReceiver({
    ...{ spool, clock, key, own: { tail, totals, atomically: store.atomically }, requireRoom: () => {} },
    devices: world.devices.map(device => ({ ...device, signedBy: 'gateway', ...(isOwn ? {} : { key: signer }) })),
  })

  /** Answers as the routes of a receiver do. */
  const answer = (method: string, url: URL, body: unknown): unknown => {
    if (url.pathname === '/ready') return { now: clock.nowMs() }
    if (url.pathname === '/devices') return world.devices.map(({ id }) => ({ id, ...spool.arrivalOf(id) }))
    if (method === 'POST') return { ...take.takeBatch(body), now: clock.nowMs() }
    return spool.batchAfter(url.pathname.split('/')[2] as Hex, Number(url.searchParams.get('after')))
  }
  return {
    ...{ state, store, spool, totals, time, take, answer, clock, ownKey: publicKeyOf(key) },
    own: { tail, time, keyOf: () => signer, isOurs: () => isOwn },
    stop: () => store.close(),
  }
}
export type RunningMachine = ReturnType<typeof startMachine>

/** Sends what waits to the receiver, if there is a network. */
export async function exchange(
  gateway: Pick<RunningMachine, 'spool' | 'clock' | 'own'>,
  receiver: RunningMachine,
): Promise<void> {
  const transport: Transport = {
    async request({ method, url, body }) {
      const json = body === undefined ? undefined : JSON.parse(Buffer.from(body).toString())
      try {
        const found = receiver.answer(method, new URL(url), json)
        return { status: found === undefined ? 204 : 200, bytes: Buffer.from(JSON.stringify(found ?? null)) }
      } catch (error) {
        if (!(error instanceof NexusError)) throw error
        const { code, message, details } = error
        return { status: 422, bytes: Buffer.from(JSON.stringify({ code, message, details })) }
      }
    },
    close() {},
  }
  const { spool, clock, own } = gateway
  const deps = {
    spool,
    transport,
    clock,
    log: silentLog,
    own,
    receiver: { url: 'http://receiver', key: receiver.ownKey },
  }
  await trySending(deps, { isOver: () => false })
}
