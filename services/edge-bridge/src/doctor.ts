import path from 'node:path'
import type { Hex } from '@nexus/kit/canonical'
import { NexusError } from '@nexus/kit/errors'
import { requireRoom } from '@nexus/runtime/disk'
import { bad, type Finding, good, unknown } from '@nexus/runtime/finding'
import { httpTransport, jsonOf, type Transport } from '@nexus/runtime/transport'
import { isForAnybody } from './access.ts'
import { MAX_DRIFT_SECONDS, readKey } from './bridge.ts'
import type { BridgeConfig } from './config.ts'
import { checkWarnings } from './warnings/doctor.ts'

/** A bridge's report about itself. */
interface State {
  key: Hex
  now: number
  waiting?: number
  alarms?: { message: string }[]
}

const TIMEOUT_MS = 5_000

/** Looks for the usual mistakes. It changes nothing, and the bridge may be running. */
export async function examine(config: BridgeConfig): Promise<Finding[]> {
  const transport = httpTransport(config.tls)
  try {
    return [
      check('key', 'opens, and only you can read it', 'Put the key in place and let nobody else read it.', () =>
        readKey(config.keyFile),
      ),
      check('disk', 'has room', 'Free some space. Until then, loggers keep their readings.', () =>
        requireRoom(path.dirname(config.databaseFile)),
      ),
      ...checkAccess(config),
      ...(await checkBridge(config, transport)),
      ...(config.receiver ? await checkReceiver(config.receiver, transport) : []),
      ...(await checkWarnings(config.warnings, url => stateOf(url, transport))),
    ]
  } finally {
    transport.close()
  }
}

function check(name: string, found: string, remedy: string, work: () => unknown): Finding {
  try {
    work()
    return good(name, found)
  } catch (error) {
    if (!(error instanceof NexusError)) throw error
    return bad(name, error.message, remedy)
  }
}

function checkAccess({ devices, listen, loggers }: BridgeConfig): Finding[] {
  const signs = devices.some(({ key }) => !key)
  if (!signs || !isForAnybody(loggers) || ['127.0.0.1', '::1', 'localhost'].includes(listen.host)) return []
  const remedy = 'Set "loggers" in bridge.json: see docs/stations.md.'
  return [bad('loggers', 'anybody who reaches this address can send readings that it signs', remedy)]
}

async function checkBridge({ listen, tls }: BridgeConfig, transport: Transport): Promise<Finding[]> {
  const host = { '0.0.0.0': '127.0.0.1', '::': '[::1]' }[listen.host] ?? listen.host
  const url = `${tls ? 'https' : 'http'}://${host}:${listen.port}`
  const state = await stateOf(url, transport)
  if (typeof state === 'string') return [bad('bridge', state, 'Start it with nexus station run.')]
  const waiting = state.waiting ?? 0
  return [
    good('bridge', `is running${waiting > 0 ? `; ${waiting} readings wait for the receiver` : ''}`),
    ...(state.alarms ?? []).map(({ message }) => bad('bridge', message, 'See docs/stations.md.')),
  ]
}

async function checkReceiver(receiver: { url: string; key: Hex }, transport: Transport): Promise<Finding[]> {
  const state = await stateOf(receiver.url, transport)
  if (typeof state === 'string') return [unknown('receiver', `${state}. Readings are kept here until it answers`)]
  const behind = Math.round((state.now - Date.now()) / 1_000)
  return [
    state.key === receiver.key
      ? good('receiver', 'answers, with the key in the configuration')
      : bad('receiver', `has the key ${state.key}`, 'Ask its operator which key is right, and correct receiver.key.'),
    Math.abs(behind) <= MAX_DRIFT_SECONDS
      ? good('clock', 'agrees with the receiver')
      : bad(
          'clock',
          `is ${Math.abs(behind)} s ${behind > 0 ? 'behind' : 'ahead of'} the receiver's`,
          'Set it, or turn on time synchronisation.',
        ),
  ]
}

/** @returns why it is unknown, if so */
async function stateOf(url: string, transport: Transport): Promise<State | string> {
  try {
    const request = { method: 'GET', url: `${url}/ready`, timeoutMs: TIMEOUT_MS, mostBytes: 100_000 } as const
    const state = jsonOf(await transport.request(request)) as State | undefined
    return state?.key && state.now ? state : `${url} is not a bridge`
  } catch (error) {
    return (error as Error).message
  }
}
