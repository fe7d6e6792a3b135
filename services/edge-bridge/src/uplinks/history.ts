import { type Head, START } from '@nexus/evidence/stations/signed/batch'
import type { Hex } from '@nexus/kit/canonical'
import type { Store } from '@nexus/runtime/database/sqlite'
import { jsonOf, type Transport } from '@nexus/runtime/http/transport'
import { z } from 'zod'
import { type AgreeDeps, headAt, TIMEOUT_MS } from '../agree.ts'
import type { Spool } from '../spool.ts'
import { isStick, type NetworkPath, type ReceiverConfig } from './config.ts'
import type { Cursors } from './cursors.ts'

export interface HistoryDeps {
  store: Store
  spool: Spool
  cursors: Cursors
  transport: Transport
  receivers: readonly ReceiverConfig[]
  own: NonNullable<AgreeDeps['own']>
}

/** Keeps one history for each device at all receivers, after this machine has lost its database or got an old one back. */
export interface History {
  /** Whether the reading is ours, or older than all that we still have. */
  has(device: Hex, head: Pick<Head, 'sequence' | 'hash'>): boolean
  /** A stick has told where a receiver is. */
  hear(receiver: Hex, device: Hex, head: Head): void
  /** A receiver has a reading that we lack. Goes on from the receiver that has most. @returns why that is not possible now */
  resume(receiver: Hex, device: Hex, head: Head): Promise<string | undefined>
  /** Asks all receivers once, before a receiver that is behind can accept a second history. */
  check(): Promise<void>
}

const devicesSchema = z.array(z.object({ id: z.string(), name: z.string(), sequence: z.int().default(0) }))
const MAX_DEVICES_BYTES = 10_000_000

/** The devices of a receiver and their last sequences, or undefined if something else answers. */
export async function devicesAt(transport: Transport, { url, timeoutMs = TIMEOUT_MS }: NetworkPath) {
  const request = { method: 'GET', url: `${url}/devices`, timeoutMs, mostBytes: MAX_DEVICES_BYTES } as const
  return devicesSchema.safeParse(jsonOf(await transport.request(request))).data
}

export function openHistory({ store, spool, cursors, transport, receivers, own }: HistoryDeps): History {
  const heard = new Map<string, Head>()
  const has: History['has'] = (device, { sequence, hash }) => {
    const ours = sequence === 0 ? START.hash : spool.hashOf(device, sequence)
    return ours === undefined ? sequence < spool.sentOf(device).sequence : ours === hash
  }

  /** The answer by the cheapest path that gives one. */
  async function ask<T>({ paths }: ReceiverConfig, question: (path: NetworkPath) => Promise<T | undefined>) {
    for (const path of paths) {
      const answer = isStick(path) ? undefined : await question(path).catch(() => undefined)
      if (answer !== undefined) return answer
    }
    return undefined
  }
  const headOf = async (receiver: ReceiverConfig, device: Hex) =>
    (await ask(receiver, async path => {
      const devices = await devicesAt(transport, path)
      if (!devices) return undefined
      const sequence = devices.find(({ id }) => id === device)?.sequence ?? 0
      return sequence === 0 ? START : headAt({ spool, transport, receiver: path, own }, device, sequence)
    })) ?? heard.get(`${receiver.key} ${device}`)

  const resume: History['resume'] = async (from, device, head) => {
    const heads = new Map([[from, head]])
    for (const receiver of receivers.filter(({ key }) => key !== from)) {
      const found = await headOf(receiver, device)
      if (found) heads.set(receiver.key, found)
      else if (!receiver.isStandby)
        return `this gateway has lost readings, and must first hear how many "${receiver.name}" has`
    }
    if (has(device, head)) return undefined // another receiver's answer came first
    const unknown = [...heads.values()].filter(one => !has(device, one))
    const furthest = unknown.reduce((a, b) => (b.sequence > a.sequence ? b : a))
    for (const { key, name, isStandby } of receivers) {
      const theirs = heads.get(key)
      // what it has would be signed again, under other numbers
      if (theirs && !isStandby && has(device, theirs) && theirs.at > furthest.at)
        return `"${name}" has accepted another history of this device: set up a new device in its place`
    }
    store.atomically(() => {
      own.tail.rebase(device, furthest)
      cursors.reset(device, new Map([...heads].filter(([, { sequence }]) => sequence <= furthest.sequence)))
    })
    return undefined
  }

  async function checkOne(receiver: ReceiverConfig): Promise<void> {
    for (const { id, sequence } of (await ask(receiver, path => devicesAt(transport, path))) ?? []) {
      const device = id as Hex // only our own ids pass the next line
      if (!own.isOurs(device) || sequence <= spool.shownOf(device).sequence) continue
      const head = await headOf(receiver, device)
      if (head && !has(device, head)) await resume(receiver.key, device, head)
    }
  }
  let checked: Promise<unknown> | undefined

  return {
    has,
    hear: (receiver, device, head) => void heard.set(`${receiver} ${device}`, head),
    resume,
    async check() {
      if (receivers.length > 1) checked ??= Promise.allSettled(receivers.map(checkOne))
      await checked
    },
  }
}
